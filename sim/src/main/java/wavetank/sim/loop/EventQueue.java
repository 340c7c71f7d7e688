package wavetank.sim.loop;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;

/**
 * What will happen, in the order of (time, made, group, order of scheduling). Nothing is allocated; an event cannot be taken back.
 *
 * <p>Most events are messages, of which a handful are under way, and chance decides which comes first: a processor guesses wrong at every other comparison of two. So they are
 * not sorted. Each takes one of sixteen seats with a key that says all about its place, and the least key is found without a branch. Timers, crowds and whatever else has
 * no key lie in a {@link Wheel}.
 *
 * <p>Keys hold for one round, which covers 65 ms. Events that are seated in it come in the order of (made, group), so that a serial number can stand for both. What falls into
 * a round and cannot be seated ends it, and all move to the wheel: of two equals, that in the wheel is always the older.
 */
public final class EventQueue {
    private static final int SEATS = 16;

    /** A key is, from its high bits down: µs since the round began (16 bits), serial number (11), seat (4). */
    private static final int TIME_SHIFT = 15;

    private static final int VACANT = Integer.MAX_VALUE;
    private static final long ROUND = VACANT >> TIME_SHIFT;

    /** What happens within so many µs is worth a new round. */
    private static final long SOON = ROUND / 4;

    private final Wheel wheel = new Wheel();
    private final Event[] seats = new Event[SEATS];
    private final int[] keys = new int[SEATS];
    private int least = VACANT;

    /** The seats that are free, a bit each. */
    private int free = -1;

    /** When the round began. */
    private long start;

    /** The next serial number, as it stands in a key. */
    private int serial;

    /** The {@link #rank} of the last event that was seated. */
    private long lastRank;

    /** What has a key below that comes before all in the wheel. */
    private int beforeWheel;

    /** Behind it, linked by their {@code next}: those that wait for the next {@link #poll} to find a place, in the order of scheduling. */
    private final Event standing = new Wheel.Head();

    private Event lastStanding = standing;

    public EventQueue() {
        Arrays.fill(keys, VACANT);
    }

    public long size() {
        long size = wheel.size() + Integer.bitCount(~free);
        for (Event event = standing.next; event != null; event = event.next) {
            size++;
        }
        return size;
    }

    /** Adds an event; its time must not lie before that of the last event taken, nor before it was made. */
    public void schedule(Event event) {
        if (!seat(event)) {
            lastStanding.next = event;
            lastStanding = event;
            beforeWheel = 0;
        }
    }

    /** Whether it has got a seat. If not, no equal of it gets one before the next {@link #poll} either. */
    private boolean seat(Event event) {
        long offset = event.time - start;
        long rank = rank(event);
        int seat = Integer.numberOfTrailingZeros(free);
        if (offset >= ROUND
                || event.made < start
                || rank < lastRank
                || serial == 1 << TIME_SHIFT
                || seat >= keys.length) {
            return false;
        }
        int key = (int) offset << TIME_SHIFT | serial | seat;
        keys[seat] = key;
        least = Math.min(least, key);
        lastRank = rank;
        serial += SEATS;
        free &= free - 1;
        seats[seat] = event;
        return true;
    }

    /** (made, group) as one number, of an event that was made in this round. */
    private long rank(Event event) {
        return (event.made - start << Integer.SIZE) + event.group;
    }

    /** Here, not where they are scheduled: a call, however rare, makes the compiled code of every sender save its registers. */
    private void placeStanding() {
        Event event = standing.next;
        standing.next = null;
        lastStanding = standing;
        while (event != null) {
            Event rest = event.next;
            event.next = null;
            if (!seat(event)) {
                placeUnseated(event);
            }
            event = rest;
        }
    }

    private void placeUnseated(Event event) {
        boolean soon = event.made < event.time && event.time - event.made < SOON;
        boolean later = event.time - start >= ROUND;
        if (event.made < start || (later && !soon)) {
            wheel.schedule(event);
        } else if (Integer.bitCount(~free) == SEATS || (!later && rank(event) < lastRank)) {
            beginRound(event.time); // a crowd: until it has come, more would only be seated to be moved
            wheel.schedule(event);
        } else {
            beginRound(event.made);
            boolean seated = seat(event);
            assert seated : event;
        }
    }

    private void beginRound(long time) {
        while (least != VACANT) {
            wheel.schedule(unseat());
        }
        start = time;
        serial = 0;
        lastRank = 0;
    }

    private int firstKeyAt(long time) {
        return (int) Math.max(0, Math.min(time - start, ROUND)) << TIME_SHIFT;
    }

    /** Takes the next event if it happens at {@code limit} or before, else null. */
    public @Nullable Event poll(long limit) {
        return least < beforeWheel && seats[least & (SEATS - 1)].time <= limit ? unseat() : pollBoth(limit);
    }

    private @Nullable Event pollBoth(long limit) {
        placeStanding();
        Event seated = seats[least & (SEATS - 1)];
        if (least == VACANT || seated.time > limit) {
            return wheel.poll(limit);
        }
        Event other = wheel.peek(seated.time);
        Event next = other == null || Wheel.isBefore(seated, other) ? unseat() : wheel.take(other);
        beforeWheel = firstKeyAt(wheel.notBefore());
        return next;
    }

    /** Takes the first of those that are seated. */
    private Event unseat() {
        int seat = least & (SEATS - 1);
        keys[seat] = VACANT;
        free |= 1 << seat;
        int front = leastOfEight(keys, 0);
        least = free >> SEATS / 2 == -1 ? front : Math.min(front, leastOfEight(keys, SEATS / 2));
        return seats[seat];
    }

    /** In pairs, so that no step waits for more than three others. */
    private static int leastOfEight(int[] k, int i) {
        return Math.min(
                Math.min(Math.min(k[i + 7], k[i + 6]), Math.min(k[i + 5], k[i + 4])),
                Math.min(Math.min(k[i + 3], k[i + 2]), Math.min(k[i + 1], k[i])));
    }

    /** Takes all events, in order, linked by their {@code next}; time is what it was. */
    @Nullable
    Event takeAll() {
        placeStanding();
        beginRound(start);
        return wheel.takeAll();
    }
}
