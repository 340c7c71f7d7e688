package wavetank.core.consumer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.stream.store.PurgeResult;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * One replica of a consumer (NATS {@code consumer}, {@code monitorConsumer}). It applies committed operations to its
 * {@link ConsumerState}. While it is the leader, a {@link ConsumerLeader} delivers messages.
 */
public final class ConsumerNode implements StateMachine, PendingMessages.ChangeListener, PinnedClient.Listener {
    /**
     * The term of an unreplicated consumer. After a scale-up, the first Raft leader is elected in the following term.
     */
    private static final long UNREPLICATED_TERM = 0;

    /** The advisory reason for a pending message that was deleted from the stream. */
    private static final String DELETED_REASON = "Unacknowledged message was deleted";

    private static final int ONE_HUNDRED_PERCENT = 100;

    private final ServerContext env;
    private final String account;
    private final String stream;
    private final String name;
    private final Instant created;
    private final StreamStore store;
    private final ConsumerListener listener;
    private final ConsumerState state;
    private final ConsumerSnapshotPolicy snapshotPolicy;

    private ConsumerConfig config;
    private List<String> filters;
    private @Nullable RaftMember member;
    private long term;

    /** Operations to propose once this replica is elected, after an unreplicated consumer is scaled up. */
    private final List<ConsumerOp> deferredOps = new ArrayList<>();

    /** Non-null while this replica is the leader. */
    private @Nullable ConsumerLeader leaderState;

    /** The consumer info at the time this replica became the leader. */
    private @Nullable ConsumerInfo initialInfo;

    /** Whether the start sequence has been selected. */
    private boolean startSequenceSelected;

    /** Whether to start at sequence 1 regardless of the deliver policy. */
    private boolean startsAtFirstSeq;

    /**
     * A follower's copy of the pull requests waiting on the leader. Their clients receive {@code 409 Leadership Change}
     * if this replica is elected.
     */
    private final ReplicatedPullRequests replicatedPulls = new ReplicatedPullRequests();

    public ConsumerNode(
            ServerContext env,
            String account,
            String stream,
            String name,
            ConsumerConfig config,
            Instant created,
            StreamStore store,
            ConsumerState state,
            ConsumerListener listener) {
        this.env = env;
        this.account = account;
        this.stream = stream;
        this.name = name;
        this.config = config;
        this.filters = config.filters();
        this.created = created;
        this.store = store;
        this.state = state;
        this.snapshotPolicy = new ConsumerSnapshotPolicy(env, state);
        this.listener = listener;
        this.startSequenceSelected = state.hasStarted();
    }

    // ---- lifecycle

    /**
     * Attaches a Raft node. If this replica leads a previously unreplicated consumer, it continues to deliver, because
     * it is expected to win the new group's first election.
     */
    public void attach(RaftMember newMember) {
        if (isReplicated()) {
            stopLeading();
        }
        member = newMember;
        snapshotPolicy.start(newMember);
    }

    /** Detaches any Raft node and becomes or remains the leader (NATS {@code setLeader}, {@code skipTeardown}). */
    public void becomeUnreplicatedLeader() {
        member = null;
        snapshotPolicy.stop();
        term = UNREPLICATED_TERM;
        if (!isLeader()) {
            becomeLeader(UNREPLICATED_TERM);
        }
    }

    /**
     * Makes the consumer start at sequence 1 regardless of its deliver policy. This reproduces nats-server, which does
     * not persist the start sequence of a consumer that is configured with several replicas but runs unreplicated (NATS
     * {@code selectStartingSeqNo}, {@code readStoredState}; observed on a real server).
     */
    public void forceStartAtFirstSeq() {
        startsAtFirstSeq = true;
    }

