package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.raft.RaftMember;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.json.RequestReader;

/**
 * Checks stream reads for linearizability (H1). Leader reads must be linearizable with publishes: they see every
 * message that was acknowledged or read before they began. Follower reads may be stale, but must be monotonic for each
 * client and replica.
 */
final class ReadInvariants implements ClusterObserver {
    private static final String MSG_GET_PREFIX = "$JS.API.STREAM.MSG.GET.";
    private static final String DIRECT_GET_PREFIX = "$JS.API.DIRECT.GET.";
    private static final String ALL_SUBJECTS = ">";

    /**
     * Special values of {@code PendingRead.target}, which is otherwise a sequence: {@code NEWEST} for a read of the
     * stream's newest message, and {@code OTHER} for any other query.
     */
    private static final long NEWEST = 0;

    private static final long OTHER = -1;

    /** The replica that served a read. {@code term} is its leadership term at that time, or {@link #NOT_LEADER}. */
    private record ServingReplica(int server, StreamNode node, StreamHistory history, String group, long term) {
        static final long NOT_LEADER = -1;

        boolean isLeader() {
            return term != NOT_LEADER;
        }
    }

    /** A read awaiting its response. {@code target} is a sequence, {@link #NEWEST} or {@link #OTHER}. */
    private record PendingRead(
            long invokedAt, String account, String stream, long target, List<ServingReplica> servingReplicas) {}

    /** The newest sequence that a replica has returned to a client. */
    private record LastRead(StreamNode node, long seq) {}

    private final ReplicaLocator replicas;
    private final StreamInvariants streams;
    private final AssetViolationReporter reporter;

    /** Reads awaiting a response, keyed by client and request. */
    private final Long2ObjectOpenHashMap<PendingRead> pendingReads = new Long2ObjectOpenHashMap<>();

    /** The last follower reads, keyed by client, server and group; never iterated. */
    private final Map<String, LastRead> lastReads = new HashMap<>();

    ReadInvariants(ReplicaLocator replicas, StreamInvariants streams, AssetViolationReporter reporter) {
        this.replicas = replicas;
        this.streams = streams;
        this.reporter = reporter;
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        boolean isRead = request != 0 && (subject.startsWith(MSG_GET_PREFIX) || subject.startsWith(DIRECT_GET_PREFIX));
        if (isRead
                && RequestReader.read(subject, payload) instanceof ApiRequest.MessageGet get
                && isSingleMessageRead(get)) {
            String subjectSuffix = subject.substring(
                    subject.startsWith(MSG_GET_PREFIX) ? MSG_GET_PREFIX.length() : DIRECT_GET_PREFIX.length());
            String stream = subjectSuffix.split("\\.", 2)[0];
            long target = subjectSuffix.equals(stream) ? readTarget(get) : OTHER;
            pendingReads.put(
                    StreamInvariants.key(client.id(), request),
                    new PendingRead(now, client.account(), stream, target, new ArrayList<>(1)));
        }
    }

    private static boolean isSingleMessageRead(ApiRequest.MessageGet get) {
        return get.multi().equals(ApiRequest.MultiGet.NONE) && !get.withoutHeaders();
    }

    private static long readTarget(ApiRequest.MessageGet get) {
        if (get.lastBySubject().equals(ALL_SUBJECTS)) {
            return NEWEST;
        }
        return get.seq() > 0 && get.nextBySubject().isEmpty() ? get.seq() : OTHER;
    }

    @Override
    public void onMessageLookup(long now, int server, Inbox to) {
        PendingRead read = to.hasSubject() ? null : pendingReads.get(StreamInvariants.key(to.client(), to.request()));
        ServerInspector inspector = replicas.inspector(server);
        StreamNode node = read == null || inspector == null ? null : inspector.stream(read.account, read.stream);
        if (read == null || inspector == null || node == null) {
            return;
        }
        RaftMember member = node.memberOrNull();
        long term = member == null ? 0 : member.view().term();
        StreamHistory history = streams.history(server, node);
        history.recordConfig(node.config());
        read.servingReplicas.add(new ServingReplica(
                server,
                node,
                history,
                StreamInvariants.groupName(inspector, node),
                node.isLeader() ? term : ServingReplica.NOT_LEADER));
    }

