package wavetank.sim.cluster.raft;

import wavetank.core.kernel.Event;

/** A group's wake-up: smaller than a message, since each group has one pending. */
final class GroupTimer extends Event {
    SimGroup target;

    GroupTimer(SimGroup target) {
        this.target = target;
        this.group = target.id;
    }

    /** From now on it is that group's. */
    void setTarget(SimGroup newTarget) {
        target = newTarget;
        group = newTarget.id;
    }
}
