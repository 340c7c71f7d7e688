package wavetank.sim.cluster.client;

import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.DigitParser;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.env.ApiCall;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.transport.ServerTransport;

/**
 * Routes the subjects that a single asset serves rather than every server: those of a consumer leader, direct gets and
 * snapshot transfers.
 */
final class AssetRequestRouter {
    static final String NEXT = "$JS.API.CONSUMER.MSG.NEXT.";
    private static final String RESET = "$JS.API.CONSUMER.RESET.";
    private static final String DIRECT = "$JS.API.DIRECT.GET.";
    private static final String ACK = "$JS.ACK.";
    private static final String FLOW_CONTROL = "$JS.FC.";
    private static final String SNAPSHOT = "$JS.SNAPSHOT.";
    private static final List<String> PREFIXES = List.of(NEXT, RESET, DIRECT, ACK, FLOW_CONTROL, SNAPSHOT);

    private static final int ACK_TOKENS = 9;

    private final SimCluster cluster;
    private final SubjectRouter router;
    private long choiceCount;

    AssetRequestRouter(SimCluster cluster, SubjectRouter router) {
        this.cluster = cluster;
        this.router = router;
    }

    static boolean handles(String subject) {
        if (subject.startsWith("$JS.")) {
            for (String prefix : PREFIXES) {
                if (subject.startsWith(prefix)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Routes the message and returns whether the subject has interest. A consumer reset always has interest, like the
     * rest of the API, although only the consumer leader handles it (NATS {@code processServiceImport} filters out the
     * other servers).
     */
    boolean route(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        if (subject.startsWith(NEXT) || subject.startsWith(RESET)) {
            String[] names = subject.substring(subject.startsWith(NEXT) ? NEXT.length() : RESET.length())
                    .split("\\.", 2);
            boolean routed = routeToConsumer(
                    client,
                    names[0],
                    names.length > 1 ? names[1] : "",
                    router.newApiCall(client, subject, headers, payload, reply));
            return routed || subject.startsWith(RESET);
        } else if (subject.startsWith(DIRECT)) {
            String stream = subject.substring(DIRECT.length()).split("\\.", 2)[0];
            return routeToReplica(client, stream, router.newApiCall(client, subject, headers, payload, reply));
        } else if (subject.startsWith(ACK)) {
            return routeAck(client, subject.split("\\.", -1), payload, reply);
        } else if (subject.startsWith(SNAPSHOT)) {
            return routeSnapshotTransfer(client, subject, payload, reply);
        }
        return routeFlowControlResponse(client.server(), client.account(), subject, headers);
    }

    /**
     * Handles a stream's PubAck for a message that a consumer pushed to it. It counts as a flow control response but
     * never as a message ack.
     */
    void onStreamResponse(int from, Inbox to) {
        if (to.subject().startsWith(FLOW_CONTROL)) {
            routeFlowControlResponse(from, router.accountOf(to), to.subject(), Headers.NONE);
        }
    }

    private boolean routeToConsumer(SimClient client, String stream, String consumer, ApiCall call) {
        SimServer leader = router.findReachable(client, s -> s.leadsConsumer(client.account(), stream, consumer));
        if (leader != null) {
            router.sendRequest(leader, call);
        }
        return leader != null;
    }

    /**
     * Routes to the client's own server if that has a replica, otherwise to a random replica (a queue group in NATS).
     */
    private boolean routeToReplica(SimClient client, String stream, ApiCall call) {
        List<SimServer> replicas =
                router.allReachable(client.server(), s -> s.servesDirectGets(client.account(), stream));
        if (replicas.isEmpty()) {
            return false;
        }
        SimServer local = cluster.servers().get(client.server());
        int randomIndex = replicas.size() == 1
                ? 0
                : (int) cluster.random().below(replicas.size(), RandomStream.QUEUE, client.server(), choiceCount++, 1);
        SimServer chosen = replicas.contains(local) ? local : replicas.get(randomIndex);
        router.sendRequest(chosen, call);
        return true;
    }

    /** Routes {@code $JS.ACK.<stream>.<consumer>.<delivered>.<stream seq>.<consumer seq>.<time>.<pending>}. */
    private boolean routeAck(SimClient client, String[] tokens, Payload payload, Inbox reply) {
        if (tokens.length != ACK_TOKENS) {
            return false;
        }
        SimServer leader = router.findReachable(client, s -> s.acceptsAcks(client.account(), tokens[2], tokens[3]));
        if (leader == null) {
            return false;
        }
        Acknowledgment ack = AckPayloadParser.parse(
                payload.text(), parseNumber(tokens[5]), parseNumber(tokens[6]), (int) parseNumber(tokens[4]));
        cluster.serverTransport()
                .sendToServer(
                        client.server(),
                        leader.index(),
                        s -> s.onAck(client.account(), tokens[2], tokens[3], ack, reply));
        return true;
    }

    /** Routes a snapshot chunk or its acknowledgment. */
    private boolean routeSnapshotTransfer(SimClient client, String subject, Payload payload, Inbox reply) {
        String account = client.account();
        SimServer receiver = router.findReachable(client, s -> s.hasTransferInterest(account, subject));
        if (receiver != null) {
            cluster.serverTransport()
                    .sendToServer(
                            client.server(),
                            receiver.index(),
                            payload.size() + ServerTransport.SMALL_MESSAGE_BYTES,
                            s -> s.onTransfer(account, subject, payload, reply));
        }
        return receiver != null;
    }

    /** Parses a number; an invalid token yields 0 (NATS {@code parseAckReplyNum}). */
    private static long parseNumber(String token) {
        return DigitParser.parse(token, DigitParser.MAX_LONG_DIGITS, 0);
    }

    /** Routes {@code $JS.FC.<stream>.<consumer>.<id>}. */
    private boolean routeFlowControlResponse(int from, String account, String subject, Headers headers) {
        String[] tokens = subject.split("\\.", -1);
        SimServer leader = tokens.length < 4
                ? null
                : router.findReachable(from, s -> s.leadsConsumer(account, tokens[2], tokens[3]));
        if (leader != null) {
            cluster.serverTransport()
                    .sendToServer(
                            from,
                            leader.index(),
                            s -> s.onFlowControl(account, tokens[2], tokens[3], subject, headers));
        }
        return leader != null;
    }
}
