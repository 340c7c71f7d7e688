package wavetank.sim.net;

import it.unimi.dsi.fastutil.longs.LongArrayFIFOQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;

/**
 * One way from a server to another: whether there is a connection, how long messages take, what is cut. A cut link keeps what comes in order (TCP) until it
 * is healed.
 */
public final class Link {
    /** When TCP sends a lost message again, and the longest time between two attempts, µs. */
    public static final long INITIAL_RTO = 200 * Micros.MILLISECOND;

    public static final long MAX_RTO = 120 * Micros.SECOND;

    /** Something that is to leave at {@code departure}, and then takes {@code latency}, µs. */
    public record QueuedMessage(Event event, long departure, long latency, int bytes) {}

    private final int number;
    private boolean connected;

    /** How often its connection has been closed: the number of the present one. */
    private int connection;

    private Latency latency;

    /** When it lets messages through: {@link #openAt}, but never while it is cut. */
    private long blockedUntil;

    private long openAt;
    private int cuts;
    private long cutSince;

    /** Since when it has lost what was sent; {@link Micros#NEVER}: what comes only waits. */
    private long lostAt;

    /** Whether its connection is closed, but what is under way on it still arrives. */
    private boolean draining;

    private Impairment impairment = Impairment.NONE;
    private boolean impaired;

    /** Whether something has been wrong with it, and may still show. */
    private boolean degraded;

    /** What waits to leave, since little fits through at a time. */
    private final Deque<QueuedMessage> queue = new ArrayDeque<>();

    /** When the datagrams leave that have not yet; kept where there is room for so many only. */
    private final LongArrayFIFOQueue datagramDepartures = new LongArrayFIFOQueue(0);

    /** A lost message, and all behind it, that wait to be sent again; null = none do. */
    private @Nullable Deque<Event> retransmitQueue;

    /** When all that was sent while something was wrong with it has left, and when the last of it arrives. */
    private long transmitterFreeAt;

    private long lastArrival;

    /** How many messages have left while something was wrong with it: a coordinate of their draws. */
    private long impairedSendCount;

    private @Nullable Deque<Event> stalled;

    Link(int number, Latency latency) {
        this.number = number;
        this.latency = latency;
    }

    /** Its number; a coordinate of its draws. */
    public int number() {
        return number;
    }

    public boolean isConnected() {
        return connected;
    }

    /** The number of its connection: what left on an earlier one never arrives. */
    public int connection() {
        return connection;
    }

    public Latency latency() {
        return latency;
    }

    /** How long what leaves at that time is under way, µs. {@code randomStream}: what the draws of its sender on this link have in common. */
    public long delay(long randomStream, long departure) {
        return latency.sample(RandomSource.bits(randomStream, departure));
    }

    public void setLatency(Latency value) {
        latency = value;
    }

    // ---- its connection

    void connect(boolean up) {
        if (!up || draining) {
            resetConnection();
        }
        connected = up;
        draining = false;
    }

    private void resetConnection() {
        connection++;
        stalled = null;
        openAt = 0;
        blockedUntil = cuts > 0 ? Micros.NEVER : 0;
        retransmitQueue = null;
        queue.clear();
        datagramDepartures.clear();
        transmitterFreeAt = 0;
        lastArrival = 0;
    }

    void drain() {
        draining |= connected;
        connected = false;
    }

    /** Whether what left on that connection arrives now: it still stands, and nothing must wait. */
    public boolean canDeliver(int sentOnConnection, long now) {
        return sentOnConnection == connection && !isBlocked(now);
    }

    // ---- cuts

    /** Whether messages must wait now. */
    public boolean isBlocked(long now) {
        return now < blockedUntil;
    }

    /** Whether a fault cuts it. */
    public boolean isCut() {
        return cuts > 0;
    }

    /** When the cut began that is in force. */
    public long cutSince() {
        return cutSince;
    }

    /**
     * When what cannot pass at {@code now} tries again; {@link Micros#NEVER}: it is to be {@linkplain #stall stalled}. A link that is cut again before it has
     * opened keeps to that attempt, for what waits for it is older.
     */
    public long nextAttempt(long now) {
        return now < openAt ? openAt : blockedUntil;
    }

