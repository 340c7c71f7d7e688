package wavetank.sim.cluster.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.Headers;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.stream.PublishTrace;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.json.MessageTraceEvent;
import wavetank.sim.loop.EventLoop;

/**
 * One server's trace of a message. The trace event is published once the message has been routed and any local stream
 * leader has processed it (NATS {@code msgTrace}).
 */
final class MessageTrace implements PublishTrace {
    // Connection kinds, numbered as in NATS.
    private static final int CLIENT = 0;
    private static final int ROUTE = 1;
    private static final int GATEWAY = 2;

    private static final String NO_ECHO = "Not delivered because of no echo";

    private final EventLoop loop;
    private final ServerTransport servers;
    private final SubjectRouter router;
    private final Host server;
    private final TracedMessage traced;
    private final String hop;
    private final List<MessageTraceEvent.Step> steps = new ArrayList<>();
    private int hops;

    /**
     * Number of stages that must still complete before the event is published. Routing is one stage, and processing by
     * a local stream leader, if any, is another.
     */
    private int pendingStages = 1;

    private MessageTrace(
            EventLoop loop,
            ServerTransport servers,
            SubjectRouter router,
            int server,
            TracedMessage traced,
            MessageTraceEvent.Peer from,
            String hop) {
        this.loop = loop;
        this.servers = servers;
        this.router = router;
        this.server = servers.host(server);
        this.traced = traced;
        this.hop = hop;
        steps.add(new MessageTraceEvent.Ingress(now(), from, traced.account(), traced.subject()));
    }

    /** Starts the trace at the publisher's server. */
    static MessageTrace fromClient(
            EventLoop loop, ServerTransport servers, SubjectRouter router, SimClient client, TracedMessage traced) {
        return new MessageTrace(loop, servers, router, client.server(), traced, peer(client), "");
    }

    static MessageTrace fromServer(
            EventLoop loop, ServerTransport servers, SubjectRouter router, int from, int server, TracedMessage traced) {
        return new MessageTrace(loop, servers, router, server, traced, peer(servers, server, from), traced.hop());
    }

    private static MessageTraceEvent.Peer peer(SimClient client) {
        return new MessageTraceEvent.Peer(CLIENT, client.id(), client.library().name());
    }

    private static MessageTraceEvent.Peer peer(ServerTransport servers, int server, int other) {
        Host otherServer = servers.host(other);
        boolean sameCluster = otherServer.cluster().equals(servers.host(server).cluster());
        return new MessageTraceEvent.Peer(sameCluster ? ROUTE : GATEWAY, other + 1, otherServer.name());
    }

    private Instant now() {
        return server.clock().at(loop.now());
    }

    TracedMessage message() {
        return traced;
    }

    int server() {
        return server.index();
    }

    @Override
    public boolean isTraceOnly() {
        return traced.isTraceOnly();
    }

    /**
     * Records a delivery to a client.
     *
     * @param suppressedEcho whether the delivery is skipped because the client is the sender and has echo disabled
     */
    void recordClientEgress(ClientSubscription to, boolean suppressedEcho) {
        String error = suppressedEcho ? NO_ECHO : "";
        MessageTraceEvent.Peer peer = peer(to.client().identity());
        steps.add(new MessageTraceEvent.Egress(now(), peer, "", to.subject(), to.queue(), error));
    }

    /**
     * Records that the message is forwarded to server {@code other}, and returns the message as that server receives
     * it.
     */
    TracedMessage recordServerEgress(int other) {
        String nextHop = (hop.isEmpty() ? "" : hop + ".") + ++hops;
        steps.add(new MessageTraceEvent.Egress(now(), peer(servers, server.index(), other), nextHop, "", "", ""));
        return traced.withHop(nextHop);
    }

    void recordServiceImport(String service) {
        steps.add(new MessageTraceEvent.Import(now(), AccountConfig.SYSTEM_ACCOUNT, traced.subject(), service));
    }

    void awaitStream() {
        pendingStages++;
    }

    @Override
    public void onResult(String stream, String subject, boolean stored, String error) {
        steps.add(1, new MessageTraceEvent.Stored(now(), stream, subject, stored, error));
        completeStage();
    }

    void completeStage() {
        JetStreamServer process = server.serverOrNull();
        if (--pendingStages == 0 && process != null) {
            RoutedMessage message = traced.message();
            int size = message.headerBlock().length + message.body().length;
            MessageTraceEvent traceEvent =
                    new MessageTraceEvent(process.nextServerInfo(), traced.headers(), size, hops, steps);
            router.publish(
                    server.index(), traced.account(), traced.destination(), Headers.NONE, traceEvent.toPayload());
        }
    }
}
