package wavetank.sim.loop;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/**
 * Hierarchical timing wheel that orders events by due time, scheduling time (when the event was scheduled), Raft group
 * and insertion order. It does not allocate, and events cannot be cancelled.
 *
 * <p>The earliest events are kept in a sorted list and all others in the wheel. Each level has 64 slots; a slot covers
 * 1 µs on the lowest level and 64 lower-level slots on the others. An event is stored on the level of the highest
 * base-64 digit in which its time differs from {@link #clock}, so the next slot is the first occupied slot of the
 * lowest occupied level. When the list is empty, the events of that slot move to the list if they are few or the slot
 * covers a single microsecond; otherwise they are redistributed over the lower levels. A list that grows too long moves
 * its tail to the wheel.
 *
 * <p>A small queue is therefore just a list, and inserting a message among thousands of timers also takes only a few
 * comparisons.
 */
final class TimingWheel {
    private static final int BITS_PER_LEVEL = 6;
    private static final int SLOTS = 1 << BITS_PER_LEVEL;
    private static final int LEVELS = (63 + BITS_PER_LEVEL - 1) / BITS_PER_LEVEL;

    /**
     * If a slot has more events than this, they are redistributed over the lower levels instead of moving to the sorted
     * list.
     */
    private static final int MAX_SLOT_SIZE_FOR_LIST = 16;

    /** An insertion that needs more comparisons than this shortens the list. */
    private static final int MAX_INSERT_COMPARISONS = 32;

    /** List head that sorts before every event. */
    static final class Sentinel extends Event {
        Sentinel() {
            time = Long.MIN_VALUE;
        }
    }

    /** Sentinel of the sorted list of the earliest events. */
    private final Event head = new Sentinel();

    private Event last = head;

    /** Most recently inserted event, or the sentinel. The next insertion usually belongs after it. */
    private Event lastInserted = head;

    /** Events up to this time are in the list; later ones are in the wheel. */
    private long listEndTime = NEVER;

    /** Last event of each slot. A slot is a circular list, so the tail also gives the first event. */
    private final @Nullable Event[] tail = new Event[LEVELS * SLOTS];

    /** Bit set of the non-empty slots of each level. */
    private final long[] occupied = new long[LEVELS];

    /** Bit set of the non-empty levels. */
    private int occupiedLevels;

    /** The wheel's current time, which is a lower bound of all event times. */
    private long clock;

    private long size;

    long size() {
        return size;
    }

    /** Adds an event. Its time must not precede that of the last polled event. */
    void schedule(Event event) {
        assert event.time >= clock : describePastEvent(event);
        size++;
        place(event);
    }

    private String describePastEvent(Event event) {
        return event.time + " < " + clock;
    }

    private void place(Event event) {
        if (event.time > listEndTime) {
            addToWheel(event);
        } else {
            addToList(event);
        }
    }

    /** Removes and returns the next event if it is due at or before {@code limit}; otherwise returns null. */
    @Nullable
    Event poll(long limit) {
        Event event = peek(limit);
        return event == null ? null : take(event);
    }

    /**
     * Like {@link #poll}, but does not remove the event. Afterwards, no event may be scheduled before the returned one,
     * or before {@code limit} if the result is null.
     */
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

    /** Returns a lower bound for the time of the next event. */
    long earliestPossibleTime() {
        if (head.next != null) {
            return head.next.time;
        }
        int level = Integer.numberOfTrailingZeros(occupiedLevels);
        return occupiedLevels == 0 ? NEVER : startOf(level, Long.numberOfTrailingZeros(occupied[level]));
    }

