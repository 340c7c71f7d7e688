package wavetank.sim.cluster.client;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.server.JetStreamServer;
import wavetank.core.stream.PublishRequest;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.loop.EventLoop;

/**
 * Routes traced messages. Every server on the path reports the message's ingress and egress (NATS {@code msgtrace.go}).
 *
 * <p>A traced message reaches the same recipients as an ordinary one. If a recipient is in another cluster, the trace
 * shows the message passing through the one gateway connection to that cluster.
 */
final class MessageTracer {
    private final EventLoop loop;
    private final ServerTransport servers;
    private final SubjectRouter router;

    MessageTracer(EventLoop loop, ServerTransport servers, SubjectRouter router) {
        this.loop = loop;
        this.servers = servers;
        this.router = router;
    }

    /**
     * Routes a traced message that has reached the publisher's server. Returns false if the publisher should get a
     * no-responders status.
     */
    boolean route(ClientMessage message) {
        SimClient client = message.sender();
        TracedMessage traced =
                new TracedMessage(message.account(), message.toRoutedMessage(), message.headers(), message.reply());
        if (!traced.isTraceable()) {
            return traced.isTraceOnly()
                    || router.routeUntraced(traced.untraced().toClientMessage(client));
        }
        MessageTrace trace = MessageTrace.fromClient(loop, servers, router, client, traced);
        boolean routed = !SubjectRouter.hasEmptyToken(traced.subject()) && routeFromOrigin(client, trace);
        trace.completeStage();
        return routed;
    }

    private boolean routeFromOrigin(SimClient client, MessageTrace trace) {
        TracedMessage traced = trace.message();
        InterestTable.Recipients recipients =
                router.interestTable(trace.server()).recipients(client, traced.account(), traced.subject());
        SortedMap<Integer, List<String>> remote = recipients.remote();
        long leaders = streamLeaders(trace) & ~(1L << trace.server());
        for (; leaders != 0; leaders &= leaders - 1) {
            remote.putIfAbsent(Long.numberOfTrailingZeros(leaders), List.of());
        }
        boolean routed = deliverToClients(trace, client, recipients.local());
        routed |= deliverToStream(trace);
        routed |= !remote.isEmpty();
        forward(trace, remote);
        return routeToService(trace, client) || routed;
    }

    private long streamLeaders(MessageTrace trace) {
        return router.streamLeaders(
                trace.server(), trace.message().account(), trace.message().subject());
    }

    // ---- local delivery

    private static boolean deliverToClients(
            MessageTrace trace, @Nullable SimClient from, List<ClientSubscription> subscriptions) {
        boolean routed = false;
        for (ClientSubscription subscription : subscriptions) {
            boolean suppressedEcho = InterestTable.isSuppressedEcho(subscription, from);
            trace.recordClientEgress(subscription, suppressedEcho);
            if (!suppressedEcho && !trace.isTraceOnly()) {
                subscription.client().deliver(subscription, trace.message().message());
            }
            routed |= !suppressedEcho;
        }
        return routed;
    }

    /** Passes the message to a local stream leader and returns whether there is one. */
    private boolean deliverToStream(MessageTrace trace) {
        TracedMessage traced = trace.message();
        boolean hasStream = (streamLeaders(trace) & 1L << trace.server()) != 0;
        if (hasStream) {
            trace.awaitStream();
            PublishRequest publish = traced.toPublishRequest(trace);
            servers.sendToServer(
                    trace.server(),
                    trace.server(),
                    publish.size(),
                    s -> s.onPublish(traced.account(), traced.subject(), publish));
        }
        return hasStream;
    }

    // ---- forwarding

    /**
     * Forwards to servers of the same cluster, then to other clusters.
     *
     * @param targets the selected queue groups, by target server
     */
    private void forward(MessageTrace trace, SortedMap<Integer, List<String>> targets) {
        JetStreamServer process = servers.host(trace.server()).serverOrNull();
        if (targets.isEmpty() || process == null) {
            return;
        }
        targets.forEach((server, queues) -> {
            if (clusterOf(server).equals(clusterOf(trace.server()))) {
                send(trace, trace.server(), server, trace.recordServerEgress(server), queues, List.of());
            }
        });
        for (int gateway : process.outboundGatewayPeers()) {
            SortedMap<Integer, List<String>> clusterTargets = new TreeMap<>(targets);
            clusterTargets.keySet().removeIf(server -> !clusterOf(server).equals(clusterOf(gateway)));
            if (!clusterTargets.isEmpty()) {
                forwardThroughGateway(trace, gateway, clusterTargets);
            }
        }
    }

    /**
     * Forwards the message to another cluster. The trace reports that the gateway server relays it, but the simulator
     * sends it directly to each target server. This keeps it from overtaking the interest update for its reply subject,
     * which uses the same link.
     */
    private void forwardThroughGateway(MessageTrace trace, int gateway, SortedMap<Integer, List<String>> targets) {
        TracedMessage forwarded = trace.recordServerEgress(gateway);
        List<String> queues = targets.remove(gateway);
        send(trace, trace.server(), gateway, forwarded, queues, List.copyOf(targets.keySet()));
        int hops = 0;
        for (Map.Entry<Integer, List<String>> other : targets.entrySet()) {
            TracedMessage relayed = forwarded.withHop(forwarded.hop() + "." + ++hops);
            send(trace, gateway, other.getKey(), relayed, other.getValue(), List.of());
        }
    }

    private String clusterOf(int server) {
        return servers.host(server).cluster();
    }

    /**
     * Sends the message to one server.
     *
     * @param from the server reported as the sender
     * @param queues the selected queue groups, or null if the server only relays
     * @param nextHops the servers that it relays to
     */
    private void send(
            MessageTrace trace,
            int from,
            int to,
            TracedMessage forwarded,
            @Nullable List<String> queues,
            List<Integer> nextHops) {
        servers.send(trace.server(), to, forwarded.message().size(), () -> {
            InterestTable table = router.interestTable(to);
            MessageTrace remoteTrace = MessageTrace.fromServer(loop, servers, router, from, to, forwarded);
            if (queues != null) {
                deliverToClients(
                        remoteTrace, null, table.localRecipients(forwarded.account(), forwarded.subject(), queues));
                deliverToStream(remoteTrace);
            }
            nextHops.forEach(remoteTrace::recordServerEgress);
            remoteTrace.completeStage();
        });
    }

    // ---- services

    /**
     * Routes the message to a built-in server handler and returns whether one subscribes to the subject. Services
     * imported from the system account do not receive trace-only messages. Pull requests, acks and direct gets are
     * processed even if they are trace-only, and their handlers do not appear in the trace.
     */
    private boolean routeToService(MessageTrace trace, SimClient client) {
        TracedMessage traced = trace.message();
        if (AssetRequestRouter.handles(traced.subject())) {
            return router.routeToServers(traced.toClientMessage(client));
        } else if (!ServiceRequestRouter.handles(traced.subject())) {
            return false;
        }
        String service = ServiceRequestRouter.importedSubject(traced.account(), traced.subject());
        if (!service.isEmpty()) {
            trace.recordServiceImport(service);
        }
        return (service.isEmpty() || !trace.isTraceOnly()) && router.routeToServers(traced.toClientMessage(client));
    }
}
