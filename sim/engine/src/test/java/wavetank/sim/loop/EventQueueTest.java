package wavetank.sim.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Micros;

/** Tests that the queue orders events by time, scheduling time, group and insertion order. */
class EventQueueTest {
    private static final class NumberedEvent extends Event {
        final int number;

        NumberedEvent(long time, int number) {
            this.time = time;
            this.number = number;
        }

        @Override
        public String toString() {
            return number + "@" + time;
        }
    }

    /**
     * An operation on the queue. A non-negative {@code delay} schedules an event with that delay. A negative one polls
     * for an event due within the next (−{@code delay} − 1) µs.
     *
     * @param age how far the event's scheduling time is backdated, in µs
     */
    private record QueueOperation(long delay, int age, int group) {
        boolean isSchedule() {
            return delay >= 0;
        }

        long pollAheadMicros() {
            return -delay - 1;
        }
    }

    /** Reference implementation. */
    private static final class Model {
        private final PriorityQueue<NumberedEvent> heap =
                new PriorityQueue<>(Comparator.<NumberedEvent>comparingLong(e -> e.time)
                        .thenComparingLong(e -> e.tieBreakTime)
                        .thenComparingInt(e -> e.group)
                        .thenComparingInt(e -> e.number));

        @Nullable
        NumberedEvent poll(long limit) {
            NumberedEvent first = heap.peek();
            return first == null || first.time > limit ? null : heap.remove();
        }
    }

    @Property(tries = 2_000)
    void pollsInSameOrderAsPriorityQueue(@ForAll("operations") List<QueueOperation> operations) {
        EventQueue queue = new EventQueue();
        Model model = new Model();
        long now = 0;
        int number = 0;
        for (QueueOperation operation : operations) {
            if (operation.isSchedule()) {
                NumberedEvent event = new NumberedEvent(now + operation.delay(), number++);
                event.tieBreakTime = now - operation.age();
                event.group = operation.group();
                queue.schedule(event);
                model.heap.add(event);
            } else {
                long limit = now + operation.pollAheadMicros();
                Event polled = queue.poll(limit);
                assertThat(polled).isSameAs(model.poll(limit));
                now = polled == null ? limit : polled.time;
            }
            assertThat(queue.size()).isEqualTo(model.heap.size());
        }
        assertThat(drain(queue)).isEqualTo(drain(model));
    }

