package wavetank.sim.check.jetstream;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerOp;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.ClusterObserver;

/**
 * Checks the consumer invariants: monotonic ack floor (C1), floor ≤ delivered ≤ stream (C2), at-least-once delivery
 * (C3), explicit-ack accounting (C4), the redelivery bound (C5) and delivery after quorum (C6).
 */
final class ConsumerInvariants implements ClusterObserver {
    private final ReplicaLocator replicas;
    private final StreamInvariants streams;
    private final ApplyTracker applyTracker;
    private final AssetViolationReporter reporter;

    /** Histories by account, stream and consumer name; never iterated. */
    private final Map<String, ConsumerHistory> histories = new HashMap<>();

    /** The highest meta log index that any server has applied. */
    private long metaIndex;

    ConsumerInvariants(
            ReplicaLocator replicas,
            StreamInvariants streams,
            ApplyTracker applyTracker,
            AssetViolationReporter reporter) {
        this.replicas = replicas;
        this.streams = streams;
        this.applyTracker = applyTracker;
        this.reporter = reporter;
    }

    @Override
    public void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {
        if (stateMachine instanceof ConsumerNode node) {
            history(view.self(), node).onApplying(group, index, entries, node.config());
        } else if (group.equals(MetaInvariants.META_GROUP) && index > metaIndex) {
            metaIndex = index;
            entries.forEachOperation(this::onMetaOperation);
        }
    }

    /**
     * Starts a new history for a restored consumer, even if an earlier consumer with the same name and creation time
     * had advanced further.
     */
    private void onMetaOperation(Operation operation) {
        if (operation instanceof MetaEntry.AssignConsumer assign
                && assign.assignment().state() instanceof ConsumerSnapshot initialState) {
            ConsumerAssignment consumer = assign.assignment();
            histories.put(
                    key(consumer.account(), consumer.stream(), consumer.name()),
                    new ConsumerHistory(consumer.created(), initialState));
        }
    }

    private static String key(String account, String stream, String consumer) {
        return account + " > " + stream + " > " + consumer;
    }

    private ConsumerHistory history(int server, ConsumerNode node) {
        ServerInspector inspector = replicas.inspector(server);
        ConsumerAssignment assignment =
                inspector == null ? null : inspector.hostedAssignment(node.account(), node.stream(), node.name());
        assert assignment != null : node.name();
        String name = key(node.account(), node.stream(), node.name());
        ConsumerHistory history = histories.get(name);
        if (history == null || !history.created.equals(assignment.created())) {
            history = new ConsumerHistory(assignment.created());
            histories.put(name, history);
        }
        return history;
    }

    /**
     * Checks, after a leader has applied entries, that the ack floor has not decreased (C1) and that ack floor ≤
     * delivered sequence ≤ last stream sequence (C2).
     */
    void onApplied(String group, RaftView view, ConsumerNode node) {
        if (!node.isLeader()) {
            return;
        }
        ConsumerHistory history = history(view.self(), node);
        ConsumerState state = node.state();
        if (view.term() >= history.lastCheckedTerm) {
            history.lastCheckedTerm = view.term();
            boolean hasRegressed = state.ackFloorStreamSeq() < history.streamAckFloor
                    || state.ackFloorConsumerSeq() < history.consumerAckFloor;
            if (hasRegressed
                    && !(streams.hasRemovals(node.account(), node.stream())
                            && isFullyAckedUpTo(node, history.streamAckFloor))) {
                report(
                        Invariant.C1,
                        group,
                        node,
                        view.self(),
                        "an ack floor of at least " + history.streamAckFloor + " (consumer sequence "
                                + history.consumerAckFloor + ")",
                        "ack floor " + state.ackFloorStreamSeq() + " (consumer sequence " + state.ackFloorConsumerSeq()
                                + ")");
            }
            history.streamAckFloor = state.ackFloorStreamSeq();
            history.consumerAckFloor = state.ackFloorConsumerSeq();
        }
        checkBounds(group, view.self(), node);
    }

    /**
     * Returns whether all messages up to the given sequence were delivered or removed, and none of them is pending. A
     * purge advances the delivered sequence and the ack floor only on the leader, so the next leader may have a lower
     * ack floor even though it has applied all acknowledgments.
     */
    private boolean isFullyAckedUpTo(ConsumerNode node, long upTo) {
        ConsumerState state = node.state();
        boolean areRemoved = replicas.streamReplicas(node.account(), node.stream()).stream()
                .anyMatch(replica -> replica.node().store().firstSeq() > upTo);
        return (state.deliveredStreamSeq() >= upTo || areRemoved)
                && state.pending()
                        .subMap(Math.min(state.ackFloorStreamSeq(), upTo) + 1, upTo + 1)
                        .isEmpty();
    }

