package wavetank.sim.loop;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/**
 * What will happen, in the order of (time, made, group, order of scheduling). The soonest events lie in a list, in order; all others in a wheel: levels of
 * 64 slots, of 1 µs each on the lowest and of 64 slots of the level below on each other. An event lies on the level of the highest digit in which its time
 * differs from the present, so that the next slot is the first one of the lowest level that has any. When the list has run out, that slot takes its
 * place if it holds a few events or a single microsecond, else it is shared out among the levels below. A list that grows too long leaves its end to the
 * wheel.
 *
 * <p>So a queue of a handful of events is a list, and a message among thousands of timers finds its place after a few looks, too. Nothing is allocated; an
 * event cannot be taken back.
 */
final class TimingWheel {
    private static final int BITS_PER_LEVEL = 6;
    private static final int SLOTS = 1 << BITS_PER_LEVEL;
    private static final int LEVELS = (63 + BITS_PER_LEVEL - 1) / BITS_PER_LEVEL;

    /** A slot with more events is not listed whole. */
    private static final int MAX_LISTED_SLOT_SIZE = 16;

    /** Looks after which the list is too long. */
    private static final int MAX_INSERT_COMPARISONS = 32;

    /** What stands before the first event of a list: no event goes before it. */
    static final class Sentinel extends Event {
        Sentinel() {
            time = Long.MIN_VALUE;
        }
    }

    /** Behind it, linked by their {@code next}: the soonest events, in order. */
    private final Event head = new Sentinel();

    private Event last = head;

    /** The event in the list behind which the last one was put, or its head: the next one mostly belongs behind it, too. */
    private Event lastInserted = head;

    /** All up to that time lie in the list, all later ones in the wheel. */
    private long listedUntil = NEVER;

    /** By slot: its last event, whose next is its first: a ring, so that one array does. */
    private final @Nullable Event[] tail = new Event[LEVELS * SLOTS];

    /** By level: one bit for each slot that holds something. */
    private final long[] occupied = new long[LEVELS];

    /** One bit for each level that holds something. */
    private int occupiedLevels;

    /** No event lies before it. */
    private long clock;

    private long size;

    long size() {
        return size;
    }

    /** The time of an empty queue begins anew. */
    void restart() {
        assert size == 0 : size;
        startAt(0);
    }

    private void startAt(long time) {
        clock = time;
        listedUntil = NEVER;
    }

    /** Adds an event; its time must not lie before that of the last event taken. */
    void schedule(Event event) {
        assert event.time >= clock : describePastEvent(event);
        size++;
        place(event);
    }

    private String describePastEvent(Event event) {
        return event.time + " < " + clock;
    }

    private void place(Event event) {
        if (event.time > listedUntil) {
            addToWheel(event);
        } else {
            addToList(event);
        }
    }

    /** Takes the next event if it happens at {@code limit} or before, else null. */
    @Nullable
    Event poll(long limit) {
        Event event = peek(limit);
        return event == null ? null : take(event);
    }

    /** The same, but it stays. Nothing may be scheduled before that event from now on, or before {@code limit} if there is none. */
    @Nullable
    Event peek(long limit) {
        Event event = head.next;
        while (event == null) {
            if (!refill(limit)) {
                return null;
            }
            event = head.next;
        }
        return event.time > limit ? null : event;
    }

    /** A time before which nothing happens. */
    long earliestPossibleTime() {
        if (head.next != null) {
            return head.next.time;
        }
        int level = Integer.numberOfTrailingZeros(occupiedLevels);
        return occupiedLevels == 0 ? NEVER : startOf(level, Long.numberOfTrailingZeros(occupied[level]));
    }

    /** Takes what {@link #peek} has given. */
    Event take(Event event) {
        Event rest = event.next;
        head.next = rest;
        if (rest == null) {
            last = head;
        }
        if (event == lastInserted) {
            lastInserted = head;
        }
        event.next = null;
        clock = event.time;
        size--;
        return event;
    }

    /** Takes all events, in order, linked by their {@code next}; time is what it was. */
    @Nullable
    Event takeAll() {
        long savedClock = clock;
        Event head = poll(NEVER);
        Event end = head;
        while (end != null) {
            end.next = poll(NEVER);
            end = end.next;
        }
        startAt(savedClock);
        return head;
    }

    // ---- the list

    private void addToList(Event event) {
        if (isBefore(event, last)) {
            insert(event);
        } else {
            last.next = event;
            last = event;
        }
    }

    /** Puts an event before the first one that it goes before; it goes before the last. */
    private void insert(Event event) {
        Event before = isBefore(event, lastInserted) ? head : lastInserted;
        Event after = before.next;
        int comparisons = 0;
        while (after != null && !isBefore(event, after)) {
            before = after;
            after = after.next;
            comparisons++;
        }
        event.next = after;
        before.next = event;
        lastInserted = event;
        if (comparisons > MAX_INSERT_COMPARISONS) {
            shortenList(event.time);
        }
    }

