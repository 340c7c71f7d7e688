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
 * One replica of a consumer (NATS {@code consumer}, {@code monitorConsumer}). It applies what its group has committed to its {@link ConsumerState}; as long as it leads,
 * {@link ConsumerLeader} gives messages out.
 */
public final class ConsumerNode implements StateMachine, PendingMessages.ChangeListener, PinnedClient.Listener {
    /** The term of who leads alone; that of a group's first leader is the next. */
    private static final long UNREPLICATED_TERM = 0;

    /** What the advisory says of an open message that has left its stream. */
    private static final String DELETED_REASON = "Unacknowledged message was deleted";

    private static final int PERCENT = 100;

    private final ServerContext env;
    private final String account;
    private final String stream;
    private final String name;
    private final Instant created;
    private final StreamStore store;
    private final ConsumerListener listener;
    private final ConsumerState state;
    private final ConsumerSnapshotPolicy snapshots;

    private ConsumerConfig config;
    private List<String> filters;
    private @Nullable RaftMember member;
    private long term;

    /** What the group is to take as soon as it has made leader who has led alone. */
    private final List<ConsumerOp> deferredOps = new ArrayList<>();

    /** There while it leads. */
    private @Nullable ConsumerLeader leaderState;

    /** How it was when this replica began to lead. */
    private @Nullable ConsumerInfo initialInfo;

    /** Whether it is known where the consumer begins. */
    private boolean started;

    /** Whether it begins with the first message, whatever it is to do. */
    private boolean startsAtFirstSeq;

