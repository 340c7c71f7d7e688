package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.StreamOp;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Waiver;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.client.SimClient;

/**
 * Checks the durability invariants (D1 to D6) and the invariants on publishes: linearizability (H1), expected-sequence
 * writes (H2) and the duplicate window (H3). {@link ReadInvariants} checks reads.
 */
final class StreamInvariants implements ClusterObserver {
    /** A publish awaiting its response. */
    private static final class PendingPublish {
        final long invokedAt;
        final long messageKey;

        /** The last sequence that the publisher expects, or {@link #NO_EXPECTED_SEQ}. */
        final long expectedLastSeq;

        /** The history of the stream that acknowledged the publish. */
        @Nullable
        StreamHistory history;

        String group = "";

        PendingPublish(long invokedAt, long messageKey, long expectedLastSeq) {
            this.invokedAt = invokedAt;
            this.messageKey = messageKey;
            this.expectedLastSeq = expectedLastSeq;
        }
    }

    private static final long NO_EXPECTED_SEQ = -1;
    private static final String PURGE_PREFIX = "$JS.API.STREAM.PURGE.";
    private static final String MSG_DELETE_PREFIX = "$JS.API.STREAM.MSG.DELETE.";

    private final ReplicaLocator replicas;
    private final AssetViolationReporter reporter;
    private final ApplyTracker applyTracker;

    /** Histories by account and stream name; never iterated. */
    private final Map<String, StreamHistory> histories = new HashMap<>();

    /** Histories by Raft group name; never iterated. */
    private final Map<String, StreamHistory> historiesByGroup = new HashMap<>();

    /** Publishes awaiting a response, keyed by client and request. */
    private final Long2ObjectOpenHashMap<PendingPublish> pendingPublishes = new Long2ObjectOpenHashMap<>();

    /** The real-time order of each client's publishes, by client and group. */
    private final Map<String, RealTimeOrder> clientOrders = new HashMap<>();

    /** The {@link MessageKey} of every published message. */
    private final LongOpenHashSet published = new LongOpenHashSet();

    /** Streams restored from backups, by {@link #identity}. Their messages were not published in this run. */
    private final Set<String> restoredStreams = new HashSet<>();

    StreamInvariants(ReplicaLocator replicas, ApplyTracker applyTracker, AssetViolationReporter reporter) {
        this.replicas = replicas;
        this.applyTracker = applyTracker;
        this.reporter = reporter;
    }

    // ---- client events

    private static long key(SimClient client, long request) {
        return key(client.id(), request);
    }

    static long key(long client, long request) {
        return client << 32 | request;
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        if (subject.startsWith(PURGE_PREFIX) || subject.startsWith(MSG_DELETE_PREFIX)) {
            onRemovalRequested(client.account(), subject.substring(subject.lastIndexOf('.') + 1));
        } else if (!isApiSubject(subject)) {
            long messageKey = MessageKey.of(headers, payload);
            published.add(messageKey);
            if (request != 0) {
                pendingPublishes.put(
                        key(client, request), new PendingPublish(now, messageKey, parseExpectedSeq(headers)));
            }
        }
    }

    /** Returns whether the subject is an API request. {@code $KV} and {@code $O} subjects are ordinary publishes. */
    private static boolean isApiSubject(String subject) {
        return subject.startsWith("$JS.") || subject.startsWith("$SYS.");
    }

    private static long parseExpectedSeq(Headers headers) {
        String header = headers.get("Nats-Expected-Last-Sequence");
        return !header.isEmpty() && header.matches("\\d{1,18}") ? Long.parseLong(header) : NO_EXPECTED_SEQ;
    }

    private void onRemovalRequested(String account, String stream) {
        for (ReplicaLocator.StreamReplica replica : replicas.streamReplicas(account, stream)) {
            if (replica.node().memberOrNull() == null) {
                history(replica.server(), replica.node()).recordUnloggedRemoval();
            }
        }
        StreamAssignment assigned = replicas.assignments().stream(account, stream);
        StreamHistory history = histories.get(account + " > " + stream);
        if (history != null && assigned != null && !assigned.group().isReplicated()) {
            history.recordUnloggedRemoval(); // The stream's server may be paused, and may process the request later.
        }
    }