    /**
     * Covers many of the time windows for which the queue's slot keys are valid, and every way in which a window can
     * end: it expires, serial numbers or slots run out, or an event is scheduled out of (scheduling time, group) order.
     * Ties are frequent.
     */
    @Property(tries = 300)
    void keepsOrderOfFewPendingEventsOverLongRun(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 20) int maxPending,
            @ForAll @IntRange(max = 15) int delayShift,
            @ForAll @IntRange(min = 1, max = 2) int groups) {
        SplittableRandom random = new SplittableRandom(seed);
        EventQueue queue = new EventQueue();
        Model model = new Model();
        long now = 0;
        for (int number = 0; number < 6_000; ) {
            if (model.heap.size() < maxPending && (model.heap.isEmpty() || random.nextInt(3) > 0)) {
                NumberedEvent event = new NumberedEvent(now + (random.nextLong(4) << delayShift), number++);
                event.tieBreakTime = random.nextInt(1_000) == 0 ? event.time : now;
                event.group = random.nextInt(groups);
                queue.schedule(event);
                model.heap.add(event);
            } else {
                Event polled = queue.poll(Micros.NEVER);
                assertThat(polled).isSameAs(model.poll(Micros.NEVER));
                now = polled.time;
            }
        }
    }

    /**
     * Many events of interleaved groups are due at the same time, and each schedules another for that time or the next
     * µs.
     */
    @Property(tries = 200)
    void keepsOrderOfBursts(
            @ForAll @LongRange(max = 5_000) long burstTime,
            @ForAll @Size(min = 40, max = 400) List<@IntRange(max = 9) Integer> groups) {
        EventQueue queue = new EventQueue();
        Model model = new Model();
        int number = 0;
        for (int group : groups) {
            NumberedEvent event = new NumberedEvent(burstTime + group % 2, number++);
            event.group = group;
            queue.schedule(event);
            model.heap.add(event);
        }
        for (int group : groups) {
            Event polled = queue.poll(Micros.NEVER);
            assertThat(polled).isSameAs(model.poll(Micros.NEVER));
            NumberedEvent event = new NumberedEvent(polled.time + group % 3 / 2, number++);
            event.tieBreakTime = polled.time;
            event.group = group;
            queue.schedule(event);
            model.heap.add(event);
        }
        assertThat(drain(queue)).isEqualTo(drain(model));
    }

    private static List<Event> drain(EventQueue queue) {
        List<Event> all = new ArrayList<>();
        for (Event event = queue.poll(Micros.NEVER); event != null; event = queue.poll(Micros.NEVER)) {
            all.add(event);
        }
        return all;
    }

    private static List<Event> drain(Model model) {
        List<Event> all = new ArrayList<>();
        for (Event event = model.poll(Micros.NEVER); event != null; event = model.poll(Micros.NEVER)) {
            all.add(event);
        }
        return all;
    }

    /**
     * Generates operations with delays of every magnitude, so that all timing wheel levels are used, and with many
     * equal due times.
     */
    @Provide
    Arbitrary<List<QueueOperation>> operations() {
        Arbitrary<Long> ties = Arbitraries.of(
                0L, 1L, 63L, 64L, 4_095L, 4_096L, 65_534L, 65_535L, 65_536L, 262_143L, 262_144L, 1_000_000L);
        Arbitrary<Long> shortDelays = Arbitraries.longs().between(0, 5_000);
        Arbitrary<Long> timers = Arbitraries.longs().between(0, 10 * Micros.SECOND);
        Arbitrary<Long> longDelays = Arbitraries.integers().between(0, 55).map(bits -> (1L << bits) - 1 + (bits % 3));
        Arbitrary<Long> delays = Arbitraries.frequencyOf(
                Tuple.of(3, ties), Tuple.of(4, shortDelays), Tuple.of(2, timers), Tuple.of(1, longDelays));
        Arbitrary<Integer> age = Arbitraries.of(0, 0, 0, 1, 2, 5_000);
        Arbitrary<Integer> groups = Arbitraries.of(1, 2, Event.NO_GROUP);
        Arbitrary<QueueOperation> schedules =
                Combinators.combine(delays, age, groups).as(QueueOperation::new);
        Arbitrary<QueueOperation> polls = delays.map(within -> new QueueOperation(-within - 1, 0, 0));
        return Arbitraries.oneOf(schedules, polls).list().ofMaxSize(300);
    }

    @Test
    void simultaneousEventsKeepTheirOrderOnEveryWheelLevel() {
        for (long time = 1; time < 1L << 60; time *= 2) {
            EventQueue queue = new EventQueue();
            List<Event> scheduled = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                scheduled.add(new NumberedEvent(time, i));
                queue.schedule(scheduled.get(i));
            }
            assertThat(queue.poll(time - 1)).isNull();
            scheduled.add(new NumberedEvent(time, 5));
            queue.schedule(scheduled.get(5));
            assertThat(drain(queue)).as("at %d", time).isEqualTo(scheduled);
        }
    }

    @Test
    void acceptsEventAtMaximumTime() {
        EventQueue queue = new EventQueue();
        Event last = new NumberedEvent(Micros.NEVER, 0);
        queue.schedule(last);
        assertThat(queue.poll(Micros.NEVER - 1)).isNull();
        assertThat(queue.poll(Micros.NEVER)).isSameAs(last);
        assertThat(queue.poll(Micros.NEVER)).isNull();
    }
}
