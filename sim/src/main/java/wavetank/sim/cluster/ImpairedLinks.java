package wavetank.sim.cluster;

import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Purpose;
import wavetank.core.kernel.RandomSource;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Link;

/**
 * Sends what leaves on links with something wrong. Over TCP everything between two servers is one stream of bytes: it leaves as fast as it fits
 * through, and what is lost holds up all behind it until it is sent again. Datagrams are lost, come twice or late, each by itself.
 */
final class ImpairedLinks {
    private static final int LOST = 0;
    private static final int TWICE = 1;
    private static final int LATE = 2;
    private static final int LATENCY = 3;

    private final EventLoop loop;
    private final MessagePool pool;
    private final RandomSource random;

    ImpairedLinks(EventLoop loop, MessagePool pool, RandomSource random) {
        this.loop = loop;
        this.pool = pool;
        this.random = random;
    }

    /** Something leaves at {@code departure} that would arrive at its own time if nothing were wrong. */
    void send(Link link, Event event, long departure, int bytes) {
        boolean isFirst = link.queue().isEmpty();
        if (isFirst && link.transmission(bytes) == 0) {
            leave(link, event, departure);
            return;
        }
        link.queue().add(new Link.Parcel(event, departure, event.time - departure, bytes));
        if (isFirst) {
            transmit(link);
        }
    }

    /** The first that waits begins to leave; the next one follows. */
    private void transmit(Link link) {
        Link.Parcel parcel = link.queue().peek();
        if (parcel == null) {
            return;
        }
        Impairment present = link.impairment();
        long left = Math.max(loop.now(), parcel.departure()) + link.transmission(parcel.bytes());
        loop.at(left, () -> {
            if (isNext(link, parcel) && link.impairment().equals(present)) {
                link.queue().remove();
                parcel.event().time = left + parcel.latency();
                leave(link, parcel.event(), left);
                transmit(link);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // that very one, not another that says the same
    private static boolean isNext(Link link, Link.Parcel parcel) {
        return link.queue().peek() == parcel;
    }

    /** The link has become better or worse: what waits leaves as fast as it can now. */
    void changed(Link link) {
        transmit(link);
    }

    private void leave(Link link, Event event, long departure) {
        event.time = link.inOrder(event.time);
        if (link.isRetransmitting()) {
            link.keepUnsent(event);
        } else if (isLost(link, link.nextSent(), 0)) {
            link.keepUnsent(event);
            sendAgain(link, departure, Link.RETRANSMISSION, 1);
        } else {
            loop.schedule(event);
        }
    }

    private boolean isLost(Link link, long number, long attempt) {
        double loss = link.impairment().loss();
        return loss > 0 && draw(link, number, attempt * (LATENCY + 1) + LOST) < loss;
    }

    private double draw(Link link, long number, long what) {
        return random.unit(Purpose.LOSS, link.number(), number, what);
    }

    /** TCP tries again after {@code wait}, then at twice the distance each time. */
    private void sendAgain(Link link, long before, long wait, int attempt) {
        int connection = link.connection();
        long at = before + wait;
        loop.at(at, () -> {
            if (link.connection() != connection) {
                return;
            }
            long number = link.nextSent();
            if (isLost(link, number, attempt)) {
                sendAgain(link, at, Math.min(2 * wait, Link.MAX_RETRANSMISSION), attempt + 1);
                return;
            }
            deliver(link, number, link.takeUnsent());
        });
    }

    /** It has come through, and all that waited behind it. */
    private void deliver(Link link, long number, @Nullable Deque<Event> waiting) {
        if (waiting == null) {
            return;
        }
        long bits = random.bits(Purpose.LOSS, link.number(), number, LATENCY);
        long at = loop.now() + link.latency().sample(bits);
        for (Event event : waiting) {
            event.time = link.inOrder(Math.max(at, event.time));
            loop.schedule(event);
        }
    }

    /** A RAFT message leaves as a datagram; whether it gets anywhere. A second one of the same may be on its way then, too. */
    boolean sendDatagram(Flight m, long departure) {
        Link link = m.lane.link;
        Impairment wrong = link.impairment();
        long number = link.nextSent();
        if (isLost(link, number, 0) || !link.hasRoom(departure)) {
            return false;
        }
        m.time += link.transmit(departure, m.encodedSize()) - departure;
        if (draw(link, number, LATE) < wrong.reorder()) {
            m.time += link.latency().sample(random.bits(Purpose.LOSS, link.number(), number, LATENCY));
        }
        loop.schedule(m);
        return true;
    }

    /** What comes twice, as a cell of its own; null: it comes once. */
    @Nullable
    Flight twin(Flight m) {
        Link link = m.lane.link;
        double duplicate = link.impairment().duplicate();
        if (duplicate == 0 || draw(link, link.nextSent(), TWICE) >= duplicate) {
            return null;
        }
        Flight twin = pool.take();
        twin.repeat(m);
        return twin;
    }
}