    @Override
    public void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {
        PendingPublish publish = pendingPublishes.remove(key(client, request));
        StreamHistory history = publish == null ? null : publish.history;
        if (publish == null || history == null || !(response instanceof ApiResponse.PubAck ack)) {
            return;
        }
        if (!history.recordAck(ack.seq(), publish.messageKey)) {
            report(
                    Invariant.H1,
                    publish.group,
                    "one message with sequence " + ack.seq(),
                    "two different messages were acknowledged with that sequence");
        }
        if (ack.duplicate()) {
            return;
        }
        if (publish.expectedLastSeq != NO_EXPECTED_SEQ && ack.seq() != publish.expectedLastSeq + 1) {
            report(
                    Invariant.H2,
                    publish.group,
                    "the sequence directly after " + publish.expectedLastSeq,
                    "sequence " + ack.seq());
        }
        RealTimeOrder clientOrder =
                clientOrders.computeIfAbsent(client.id() + " " + publish.group, c -> new RealTimeOrder());
        if (!clientOrder.complete(publish.invokedAt, now, ack.seq())) {
            report(Invariant.D6, publish.group, describeExpectedOrder(clientOrder, publish), "sequence " + ack.seq());
        }
        if (!history.order.complete(publish.invokedAt, now, ack.seq())) {
            report(Invariant.H1, publish.group, describeExpectedOrder(history.order, publish), "sequence " + ack.seq());
        }
    }

    private static String describeExpectedOrder(RealTimeOrder order, PendingPublish publish) {
        return "a sequence after " + order.highestCompletedBefore(publish.invokedAt)
                + ", which was acknowledged before the publish";
    }

    private void report(Invariant invariant, String group, String expected, String actual) {
        reporter.report(invariant, group, List.of(), List.of(), 1, expected, actual);
    }

    // ---- server events

    @Override
    public void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {
        if (stateMachine instanceof StreamNode node) {
            history(view.self(), group, node).onApplying(group, index, entries);
        } else if (group.equals(MetaInvariants.META_GROUP)) {
            entries.forEachOperation(this::onMetaOperation);
        }
    }

    private void onMetaOperation(Operation operation) {
        if (operation instanceof MetaEntry.UpdateStream update) {
            recordConfig(update.assignment());
        } else if (operation instanceof MetaEntry.AssignStream assign
                && assign.assignment().awaitsRestore()) {
            restoredStreams.add(identity(assign.assignment()));
        }
    }

    private static String identity(StreamAssignment stream) {
        return stream.account() + " > " + stream.name() + " " + stream.created();
    }

    private void recordConfig(StreamAssignment assignment) {
        StreamHistory history = histories.get(assignment.account() + " > " + assignment.name());
        if (history != null && history.created.equals(assignment.created())) {
            history.recordConfig(assignment.config());
        }
    }

    /**
     * Updates the history after a replica has applied entries, and records any waiver (a condition that makes a
     * violation a known NATS anomaly) that now applies.
     */
    void onApplied(String group, StreamNode node) {
        StreamHistory history = historiesByGroup.get(group);
        if (history != null) {
            if (history.onApplied(node.store())) {
                reporter.grantWaiver(group, Waiver.PREMATURE_DELETE);
            }
            if (node.isHalted()) {
                reporter.grantWaiver(group, Waiver.REPLICA_HALTED);
            }
        }
    }

    /** Returns the highest sequence that the stream has had on any replica. */
    long lastSeq(String account, String stream) {
        StreamHistory history = histories.get(account + " > " + stream);
        long last = history == null ? 0 : history.lastSeq();
        for (ReplicaLocator.StreamReplica replica : replicas.streamReplicas(account, stream)) {
            last = Math.max(last, replica.node().store().lastSeq());
        }
        return last;
    }

    /** Returns whether a purge or delete has removed messages from the stream. */
    boolean hasRemovals(String account, String stream) {
        StreamHistory history = histories.get(account + " > " + stream);
        return history != null && history.hasRemovals();
    }

    private StreamHistory history(int server, String group, StreamNode node) {
        StreamHistory existing = historiesByGroup.get(group);
        if (existing != null) {
            return existing;
        }
        StreamHistory history = history(server, node);
        historiesByGroup.put(group, history);
        return history;
    }

    /** Returns the history of a hosted stream, starting a new one if the stream was recreated under the same name. */
    StreamHistory history(int server, StreamNode node) {
        ServerInspector inspector = replicas.inspector(server);
        StreamAssignment assignment =
                inspector == null ? null : inspector.hostedAssignment(node.account(), node.name());
        assert assignment != null : node.name();
        String name = node.account() + " > " + node.name();
        StreamHistory history = histories.get(name);
        if (history == null || !history.created.equals(assignment.created())) {
            history = new StreamHistory(assignment.created());
            histories.put(name, history);
        }
        return history;
    }

