package wavetank.bench.queue;

import java.util.Comparator;
import java.util.PriorityQueue;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.loop.EventQueue;

/**
 * Compares the timing wheel with a {@link PriorityQueue} at a constant queue size: each operation removes one event and
 * reschedules it. The delays resemble Raft traffic: 80% messages of 0.2 to 2.2 ms and 20% timers of 1 to 9 s.
 *
 * <p>Target: the wheel is faster with 100 or more pending events.
 */
public class EventQueueBench extends BenchmarkDefaults {
    private static final int DELAY_COUNT = 4_096;

    @Param({"10", "100", "1000", "10000"})
    public int pending = 100;

    /** An event with a sequence number that breaks ties. */
    private static final class SequencedEvent extends Event {
        long sequence;
    }

    private final long[] delays = delays();
    private int next;
    private EventQueue wheel = new EventQueue();
    private final PriorityQueue<SequencedEvent> heap = new PriorityQueue<>(
            Comparator.<SequencedEvent>comparingLong(e -> e.time).thenComparingLong(e -> e.sequence));
    private long sequence;

    @Setup
    public void setUp() {
        wheel = new EventQueue();
        heap.clear();
        for (int i = 0; i < pending; i++) {
            wheel.schedule(event(nextDelay()));
            heap.add(event(nextDelay()));
        }
    }

    /** Returns delays in µs. The array length is a power of two. */
    static long[] delays() {
        RandomSource random = new RandomSource(RaftSimulations.SEED);
        long[] delays = new long[DELAY_COUNT];
        for (int i = 0; i < DELAY_COUNT; i++) {
            boolean isMessage = random.below(5, RandomStream.TIMER_JITTER, 0, i, 0) < 4;
            delays[i] = isMessage
                    ? 200 + random.below(2_000, RandomStream.TIMER_JITTER, 1, i, 0)
                    : Micros.SECOND + random.below(8 * Micros.SECOND, RandomStream.TIMER_JITTER, 2, i, 0);
        }
        return delays;
    }

    private SequencedEvent event(long time) {
        SequencedEvent event = new SequencedEvent();
        event.time = time;
        event.sequence = sequence++;
        return event;
    }

    private long nextDelay() {
        return delays[next++ & (DELAY_COUNT - 1)];
    }

    @Benchmark
    public long wheel() {
        Event event = wheel.poll(Micros.NEVER);
        if (event == null) {
            throw new IllegalStateException("the event queue is empty");
        }
        long time = event.time;
        event.time = time + nextDelay();
        wheel.schedule(event);
        return time;
    }

    @Benchmark
    public long priorityQueue() {
        SequencedEvent event = heap.remove();
        long time = event.time;
        event.time = time + nextDelay();
        event.sequence = sequence++;
        heap.add(event);
        return time;
    }
}