    static boolean isBefore(Event event, Event other) {
        return event.time < other.time || (event.time == other.time && isBeforeAtSameTime(event, other));
    }

    /** The same for two events of one time. */
    private static boolean isBeforeAtSameTime(Event event, Event other) {
        return event.schedulingOrder < other.schedulingOrder
                || (event.schedulingOrder == other.schedulingOrder && event.group < other.group);
    }

    /** The list ends before that time, or with the present if it is that. */
    private void shortenList(long time) {
        long end = time == clock ? clock : endOfSlot(clock, levelOf(time));
        if (end == listedUntil) {
            return;
        }
        listedUntil = end;
        lastInserted = head;
        Event kept = head;
        Event rest = head.next;
        while (rest != null && rest.time <= end) {
            kept = rest;
            rest = rest.next;
        }
        kept.next = null;
        last = kept;
        placeAll(rest);
    }

    private void placeAll(@Nullable Event chain) {
        Event event = chain;
        while (event != null) {
            Event rest = event.next;
            event.next = null;
            place(event);
            event = rest;
        }
    }

    // ---- the wheel

    /** The level of an event at that time, which is not the present. */
    private int levelOf(long time) {
        return (63 - Long.numberOfLeadingZeros(time ^ clock)) / BITS_PER_LEVEL;
    }

    /** The last time of the slot of that level in which {@code time} lies. */
    private static long endOfSlot(long time, int level) {
        return time | ((1L << level * BITS_PER_LEVEL) - 1);
    }

    private void addToWheel(Event event) {
        int level = levelOf(event.time);
        int digit = (int) (event.time >>> level * BITS_PER_LEVEL) & (SLOTS - 1);
        int slot = level * SLOTS + digit;
        Event end = tail[slot];
        if (end == null) {
            event.next = event;
            occupied[level] |= 1L << digit;
            occupiedLevels |= 1 << level;
        } else {
            event.next = end.next;
            end.next = event;
        }
        tail[slot] = event;
    }

    /**
     * The list, which is empty, goes on with the next slot, or that is shared out among the slots of lower levels; false if it begins after {@code limit},
     * or there is none.
     */
    private boolean refill(long limit) {
        if (occupiedLevels == 0) {
            listedUntil = NEVER;
            return false;
        }
        int level = Integer.numberOfTrailingZeros(occupiedLevels);
        int digit = Long.numberOfTrailingZeros(occupied[level]);
        long start = startOf(level, digit);
        if (start > limit) {
            return false;
        }
        clock = start;
        Event chain = take(level, digit);
        boolean shortChain = isShortChain(chain);
        listedUntil = shortChain || level == 0 ? endOfSlot(start, level) : start - 1;
        placeAll(shortChain || level > 0 ? chain : mergeSort(chain));
        return true;
    }

    /** The first time of a slot that lies ahead. */
    private long startOf(int level, int digit) {
        int shift = level * BITS_PER_LEVEL;
        long above = shift + BITS_PER_LEVEL >= 63 ? 0 : clock & (-1L << shift + BITS_PER_LEVEL);
        return above | (long) digit << shift;
    }

    /** Empties a slot; its events, linked in the order of scheduling. */
    private Event take(int level, int digit) {
        int slot = level * SLOTS + digit;
        Event end = tail[slot];
        assert end != null : slot;
        tail[slot] = null;
        occupied[level] &= ~(1L << digit);
        if (occupied[level] == 0) {
            occupiedLevels &= ~(1 << level);
        }
        Event head = end.next;
        assert head != null : end;
        end.next = null;
        return head;
    }

    private static boolean isShortChain(Event chain) {
        Event event = chain;
        for (int i = 0; i < MAX_LISTED_SLOT_SIZE && event != null; i++) {
            event = event.next;
        }
        return event == null;
    }

    // ---- many events of one microsecond

    /** The same events in order; a slot has them in the order of scheduling, in which many groups may take turns. */
    private static Event mergeSort(Event chain) {
        Event half = split(chain);
        return half == null ? chain : merge(mergeSort(chain), mergeSort(half));
    }

    /** Cuts a chain in the middle and gives its second half; null if it has one event. */
    private static @Nullable Event split(Event chain) {
        Event middle = chain;
        Event end = chain.next;
        while (end != null && end.next != null && middle.next != null) {
            middle = middle.next;
            end = end.next.next;
        }
        Event half = middle.next;
        middle.next = null;
        return half;
    }

    private static Event merge(Event left, Event right) {
        Event a = left;
        Event b = right;
        Event head = isBefore(b, a) ? b : a;
        Event end = null;
        while (a != null && b != null) {
            Event next = isBefore(b, a) ? b : a;
            if (next == a) {
                a = a.next;
            } else {
                b = b.next;
            }
            if (end != null) {
                end.next = next;
            }
            end = next;
        }
        if (end != null) {
            end.next = a != null ? a : b;
        }
        return head;
    }
}
