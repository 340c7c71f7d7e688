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
 * Sends what leaves on links with something wrong. Over TCP everything between two servers is one stream of bytes: it leaves as fast as it fits
 * through, and what is lost holds up all behind it until it is sent again. Datagrams are lost, come twice or late, each by itself.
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

    /** Something leaves at {@code departure} that would arrive at its own time if nothing were wrong. */
    public void send(Link link, Event event, long departure, int bytes) {
        boolean isFirst = link.queue().isEmpty();
        if (isFirst && link.transmissionTime(bytes) == 0) {
            depart(link, event, departure);
            return;
        }
        link.queue().add(new Link.QueuedMessage(event, departure, event.time - departure, bytes));
        if (isFirst) {
            transmit(link);
        }
    }

    /** The first that waits begins to leave; the next one follows. */
    private void transmit(Link link) {
        Link.QueuedMessage queued = link.queue().peek();
        if (queued == null) {
            return;
        }
        Impairment impairment = link.impairment();
        long sentAt = Math.max(loop.now(), queued.departure()) + link.transmissionTime(queued.bytes());
        loop.at(sentAt, () -> {
            if (isNext(link, queued) && link.impairment().equals(impairment)) {
                link.queue().remove();
                queued.event().time = sentAt + queued.latency();
                depart(link, queued.event(), sentAt);
                transmit(link);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // that very one, not another that says the same
    private static boolean isNext(Link link, Link.QueuedMessage queued) {
        return link.queue().peek() == queued;
    }

    /** The link has become better or worse: what waits leaves as fast as it can now. */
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

    private boolean isLost(Link link, long number, long attempt) {
        double loss = link.impairment().loss();
        return loss > 0 && draw(link, number, attempt * (DRAW_LATENCY + 1) + DRAW_LOSS) < loss;
    }

    private double draw(Link link, long number, long purpose) {
        return random.unit(RandomStream.LOSS, link.number(), number, purpose);
    }

    /** TCP tries again after {@code timeout}, then at twice the distance each time. */
    private void scheduleRetransmission(Link link, long previousAttempt, long timeout, int attempt) {
        int connection = link.connection();
        long at = previousAttempt + timeout;
        loop.at(at, () -> {
            if (link.connection() != connection) {
                return;
            }
            long number = link.nextSendNumber();
            if (isLost(link, number, attempt)) {
                scheduleRetransmission(link, at, Math.min(2 * timeout, Link.MAX_RTO), attempt + 1);
                return;
            }
            deliver(link, number, link.takeRetransmitQueue());
        });
    }

    /** It has come through, and all that waited behind it. */
    private void deliver(Link link, long number, @Nullable Deque<Event> waiting) {
        if (waiting == null) {
            return;
        }
        long bits = random.bits(RandomStream.LOSS, link.number(), number, DRAW_LATENCY);
        long at = loop.now() + link.latency().sample(bits);
        for (Event event : waiting) {
            event.time = link.orderedArrival(Math.max(at, event.time));
            loop.schedule(event);
        }
    }

    /** A RAFT message leaves as a datagram; whether it gets anywhere. A second one of the same may be on its way then, too. */
    boolean sendDatagram(InFlightMessage m, long departure) {
        Link link = m.channel.link;
        Impairment impairment = link.impairment();
        long number = link.nextSendNumber();
        if (isLost(link, number, 0) || !link.hasRoom(departure)) {
            return false;
        }
        m.time += link.transmit(departure, m.encodedSize()) - departure;
        if (draw(link, number, DRAW_REORDER) < impairment.reorder()) {
            m.time += link.latency().sample(random.bits(RandomStream.LOSS, link.number(), number, DRAW_LATENCY));
        }
        loop.schedule(m);
        return true;
    }

    /** What comes twice, as a cell of its own; null: it comes once. */
    @Nullable
    InFlightMessage duplicateOrNull(InFlightMessage m) {
        Link link = m.channel.link;
        double probability = link.impairment().duplicate();
        if (probability == 0 || draw(link, link.nextSendNumber(), DRAW_DUPLICATE) >= probability) {
            return null;
        }
        InFlightMessage copy = pool.acquire();
        copy.duplicate(m);
        return copy;
    }
}
