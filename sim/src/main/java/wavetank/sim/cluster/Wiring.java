package wavetank.sim.cluster;

import wavetank.core.kernel.Event;
import wavetank.core.kernel.Micros;
import wavetank.sim.loop.Waited;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;
import wavetank.sim.net.Link;
import wavetank.sim.net.Links;

/** What becomes of the links between servers. Groups at rest with a member at both ends go on before one changes. */
final class Wiring {
    private final Groups groups;
    private final Links links;
    private final ImpairedLinks impaired;

    /** How many links have something wrong. */
    private int impairments;

    Wiring(Groups groups, Links links, ImpairedLinks impaired) {
        this.groups = groups;
        this.links = links;
        this.impaired = impaired;
    }

    /** Whether something is wrong with any link, cuts and latencies apart. */
    boolean isImpaired() {
        return impairments > 0;
    }

    /** Opens or closes the connection between two servers, both ways. */
    void connect(int a, int b, boolean up) {
        disturb(a, b);
        if (!up || !links.isConnected(a, b)) {
            forgetSent(links.link(a, b));
            forgetSent(links.link(b, a));
            for (int i = 0; i < groups.all().size(); i++) { // allocates nothing, compiled or not
                groups.all().get(i).reconnected(a, b);
            }
        }
        links.connect(a, b, up);
    }

    /** Closes the connection as a process does that ends by itself: what it has written still arrives, what is on its way to it is lost. */
    void finish(int from, int to) {
        forgetSent(links.link(to, from));
        links.finish(from, to);
    }

    private void forgetSent(Link link) {
        groups.forget(link.takeStalled());
        groups.forget(link.takeUnsent());
        if (!link.queue().isEmpty()) {
            groups.forget(link.queue().stream().map(Link.Parcel::event).toList());
        }
    }

    /** {@code loses}: what is sent is lost, and sent again when the link is healed; else it waits on the way. */
    void cut(int from, int to, boolean loses) {
        disturb(from, to);
        links.link(from, to).cut(groups.now(), loses);
    }

    /** One fault less cuts the link; what waited on it goes on when it opens. */
    void heal(int from, int to) {
        disturb(from, to);
        Link link = links.link(from, to);
        for (Event event : link.heal(groups.now())) {
            hold(link, event);
        }
    }

    /** Something waits until that link opens. */
    void hold(Link link, Event event) {
        long openAt = link.nextAttempt(groups.now());
        if (openAt == Micros.NEVER) {
            link.stall(event);
        } else {
            groups.loop().release(event, openAt, Waited.ON_LINK);
        }
    }

    void impair(int from, int to, Impairment impairment) {
        disturb(from, to);
        Link link = links.link(from, to);
        boolean before = !link.impairment().isNone();
        boolean now = !impairment.isNone();
        impairments += (now ? 1 : 0) - (before ? 1 : 0);
        if ((before || now) && !link.impairment().equals(impairment)) {
            link.impair(impairment);
            impaired.changed(link);
        }
    }

    void setLatency(int from, int to, Latency latency) {
        disturb(from, to);
        links.link(from, to).setLatency(latency);
    }

    private void disturb(int a, int b) {
        groups.parking().disturb(1L << a | 1L << b);
    }
}
