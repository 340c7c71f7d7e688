package wavetank.sim.loop;

import static wavetank.core.kernel.Micros.NEVER;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/** Virtual time, and what happens in it: one event after the other, on one thread. */
public final class EventLoop {
    /** Takes the events that are not tasks. */
    public interface Handler {
        /** Lets an event happen, and all that it sets off. */
        void handle(Event event);

        /** A task is done: what it has set off is to happen. */
        void afterTask();

        /** Events that have happened so far without being handed over. */
        default long skippedEvents() {
            return 0;
        }

        /** Whether groups may be played one after the other: what happens in one touches nothing of another, and nobody minds the order. */
        default boolean isApart() {
            return false;
        }

        /** Whether nothing waits for the next event, whichever that is, to be {@link #afterTask}. */
        default boolean isSettled() {
            return true;
        }

        /** Somebody is going to look between two events: from now on, and until the run is over, none is skipped. */
        default void stopSkipping() {}
    }

    private final EventQueue queue = new EventQueue();

    /** Where the events of groups lie while they are played one after the other. */
    private final GroupQueues groups = new GroupQueues();

    private boolean apart;
    private final Handler handler;
    private final BooleanSupplier settled;
    private long now;
    private long handledEvents;

    private boolean running;

    /** When the event of the present was scheduled; NEVER: everything up to {@link #now} has happened. */
    private long currentScheduledAt;

    /** The group of the event of the present. */
    private int currentGroup;

    /** Whether somebody looks between two events, or has done so last. */
    private boolean singleStepping;

    /** Whether a group is being played that others may be ahead of, or behind. */
    private boolean inTurn;

    private @Nullable Runnable afterEachEvent;

    public EventLoop(Handler handler) {
        this.handler = handler;
        this.settled = handler::isSettled;
    }

    /** The present, µs since the start of the run. */
    public long now() {
        return now;
    }

    /** Events that have happened, those that the handler skipped among them. */
    public long eventCount() {
        return handledEvents + handler.skippedEvents();
    }

    /** Whether an event of that group and time that was scheduled at {@code scheduledAt} has happened by now. */
    public boolean isPast(long time, long scheduledAt, int group) {
        return time < now
                || (time == now
                        && (scheduledAt < currentScheduledAt
                                || (scheduledAt == currentScheduledAt && group < currentGroup)));
    }

    /** Whether somebody looks between two events, so that none may be skipped. */
    public boolean isSingleStepping() {
        return singleStepping;
    }

    /** Sets what looks at the world after each event; it must change nothing. */
    public void setAfterEachEvent(Runnable observer) {
        afterEachEvent = observer;
    }

    /** Adds an event, at its own {@link Event#time}. */
    public void schedule(Event event) {
        event.schedulingOrder = now;
        enqueue(event);
    }

    /** Adds an event where it would be if it had been scheduled at {@code scheduledAt}, which is past. */
    public void scheduleAsOf(long scheduledAt, Event event) {
        assert scheduledAt <= now : scheduledAt + " is not past at " + now;
        event.schedulingOrder = scheduledAt;
        enqueue(event);
    }

    /** An event that has had to wait goes on at {@code time}, before all of that time that have not come as far. */
    public void release(Event event, long time, WaitStage stage) {
        event.time = time;
        event.schedulingOrder = now - stage.headStart;
        enqueue(event);
    }

    private void enqueue(Event event) {
        assert event.time >= now : describePastEvent(event);
        if (apart) {
            placeApart(event);
        } else {
            queue.schedule(event);
        }
    }

    private String describePastEvent(Event event) {
        return event.time + " < " + now;
    }

    private void placeApart(Event event) {
        if (event.group != Event.NO_GROUP) {
            groups.schedule(event);
        } else {
            assert !inTurn : "what happens in a group schedules something for all";
            queue.schedule(event);
        }
    }

