package wavetank.sim.net;

import it.unimi.dsi.fastutil.longs.LongArrayFIFOQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;

/**
 * One direction of the connection between two servers: its connection state, latency and faults. A fault either cuts
 * the link, which blocks all traffic, or applies an {@link Impairment}.
 *
 * <p>As with TCP, messages sent over a cut link are held in order until the cut is healed. All times are virtual µs.
 */
public final class Link {
    /** Initial and maximum TCP retransmission timeout, in µs. */
    public static final long INITIAL_RTO = 200 * Micros.MILLISECOND;

    public static final long MAX_RTO = 120 * Micros.SECOND;

    /**
     * A message waiting for bandwidth. It leaves no earlier than {@code departure} and then travels for {@code latency}
     * µs.
     */
    public record QueuedMessage(Event event, long departure, long latency, int bytes) {}

    private final int number;
    private boolean connected;

    /** Number of the current connection, incremented whenever a connection is closed. */
    private int connectionNumber;

    private Latency latency;

    /** Time until which messages are held: {@link #reopenTime}, or {@link Micros#NEVER} while the link is cut. */
    private long blockedUntil;

    /**
     * Time at which delivery resumes after the last cut was healed. It is later than the time of healing if dropped
     * messages must wait for a TCP retransmission.
     */
    private long reopenTime;

    private int cutCount;
    private long cutStartTime;

    /** Time at which the current cut began to drop messages; {@link Micros#NEVER} if it only delays them. */
    private long firstLossTime;

    /** Whether the connection is closed but its in-flight messages are still delivered. */
    private boolean draining;

    private Impairment impairment = Impairment.NONE;
    private boolean impaired;

    /** Whether the link is impaired or still affected by an earlier impairment. */
    private boolean degraded;

    /** Messages waiting for bandwidth. */
    private final Deque<QueuedMessage> queue = new ArrayDeque<>();

    /** Times at which the queued datagrams finish transmission; tracked only if the capacity is limited. */
    private final LongArrayFIFOQueue datagramTransmissionEndTimes = new LongArrayFIFOQueue(0);

    /**
     * A lost message that awaits retransmission, followed by the later messages that must not overtake it; null if
     * there are none.
     */
    private @Nullable Deque<Event> retransmitQueue;

    /** Time at which the link finishes transmitting the messages for which {@link #reserveBandwidth} reserved bandwidth. */
    private long transmissionEndTime;

    private long lastArrival;

    /**
     * Number of messages sent while the link was impaired. It is mixed into the random numbers drawn for each such
     * message.
     */
    private long impairedSendCount;

    private @Nullable Deque<Event> stalled;

    Link(int number, Latency latency) {
        this.number = number;
        this.latency = latency;
    }

    /** Returns the unique number of this link, which is mixed into the random numbers drawn for its messages. */
    public int number() {
        return number;
    }

    public boolean isConnected() {
        return connected;
    }

    /** Returns the number of the current connection. Messages sent on an earlier connection are never delivered. */
    public int connectionNumber() {
        return connectionNumber;
    }

    public Latency latency() {
        return latency;
    }

    /**
     * Returns the delay in µs of a message that leaves at {@code departure}.
     *
     * @param randomStream the sender's random stream for this link
     */
    public long delay(long randomStream, long departure) {
        return latency.sample(RandomSource.bits(randomStream, departure));
    }

    public void setLatency(Latency value) {
        latency = value;
    }

    // ---- connection

    void setConnected(boolean up) {
        if (!up || draining) {
            resetConnection();
        }
        connected = up;
        draining = false;
    }

    private void resetConnection() {
        connectionNumber++;
        stalled = null;
        reopenTime = 0;
        blockedUntil = cutCount > 0 ? Micros.NEVER : 0;
        retransmitQueue = null;
        queue.clear();
        datagramTransmissionEndTimes.clear();
        transmissionEndTime = 0;
        lastArrival = 0;
    }

    void closeAfterInFlightMessages() {
        draining |= connected;
        connected = false;
    }

    /**
     * Returns whether a message sent on this connection can be delivered now: the connection is current and the link is
     * not blocked.
     */
    public boolean canDeliver(int sentOnConnection, long now) {
        return sentOnConnection == connectionNumber && !isBlocked(now);
    }

    // ---- cuts

    /** Returns whether messages are held at this time. */
    public boolean isBlocked(long now) {
        return now < blockedUntil;
    }

    /** Returns whether at least one fault cuts the link. */
    public boolean isCut() {
        return cutCount > 0;
    }

    /** Returns the start time of the current cut. */
    public long cutStartTime() {
        return cutStartTime;
    }