    /**
     * Checks that ack floor ≤ delivered sequence ≤ last stream sequence (C2). A consumer that has delivered nothing yet
     * may be positioned past the end of the stream.
     */
    private void checkBounds(String group, int server, ConsumerNode node) {
        ConsumerState state = node.state();
        boolean floorsInBounds = state.ackFloorStreamSeq() <= state.deliveredStreamSeq()
                && state.ackFloorConsumerSeq() <= state.deliveredConsumerSeq();
        StreamNode stream = stream(server, node);
        boolean deliveredInBounds = stream == null
                || state.deliveredConsumerSeq() == 0
                || state.deliveredStreamSeq() <= stream.store().lastSeq();
        if (!floorsInBounds
                || (!deliveredInBounds
                        && state.deliveredStreamSeq() > streams.lastSeq(node.account(), node.stream()))) {
            report(
                    Invariant.C2,
                    group,
                    node,
                    server,
                    "ack floor ≤ delivered sequence ≤ last stream sequence",
                    state.ackFloorStreamSeq() + ", " + state.deliveredStreamSeq() + ", "
                            + streams.lastSeq(node.account(), node.stream()));
        }
    }

    private @Nullable StreamNode stream(int server, ConsumerNode node) {
        ServerInspector inspector = replicas.inspector(server);
        return inspector == null ? null : inspector.stream(node.account(), node.stream());
    }

    private void report(
            Invariant invariant, String group, ConsumerNode node, int server, String expected, String actual) {
        reporter.report(invariant, group, List.of(streamGroup(server, node)), server, expected, actual);
    }

    private String streamGroup(int server, ConsumerNode node) {
        ServerInspector inspector = replicas.inspector(server);
        StreamAssignment stream = inspector == null ? null : inspector.hostedAssignment(node.account(), node.stream());
        return stream == null ? "" : stream.group().name();
    }

    /** Checks that a delivery does not exceed the delivery limit (C5) and is sent only after it is committed (C6). */
    @Override
    public void onDeliverySent(long now, int server, String account, Delivery message) {
        ServerInspector inspector = replicas.inspector(server);
        ConsumerNode node = inspector == null || message.isStatus() ? null : consumer(inspector, account, message);
        if (node == null) {
            return;
        }
        if (node.memberOrNull() == null) {
            history(server, node).recordUnreplicatedDelivery(message.streamSeq());
        }
        String group = node.memberOrNull() == null ? "" : node.memberOrNull().group();
        int maxDeliver = node.config().maxDeliver();
        if (maxDeliver > 0 && message.delivered() > maxDeliver) {
            report(
                    Invariant.C5,
                    group,
                    node,
                    server,
                    "at most " + maxDeliver + " deliveries of message " + message.streamSeq(),
                    "delivery " + message.delivered());
        }
        boolean mustCommitBeforeSending = node.memberOrNull() != null
                && node.config().ackPolicy() != AckPolicy.NONE
                && !node.config().flowControl();
        if (mustCommitBeforeSending && !applyTracker.isApplying(server, op -> isDeliveryOf(op, message))) {
            report(
                    Invariant.C6,
                    group,
                    node,
                    server,
                    "delivery " + message.consumerSeq() + " is sent after it is committed",
                    "it was sent before the commit");
        }
    }

    /**
     * Finds the consumer that sent a delivery. If the client has disconnected, its account is unknown and all accounts
     * are searched.
     */
    private static @Nullable ConsumerNode consumer(ServerInspector inspector, String account, Delivery message) {
        if (!account.isEmpty()) {
            return inspector.consumer(account, message.stream(), message.consumer());
        }
        for (StreamNode stream : inspector.streams()) {
            ConsumerNode node = inspector.consumer(stream.account(), message.stream(), message.consumer());
            if (node != null) {
                return node;
            }
        }
        return null;
    }

    /**
     * Returns whether the operation records any delivery of the message. If a message is redelivered before its first
     * delivery commits, the redelivery replaces the first delivery in the send queue and is sent when the first one
     * commits (NATS {@code addReplicatedQueuedMsg}).
     */
    private static boolean isDeliveryOf(Object operation, Delivery message) {
        return operation instanceof ConsumerOp.Delivered delivered && delivered.streamSeq() == message.streamSeq();
    }

    // ---- final state

    /** Checks every consumer. No operation may be in flight. */
    void checkFinalState() {
        for (StreamAssignment stream : replicas.assignments().streams()) {
            for (ConsumerAssignment consumer : replicas.assignments().consumers(stream.account(), stream.name())) {
                checkFinalState(stream, consumer, replicas.mostUpToDateReplicas(consumer));
            }
        }
    }