    /** Runs {@code action} at {@code time}. */
    public void at(long time, Runnable action) {
        schedule(new TaskEvent(time, action));
    }

    /** A task that is kept somewhere before it is scheduled. */
    public static Event task(Runnable action) {
        return new TaskEvent(0, action);
    }

    /**
     * Runs {@code action}, which touches nothing of other groups, every {@code period} µs from {@code first} on, after what was scheduled before that
     * time.
     */
    public void every(long first, long period, int group, Runnable action) {
        scheduleRepeating(new TaskEvent(first, period, group, action));
    }

    private void scheduleRepeating(TaskEvent task) {
        task.schedulingOrder = task.time;
        enqueue(task);
    }

    /** Lets everything happen up to and at {@code time}, which then is the present. A time that has passed changes nothing. */
    public void runUntil(long time) {
        boolean early = runUntilHandled(time, mayPart() ? settled : EventLoop::notBefore);
        if (early && !runApart(time)) {
            runUntil(time);
        }
    }

    private boolean mayPart() {
        return afterEachEvent == null && handler.isApart();
    }

    private static boolean notBefore() {
        return false;
    }

    // ---- one group after the other

    /** Whether it came to {@code time}, or no farther than an event after which groups may not be apart. */
    private boolean runApart(long time) {
        running = true;
        try {
            part();
            for (Event shared = queue.poll(time); shared != null; shared = queue.poll(time)) {
                playGroups(shared.time, shared.schedulingOrder);
                dispatch(shared);
                if (!mayPart()) {
                    return false;
                }
            }
            playGroups(time, NEVER);
            advanceClock(time);
            return true;
        } finally {
            running = false;
            inTurn = false;
        }
    }

    /** Lets what belongs to groups happen up to {@code time}, and at it what was made at {@code scheduledAt} or before. */
    private void playGroups(long time, long scheduledAt) {
        inTurn = true;
        for (int group = groups.nextGroup(0, time); group >= 0; group = groups.nextGroup(group + 1, time)) {
            for (Event event = groups.poll(group, time, scheduledAt);
                    event != null;
                    event = groups.poll(group, time, scheduledAt)) {
                assert event.group == group : event;
                dispatch(event);
            }
        }
        inTurn = false;
    }

    /** From now on each group has a queue of its own. */
    private void part() {
        if (apart) {
            return;
        }
        apart = true;
        Event event = queue.takeAll();
        while (event != null) {
            Event rest = event.next;
            event.next = null;
            enqueue(event);
            event = rest;
        }
    }

    /** From now on all events lie in one queue. */
    private void join() {
        if (apart) {
            apart = false;
            groups.drainTo(queue);
        }
    }

    // ---- one event after the other

    /**
     * Lets things happen until {@code condition} holds, looked at after each event, or until {@code time}.
     *
     * @return whether it holds
     */
    public boolean runUntil(long time, BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return true;
        }
        enterSingleStepping();
        return runUntilDone(time, condition);
    }

    /** From now on no event is skipped, and all come in the order of time. */
    private void enterSingleStepping() {
        if (!singleStepping) {
            singleStepping = true;
            handler.stopSkipping();
            join();
        }
    }

    /** As {@link #runUntil(long, BooleanSupplier)}, where neither time alone nor an event that may be skipped can make {@code condition} true. */
    public boolean runUntilHandled(long time, BooleanSupplier condition) {
        singleStepping = false;
        return runUntilDone(time, condition);
    }

    private boolean runUntilDone(long time, BooleanSupplier condition) {
        assert !running : "the loop is running already";
        running = true;
        try {
            if (condition.getAsBoolean()) {
                return true;
            }
            join();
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

    /** Lets one event happen, if there is one up to {@code time}; else {@code time} is the present. */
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
        if (event.schedulingOrder >= 0
                || event.time != now) { // what is released into the present does not undo what is past
            now = event.time;
            currentScheduledAt = event.schedulingOrder;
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
