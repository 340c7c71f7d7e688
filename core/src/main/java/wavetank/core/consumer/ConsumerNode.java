package wavetank.core.consumer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AckPolicy;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiTime;
import wavetank.core.api.ClusterInfo;
import wavetank.core.api.ConsumerConfig;
import wavetank.core.api.ConsumerInfo;
import wavetank.core.api.Headers;
import wavetank.core.api.Inbox;
import wavetank.core.api.Retention;
import wavetank.core.api.Subjects;
import wavetank.core.api.Surroundings;
import wavetank.core.kernel.Purpose;
import wavetank.core.raft.Entry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.Operation;
import wavetank.core.raft.RaftDriver;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftSnapshot;
import wavetank.core.stream.Purged;
import wavetank.core.stream.StoredMessage;
import wavetank.core.stream.StreamStore;

/**
 * One replica of a consumer (NATS {@code consumer}, {@code monitorConsumer}). It applies what its group has committed to its {@link ConsumerState}; as long as it leads,
 * {@link Delivering} gives messages out.
 */
public final class ConsumerNode implements RaftDriver, OpenMessages.Changes, Pin.Listener {
    /** The term of who leads alone; that of a group's first leader is the next. */
    private static final long ALONE = 0;

    /** What the advisory says of an open message that has left its stream. */
    private static final String LOST = "Unacknowledged message was deleted";

    private static final int PERCENT = 100;

    private final Surroundings env;
    private final String account;
    private final String stream;
    private final String name;
    private final Instant created;
    private final StreamStore store;
    private final ConsumerListener listener;
    private final ConsumerState state;
    private final SnapshotDuty snapshots;

    private ConsumerConfig config;
    private List<String> filters;
    private @Nullable RaftMember member;
    private long term;

    /** What the group is to take as soon as it has made leader who has led alone. */
    private final List<ConsumerOp> early = new ArrayList<>();

    /** There while it leads. */
    private @Nullable Delivering delivering;

    /** How it was when this replica began to lead. */
    private @Nullable ConsumerInfo firstInfo;

    /** Whether it is known where the consumer begins. */
    private boolean started;

    /** Whether it begins with the first message, whatever it is to do. */
    private boolean beginsAtFirst;

    /** Clients of another leader: they hear of it should this one take over, not alone. */
    private final WaitingElsewhere waiting = new WaitingElsewhere();

    public ConsumerNode(
            Surroundings env,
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
        this.snapshots = new SnapshotDuty(env, state);
        this.listener = listener;
        this.started = state.hasBegun();
    }

    // ---- life

    /** Gives it a RAFT node. Who has led alone goes on, and expects to be made leader. */
    public void attach(RaftMember newMember) {
        if (isReplicated()) {
            leave();
        }
        member = newMember;
        snapshots.begin(newMember);
    }

    /** It is alone: leads without asking anybody, or goes on to lead (NATS {@code setLeader}, {@code skipTeardown}). */
    public void leadAlone() {
        member = null;
        snapshots.end();
        term = ALONE;
        if (!isLeader()) {
            takeOffice(ALONE);
        }
    }

    /** Where it begins is written down by nobody: it is to have replicas, and has none (NATS {@code selectStartingSeqNo}, {@code readStoredState}) [measured]. */
    public void beginAtFirst() {
        beginsAtFirst = true;
    }

    /** Takes a changed configuration; whether it wants other subjects now. */
    public boolean update(ConsumerConfig newConfig) {
        List<String> old = filters;
        config = newConfig;
        filters = newConfig.filters();
        boolean isOther = !Set.copyOf(old).equals(Set.copyOf(filters));
        Delivering office = delivering;
        if (office != null) {
            office.update(newConfig, filters);
        }
        return isOther;
    }

    /** Ends this replica's work. {@code status}: what waiting clients are told, or empty. */
    public void stop(String status) {
        dismiss(status, false);
        snapshots.end();
        leave();
    }