    @Override
    public void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {
        PendingRead read = pendingReads.remove(StreamInvariants.key(client.id(), request));
        ServingReplica replica = read == null ? null : findReplica(read, server);
        if (read == null || replica == null) {
            return;
        }
        if (response instanceof ApiResponse.StoredMessage message) {
            long key = MessageKey.of(message.headers(), message.data());
            checkFound(now, client, read, replica, message.seq(), key);
        } else if (response instanceof ApiResponse.Failed failed
                && failed.error().equals(ApiErrors.NO_MESSAGE_FOUND)) {
            checkFreshness(client, read, replica, 0);
        }
    }

    @Override
    public void onDeliveryReceived(long now, SimClient client, long request, int server, Delivery message) {
        PendingRead read = pendingReads.remove(StreamInvariants.key(client.id(), request));
        ServingReplica replica = read == null ? null : findReplica(read, server);
        boolean isFromMirror = read != null && !message.stream().equals(read.stream);
        if (read == null || replica == null || isFromMirror) {
            return;
        }
        Headers headers = message.headers();
        if (!headers.get("Nats-Sequence").isEmpty()) {
            long key = MessageKey.of(headers, message.payload());
            checkFound(now, client, read, replica, Long.parseLong(headers.get("Nats-Sequence")), key);
        } else if (headers.get("Status").equals("404")) {
            checkFreshness(client, read, replica, 0);
        }
    }

    private static @Nullable ServingReplica findReplica(PendingRead read, int server) {
        return read.servingReplicas.stream()
                .filter(replica -> replica.server == server)
                .findFirst()
                .orElse(null);
    }

    private void checkFound(
            long now, SimClient client, PendingRead read, ServingReplica replica, long seq, long messageKey) {
        if (!replica.history.recordRead(seq, messageKey)) {
            reporter.report(
                    Invariant.H1,
                    replica.group,
                    List.of(),
                    replica.server,
                    "the message that clients saw earlier at sequence " + seq,
                    "the read returned a different message");
        }
        checkFreshness(client, read, replica, seq);
        if (replica.isLeader()) {
            replica.history.order.observe(now, seq);
        }
    }

    /** Checks that a read is not stale. {@code seq} is the sequence returned, or 0 if no message was found. */
    private void checkFreshness(SimClient client, PendingRead read, ServingReplica replica, long seq) {
        if (replica.isLeader()) {
            checkLeaderRead(read, replica, seq);
        } else if (read.target == NEWEST) {
            checkMonotonicRead(client, replica, seq);
        }
    }

    private void checkLeaderRead(PendingRead read, ServingReplica replica, long seq) {
        long highestVisibleSeq = replica.history.order.highestCompletedBefore(read.invokedAt);
        long missedSeq = 0;
        if (read.target == NEWEST) {
            missedSeq = replica.history.findRetainedSeq(seq, highestVisibleSeq);
        } else if (seq == 0 && read.target != OTHER && read.target <= highestVisibleSeq) {
            missedSeq = replica.history.findRetainedSeq(read.target - 1, read.target);
        }
        if (missedSeq > 0) {
            reporter.reportStaleRead(
                    replica.group,
                    replica.term,
                    replica.server,
                    "message " + missedSeq + ", which was acknowledged or read before this read",
                    seq == 0 ? "no message" : "message " + seq + " as the newest");
        }
    }

    private void checkMonotonicRead(SimClient client, ServingReplica replica, long seq) {
        LastRead previousRead = lastReads.put(
                client.id() + " " + replica.server + " " + replica.group, new LastRead(replica.node, Math.max(seq, 0)));
        boolean isSameReplica = previousRead != null && previousRead.node == replica.node;
        long missedSeq =
                previousRead != null && isSameReplica ? replica.history.findRetainedSeq(seq, previousRead.seq) : 0;
        if (missedSeq > 0) {
            reporter.report(
                    Invariant.H1,
                    replica.group,
                    List.of(),
                    replica.server,
                    "message " + missedSeq + ", which this replica already returned to this client",
                    seq == 0 ? "no message" : "message " + seq + " as the newest");
        }
    }
}
