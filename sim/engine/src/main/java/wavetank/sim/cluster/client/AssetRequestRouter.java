package wavetank.sim.cluster.client;

import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.DigitParser;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.transport.ServerTransport;

/**
 * Routes the requests that a particular stream or consumer serves, rather than every server: pulls, acks, flow control
 * responses, consumer resets, direct gets and snapshot transfers.
 */
final class AssetRequestRouter {
    private static final String PULL_PREFIX = "$JS.API.CONSUMER.MSG.NEXT.";
    private static final String RESET_PREFIX = "$JS.API.CONSUMER.RESET.";
    private static final String DIRECT_GET_PREFIX = "$JS.API.DIRECT.GET.";
    private static final String ACK_PREFIX = "$JS.ACK.";
    private static final String FLOW_CONTROL_PREFIX = "$JS.FC.";
    private static final String SNAPSHOT_PREFIX = "$JS.SNAPSHOT.";
    private static final List<String> PREFIXES =
            List.of(PULL_PREFIX, RESET_PREFIX, DIRECT_GET_PREFIX, ACK_PREFIX, FLOW_CONTROL_PREFIX, SNAPSHOT_PREFIX);

    private static final int ACK_SUBJECT_TOKEN_COUNT = 9;

    private final ServerTransport servers;
    private final RandomSource random;
    private final ServiceRequestRouter services;
    private long randomDrawCount;

    AssetRequestRouter(ServerTransport servers, ServiceRequestRouter services, RandomSource random) {
        this.servers = servers;
        this.services = services;
        this.random = random;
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
     * Routes the message and returns whether its subject has a subscriber (interest). A consumer reset request always
     * counts as having one, like other JetStream API requests, although only the consumer leader handles it (NATS
     * {@code processServiceImport} filters out the other servers).
     */
    boolean route(ClientMessage message) {
        String subject = message.subject();
        if (subject.startsWith(PULL_PREFIX) || subject.startsWith(RESET_PREFIX)) {
            String[] names = subject.substring(
                            subject.startsWith(PULL_PREFIX) ? PULL_PREFIX.length() : RESET_PREFIX.length())
                    .split("\\.", 2);
            boolean routed = routeToConsumer(message, names[0], names.length > 1 ? names[1] : "");
            return routed || subject.startsWith(RESET_PREFIX);
        } else if (subject.startsWith(DIRECT_GET_PREFIX)) {
            String stream = subject.substring(DIRECT_GET_PREFIX.length()).split("\\.", 2)[0];
            return routeToReplica(message, stream);
        } else if (subject.startsWith(ACK_PREFIX)) {
            return routeAck(message);
        } else if (subject.startsWith(SNAPSHOT_PREFIX)) {
            return routeSnapshotTransfer(message);
        }
        return routeFlowControlResponse(message.server(), message.account(), subject, message.headers());
    }

    /**
     * Handles the PubAck that a stream sends after a push consumer has delivered a message to one of the stream's
     * subjects. A PubAck sent to a flow control subject counts as a flow control response. One sent to an ack subject
     * is ignored.
     */
    void onStreamResponse(int from, String account, Inbox to) {
        if (to.subject().startsWith(FLOW_CONTROL_PREFIX)) {
            routeFlowControlResponse(from, account, to.subject(), Headers.NONE);
        }
    }

    private boolean routeToConsumer(ClientMessage message, String stream, String consumer) {
        Host leader =
                servers.findReachable(message.server(), s -> s.leadsConsumer(message.account(), stream, consumer));
        if (leader != null) {
            services.sendTo(leader, message);
        }
        return leader != null;
    }

    /**
     * Routes to the client's own server if that has a replica, otherwise to a random replica (a queue group in NATS).
     */
    private boolean routeToReplica(ClientMessage message, String stream) {
        List<Host> replicas =
                servers.allReachable(message.server(), s -> s.servesDirectGets(message.account(), stream));
        if (replicas.isEmpty()) {
            return false;
        }
        Host local = message.sender().host();
        int randomIndex = replicas.size() == 1
                ? 0
                : (int) random.below(replicas.size(), RandomStream.QUEUE, message.server(), randomDrawCount++, 1);
        Host chosen = replicas.contains(local) ? local : replicas.get(randomIndex);
        services.sendTo(chosen, message);
        return true;
    }

    /** Routes {@code $JS.ACK.<stream>.<consumer>.<delivered>.<stream seq>.<consumer seq>.<time>.<pending>}. */
    private boolean routeAck(ClientMessage message) {
        String[] tokens = message.subject().split("\\.", -1);
        if (tokens.length != ACK_SUBJECT_TOKEN_COUNT) {
            return false;
        }
        Host leader =
                servers.findReachable(message.server(), s -> s.acceptsAcks(message.account(), tokens[2], tokens[3]));
        if (leader == null) {
            return false;
        }
        Acknowledgment ack = AckPayloadParser.parse(
                message.payload().text(), parseNumber(tokens[5]), parseNumber(tokens[6]), (int) parseNumber(tokens[4]));
        servers.sendToServer(
                message.server(),
                leader.index(),
                s -> s.onAck(message.account(), tokens[2], tokens[3], ack, message.reply()));
        return true;
    }

    /** Routes a chunk of a stream snapshot (a backup or restore), or the acknowledgment of a chunk. */
    private boolean routeSnapshotTransfer(ClientMessage message) {
        String subject = message.subject();
        Payload payload = message.payload();
        String account = message.account();
        Host receiver = servers.findReachable(message.server(), s -> s.hasTransferInterest(account, subject));
        if (receiver != null) {
            servers.sendToServer(
                    message.server(),
                    receiver.index(),
                    payload.size() + ServerTransport.SMALL_MESSAGE_BYTES,
                    s -> s.onTransfer(account, subject, payload, message.reply()));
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
        Host leader = tokens.length < 4
                ? null
                : servers.findReachable(from, s -> s.leadsConsumer(account, tokens[2], tokens[3]));
        if (leader != null) {
            servers.sendToServer(
                    from, leader.index(), s -> s.onFlowControl(account, tokens[2], tokens[3], subject, headers));
        }
        return leader != null;
    }
}
