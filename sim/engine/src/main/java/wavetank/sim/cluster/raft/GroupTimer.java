package wavetank.sim.cluster.raft;

import wavetank.core.kernel.Event;

/** A group's timer event. Every active group has one pending, so this class is kept small. */
final class GroupTimer extends Event {
    SimGroup target;

    GroupTimer(SimGroup target) {
        this.target = target;
        this.group = target.id;
    }

    /** Reuses this timer for another group. */
    void setTarget(SimGroup newTarget) {
        target = newTarget;
        group = newTarget.id;
    }
}