    /** Clients that wait for messages are told why they do in vain; {@code withRest}: and how much they still wanted. */
    public void dismiss(String why, boolean withRest) {
        Delivering office = delivering;
        if (office != null) {
            office.pulls().dismiss(why, withRest);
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
        return delivering != null;
    }

    /** Its RAFT node, or null when it is alone. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    boolean isReplicated() {
        return member != null;
    }

    /** Everything that {@code CONSUMER.INFO} tells. */
    public ConsumerInfo info(@Nullable ClusterInfo cluster, ConsumerConfig shown) {
        Delivering office = delivering;
        Instant now = env.clock().at(env.now());
        return new ConsumerInfo(
                stream,
                name,
                created,
                shown,
                office == null || state.hasBegun() ? state.deliveredInfo(env.clock()) : office.position(),
                state.floorInfo(env.clock()),
                office == null ? state.pending().size() : office.open().size(),
                office == null ? state.redelivered().size() : office.open().redelivered(),
                office == null ? 0 : office.pulls().heard(),
                office == null ? 0 : office.open().checkedPending(),
                cluster,
                office != null && office.isPushBound(),
                isPaused(),
                isPaused() ? ApiTime.nanosBetween(now, config.pauseEnd()) : 0,
                office == null ? ConsumerInfo.Pinned.NOBODY : office.pulls().pinned(),
                now);
    }

    /** The same as it was when this replica began to lead, before anything was given out; told once (NATS {@code initialInfo}). */
    public ConsumerInfo firstInfo(@Nullable ClusterInfo cluster, ConsumerConfig shown) {
        ConsumerInfo first = firstInfo;
        firstInfo = null;
        return first == null ? info(cluster, shown) : first.with(cluster, shown);
    }

    /** Nobody asked for it. */
    public void forgetFirstInfo() {
        firstInfo = null;
    }

    /** Whether messages of that subject are for this consumer. */
    public boolean wants(String subject) {
        return Subjects.matchesAny(filters, subject);
    }

    /** Whether a message that is for this consumer is open, still to come, or to be kept. */
    public boolean needs(long streamSeq) {
        Delivering office = delivering;
        return office == null
                ? state.needs(streamSeq, config.ackPolicy())
                : office.open().needs(streamSeq);
    }

    /** Messages still to come for this consumer. */
    public long pending() {
        Delivering office = delivering;
        return office == null
                ? store.pending(state.deliveredStream() + 1, filters)
                : office.open().checkedPending();
    }

    /** Whether it listens to what clients say about messages. */
    public boolean hearsAcks() {
        return isLeader() && config.ackPolicy() != AckPolicy.NONE;
    }

    // ---- requests of clients; only the leader hears them

    /** A pull request. */
    public void onNext(ApiRequest.Next request, Inbox reply) {
        Delivering office = delivering;
        if (office != null) {
            office.onNext(request, reply);
        }
    }

    /** Who asks how the consumer is has it find out which of those who wait for messages are still there. */
    public void sweepPulls() {
        Delivering office = delivering;
        if (office != null) {
            office.pulls().sweep(false);
        }
    }

    /** Tells a client that its request for messages cannot be. */
    public void refuse(Inbox reply, int code, String text) {
        Delivering office = delivering;
        if (office != null) {
            office.pulls().refuse(reply, code, text);
        }
    }

    /** What a client says about a message. {@code reply}: it wants to know that it counts. */
    public void onAck(Acknowledgment ack, Inbox reply) {
        Delivering office = delivering;
        if (office != null) {
            office.onAck(ack, reply);
        }
    }

    /** A client has answered a flow-control request that told it to answer there. */
    public void onFlowControl(String subject, Headers headers) {
        Delivering office = delivering;
        if (office != null) {
            office.onFlowControl(subject, headers);
        }
    }

    /** Begins again at {@code seq}, or with the first message that is not acknowledged (0); why it may not, or empty. */
    public String reset(long seq, Inbox reply) {
        String error = StartSequence.resetError(config, store, env.clock(), seq);
        Delivering office = delivering;
        if (error.isEmpty() && office != null) {
            long next = seq == 0 ? office.open().floorStream() + 1 : seq;
            submit(new ConsumerOp.Reset(next, reply));
        }
        return error;
    }

    /** Whoever of that group has the consumer for itself has it no more. */
    public void unpin(String group) {
        Delivering office = delivering;
        if (office != null) {
            office.unpin(group);
        }
    }

    /** The stream has a new message. */
    public void onStored(StoredMessage message) {
        Delivering office = delivering;
        if (office != null && hearsOf(message)) {
            office.stored(message);
        }
    }

    private boolean hearsOf(StoredMessage message) {
        return Subjects.matchesAny(filters, message.subject());
    }

    /** A message has left the stream. */
    public void onRemoved(StoredMessage message) {
        Delivering office = delivering;
        if (office != null && hearsOf(message)) {
            office.removed(message);
        }
    }

    /** The stream has been purged; {@code filter}: of which subjects, empty = all. */
    public void onPurged(String filter, Purged purged) {
        Delivering office = delivering;
        if (office != null) {
            StoredMessage only = purged.only();
            office.purged(filter, purged, only != null && hearsOf(only), state);
        }
    }

    // ---- what the leader wants

    /** Has the group take an operation; alone, it counts at once. */
    void submit(ConsumerOp op) {
        RaftMember raft = member;
        if (raft == null) {
            state.change(env.now(), () -> applyOp(op));
        } else if (term == ALONE) {
            early.add(op);
        } else {
            raft.propose(term, op);
        }
    }

    @Override
    public void delivered(long consumerSeq, long streamSeq, int count, long timeMicros) {
        submit(new ConsumerOp.Delivered(consumerSeq, streamSeq, count, timeMicros));
    }

    @Override
    public void acknowledged(long consumerSeq, long streamSeq) {
        submit(new ConsumerOp.Ack(consumerSeq, streamSeq));
    }

    @Override
    public void skipped(long nextSeq) {
        if (isReplicated()) {
            submit(new ConsumerOp.Skip(nextSeq));
        }
    }

    @Override
    public void exceeded(long streamSeq, int deliveries) {
        listener.exceeded(this, streamSeq, deliveries);
    }

    @Override
    public void lost(OpenMessages.Open message) {
        terminated(Acknowledgment.of(AckKind.TERM, message.streamSeq(), message.consumerSeq(), message.deliveries())
                .withReason(LOST));
    }

    void terminated(Acknowledgment ack) {
        listener.terminated(this, ack);
    }

    void refused(Acknowledgment ack) {
        listener.refused(this, ack);
    }

    /** A client has acknowledged a message so long after it got it; some of these are told (NATS {@code sampleAck}). */
    void sampled(Acknowledgment ack, long micros) {
        int share = config.samplePercent();
        boolean isTold = share >= PERCENT
                || share > 0
                        && env.random().below(PERCENT, Purpose.CLIENT, name.hashCode(), ack.streamSeq(), env.now())
                                <= share;
        if (isTold) {
            listener.sampled(this, ack, micros);
        }
    }

    void leftAlone() {
        listener.inactive(this);
    }

    void pauseChanged() {
        listener.paused(this, isPaused(), config.pauseEnd());
    }

    /** Who hears that it was created hears next that it is paused, if it is. */
    public void tellPause() {
        if (isPaused()) {
            pauseChanged();
        }
    }

    private boolean isPaused() {
        return env.clock().at(env.now()).isBefore(config.pauseEnd());
    }

    @Override
    public void pinned(String group, String client) {
        listener.pinned(this, group, client);
    }

    @Override
    public void unpinned(String group, String reason) {
        listener.unpinned(this, group, reason);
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
        Delivering office = delivering;
        if (op instanceof ConsumerOp.Delivered delivered) {
            state.delivered(delivered, config, env.now());
            if (config.ackPolicy() == AckPolicy.NONE) {
                if (isReplicated() && store.config().retention() != Retention.LIMITS) {
                    state.acknowledgedAt(env.now());
                }
                listener.acknowledged(this, delivered.streamSeq());
            }
            if (office != null) {
                office.deliveryCommitted(delivered.streamSeq());
            }
        } else if (op instanceof ConsumerOp.Ack ack) {
            applyAck(ack);
        } else if (op instanceof ConsumerOp.Skip skip) {
            started = true;
            state.skipTo(skip.nextSeq(), config.ackPolicy());
        } else if (op instanceof ConsumerOp.Waiting request) {
            if (!isLeader()) {
                waiting.note(request);
            }
        } else if (op instanceof ConsumerOp.Reset reset) {
            applyReset(reset, office);
        } else {
            throw new AssertionError(op);
        }
    }

    /** An interest stream lets go of what lies before its new beginning, unless others want it. */
    private void applyReset(ConsumerOp.Reset reset, @Nullable Delivering office) {
        state.beginAt(reset.nextSeq());
        if (office != null) {
            office.resetCommitted(state);
            listener.reset(this, reset);
        }
        if (store.config().retention() == Retention.INTEREST) {
            StoredMessage message = store.next(store.firstSeq(), filters);
            while (message != null && message.seq() < reset.nextSeq()) {
                listener.acknowledged(this, message.seq());
                message = store.next(message.seq() + 1, filters);
            }
        }
        if (office != null) {
            office.run();
        }
    }

    private void applyAck(ConsumerOp.Ack ack) {
        long first = config.ackPolicy().isCumulative() ? state.floorStream() + 1 : ack.streamSeq();
        state.acknowledged(ack, config.ackPolicy(), env.now());
        Delivering office = delivering;
        if (office != null) {
            office.ackCommitted(ack.streamSeq());
        }
        for (long seq = first; seq <= ack.streamSeq(); seq++) {
            listener.acknowledged(this, seq);
        }
    }

    /** Sends the state to new members: the group has just grown. */
    public void sendState() {
        RaftMember raft = member;
        if (raft != null) {
            raft.sendSnapshot(state.snapshot());
        }
    }

    // ---- leadership

    @Override
    public void leadership(long now, boolean leads, long newTerm) {
        if (leads && isLeader() && term == ALONE && newTerm == ALONE + 1) {
            goOn(newTerm);
        } else if (leads) {
            takeOffice(newTerm);
        } else {
            leave();
            listener.leaderChanged(this, false);
        }
    }

    private void leave() {
        Delivering office = delivering;
        delivering = null;
        early.clear();
        if (office != null) {
            office.end();
        }
    }

    /** It has led alone, and now leads a group: clients notice nothing. */
    private void goOn(long newTerm) {
        term = newTerm;
        listener.leaderChanged(this, true);
        List<ConsumerOp> late = List.copyOf(early);
        early.clear();
        late.forEach(this::submit);
    }

    private void takeOffice(long newTerm) {
        leave();
        term = newTerm;
        Delivering office = new Delivering(this, env, store, config, filters);
        delivering = office;
        office.begin(state, start());
        firstInfo = info(null, config);
        listener.leaderChanged(this, true);
        if (isReplicated()) {
            waiting.tell(office.pulls());
        }
        waiting.clear();
        office.run();
    }

    /** A new consumer's first leader finds out where it starts and tells the others; null when that is known. */
    private @Nullable StartSequence start() {
        if (started || state.hasBegun()) {
            return null;
        }
        started = true;
        StartSequence chosen = StartSequence.of(config, store, filters, env.clock());
        StartSequence start = beginsAtFirst ? chosen.atFirst() : chosen;
        if (isReplicated()) {
            submit(new ConsumerOp.Skip(start.nextSeq()));
        } else {
            state.beginAt(start.nextSeq());
        }
        return start;
    }

    @Override
    public void recovered(long now) {
        snapshots.takeIfNeeded();
    }

    @Override
    public void closed(long now) {
        listener.closed(this);
    }
}
