package wavetank.sim.cluster.raft;

import wavetank.core.kernel.Event;
import wavetank.core.kernel.Micros;
import wavetank.sim.loop.WaitStage;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/**
 * Applies changes to the links between servers. Before a link changes, every idle Raft group with members at both ends
 * stops skipping heartbeats (see {@link QuiescenceManager#unquiesce}).
 */
public final class LinkController {
    private final MultiRaftRuntime runtime;
    private final LinkMatrix links;
    private final ImpairedLinkSender impairedSender;

    LinkController(MultiRaftRuntime runtime, LinkMatrix links, ImpairedLinkSender impairedSender) {
        this.runtime = runtime;
        this.links = links;
        this.impairedSender = impairedSender;
    }

    /** Opens or closes the connection between two servers, both ways. */
    public void setConnected(int a, int b, boolean up) {
        unquiesceGroupsOn(a, b);
        if (!up || !links.isConnected(a, b)) {
            discardQueued(links.link(a, b));
            discardQueued(links.link(b, a));
            for (int i = 0;
                    i < runtime.allGroups().size();
                    i++) { // An indexed loop allocates no iterator, even before the JIT has compiled it.
                runtime.allGroups().get(i).onReconnect(a, b);
            }
        }
        links.setConnected(a, b, up);
    }

    /**
     * Closes the connection as an exiting process does: messages that it has written are still delivered, and messages
     * sent to it are lost.
     */
    public void closeGracefully(int from, int to) {
        discardQueued(links.link(to, from));
        links.closeGracefully(from, to);
    }

    private void discardQueued(Link link) {
        runtime.discard(link.takeStalled());
        runtime.discard(link.takeRetransmitQueue());
        if (!link.queue().isEmpty()) {
            runtime.discard(link.queue().stream().map(Link.QueuedMessage::event).toList());
        }
    }

    /**
     * Cuts the link in one direction. Cuts can overlap, and each needs its own {@link #heal}.
     *
     * @param dropsMessages whether messages are dropped and retransmitted after healing, rather than just delayed
     */
    public void cut(int from, int to, boolean dropsMessages) {
        unquiesceGroupsOn(from, to);
        links.link(from, to).cut(runtime.now(), dropsMessages);
    }

    /** Reverts one call to {@link #cut}. Messages held by the cut are delivered once the link reopens. */
    public void heal(int from, int to) {
        unquiesceGroupsOn(from, to);
        Link link = links.link(from, to);
        for (Event event : link.heal(runtime.now())) {
            hold(link, event);
        }
    }

    /** Holds a message until the link reopens. */
    public void hold(Link link, Event event) {
        long openAt = link.nextDeliveryAttemptTime(runtime.now());
        if (openAt == Micros.NEVER) {
            link.stall(event);
        } else {
            runtime.loop().release(event, openAt, WaitStage.ON_LINK);
        }
    }

    public void impair(int from, int to, Impairment impairment) {
        unquiesceGroupsOn(from, to);
        Link link = links.link(from, to);
        boolean wasImpaired = !link.impairment().isNone();
        boolean isImpaired = !impairment.isNone();

        if ((wasImpaired || isImpaired) && !link.impairment().equals(impairment)) {
            link.impair(impairment);
            impairedSender.onImpairmentChange(link);
        }
    }

    public void setLatency(int from, int to, Latency latency) {
        unquiesceGroupsOn(from, to);
        links.link(from, to).setLatency(latency);
    }

    private void unquiesceGroupsOn(int a, int b) {
        runtime.quiescence().unquiesceGroupsOn(1L << a | 1L << b);
    }
}