    /** Clients of another leader: they hear of it should this one take over, not alone. */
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
        this.snapshots = new ConsumerSnapshotPolicy(env, state);
        this.listener = listener;
        this.started = state.hasStarted();
    }

    // ---- life

    /** Gives it a RAFT node. Who has led alone goes on, and expects to be made leader. */
    public void attach(RaftMember newMember) {
        if (isReplicated()) {
            stopLeading();
        }
        member = newMember;
        snapshots.start(newMember);
    }

    /** It is alone: leads without asking anybody, or goes on to lead (NATS {@code setLeader}, {@code skipTeardown}). */
    public void leadUnreplicated() {
        member = null;
        snapshots.stop();
        term = UNREPLICATED_TERM;
        if (!isLeader()) {
            becomeLeader(UNREPLICATED_TERM);
        }
    }

    /** Where it begins is written down by nobody: it is to have replicas, and has none (NATS {@code selectStartingSeqNo}, {@code readStoredState}) [measured]. */
    public void forceStartAtFirstSeq() {
        startsAtFirstSeq = true;
    }

    /** Takes a changed configuration; whether it wants other subjects now. */
    public boolean update(ConsumerConfig newConfig) {
        List<String> old = filters;
        config = newConfig;
        filters = newConfig.filters();
        boolean filtersChanged = !Set.copyOf(old).equals(Set.copyOf(filters));
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.update(newConfig, filters);
        }
        return filtersChanged;
    }

    /** Ends this replica's work. {@code status}: what waiting clients are told, or empty. */
    public void stop(String status) {
        terminatePullRequests(status, false);
        snapshots.stop();
        stopLeading();
    }

    /** Clients that wait for messages are told why they do in vain; {@code includePending}: and how much they still wanted. */
    public void terminatePullRequests(String reason, boolean includePending) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.pulls().terminateAll(reason, includePending);
        }
    }

    // ---- what there is to see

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

    /** Its RAFT node, or null when it is alone. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    boolean isReplicated() {
        return member != null;
    }

    /** Everything that {@code CONSUMER.INFO} tells. */
    public ConsumerInfo info(@Nullable ClusterInfo cluster, ConsumerConfig reportedConfig) {
        ConsumerLeader leader = leaderState;
        Instant now = env.clock().at(env.now());
        return new ConsumerInfo(
                stream,
                name,
                created,
                reportedConfig,
                leader == null || state.hasStarted() ? state.deliveredInfo(env.clock()) : leader.position(),
                state.floorInfo(env.clock()),
                leader == null
                        ? state.pending().size()
                        : leader.pendingMessages().size(),
                leader == null
                        ? state.redelivered().size()
                        : leader.pendingMessages().redeliveredCount(),
                leader == null ? 0 : leader.pulls().numWaiting(),
                leader == null ? 0 : leader.pendingMessages().checkedNumPending(),
                cluster,
                leader != null && leader.isPushBound(),
                isPaused(),
                isPaused() ? ApiTime.nanosBetween(now, config.pauseEnd()) : 0,
                leader == null ? ConsumerInfo.Pinned.NONE : leader.pulls().pinned(),
                now);
    }

    /** The same as it was when this replica began to lead, before anything was given out; told once (NATS {@code initialInfo}). */
    public ConsumerInfo initialInfo(@Nullable ClusterInfo cluster, ConsumerConfig reportedConfig) {
        ConsumerInfo first = initialInfo;
        initialInfo = null;
        return first == null ? info(cluster, reportedConfig) : first.with(cluster, reportedConfig);
    }

    /** Nobody asked for it. */
    public void clearInitialInfo() {
        initialInfo = null;
    }

    /** Whether messages of that subject are for this consumer. */
    public boolean matchesFilter(String subject) {
        return Subjects.matchesAny(filters, subject);
    }

    /** Whether a message that is for this consumer is open, still to come, or to be kept. */
    public boolean needsAck(long streamSeq) {
        ConsumerLeader leader = leaderState;
        return leader == null
                ? state.needsAck(streamSeq, config.ackPolicy())
                : leader.pendingMessages().needsAck(streamSeq);
    }

    /** Messages still to come for this consumer. */
    public long numPending() {
        ConsumerLeader leader = leaderState;
        return leader == null
                ? store.pending(state.deliveredStream() + 1, filters)
                : leader.pendingMessages().checkedNumPending();
    }

    /** Whether it listens to what clients say about messages. */
    public boolean acceptsAcks() {
        return isLeader() && config.ackPolicy() != AckPolicy.NONE;
    }

    // ---- requests of clients; only the leader hears them

    /** A pull request. */
    public void onNext(ApiRequest.Next request, Inbox reply) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onNext(request, reply);
        }
    }

    /** Who asks how the consumer is has it find out which of those who wait for messages are still there. */
    public void sweepPulls() {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.pulls().sweep(false);
        }
    }

    /** Tells a client that its request for messages cannot be. */
    public void rejectPull(Inbox reply, int code, String text) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.pulls().reject(reply, code, text);
        }
    }

    /** What a client says about a message. {@code reply}: it wants to know that it counts. */
    public void onAck(Acknowledgment ack, Inbox reply) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onAck(ack, reply);
        }
    }

    /** A client has answered a flow-control request that told it to answer there. */
    public void onFlowControl(String subject, Headers headers) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onFlowControl(subject, headers);
        }
    }

    /** Begins again at {@code seq}, or with the first message that is not acknowledged (0); why it may not, or empty. */
    public String reset(long seq, Inbox reply) {
        String error = StartSequence.validateReset(config, store, env.clock(), seq);
        ConsumerLeader leader = leaderState;
        if (error.isEmpty() && leader != null) {
            long next = seq == 0 ? leader.pendingMessages().floorStream() + 1 : seq;
            submit(new ConsumerOp.Reset(next, reply));
        }
        return error;
    }

    /** Whoever of that group has the consumer for itself has it no more. */
    public void unpin(String group) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.unpin(group);
        }
    }

    /** The stream has a new message. */
    public void onStored(StoredMessage message) {
        ConsumerLeader leader = leaderState;
        if (leader != null && isNotifiedOf(message)) {
            leader.onStored(message);
        }
    }

    private boolean isNotifiedOf(StoredMessage message) {
        return Subjects.matchesAny(filters, message.subject());
    }

    /** A message has left the stream. */
    public void onRemoved(StoredMessage message) {
        ConsumerLeader leader = leaderState;
        if (leader != null && isNotifiedOf(message)) {
            leader.onRemoved(message);
        }
    }

    /** The stream has been purged; {@code filter}: of which subjects, empty = all. */
    public void onPurged(String filter, PurgeResult purged) {
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            StoredMessage single = purged.singleMessage();
            leader.onPurged(filter, purged, single != null && isNotifiedOf(single), state);
        }
    }

    // ---- what the leader wants

    /** Has the group take an operation; alone, it counts at once. */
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

    /** A client has acknowledged a message so long after it got it; some of these are told (NATS {@code sampleAck}). */
    void sampleAck(Acknowledgment ack, long micros) {
        int percent = config.samplePercent();
        boolean isSampled = percent >= PERCENT
                || percent > 0
                        && env.random().below(PERCENT, RandomStream.CLIENT, name.hashCode(), ack.streamSeq(), env.now())
                                <= percent;
        if (isSampled) {
            listener.onAckSampled(this, ack, micros);
        }
    }

    void onInactive() {
        listener.onInactive(this);
    }

    void onPauseChanged() {
        listener.onPauseChanged(this, isPaused(), config.pauseEnd());
    }

    /** Who hears that it was created hears next that it is paused, if it is. */
    public void notifyIfPaused() {
        if (isPaused()) {
            onPauseChanged();
        }
    }

    private boolean isPaused() {
        return env.clock().at(env.now()).isBefore(config.pauseEnd());
    }

    @Override
    public void onPinned(String group, String client) {
        listener.onPinned(this, group, client);
    }

    @Override
    public void onUnpinned(String group, String reason) {
        listener.onUnpinned(this, group, reason);
    }

    // ---- applying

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
        snapshots.takeIfLarge();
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
            started = true;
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

    /** An interest stream lets go of what lies before its new beginning, unless others want it. */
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
        long first = config.ackPolicy().isCumulative() ? state.floorStream() + 1 : ack.streamSeq();
        state.applyAck(ack, config.ackPolicy(), env.now());
        ConsumerLeader leader = leaderState;
        if (leader != null) {
            leader.onAckCommitted(ack.streamSeq());
        }
        for (long seq = first; seq <= ack.streamSeq(); seq++) {
            listener.onAcknowledged(this, seq);
        }
    }

    /** Sends the state to new members: the group has just grown. */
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

    /** It has led alone, and now leads a group: clients notice nothing. */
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

    /** A new consumer's first leader finds out where it starts and tells the others; null when that is known. */
    private @Nullable StartSequence selectStartSequence() {
        if (started || state.hasStarted()) {
            return null;
        }
        started = true;
        StartSequence chosen = StartSequence.select(config, store, filters, env.clock());
        StartSequence start = startsAtFirstSeq ? chosen.withFirstSeq() : chosen;
        if (isReplicated()) {
            submit(new ConsumerOp.Skip(start.nextSeq()));
        } else {
            state.resetTo(start.nextSeq());
        }
        return start;
    }

    @Override
    public void onRecovered(long now) {
        snapshots.takeIfNeeded();
    }

    @Override
    public void onClosed(long now) {
        listener.onClosed(this);
    }
}