    /** One fault more cuts it; {@code dropsMessages}: what is sent is lost and must be sent again, it does not wait on the way. */
    public void cut(long now, boolean dropsMessages) {
        if (cuts++ == 0) {
            cutSince = now;
            lostAt = Micros.NEVER;
            blockedUntil = Micros.NEVER;
        }
        if (dropsMessages) {
            lostAt = Math.min(lostAt, now);
        }
    }

    /** Keeps a message that has arrived while it is cut. */
    public void stall(Event message) {
        stalled = append(stalled, message);
    }

    private static Deque<Event> append(@Nullable Deque<Event> waiting, Event message) {
        Deque<Event> messages = waiting == null ? new ArrayDeque<>() : waiting;
        messages.add(message);
        return messages;
    }

    /** Takes away what is stalled; null = nothing is. */
    public @Nullable Deque<Event> takeStalled() {
        Deque<Event> waiting = stalled;
        stalled = null;
        return waiting;
    }

    /**
     * One fault less cuts it. When none is left, it opens: at the next retransmission if anything was lost.
     *
     * @return what waited, in order, to be delivered at the {@link #nextAttempt}; empty while it is still cut
     */
    public Deque<Event> heal(long now) {
        assert cuts > 0 : number + " is not cut";
        if (--cuts > 0) {
            return new ArrayDeque<>();
        }
        Deque<Event> waiting = takeStalled();
        if (waiting != null && openAt <= now) {
            openAt = lostAt == Micros.NEVER ? now : nextRetransmission(lostAt, now);
        }
        blockedUntil = openAt;
        return waiting == null ? new ArrayDeque<>() : waiting;
    }

    /** TCP tries again 0.2 s after a loss, then at twice the distance each time. */
    private static long nextRetransmission(long lostAt, long now) {
        long timeout = INITIAL_RTO;
        long at = lostAt + timeout;
        while (at < now) {
            timeout = Math.min(timeout * 2, MAX_RTO);
            at += timeout;
        }
        return at;
    }

    // ---- impairments

    /** Whether messages take their latency, and nothing else happens to them. */
    public boolean isUnimpaired(long now) {
        return !degraded || hasRecovered(now);
    }

    private boolean hasRecovered(long now) {
        degraded = impaired || isRetransmitting() || !queue.isEmpty() || now < lastArrival;
        return !degraded;
    }

    public Impairment impairment() {
        return impairment;
    }

    public void impair(Impairment value) {
        impairment = value;
        impaired = !value.isNone();
        degraded |= impaired;
    }

    /** The number of the next message that leaves while something is wrong. */
    public long nextSendNumber() {
        return impairedSendCount++;
    }

    /** What waits to leave, the first one on its way out. */
    public Deque<QueuedMessage> queue() {
        return queue;
    }

    /** How long so many bytes take to leave, µs. */
    public long transmissionTime(int bytes) {
        return impairment.transmissionTime(bytes);
    }

    /** Whether a datagram that is to leave at that time still finds room behind those that wait. */
    public boolean hasRoom(long departure) {
        while (!datagramDepartures.isEmpty() && datagramDepartures.firstLong() <= departure) {
            datagramDepartures.dequeueLong();
        }
        return datagramDepartures.size() < impairment.capacity();
    }

    /** So many bytes are to leave at that time; gives when the last of them does: after those before them, as fast as they fit through. */
    public long transmit(long departure, int bytes) {
        transmitterFreeAt = Math.max(departure, transmitterFreeAt) + transmissionTime(bytes);
        if (impairment.capacity() != Impairment.UNLIMITED) {
            datagramDepartures.enqueue(transmitterFreeAt);
        }
        return transmitterFreeAt;
    }

    /** When something arrives that would at that time: not before what was sent before it. */
    public long orderedArrival(long arrival) {
        lastArrival = Math.max(lastArrival, arrival);
        return lastArrival;
    }

    public boolean isRetransmitting() {
        return retransmitQueue != null;
    }

    /** Keeps a message that has been lost, or is behind one. */
    public void queueForRetransmission(Event message) {
        retransmitQueue = append(retransmitQueue, message);
    }

    /** Takes away what waits to be sent again; null = nothing does. */
    public @Nullable Deque<Event> takeRetransmitQueue() {
        Deque<Event> waiting = retransmitQueue;
        retransmitQueue = null;
        return waiting;
    }
}
