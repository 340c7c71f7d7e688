package wavetank.sim.loop;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/**
 * Allocation-free priority queue of events, ordered by due time, scheduling time (when the event was scheduled), Raft
 * group and insertion order. Events cannot be cancelled.
 *
 * <p>Most events are messages. Only a few are in flight at once and their order is random, so comparison-based sorting
 * suffers from branch mispredictions. Instead, each such event takes one of 16 slots with an integer key that encodes
 * its position in the order, and the minimum key is found without branches. Timers, bursts and other events that get no
 * slot go to a {@link TimingWheel}.
 *
 * <p>Keys are valid for one window of 65 ms. Within a window, events enter the slots in (scheduling time, group) order,
 * so a serial number can replace these two sort keys. An event that is scheduled and due within the window but cannot
 * get a slot ends the window, and all events in the slots move to the wheel. If an event in the wheel and one in a slot
 * compare equal, the one in the wheel was therefore inserted first.
 */
public final class EventQueue {
    private static final int SLOTS = 16;

    /** Key layout, from the high bits down: µs since the window start (16 bits), serial number (11), slot (4). */
    private static final int TIME_SHIFT = 15;

    private static final int EMPTY_KEY = Integer.MAX_VALUE;
    private static final long WINDOW_MICROS = EMPTY_KEY >> TIME_SHIFT;

    /** An event beyond the current window starts a new window only if its delay is less than this many µs. */
    private static final long SHORT_DELAY = WINDOW_MICROS / 4;

    private final TimingWheel wheel = new TimingWheel();
    private final Event[] slots = new Event[SLOTS];
    private final int[] keys = new int[SLOTS];
    private int minKey = EMPTY_KEY;

    /** Bit set of the free slots. */
    private int freeSlots = -1;

    /** Start time of the current window. */
    private long windowStart;

    /** Next serial number, shifted to its position in a key. */
    private int serial;

    /** The {@link #rank} of the last event that took a slot. */
    private long lastRank;

    /** Events with a key below this bound precede every event in the wheel. */
    private int wheelKeyBound;

    /**
     * Sentinel of the list of events that got no slot in {@link #schedule}. The next {@link #poll} moves them, in
     * insertion order, to a slot or to the wheel.
     */
    private final Event deferred = new TimingWheel.Sentinel();

    private Event lastDeferred = deferred;

    public EventQueue() {
        Arrays.fill(keys, EMPTY_KEY);
    }

    public long size() {
        long size = wheel.size() + Integer.bitCount(~freeSlots);
        for (Event event = deferred.next; event != null; event = event.next) {
            size++;
        }
        return size;
    }

    /** Adds an event. Its time must not precede its scheduling time or the time of the last polled event. */
    public void schedule(Event event) {
        if (!tryInsertIntoSlot(event)) {
            lastDeferred.next = event;
            lastDeferred = event;
            wheelKeyBound = 0;
        }
    }

    /**
     * Puts the event into a slot if possible and returns whether it succeeded. After a failure, no event that compares
     * equal gets a slot before the next {@link #poll}, which preserves insertion order.
     */
    private boolean tryInsertIntoSlot(Event event) {
        long offset = event.time - windowStart;
        long rank = rank(event);
        int slot = Integer.numberOfTrailingZeros(freeSlots);
        if (offset >= WINDOW_MICROS
                || event.tieBreakTime < windowStart
                || rank < lastRank
                || serial == 1 << TIME_SHIFT
                || slot >= keys.length) {
            return false;
        }
        int key = (int) offset << TIME_SHIFT | serial | slot;
        keys[slot] = key;
        minKey = Math.min(minKey, key);
        lastRank = rank;
        serial += SLOTS;
        freeSlots &= freeSlots - 1;
        slots[slot] = event;
        return true;
    }

    /** Packs (scheduling time, group) into one number, for an event scheduled in the current window. */
    private long rank(Event event) {
        return (event.tieBreakTime - windowStart << Integer.SIZE) + event.group;
    }

    /**
     * Moves each deferred event to a slot or to the wheel. This is kept out of {@link #schedule} because even a rarely
     * executed call there forces the JIT-compiled code of every caller to spill its registers.
     */
    private void placeDeferred() {
        Event event = deferred.next;
        deferred.next = null;
        lastDeferred = deferred;
        while (event != null) {
            Event following = event.next;
            event.next = null;
            if (!tryInsertIntoSlot(event)) {
                placeInWheelOrNewWindow(event);
            }
            event = following;
        }
    }

    private void placeInWheelOrNewWindow(Event event) {
        boolean shortDelay = event.tieBreakTime < event.time && event.time - event.tieBreakTime < SHORT_DELAY;
        boolean beyondWindow = event.time - windowStart >= WINDOW_MICROS;
        if (event.tieBreakTime < windowStart || (beyondWindow && !shortDelay)) {
            wheel.schedule(event);
        } else if (Integer.bitCount(~freeSlots) == SLOTS || (!beyondWindow && rank(event) < lastRank)) {
            // This is a burst of events. The new window starts when the burst is due, because events slotted before
            // then would only be moved to the wheel again.
            startWindow(event.time);
            wheel.schedule(event);
        } else {
            startWindow(event.tieBreakTime);
            boolean slotted = tryInsertIntoSlot(event);
            assert slotted : event;
        }
    }

    private void startWindow(long time) {
        while (minKey != EMPTY_KEY) {
            wheel.schedule(removeFirstSlotted());
        }
        windowStart = time;
        serial = 0;
        lastRank = 0;
    }

    private int smallestKeyAt(long time) {
        return (int) Math.max(0, Math.min(time - windowStart, WINDOW_MICROS)) << TIME_SHIFT;
    }

    /** Removes and returns the next event if it is due at or before {@code limit}; otherwise returns null. */
    public @Nullable Event poll(long limit) {
        return minKey < wheelKeyBound && slots[minKey & (SLOTS - 1)].time <= limit
                ? removeFirstSlotted()
                : pollSlotsAndWheel(limit);
    }

    private @Nullable Event pollSlotsAndWheel(long limit) {
        placeDeferred();
        Event slotted = slots[minKey & (SLOTS - 1)];
        if (minKey == EMPTY_KEY || slotted.time > limit) {
            return wheel.poll(limit);
        }
        Event wheelEvent = wheel.peek(slotted.time);
        Event next = wheelEvent == null || TimingWheel.isBefore(slotted, wheelEvent)
                ? removeFirstSlotted()
                : wheel.take(wheelEvent);
        wheelKeyBound = smallestKeyAt(wheel.earliestPossibleTime());
        return next;
    }

    /** Removes and returns the slotted event with the smallest key. */
    private Event removeFirstSlotted() {
        int slot = minKey & (SLOTS - 1);
        keys[slot] = EMPTY_KEY;
        freeSlots |= 1 << slot;
        int lowerHalfMin = minOfEight(keys, 0);
        minKey = freeSlots >> SLOTS / 2 == -1 ? lowerHalfMin : Math.min(lowerHalfMin, minOfEight(keys, SLOTS / 2));
        return slots[slot];
    }

    /** Computes the minimum pairwise, which limits the dependency chain to three steps. */
    private static int minOfEight(int[] k, int i) {
        return Math.min(
                Math.min(Math.min(k[i + 7], k[i + 6]), Math.min(k[i + 5], k[i + 4])),
                Math.min(Math.min(k[i + 3], k[i + 2]), Math.min(k[i + 1], k[i])));
    }
}
