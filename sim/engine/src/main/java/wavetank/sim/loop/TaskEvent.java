package wavetank.sim.loop;

import wavetank.core.kernel.Event;

/** An event of the rare kind: a piece of code. */
public final class TaskEvent extends Event {
    final Runnable action;

    /** It is done again so many µs later; 0 = once. */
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

    /** Does it. */
    public void run() {
        action.run();
    }
}
