package wavetank.sim.cluster.raft;

import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Link;

/**
 * Sends messages over impaired links.
 *
 * <p>Over TCP, all traffic between two servers is one byte stream: it is limited by the bandwidth, and a lost message
 * delays all later ones until it is retransmitted. Datagrams are lost, duplicated or delayed independently.
 */
public final class ImpairedLinkSender {
    private static final int DRAW_LOSS = 0;
    private static final int DRAW_DUPLICATE = 1;
    private static final int DRAW_REORDER = 2;
    private static final int DRAW_LATENCY = 3;

    private final EventLoop loop;
    private final MessagePool pool;
    private final RandomSource random;

    ImpairedLinkSender(EventLoop loop, MessagePool pool, RandomSource random) {
        this.loop = loop;
        this.pool = pool;
        this.random = random;
    }

    /**
     * Sends a message over TCP. The event's {@code time} must be the time at which it would arrive if the link were not
     * impaired.
     */
    public void send(Link link, Event event, long departure, int bytes) {
        boolean queueWasEmpty = link.queue().isEmpty();
        if (queueWasEmpty && link.transmissionTime(bytes) == 0) {
            depart(link, event, departure);
            return;
        }
        link.queue().add(new Link.QueuedMessage(event, departure, event.time - departure, bytes));
        if (queueWasEmpty) {
            transmit(link);
        }
    }

    /** Starts transmitting the first queued message; the rest follow in turn. */
    private void transmit(Link link) {
        Link.QueuedMessage queued = link.queue().peek();
        if (queued == null) {
            return;
        }
        Impairment impairment = link.impairment();
        long sentAt = Math.max(loop.now(), queued.departure()) + link.transmissionTime(queued.bytes());
        loop.at(sentAt, () -> {
            if (isQueueHead(link, queued) && link.impairment().equals(impairment)) {
                link.queue().remove();
                queued.event().time = sentAt + queued.latency();
                depart(link, queued.event(), sentAt);
                transmit(link);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // identity is intended
    private static boolean isQueueHead(Link link, Link.QueuedMessage queued) {
        return link.queue().peek() == queued;
    }

    /** Restarts transmission of the queue at the link's new bandwidth. */
    void onImpairmentChange(Link link) {
        transmit(link);
    }

    private void depart(Link link, Event event, long departure) {
        event.time = link.orderedArrival(event.time);
        if (link.isRetransmitting()) {
            link.queueForRetransmission(event);
        } else if (isLost(link, link.nextSendNumber(), 0)) {
            link.queueForRetransmission(event);
            scheduleRetransmission(link, departure, Link.INITIAL_RTO, 1);
        } else {
            loop.schedule(event);
        }
    }

    private boolean isLost(Link link, long sendNumber, long attempt) {
        double loss = link.impairment().loss();
        return loss > 0 && randomFraction(link, sendNumber, attempt * (DRAW_LATENCY + 1) + DRAW_LOSS) < loss;
    }

    private double randomFraction(Link link, long sendNumber, long purpose) {
        return random.uniformDouble(RandomStream.LOSS, link.number(), sendNumber, purpose);
    }

    /**
     * Schedules a TCP retransmission {@code timeout} µs after the previous attempt. The timeout doubles on each
     * failure.
     */
    private void scheduleRetransmission(Link link, long previousAttempt, long timeout, int attempt) {
        int connection = link.connectionNumber();
        long at = previousAttempt + timeout;
        loop.at(at, () -> {
            if (link.connectionNumber() != connection) {
                return;
            }
            long sendNumber = link.nextSendNumber();
            if (isLost(link, sendNumber, attempt)) {
                scheduleRetransmission(link, at, Math.min(2 * timeout, Link.MAX_RTO), attempt + 1);
                return;
            }
            deliver(link, sendNumber, link.takeRetransmitQueue());
        });
    }

    /** Delivers a retransmitted message and all messages queued behind it. */
    private void deliver(Link link, long sendNumber, @Nullable Deque<Event> waiting) {
        if (waiting == null) {
            return;
        }
        long bits = random.bits(RandomStream.LOSS, link.number(), sendNumber, DRAW_LATENCY);
        long at = loop.now() + link.latency().sample(bits);
        for (Event event : waiting) {
            event.time = link.orderedArrival(Math.max(at, event.time));
            loop.schedule(event);
        }
    }

    /** Sends a Raft message as a datagram. Returns false if it is dropped. */
    boolean sendDatagram(InFlightMessage m, long departure) {
        Link link = m.channel.link;
        Impairment impairment = link.impairment();
        long sendNumber = link.nextSendNumber();
        if (isLost(link, sendNumber, 0) || !link.hasRoom(departure)) {
            return false;
        }
        m.time += link.reserveBandwidth(departure, m.encodedSize()) - departure;
        if (randomFraction(link, sendNumber, DRAW_REORDER) < impairment.reorder()) {
            m.time += link.latency().sample(random.bits(RandomStream.LOSS, link.number(), sendNumber, DRAW_LATENCY));
        }
        loop.schedule(m);
        return true;
    }

    /** Returns a pooled copy of the message if the link duplicates it, otherwise null. */
    @Nullable
    InFlightMessage duplicateOrNull(InFlightMessage m) {
        Link link = m.channel.link;
        double probability = link.impairment().duplicate();
        if (probability == 0 || randomFraction(link, link.nextSendNumber(), DRAW_DUPLICATE) >= probability) {
            return null;
        }
        InFlightMessage copy = pool.acquire();
        copy.copyFrom(m);
        return copy;
    }
}
