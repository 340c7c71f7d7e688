package wavetank.bench.microraft;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import io.microraft.executor.RaftNodeExecutor;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import wavetank.core.kernel.Event;
import wavetank.sim.loop.EventQueue;

/**
 * The single-threaded executor and virtual clock shared by all nodes of a MicroRaft group. Immediate tasks run in FIFO
 * order and bypass the event queue, which minimizes the overhead charged to MicroRaft.
 */
final class VirtualTimeExecutor extends Clock implements RaftNodeExecutor {
    /** A task scheduled for a later time. */
    private static final class ScheduledTask extends Event {
        final Runnable body;

        ScheduledTask(Runnable body) {
            this.body = body;
        }
    }

    private final EventQueue queue = new EventQueue();
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private long now;
    private long executedTasks;

    /** Returns the virtual time in µs. */
    long now() {
        return now;
    }

    /** Returns the number of executed tasks. */
    long executedTasks() {
        return executedTasks;
    }

    void scheduleAt(long time, Runnable body) {
        ScheduledTask scheduled = new ScheduledTask(body);
        scheduled.time = time;
        queue.schedule(scheduled);
    }

    /** Runs the next task that is due by {@code limit}. Returns false if there is none. */
    boolean step(long limit) {
        Runnable task = ready.poll();
        if (task == null) {
            ScheduledTask scheduled = (ScheduledTask) queue.poll(limit);
            if (scheduled == null) {
                return false;
            }
            now = scheduled.time;
            task = scheduled.body;
        }
        executedTasks++;
        task.run();
        return true;
    }

    @Override
    public void execute(Runnable task) {
        ready.add(task);
    }

    @Override
    public void submit(Runnable task) {
        ready.add(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        scheduleAt(now + unit.toMicros(delay), task);
    }

    @Override
    public long millis() {
        return MICROSECONDS.toMillis(now);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