    /**
     * Returns the time of the next delivery attempt for a message that is blocked at {@code now}, or
     * {@link Micros#NEVER} if the message must be {@linkplain #stall held} until the cut is healed. If the link is cut
     * again before delivery resumes, the attempt that was already scheduled still applies, which keeps the messages in
     * order.
     */
    public long nextDeliveryAttemptTime(long now) {
        return now < reopenTime ? reopenTime : blockedUntil;
    }

    /**
     * Adds a cut.
     *
     * @param dropsMessages whether messages are dropped and must be retransmitted, rather than just delayed
     */
    public void cut(long now, boolean dropsMessages) {
        if (cutCount++ == 0) {
            cutStartTime = now;
            firstLossTime = Micros.NEVER;
            blockedUntil = Micros.NEVER;
        }
        if (dropsMessages) {
            firstLossTime = Math.min(firstLossTime, now);
        }
    }

    /** Holds a message that arrived while the link is cut. */
    public void stall(Event message) {
        stalled = append(stalled, message);
    }

    private static Deque<Event> append(@Nullable Deque<Event> waiting, Event message) {
        Deque<Event> messages = waiting == null ? new ArrayDeque<>() : waiting;
        messages.add(message);
        return messages;
    }

    /** Removes and returns the stalled messages, or null if there are none. */
    public @Nullable Deque<Event> takeStalled() {
        Deque<Event> waiting = stalled;
        stalled = null;
        return waiting;
    }

    /**
     * Removes one cut. If it was the last one, delivery resumes at the next TCP retransmission if messages were
     * dropped, and otherwise immediately.
     *
     * @return the stalled messages in order, to be delivered at {@link #nextDeliveryAttemptTime}; empty if the link
     *     is still cut
     */
    public Deque<Event> heal(long now) {
        assert cutCount > 0 : number + " is not cut";
        if (--cutCount > 0) {
            return new ArrayDeque<>();
        }
        Deque<Event> waiting = takeStalled();
        if (waiting != null && reopenTime <= now) {
            reopenTime = firstLossTime == Micros.NEVER ? now : nextRetransmission(firstLossTime, now);
        }
        blockedUntil = reopenTime;
        return waiting == null ? new ArrayDeque<>() : waiting;
    }

    /** Returns the next TCP retransmission time: 0.2 s after the loss, with the timeout doubling on each attempt. */
    private static long nextRetransmission(long firstLossTime, long now) {
        long timeout = INITIAL_RTO;
        long at = firstLossTime + timeout;
        while (at < now) {
            timeout = Math.min(timeout * 2, MAX_RTO);
            at += timeout;
        }
        return at;
    }

    // ---- impairments

    /**
     * Returns whether the link has no impairment and no remaining effects of an earlier one, so that latency is the
     * only delay.
     */
    public boolean isUnimpaired(long now) {
        return !degraded || checkRecovered(now);
    }

    private boolean checkRecovered(long now) {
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

    /** Returns a new sequence number for a message that is sent while the link is impaired. */
    public long nextSendNumber() {
        return impairedSendCount++;
    }

    /** Returns the messages waiting for bandwidth. The first one is being transmitted. */
    public Deque<QueuedMessage> queue() {
        return queue;
    }

    /** Returns the time in µs needed to transmit this many bytes. */
    public long transmissionTime(int bytes) {
        return impairment.transmissionTime(bytes);
    }

    /** Returns whether the queue has room for a datagram that leaves at {@code departure}. */
    public boolean hasRoom(long departure) {
        while (!datagramTransmissionEndTimes.isEmpty() && datagramTransmissionEndTimes.firstLong() <= departure) {
            datagramTransmissionEndTimes.dequeueLong();
        }
        return datagramTransmissionEndTimes.size() < impairment.capacity();
    }

    /** Reserves bandwidth after all earlier messages and returns the time at which the last byte is transmitted. */
    public long reserveBandwidth(long departure, int bytes) {
        transmissionEndTime = Math.max(departure, transmissionEndTime) + transmissionTime(bytes);
        if (impairment.capacity() != Impairment.UNLIMITED) {
            datagramTransmissionEndTimes.enqueue(transmissionEndTime);
        }
        return transmissionEndTime;
    }

    /** Returns {@code arrival}, delayed if necessary so that the message does not overtake an earlier one. */
    public long orderedArrival(long arrival) {
        lastArrival = Math.max(lastArrival, arrival);
        return lastArrival;
    }

    public boolean isRetransmitting() {
        return retransmitQueue != null;
    }

    /** Queues a lost message for retransmission, or a later message that must not overtake a lost one. */
    public void queueForRetransmission(Event message) {
        retransmitQueue = append(retransmitQueue, message);
    }

    /** Removes and returns the messages awaiting retransmission, or null if there are none. */
    public @Nullable Deque<Event> takeRetransmitQueue() {
        Deque<Event> waiting = retransmitQueue;
        retransmitQueue = null;
        return waiting;
    }
}