    /** Applies a configuration update. Returns whether the filter subjects changed. */
    public boolean update(ConsumerConfig newConfig) {
        List<String> oldFilters = filters;
        config = newConfig;
        filters = newConfig.filters();
        boolean filtersChanged = !Set.copyOf(oldFilters).equals(Set.copyOf(filters));
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.update(newConfig, filters);
        }
        return filtersChanged;
    }

    /** Stops the replica. Waiting pull requests receive {@code status} unless it is empty. */
    public void stop(String status) {
        terminatePullRequests(status, false);
        snapshotPolicy.stop();
        stopLeading();
    }

    /**
     * Ends all waiting pull requests with a 409 status. If {@code includePending} is set, the status includes the
     * number of messages and bytes that each request has yet to receive.
     */
    public void terminatePullRequests(String reason, boolean includePending) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.pulls().terminateAll(reason, includePending);
        }
    }

    // ---- accessors

    public String account() {
        return account;
    }

    public String stream() {
        return stream;
    }

    public String name() {
        return name;
    }

    public ConsumerConfig config() {
        return config;
    }

    public ConsumerState state() {
        return state;
    }

    public boolean isLeader() {
        return leaderState != null;
    }

    /** Returns the Raft node, or null if the consumer is unreplicated. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    boolean isReplicated() {
        return member != null;
    }

    /** Returns the state reported by {@code CONSUMER.INFO}. */
    public ConsumerInfo info(@Nullable ClusterInfo cluster, ConsumerConfig reportedConfig) {
        ConsumerLeader leader = leaderState;
        Instant now = env.clock().at(env.now());
        return new ConsumerInfo(
                stream,
                name,
                created,
                reportedConfig,
                leader == null || state.hasStarted() ? state.deliveredInfo(env.clock()) : leader.position(),
                state.ackFloorInfo(env.clock()),
                leader == null
                        ? state.pending().size()
                        : leader.pendingMessages().size(),
                leader == null
                        ? state.redelivered().size()
                        : leader.pendingMessages().redeliveredCount(),
                leader == null ? 0 : leader.pulls().numWaiting(),
                leader == null ? 0 : leader.pendingMessages().cappedNumPending(),
                cluster,
                leader != null && leader.isPushBound(),
                isPaused(),
                isPaused() ? ApiTime.nanosBetween(now, config.pauseDeadline()) : 0,
                leader == null ? ConsumerInfo.Pinned.NONE : leader.pulls().pinned(),
                now);
    }

    /**
     * On the first call, returns the info captured when this replica became the leader, before any delivery. Later
     * calls return the current info (NATS {@code initialInfo}).
     */
    public ConsumerInfo initialInfo(@Nullable ClusterInfo cluster, ConsumerConfig reportedConfig) {
        ConsumerInfo capturedInfo = initialInfo;
        initialInfo = null;
        return capturedInfo == null
                ? info(cluster, reportedConfig)
                : capturedInfo.withClusterAndConfig(cluster, reportedConfig);
    }

    /**
     * Discards the consumer info that was captured when this replica became the leader. Call this if no create request
     * is waiting for it.
     */
    public void clearInitialInfo() {
        initialInfo = null;
    }

    /** Returns whether the subject matches this consumer's filters. */
    public boolean matchesFilter(String subject) {
        return Subjects.matchesAny(filters, subject);
    }

    /**
     * Returns whether the stream must retain a matching message for this consumer, because it is undelivered or
     * unacknowledged.
     */
    public boolean needsAck(long streamSeq) {
        ConsumerLeader leader = leaderState;
        return leader == null
                ? state.needsAck(streamSeq, config.ackPolicy())
                : leader.pendingMessages().needsAck(streamSeq);
    }

    /** Returns the number of matching messages not yet delivered. */
    public long numPending() {
        ConsumerLeader leader = leaderState;
        return leader == null
                ? store.countFrom(state.deliveredStreamSeq() + 1, filters)
                : leader.pendingMessages().cappedNumPending();
    }

    /** Returns whether this replica processes acknowledgments. */
    public boolean acceptsAcks() {
        return isLeader() && config.ackPolicy() != AckPolicy.NONE;
    }

    // ---- client requests, handled by the leader only

    /** Handles a pull request. */
    public void onPullRequest(ApiRequest.Next request, Inbox reply) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onPullRequest(request, reply);
        }
    }

    /** Removes pull requests that have expired or lost their subscriber, as a consumer info request does in NATS. */
    public void removeStalePullRequests() {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.pulls().sweep(false);
        }
    }

    /** Rejects a pull request with the given status. */
    public void rejectPull(Inbox reply, int code, String text) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.pulls().reject(reply, code, text);
        }
    }

    /** Handles an acknowledgment and sends a confirmation to {@code reply}, if set. */
    public void onAck(Acknowledgment ack, Inbox reply) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onAck(ack, reply);
        }
    }

    /** Handles a client's response to the flow control request that had the given reply subject. */
    public void onFlowControl(String subject, Headers headers) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onFlowControl(subject, headers);
        }
    }

    /**
     * Resets the consumer to {@code seq}, or to its first unacknowledged message if {@code seq} is 0. Returns the error
     * text, or an empty string on success.
     */
    public String reset(long seq, Inbox reply) {
        String error = StartSequence.validateReset(config, store, env.clock(), seq);
        ConsumerLeader leader = leaderState;
        if (error.isEmpty() && leader != null) {
            long next = seq == 0 ? leader.pendingMessages().ackFloorStreamSeq() + 1 : seq;
            submit(new ConsumerOp.Reset(next, reply));
        }
        return error;
    }

    /** Unpins the pinned client of the priority group. */
    public void unpin(String group) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.unpin(group);
        }
    }

    /** Notifies the consumer of a new message in the stream. */
    public void onStored(StoredMessage message) {
        ConsumerLeader leader = leaderState;
        if (leader != null && matchesFilter(message.subject())) {
            leader.onStored(message);
        }
    }

    /** Notifies the consumer that a message was removed from the stream. */
    public void onRemoved(StoredMessage message) {
        ConsumerLeader leader = leaderState;
        if (leader != null && matchesFilter(message.subject())) {
            leader.onRemoved(message);
        }
    }

    /** Notifies the consumer of a purge. An empty {@code filter} means all subjects. */
    public void onPurged(String filter, PurgeResult purged) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            StoredMessage removedMessage = purged.singleMessage();
            leader.onPurged(filter, purged, removedMessage != null && matchesFilter(removedMessage.subject()), state);
        }
    }

    // ---- callbacks from ConsumerLeader

    /** Proposes an operation, or applies it immediately if the consumer is unreplicated. */
    void submit(ConsumerOp op) {
        RaftMember raft = member;
        if (raft == null) {
            state.mutate(env.now(), () -> applyOp(op));
        } else if (term == UNREPLICATED_TERM) {
            deferredOps.add(op);
        } else {
            raft.propose(term, op);
        }
    }

    @Override
    public void onDelivered(long consumerSeq, long streamSeq, int count, long timeMicros) {
        submit(new ConsumerOp.Delivered(consumerSeq, streamSeq, count, timeMicros));
    }

    @Override
    public void onAcknowledged(long consumerSeq, long streamSeq) {
        submit(new ConsumerOp.Ack(consumerSeq, streamSeq));
    }

    @Override
    public void onSkipped(long nextSeq) {
        if (isReplicated()) {
            submit(new ConsumerOp.Skip(nextSeq));
        }
    }

    @Override
    public void onMaxDeliveriesExceeded(long streamSeq, int deliveries) {
        listener.onMaxDeliveriesExceeded(this, streamSeq, deliveries);
    }

    @Override
    public void onPendingDeleted(PendingMessages.PendingMessage message) {
        onTerminated(Acknowledgment.of(AckKind.TERM, message.streamSeq(), message.consumerSeq(), message.deliveries())
                .withReason(DELETED_REASON));
    }

    void onTerminated(Acknowledgment ack) {
        listener.onTerminated(this, ack);
    }

    void onNak(Acknowledgment ack) {
        listener.onNak(this, ack);
    }

    /** Reports the acknowledgment latency for the configured percentage of acknowledgments (NATS {@code sampleAck}). */
    void sampleAck(Acknowledgment ack, long micros) {
        int percent = config.samplePercent();
        boolean isSampled = percent >= ONE_HUNDRED_PERCENT
                || percent > 0
                        && env.random()
                                        .below(
                                                ONE_HUNDRED_PERCENT,
                                                RandomStream.CLIENT,
                                                name.hashCode(),
                                                ack.streamSeq(),
                                                env.now())
                                <= percent;
        if (isSampled) {
            listener.onAckSampled(this, ack, micros);
        }
    }

    void onInactive() {
        listener.onInactive(this);
    }

    void onPauseChanged() {
        listener.onPauseChanged(this, isPaused(), config.pauseDeadline());
    }

    /** Sends the pause advisory that follows the creation of a paused consumer. */
    public void notifyIfPaused() {
        if (isPaused()) {
            onPauseChanged();
        }
    }

    private boolean isPaused() {
        return env.clock().at(env.now()).isBefore(config.pauseDeadline());
    }

    @Override
    public void onPinned(String group, String client) {
        listener.onPinned(this, group, client);
    }

    @Override
    public void onUnpinned(String group, String reason) {
        listener.onUnpinned(this, group, reason);
    }

    // ---- applying committed entries

    @Override
    public void apply(long now, long index, EntryBatch entries) {
        for (int i = 0; i < entries.entryCount(); i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Operation operation) {
                applyOp((ConsumerOp) operation);
            } else if (entry instanceof Entry.Snapshot snapshot && !isLeader()) {
                state.restore((ConsumerSnapshot) snapshot.state());
            }
        }
        snapshotPolicy.snapshotIfLogIsLarge();
    }

    @Override
    public void applySnapshot(long now, RaftSnapshot snapshot) {
        state.restore((ConsumerSnapshot) snapshot.state());
    }

    private void applyOp(ConsumerOp op) {
        ConsumerLeader leader = leaderState;
        if (op instanceof ConsumerOp.Delivered delivered) {
            state.applyDelivered(delivered, config, env.now());
            if (config.ackPolicy() == AckPolicy.NONE) {
                if (isReplicated() && store.config().retention() != Retention.LIMITS) {
                    state.setLastAckTime(env.now());
                }
                listener.onAcknowledged(this, delivered.streamSeq());
            }
            if (leader != null) {
                leader.onDeliveryCommitted(delivered.streamSeq());
            }
        } else if (op instanceof ConsumerOp.Ack ack) {
            applyAck(ack);
        } else if (op instanceof ConsumerOp.Skip skip) {
            startSequenceSelected = true;
            state.skipTo(skip.nextSeq(), config.ackPolicy());
        } else if (op instanceof ConsumerOp.PullRequestChange request) {
            if (!isLeader()) {
                replicatedPulls.apply(request);
            }
        } else if (op instanceof ConsumerOp.Reset reset) {
            applyReset(reset, leader);
        } else {
            throw new AssertionError(op);
        }
    }

    /**
     * Applies a reset. On a stream with interest retention, all messages before the new start count as acknowledged.
     */
    private void applyReset(ConsumerOp.Reset reset, @Nullable ConsumerLeader leader) {
        state.resetTo(reset.nextSeq());
        if (leader != null) {
            leader.onResetCommitted(state);
            listener.onReset(this, reset);
        }
        if (store.config().retention() == Retention.INTEREST) {
            StoredMessage message = store.next(store.firstSeq(), filters);
            while (message != null && message.seq() < reset.nextSeq()) {
                listener.onAcknowledged(this, message.seq());
                message = store.next(message.seq() + 1, filters);
            }
        }
        if (leader != null) {
            leader.deliverAvailable();
        }
    }

    private void applyAck(ConsumerOp.Ack ack) {
        long firstAckedSeq = config.ackPolicy().isCumulative() ? state.ackFloorStreamSeq() + 1 : ack.streamSeq();
        state.applyAck(ack, config.ackPolicy(), env.now());
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onAckCommitted(ack.streamSeq());
        }
        for (long seq = firstAckedSeq; seq <= ack.streamSeq(); seq++) {
            listener.onAcknowledged(this, seq);
        }
    }

    /** Sends a snapshot to the new members after the consumer is scaled up. */
    public void sendSnapshot() {
        RaftMember raft = member;
        if (raft != null) {
            raft.sendSnapshot(state.snapshot());
        }
    }

    // ---- leadership

    @Override
    public void onLeadershipChange(long now, boolean isLeader, long newTerm) {
        if (isLeader && isLeader() && term == UNREPLICATED_TERM && newTerm == UNREPLICATED_TERM + 1) {
            continueAsGroupLeader(newTerm);
        } else if (isLeader) {
            becomeLeader(newTerm);
        } else {
            stopLeading();
            listener.onLeaderChanged(this, false);
        }
    }

    private void stopLeading() {
        ConsumerLeader leader = leaderState;
        leaderState = null;
        deferredOps.clear();
        if (leader != null) {
            leader.stop();
        }
    }

    /** Continues as the leader after a scale-up from one replica, without interrupting clients. */
    private void continueAsGroupLeader(long newTerm) {
        term = newTerm;
        listener.onLeaderChanged(this, true);
        List<ConsumerOp> deferred = List.copyOf(deferredOps);
        deferredOps.clear();
        deferred.forEach(this::submit);
    }

    private void becomeLeader(long newTerm) {
        stopLeading();
        term = newTerm;
        ConsumerLeader leader = new ConsumerLeader(this, env, store, config, filters);
        leaderState = leader;
        leader.start(state, selectStartSequence());
        initialInfo = info(null, config);
        listener.onLeaderChanged(this, true);
        if (isReplicated()) {
            replicatedPulls.notifyLeadershipChange(leader.pulls());
        }
        replicatedPulls.clear();
        leader.deliverAvailable();
    }

    /** Selects and replicates the start sequence of a new consumer. Returns null if it was already selected. */
    private @Nullable StartSequence selectStartSequence() {
        if (startSequenceSelected || state.hasStarted()) {
            return null;
        }
        startSequenceSelected = true;
        StartSequence policyStart = StartSequence.select(config, store, filters, env.clock());
        StartSequence start = startsAtFirstSeq ? policyStart.withNextSeqOne() : policyStart;
        if (isReplicated()) {
            submit(new ConsumerOp.Skip(start.nextSeq()));
        } else {
            state.resetTo(start.nextSeq());
        }
        return start;
    }

    @Override
    public void onRecovered(long now) {
        snapshotPolicy.snapshotIfNeeded();
    }

    @Override
    public void onClosed(long now) {
        listener.onClosed(this);
    }
}