    /** Checks that an acknowledged message is committed (D1). Unreplicated streams and duplicates are exempt. */
    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        PendingPublish publish = to.hasSubject() ? null : pendingPublishes.get(key(to.client(), to.request()));
        ServerInspector inspector = replicas.inspector(server);
        StreamNode node = publish == null || inspector == null ? null : inspector.stream(account, ack.stream());
        if (publish == null || inspector == null || node == null) {
            return;
        }
        String group = groupName(inspector, node);
        publish.history = history(server, node);
        publish.group = group;
        boolean isUnreplicated = node.memberOrNull() == null;
        if (!isUnreplicated && !ack.duplicate() && !applyTracker.isApplying(server, op -> hasReplyInbox(op, to))) {
            reporter.report(
                    Invariant.D1,
                    group,
                    List.of(),
                    server,
                    "sequence " + ack.seq() + " is acknowledged after its entry is committed",
                    "it was acknowledged at commit index "
                            + node.member().view().commit());
        }
    }

    private static boolean hasReplyInbox(Object operation, Inbox to) {
        if (operation instanceof StreamOp.Batch batch) {
            return batch.messages().stream().anyMatch(message -> hasReplyInbox(message, to));
        }
        return operation instanceof StreamOp.Message message
                && message.reply().client() == to.client()
                && message.reply().request() == to.request();
    }

    static String groupName(ServerInspector inspector, StreamNode node) {
        StreamAssignment assignment = inspector.hostedAssignment(node.account(), node.name());
        return assignment == null ? "" : assignment.group().name();
    }

    // ---- final state

    /**
     * Grants {@link Waiver#REPLICA_HALTED} to streams with a halted replica and to their consumers. This covers
     * replicas that halted during a catch-up rather than while applying an entry.
     */
    void waiveHaltedReplicas() {
        for (StreamAssignment stream : replicas.assignments().streams()) {
            if (replicas.streamReplicas(stream.account(), stream.name()).stream()
                    .anyMatch(replica -> replica.node().isHalted())) {
                reporter.grantWaiver(stream.group().name(), Waiver.REPLICA_HALTED);
                replicas.assignments()
                        .consumers(stream.account(), stream.name())
                        .forEach(consumer ->
                                reporter.grantWaiver(consumer.group().name(), Waiver.REPLICA_HALTED));
            }
        }
    }

    /** Returns whether a replica is about to expire messages that other replicas may already have deleted. */
    boolean hasPendingExpiry() {
        return replicas.assignments().streams().stream()
                .flatMap(stream -> replicas.mostUpToDateReplicas(stream).stream())
                .anyMatch(replica -> replica.node().hasExpiredMessages());
    }

    /**
     * Checks every stream and returns the number of stored messages that no client published. No operation may be in
     * flight.
     */
    long checkFinalState() {
        long unexpected = 0;
        for (StreamAssignment stream : replicas.assignments().streams()) {
            List<ReplicaLocator.StreamReplica> mostUpToDateReplicas = replicas.mostUpToDateReplicas(stream);
            if (!mostUpToDateReplicas.isEmpty()) {
                FinalStateCheck check = new FinalStateCheck(stream, mostUpToDateReplicas);
                check.checkDurability();
                check.checkReplicaEquality();
                check.checkRemovals();
                check.checkDuplicates();
                unexpected += check.countUnpublished();
            }
        }
        return unexpected;
    }

    /** The final checks for one stream. */
    private final class FinalStateCheck {
        final StreamAssignment stream;
        final String group;
        final List<ReplicaLocator.StreamReplica> mostUpToDateReplicas;
        final StreamHistory history;

        FinalStateCheck(StreamAssignment stream, List<ReplicaLocator.StreamReplica> mostUpToDateReplicas) {
            this.stream = stream;
            this.group = stream.group().name();
            this.mostUpToDateReplicas = mostUpToDateReplicas;
            this.history = history(
                    mostUpToDateReplicas.get(0).server(),
                    mostUpToDateReplicas.get(0).node());
        }

        /** Checks that no acknowledged message is lost (D2). */
        void checkDurability() {
            long maxMissing = 0;
            List<Integer> servers = new ArrayList<>();
            for (ReplicaLocator.StreamReplica replica : mostUpToDateReplicas) {
                long missing = history.countMissing(replica.node());
                if (missing > 0) {
                    servers.add(replica.server());
                }
                maxMissing = Math.max(maxMissing, missing);
            }
            if (maxMissing > 0) {
                reporter.report(
                        Invariant.D2,
                        group,
                        List.of(),
                        servers,
                        maxMissing,
                        "all acknowledged messages are stored in " + stream.name(),
                        maxMissing
                                + (maxMissing == 1
                                        ? " acknowledged message is missing"
                                        : " acknowledged messages are missing"));
            }
        }

        /** Checks that the replicas store the same messages (D5). */
        void checkReplicaEquality() {
            ReplicaLocator.StreamReplica first = mostUpToDateReplicas.get(0);
            for (ReplicaLocator.StreamReplica other : mostUpToDateReplicas) {
                String difference =
                        describeDifference(first.node().store(), other.node().store());
                if (!difference.isEmpty()) {
                    reporter.report(
                            Invariant.D5,
                            group,
                            List.of(),
                            List.of(first.server(), other.server()),
                            1,
                            "equal replicas of " + stream.name(),
                            difference);
                    return;
                }
            }
        }

        private static String describeDifference(StreamStore a, StreamStore b) {
            if (a.lastSeq() == 0 && b.lastSeq() == 0) {
                return ""; // the first sequence of an unused stream (0 or 1) does not depend on the log
            }
            if (!a.snapshot(0).equals(b.snapshot(0))) {
                return a.snapshot(0) + " versus " + b.snapshot(0);
            }
            for (long seq = a.firstSeq(); seq <= a.lastSeq(); seq++) {
                StoredMessage message = a.get(seq);
                StoredMessage other = b.get(seq);
                boolean same = message == null ? other == null : other != null && message.equals(other);
                if (!same) {
                    return "message " + seq + ": " + message + " versus " + other;
                }
            }
            return "";
        }

        /** Checks that no deleted message has reappeared (D4). */
        void checkRemovals() {
            for (ReplicaLocator.StreamReplica replica : mostUpToDateReplicas) {
                StreamStore store = replica.node().store();
                for (long seq = Math.max(1, store.firstSeq()); seq <= store.lastSeq(); seq++) {
                    if (store.get(seq) != null && history.isRemoved(seq)) {
                        reporter.report(
                                Invariant.D4,
                                group,
                                List.of(),
                                replica.server(),
                                "deleted message " + seq + " stays deleted",
                                "the message is stored");
                        return;
                    }
                }
            }
        }

        /** Checks that no message id is stored twice within the duplicate window (H3). */
        void checkDuplicates() {
            Map<String, StoredMessage> latestByMessageId = new HashMap<>();
            long window = stream.config().duplicateWindowNanos() / Micros.NANOS_PER_MICRO;
            StreamStore store = mostUpToDateReplicas.get(0).node().store();
            for (long seq = Math.max(1, store.firstSeq()); seq <= store.lastSeq(); seq++) {
                StoredMessage message = store.get(seq);
                String id = message == null ? "" : message.headers().get("Nats-Msg-Id");
                StoredMessage previous = message == null || id.isEmpty() ? null : latestByMessageId.put(id, message);
                if (message != null && previous != null && message.timeMicros() - previous.timeMicros() < window) {
                    reporter.report(
                            Invariant.H3,
                            group,
                            List.of(),
                            mostUpToDateReplicas.get(0).server(),
                            "message id " + id + " is stored once within " + window / Micros.SECOND + " s",
                            "it is stored at sequences " + previous.seq() + " and " + seq);
                    return;
                }
            }
        }

        /**
         * Returns whether the stream's leader, not a client, published the message because a message schedule fired.
         */
        private boolean isPublishedBySchedule(StoredMessage message) {
            return !message.headers().get("Nats-Scheduler").isEmpty();
        }

        /**
         * Returns whether the stream may hold messages from a backup, because it was restored itself or because it
         * mirrors or sources a stream that may have been.
         */
        private boolean mayHoldRestoredMessages() {
            boolean isMirrorOrSource = stream.config().mirror() != null
                    || !stream.config().sources().isEmpty();
            return stream.awaitsRestore()
                    || !restoredStreams.isEmpty() && (isMirrorOrSource || restoredStreams.contains(identity(stream)));
        }

        /**
         * Checks that every stored message was published by a client (D3), and returns the number of messages that were
         * not.
         */
        long countUnpublished() {
            if (mayHoldRestoredMessages()) {
                return 0;
            }
            long unpublished = 0;
            StreamStore store = mostUpToDateReplicas.get(0).node().store();
            for (long seq = Math.max(1, store.firstSeq()); seq <= store.lastSeq(); seq++) {
                StoredMessage message = store.get(seq);
                boolean isAccountedFor =
                        message == null || isPublishedBySchedule(message) || published.contains(MessageKey.of(message));
                unpublished += isAccountedFor ? 0 : 1;
            }
            if (unpublished > 0) {
                reporter.report(
                        Invariant.D3,
                        group,
                        List.of(),
                        List.of(),
                        unpublished,
                        "only published messages in " + stream.name(),
                        unpublished + " stored messages were never published");
            }
            return unpublished;
        }
    }
}
