package wavetank.sim.loop;

import static wavetank.core.kernel.Micros.NEVER;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/**
 * Single-threaded discrete-event loop that owns virtual time.
 *
 * <p>All times are virtual µs since the start of the run. Events run in the order defined by {@link EventQueue}.
 */
public final class EventLoop {
    /** Handler for all events other than tasks. A task is an event that runs a {@link Runnable}. */
    public interface Handler {
        /** Handles the event and all work that it triggers. */
        void handle(Event event);

        /** Processes the work triggered by the task that has just run. */
        void afterTask();

        /**
         * Returns the number of skipped events: those whose effects the handler computed directly instead of scheduling
         * them.
         */
        default long skippedEvents() {
            return 0;
        }

        /**
         * Stops skipping events until the current run or step call returns, because the caller inspects the state after
         * every event.
         */
        default void stopSkipping() {}
    }

    private final EventQueue queue = new EventQueue();

    private final Handler handler;
    private long now;
    private long handledEvents;

    private boolean running;

    /** The time at which the current event was scheduled; NEVER if all events up to {@link #now} have run. */
    private long currentScheduledAt;

    /** Raft group of the current event. */
    private int currentGroup;

    /** Whether the caller of the current or most recent run or step method inspects the state after every event. */
    private boolean singleStepping;

    private @Nullable Runnable afterEachEvent;

    public EventLoop(Handler handler) {
        this.handler = handler;
    }

    /** Returns the current virtual time in µs since the start of the run. */
    public long now() {
        return now;
    }

    /** Returns the number of events so far, including those that the handler skipped. */
    public long eventCount() {
        return handledEvents + handler.skippedEvents();
    }

    /**
     * Returns whether an event of Raft group {@code group} that was scheduled at {@code scheduledAt} and is due at
     * {@code time} would already have run.
     */
    public boolean isPast(long time, long scheduledAt, int group) {
        return time < now
                || (time == now
                        && (scheduledAt < currentScheduledAt
                                || (scheduledAt == currentScheduledAt && group < currentGroup)));
    }

    /** Returns whether the state is inspected after every event, in which case no event may be skipped. */
    public boolean isSingleStepping() {
        return singleStepping;
    }

    /** Sets a callback that runs after every event. It must not change the simulation. */
    public void setAfterEachEvent(Runnable observer) {
        afterEachEvent = observer;
    }

    /** Schedules the event at its {@link Event#time}, which must not be in the past. */
    public void schedule(Event event) {
        event.tieBreakTime = now;
        enqueue(event);
    }

    /**
     * Schedules the event in the position it would have if it had been scheduled at the earlier time
     * {@code scheduledAt}.
     */
    public void scheduleAsOf(long scheduledAt, Event event) {
        assert scheduledAt <= now : scheduledAt + " is after the current time " + now;
        event.tieBreakTime = scheduledAt;
        enqueue(event);
    }

    /**
     * Reschedules an event whose delivery was suspended. Among the events due at {@code time}, it runs before those
     * that are at an earlier stage of delivery than {@code stage}.
     */
    public void release(Event event, long time, WaitStage stage) {
        event.time = time;
        event.tieBreakTime = now - stage.backdateMicros;
        enqueue(event);
    }

    private void enqueue(Event event) {
        assert event.time >= now : describePastEvent(event);
        queue.schedule(event);
    }

    private String describePastEvent(Event event) {
        return event.time + " < " + now;
    }

    /** Schedules {@code action} to run at {@code time}. */
    public void at(long time, Runnable action) {
        schedule(new TaskEvent(time, action));
    }

    /**
     * Wraps {@code action} in an event without scheduling it, for callers that keep the event in a queue of their own.
     */
    public static Event task(Runnable action) {
        return new TaskEvent(0, action);
    }

    /**
     * Runs {@code action} as an event of Raft group {@code group} every {@code period} µs, starting at
     * {@code firstTime}. Each execution comes after the events that were scheduled earlier for the same time.
     */
    public void every(long firstTime, long period, int group, Runnable action) {
        scheduleRepeating(new TaskEvent(firstTime, period, group, action));
    }

    private void scheduleRepeating(TaskEvent task) {
        task.tieBreakTime = task.time;
        enqueue(task);
    }

    /**
     * Runs all events up to and including {@code time}, then advances the clock to it. Does nothing if {@code time} is
     * in the past.
     */
    public void runUntil(long time) {
        runUntilAllowingSkips(time, () -> false);
    }

    /**
     * Runs events until {@code condition} is true or {@code time} is reached. The condition is checked after every
     * event, and no event is skipped.
     *
     * @return whether the condition became true
     */
    public boolean runUntil(long time, BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return true;
        }
        enterSingleStepping();
        return runEvents(time, condition);
    }

    /** Disables event skipping. */
    private void enterSingleStepping() {
        if (!singleStepping) {
            singleStepping = true;
            handler.stopSkipping();
        }
    }

    /**
     * Like {@link #runUntil(long, BooleanSupplier)}, but allows events to be skipped. The condition must not depend on
     * the clock or on skippable events.
     */
    public boolean runUntilAllowingSkips(long time, BooleanSupplier condition) {
        singleStepping = false;
        return runEvents(time, condition);
    }

    private boolean runEvents(long time, BooleanSupplier condition) {
        assert !running : "the loop is already running";
        running = true;
        try {
            if (condition.getAsBoolean()) {
                return true;
            }

            for (Event event = queue.poll(time); event != null; event = queue.poll(time)) {
                dispatch(event);
                if (condition.getAsBoolean()) {
                    return true;
                }
            }
            advanceClock(time);
            return false;
        } finally {
            running = false;
        }
    }

    /**
     * Runs the next event if it is due by {@code time}; otherwise advances the clock to {@code time}.
     *
     * @return whether an event ran
     */
    public boolean step(long time) {
        enterSingleStepping();
        @Nullable Event event = queue.poll(time);
        if (event == null) {
            advanceClock(time);
        } else {
            dispatch(event);
        }
        return event != null;
    }

    private void advanceClock(long time) {
        if (time >= now) {
            now = time;
            currentScheduledAt = NEVER;
        }
    }

    private void dispatch(Event event) {
        // An event released at the current time must not move the position used by isPast() backwards.
        if (event.tieBreakTime >= 0 || event.time != now) {
            now = event.time;
            currentScheduledAt = event.tieBreakTime;
            currentGroup = event.group;
        }
        handledEvents++;
        if (event instanceof TaskEvent task) {
            run(task);
            handler.afterTask();
        } else {
            handler.handle(event);
        }
        Runnable observer = afterEachEvent;
        if (observer != null) {
            observer.run();
        }
    }

    private void run(TaskEvent task) {
        task.run();
        if (task.period > 0) {
            task.time += task.period;
            scheduleRepeating(task);
        }
    }
}