    /** Removes the event returned by {@link #peek}. */
    Event take(Event event) {
        Event following = event.next;
        head.next = following;
        if (following == null) {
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

    // ---- sorted list

    private void addToList(Event event) {
        if (isBefore(event, last)) {
            insert(event);
        } else {
            last.next = event;
            last = event;
        }
    }

    /** Inserts an event that sorts before the last event of the list. */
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

    /** Compares two events that have the same time. */
    private static boolean isBeforeAtSameTime(Event event, Event other) {
        return event.tieBreakTime < other.tieBreakTime
                || (event.tieBreakTime == other.tieBreakTime && event.group < other.group);
    }

    /**
     * Moves the tail of the list to the wheel. The remaining events are all due before {@code time}, or exactly at
     * {@code time} if that equals {@link #clock}.
     */
    private void shortenList(long time) {
        long end = time == clock ? clock : endOfSlot(clock, levelOf(time));
        if (end == listEndTime) {
            return;
        }
        listEndTime = end;
        lastInserted = head;
        Event lastKept = head;
        Event firstMoved = head.next;
        while (firstMoved != null && firstMoved.time <= end) {
            lastKept = firstMoved;
            firstMoved = firstMoved.next;
        }
        lastKept.next = null;
        last = lastKept;
        placeAll(firstMoved);
    }

    private void placeAll(@Nullable Event chain) {
        Event event = chain;
        while (event != null) {
            Event following = event.next;
            event.next = null;
            place(event);
            event = following;
        }
    }

    // ---- wheel

    /** Returns the level for an event at {@code time}, which must differ from the clock. */
    private int levelOf(long time) {
        return (63 - Long.numberOfLeadingZeros(time ^ clock)) / BITS_PER_LEVEL;
    }

    /** Returns the last time covered by the slot that contains {@code time} on this level. */
    private static long endOfSlot(long time, int level) {
        return time | ((1L << level * BITS_PER_LEVEL) - 1);
    }

    private void addToWheel(Event event) {
        int level = levelOf(event.time);
        int digit = (int) (event.time >>> level * BITS_PER_LEVEL) & (SLOTS - 1);
        int slot = level * SLOTS + digit;
        Event slotTail = tail[slot];
        if (slotTail == null) {
            event.next = event;
            occupied[level] |= 1L << digit;
            occupiedLevels |= 1 << level;
        } else {
            event.next = slotTail.next;
            slotTail.next = event;
        }
        tail[slot] = event;
    }

    /**
     * Refills the empty list from the next slot, or redistributes that slot's events over the lower levels. Returns
     * false if no occupied slot starts at or before {@code limit}.
     */
    private boolean refill(long limit) {
        if (occupiedLevels == 0) {
            listEndTime = NEVER;
            return false;
        }
        int level = Integer.numberOfTrailingZeros(occupiedLevels);
        int digit = Long.numberOfTrailingZeros(occupied[level]);
        long start = startOf(level, digit);
        if (start > limit) {
            return false;
        }
        clock = start;
        Event chain = removeSlotEvents(level, digit);
        boolean shortChain = isShortChain(chain);
        listEndTime = shortChain || level == 0 ? endOfSlot(start, level) : start - 1;
        placeAll(shortChain || level > 0 ? chain : mergeSort(chain));
        return true;
    }

    /** Returns the first time covered by a future slot. */
    private long startOf(int level, int digit) {
        int shift = level * BITS_PER_LEVEL;
        long higherDigits = shift + BITS_PER_LEVEL >= 63 ? 0 : clock & (-1L << shift + BITS_PER_LEVEL);
        return higherDigits | (long) digit << shift;
    }

    /** Empties a slot and returns its events, linked in insertion order. */
    private Event removeSlotEvents(int level, int digit) {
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
        for (int i = 0; i < MAX_SLOT_SIZE_FOR_LIST && event != null; i++) {
            event = event.next;
        }
        return event == null;
    }

    // ---- sorting many events of the same microsecond

    /** Sorts a chain of events. A slot holds them in insertion order, which may interleave many groups. */
    private static Event mergeSort(Event chain) {
        Event secondHalf = split(chain);
        return secondHalf == null ? chain : merge(mergeSort(chain), mergeSort(secondHalf));
    }

    /** Splits a chain in the middle and returns the second half, or null if the chain has one event. */
    private static @Nullable Event split(Event chain) {
        Event middle = chain;
        Event end = chain.next;
        while (end != null && end.next != null && middle.next != null) {
            middle = middle.next;
            end = end.next.next;
        }
        Event secondHalf = middle.next;
        middle.next = null;
        return secondHalf;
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
