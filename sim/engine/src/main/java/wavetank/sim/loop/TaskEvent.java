package wavetank.sim.loop;

import wavetank.core.kernel.Event;

/** Event that runs arbitrary code; used for everything off the hot path. */
final class TaskEvent extends Event {
    final Runnable action;

    /** Repeat interval in µs; 0 to run once. */
    final long period;

    TaskEvent(long time, Runnable action) {
        this(time, 0, NO_GROUP, action);
    }

    TaskEvent(long time, long period, int group, Runnable action) {
        this.time = time;
        this.period = period;
        this.group = group;
        this.action = action;
    }

    void run() {
        action.run();
    }
}