    private void checkFinalState(
            StreamAssignment stream,
            ConsumerAssignment consumer,
            List<ReplicaLocator.ConsumerReplica> mostUpToDateReplicas) {
        if (mostUpToDateReplicas.isEmpty()) {
            return;
        }
        ReplicaLocator.ConsumerReplica first = mostUpToDateReplicas.get(0);
        StreamNode streamNode = stream(first.server(), first.node());
        ConsumerHistory history = history(first.server(), first.node());
        if (streamNode != null && history.hasAllDeliveries()) {
            checkAtLeastOnce(stream, consumer, first, streamNode.store(), history);
        }
        if (streamNode != null && history.hasAllAcks()) {
            checkAckAccounting(stream, consumer, first, streamNode.store(), history);
        }
        for (ReplicaLocator.ConsumerReplica other : mostUpToDateReplicas) {
            long firstSeq = streamNode == null ? 0 : streamNode.store().firstSeq();
            boolean eitherHasUnappliedEntries = hasUnappliedEntries(first.node()) || hasUnappliedEntries(other.node());
            if (!eitherHasUnappliedEntries
                    && !hasEqualState(first.node().state(), other.node().state(), firstSeq)) {
                reporter.report(
                        Invariant.C4,
                        consumer.group().name(),
                        List.of(stream.group().name()),
                        List.of(first.server(), other.server()),
                        1,
                        "equal replicas of " + consumer.name() + ": "
                                + describe(first.node().state()),
                        describe(other.node().state()));
                return;
            }
        }
    }

    /**
     * Returns whether the replica has unapplied entries. Such a replica cannot be compared with others: after a purge,
     * a leader changes its state before it applies the corresponding entries.
     */
    private static boolean hasUnappliedEntries(ConsumerNode node) {
        RaftMember member = node.memberOrNull();
        return member != null && member.view().lastIndex() > member.view().applied();
    }

    /**
     * Compares two replicas, ignoring pending messages below {@code firstSeq}. After a purge, the leader drops these
     * immediately, but followers do not.
     */
    private static boolean hasEqualState(ConsumerState a, ConsumerState b, long firstSeq) {
        return a.deliveredConsumerSeq() == b.deliveredConsumerSeq()
                && a.pending()
                        .tailMap(firstSeq)
                        .keySet()
                        .equals(b.pending().tailMap(firstSeq).keySet());
    }

    private static String describe(ConsumerState state) {
        return "delivered " + state.deliveredStreamSeq() + " (consumer sequence " + state.deliveredConsumerSeq()
                + "), ack floor " + state.ackFloorStreamSeq() + " (consumer sequence " + state.ackFloorConsumerSeq()
                + "), pending "
                + state.pending().keySet();
    }

    /** Checks that the consumer skipped no matching message (C3). */
    private void checkAtLeastOnce(
            StreamAssignment stream,
            ConsumerAssignment consumer,
            ReplicaLocator.ConsumerReplica replica,
            StreamStore store,
            ConsumerHistory history) {
        if (consumer.config().deliverPolicy() == DeliverPolicy.LAST_PER_SUBJECT) {
            return;
        }
        long lastSeqToCheck = Math.min(replica.node().state().deliveredStreamSeq(), store.lastSeq());
        for (long seq = Math.max(1, store.firstSeq()); seq <= lastSeqToCheck; seq++) {
            StoredMessage message = store.get(seq);
            if (message != null && replica.node().matchesFilter(message.subject()) && history.isUndelivered(seq)) {
                reporter.report(
                        Invariant.C3,
                        consumer.group().name(),
                        List.of(stream.group().name()),
                        replica.server(),
                        "message " + seq + " delivered by " + consumer.name() + " before message " + lastSeqToCheck,
                        "the message was never delivered");
                return;
            }
        }
    }

    /** Checks that the replica's pending messages match the observed deliveries and acknowledgments (C4). */
    private void checkAckAccounting(
            StreamAssignment stream,
            ConsumerAssignment consumer,
            ReplicaLocator.ConsumerReplica replica,
            StreamStore store,
            ConsumerHistory history) {
        boolean invariantApplies = consumer.config().ackPolicy() != AckPolicy.NONE
                && consumer.config().deliverPolicy() != DeliverPolicy.LAST_PER_SUBJECT;
        if (!invariantApplies) {
            return;
        }
        ConsumerState state = replica.node().state();
        long lastSeqToCheck = Math.min(state.deliveredStreamSeq(), store.lastSeq());
        for (long seq = Math.max(1, store.firstSeq()); seq <= lastSeqToCheck; seq++) {
            boolean isPending = state.pending().containsKey(seq);
            if (store.get(seq) != null && isPending != history.isPending(seq)) {
                reporter.report(
                        Invariant.C4,
                        consumer.group().name(),
                        List.of(stream.group().name()),
                        replica.server(),
                        "message " + seq + (isPending ? " acknowledged" : " pending") + " on consumer "
                                + consumer.name(),
                        describe(state));
                return;
            }
        }
    }
}
