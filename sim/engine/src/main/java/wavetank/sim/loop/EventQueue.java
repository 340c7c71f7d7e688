package wavetank.sim.loop;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/**
 * What will happen, in the order of (time, made, group, order of scheduling). Nothing is allocated; an event cannot be taken back.
 *
 * <p>Most events are messages, of which a handful are under way, and chance decides which comes first: a processor guesses wrong at every other comparison of two. So they are
 * not sorted. Each takes one of sixteen seats with a key that says all about its place, and the least key is found without a branch. Timers, crowds and whatever else has
 * no key lie in a {@link TimingWheel}.
 *
 * <p>Keys hold for one round, which covers 65 ms. Events that are seated in it come in the order of (made, group), so that a serial number can stand for both. What falls into
 * a round and cannot be seated ends it, and all move to the wheel: of two equals, that in the wheel is always the older.
 */
public final class EventQueue {
    private static final int SLOTS = 16;

    /** A key is, from its high bits down: µs since the round began (16 bits), serial number (11), seat (4). */
    private static final int TIME_SHIFT = 15;

    private static final int EMPTY_KEY = Integer.MAX_VALUE;
    private static final long WINDOW = EMPTY_KEY >> TIME_SHIFT;

    /** What happens within so many µs is worth a new round. */
    private static final long SHORT_DELAY = WINDOW / 4;

    private final TimingWheel wheel = new TimingWheel();
    private final Event[] slots = new Event[SLOTS];
    private final int[] keys = new int[SLOTS];
    private int minKey = EMPTY_KEY;

    /** The seats that are free, a bit each. */
    private int freeSlots = -1;

    /** When the round began. */
    private long windowStart;

    /** The next serial number, as it stands in a key. */
    private int serial;

    /** The {@link #rank} of the last event that was seated. */
    private long lastRank;

    /** What has a key below that comes before all in the wheel. */
    private int wheelKeyBound;

    /** Behind it, linked by their {@code next}: those that wait for the next {@link #poll} to find a place, in the order of scheduling. */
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

    /** Adds an event; its time must not lie before that of the last event taken, nor before it was made. */
    public void schedule(Event event) {
        if (!tryInsertIntoSlot(event)) {
            lastDeferred.next = event;
            lastDeferred = event;
            wheelKeyBound = 0;
        }
    }

    /** Whether it has got a seat. If not, no equal of it gets one before the next {@link #poll} either. */
    private boolean tryInsertIntoSlot(Event event) {
        long offset = event.time - windowStart;
        long rank = rank(event);
        int slot = Integer.numberOfTrailingZeros(freeSlots);
        if (offset >= WINDOW
                || event.schedulingOrder < windowStart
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

    /** (made, group) as one number, of an event that was made in this round. */
    private long rank(Event event) {
        return (event.schedulingOrder - windowStart << Integer.SIZE) + event.group;
    }

    /** Here, not where they are scheduled: a call, however rare, makes the compiled code of every sender save its registers. */
    private void placeDeferred() {
        Event event = deferred.next;
        deferred.next = null;
        lastDeferred = deferred;
        while (event != null) {
            Event rest = event.next;
            event.next = null;
            if (!tryInsertIntoSlot(event)) {
                placeWithoutSlot(event);
            }
            event = rest;
        }
    }

    private void placeWithoutSlot(Event event) {
        boolean shortDelay = event.schedulingOrder < event.time && event.time - event.schedulingOrder < SHORT_DELAY;
        boolean beyondWindow = event.time - windowStart >= WINDOW;
        if (event.schedulingOrder < windowStart || (beyondWindow && !shortDelay)) {
            wheel.schedule(event);
        } else if (Integer.bitCount(~freeSlots) == SLOTS || (!beyondWindow && rank(event) < lastRank)) {
            startWindow(event.time); // a crowd: until it has come, more would only be seated to be moved
            wheel.schedule(event);
        } else {
            startWindow(event.schedulingOrder);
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

    private int firstKeyAt(long time) {
        return (int) Math.max(0, Math.min(time - windowStart, WINDOW)) << TIME_SHIFT;
    }

    /** Takes the next event if it happens at {@code limit} or before, else null. */
    public @Nullable Event poll(long limit) {
        return minKey < wheelKeyBound && slots[minKey & (SLOTS - 1)].time <= limit
                ? removeFirstSlotted()
                : pollBoth(limit);
    }

    private @Nullable Event pollBoth(long limit) {
        placeDeferred();
        Event slotted = slots[minKey & (SLOTS - 1)];
        if (minKey == EMPTY_KEY || slotted.time > limit) {
            return wheel.poll(limit);
        }
        Event other = wheel.peek(slotted.time);
        Event next = other == null || TimingWheel.isBefore(slotted, other) ? removeFirstSlotted() : wheel.take(other);
        wheelKeyBound = firstKeyAt(wheel.earliestPossibleTime());
        return next;
    }

    /** Takes the first of those that are seated. */
    private Event removeFirstSlotted() {
        int slot = minKey & (SLOTS - 1);
        keys[slot] = EMPTY_KEY;
        freeSlots |= 1 << slot;
        int front = minOfEight(keys, 0);
        minKey = freeSlots >> SLOTS / 2 == -1 ? front : Math.min(front, minOfEight(keys, SLOTS / 2));
        return slots[slot];
    }

    /** In pairs, so that no step waits for more than three others. */
    private static int minOfEight(int[] k, int i) {
        return Math.min(
                Math.min(Math.min(k[i + 7], k[i + 6]), Math.min(k[i + 5], k[i + 4])),
                Math.min(Math.min(k[i + 3], k[i + 2]), Math.min(k[i + 1], k[i])));
    }

    /** Takes all events, in order, linked by their {@code next}; time is what it was. */
    @Nullable
    Event takeAll() {
        placeDeferred();
        startWindow(windowStart);
        return wheel.takeAll();
    }
}
