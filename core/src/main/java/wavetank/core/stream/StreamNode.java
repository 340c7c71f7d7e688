package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.SubjectMapping;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.stream.catchup.StreamCatchupReceiver;
import wavetank.core.stream.catchup.StreamCatchupSender;
import wavetank.core.stream.catchup.StreamSync;
import wavetank.core.stream.catchup.SyncChannel;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamSnapshot;
import wavetank.core.stream.store.StreamStore;

/**
 * One replica of a stream (NATS {@code stream}, {@code monitorStream}). With a RAFT node: follower until told to lead, then takes what is
 * published, proposes it, and stores and acknowledges it when it is committed. Without one (R1): leads from the start and stores
 * at once.
 */
public final class StreamNode implements StateMachine, StreamCatchupReceiver.Replica, BatchPublishHandler.Proposer {
    private final ServerContext env;
    private final String account;
    private final StreamListener listener;
    private final StreamStore store;
    private final DuplicateWindow duplicates = new DuplicateWindow();
    private final CounterHandler counters;
    private final PublishValidator validator;
    private final RemovalHandler removals;
    private final BatchPublishHandler batches;
    private final MessageScheduler messageScheduler;
    private final StreamCatchupReceiver catchupReceiver;
    private final StreamCatchupSender catchupSender;
    private final MessageExpirer expirer;
    private final StreamSnapshotPolicy snapshots;
    private final StreamReadBarrier reads = new StreamReadBarrier();
    private final Republisher republisher;
    private final PublishTracer tracer;
    private StreamConfig config;
    private SubjectMapping mapping;
    private @Nullable RaftMember member;
    private boolean leader;
    private long term;

    /** Failed operations: entries that took no sequence (NATS {@code clfs}). */
    private long clfs;

    /** The sequence that the next proposal is stamped with; 0 = to be found out (NATS {@code clseq}). */
    private long clseq;

    private boolean stopped;

    /** Out of step with its group: it applies nothing more and waits to be replaced (NATS {@code monitorStream} has returned). */
    private boolean outOfSync;

    /** It is {@link #outOfSync} for good. */
    private boolean halted;

    public StreamNode(
            ServerContext env,
            String account,
            StreamConfig config,
            StreamStore store,
            SyncChannel channel,
            StreamListener listener) {
        this.env = env;
        this.account = account;
        this.config = config;
        this.store = store;
        this.listener = listener;
        this.counters = new CounterHandler(store);
        this.validator = new PublishValidator(env, store, duplicates, counters);
        this.removals = new RemovalHandler(env, this, listener, validator);
        this.batches = new BatchPublishHandler(
                env, validator, counters, (id, reason) -> listener.onBatchAbandoned(this, id, reason), this);
        this.messageScheduler = new MessageScheduler(env, store, scheduled -> propose(scheduled, Inbox.NONE));
        this.catchupReceiver = new StreamCatchupReceiver(env, this, channel);
        this.catchupSender = new StreamCatchupSender(env, store, channel);
        this.mapping = SubjectMapping.of(config.subjectTransform());
        this.republisher = new Republisher(env.outbox(), account, store);
        this.tracer = new PublishTracer(env, account, validator);
        this.expirer = new MessageExpirer(env, store, () -> listener.onRemoved(this), this::proposeDeleteMarker);
        this.snapshots = new StreamSnapshotPolicy(env, this);
        duplicates.update(config);
        duplicates.rebuild(store, env.wallMicros());
        store.setRemovalListener(message -> listener.onRemoved(this, message));
        expirer.arm();
    }

    // ---- life

    /** Gives it a RAFT node: its group has more than one member. */
    public void attach(RaftMember newMember) {
        member = newMember;
        leader = false;
        snapshots.start(newMember);
    }

    /** It is alone: leads without asking anybody. */
    public void leadUnreplicated() {
        member = null;
        validator.clearInflight();
        becomeLeader(0);
    }

    /** Takes a changed configuration. */
    public void update(StreamConfig newConfig) {
        config = newConfig;
        mapping = SubjectMapping.of(newConfig.subjectTransform());
        store.update(newConfig);
        duplicates.update(newConfig);
        batches.update(newConfig);
        expirer.arm();
        listener.onRemoved(this);
    }

    /** Ends this replica's work; the store stays as it is. */
    public void stop() {
        stopped = true;
        leader = false;
        expirer.stop();
        catchupReceiver.stop();
        catchupSender.stop();
        messageScheduler.stop();
    }

    // ---- what there is to see

    public String account() {
        return account;
    }

    public String name() {
        return config.name();
    }

    public StreamConfig config() {
        return config;
    }

    /** Whether it takes what is published (NATS {@code IsLeader}). */
    public boolean isLeader() {
        return leader;
    }

    /** Its RAFT node, or null when it is alone. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    @Override
    public RaftMember member() {
        assert member != null : name() + " has no RAFT node";
        return member;
    }

    @Override
    public StreamStore store() {
        return store;
    }

    public long clfs() {
        return clfs;
    }

    /** Whether messages here are about to go because of their age. */
    public boolean isExpiring() {
        return expirer.isDue();
    }

    /** Whether it applies nothing any more, whatever is committed. */
    public boolean isHalted() {
        return halted;
    }

    /** Whether it still applies what that group commits. */
    boolean isApplyingFor(RaftMember raft) {
        return !stopped && !outOfSync && member == raft;
    }

    /** Whether messages of a snapshot are still missing here. */
    public boolean isCatchingUp() {
        return catchupReceiver.isActive();
    }

    /** Messages that the leader's catch-up of that peer has still to send; 0 when there is none. */
    public long catchupLag(int peer) {
        return catchupSender.lag(peer);
    }

    public StreamState state(boolean withDeleted, String subjectsFilter) {
        return store.state(env.clock(), withDeleted, subjectsFilter);
    }

    // ---- publishing

    /** A message has arrived. Anybody but the leader drops it without a word. */
    public void onPublish(PublishRequest request) {
        if (!leader || stopped || outOfSync) {
            return;
        }
        PublishRequest publish = request.withSubject(mapping.map(request.subject()));
        Inbox reply = config.noAck() ? Inbox.NONE : publish.reply();
        if (publish.isTraceOnly()) {
            tracer.traceOnly(config, publish, reply, nextSeq() - 1, isRetained(publish.subject()));
            return;
        }
        ApiError limitError = checkResourceLimits(publish);
        if (limitError == null && BatchPublishHandler.isBatchMessage(publish)) {
            batches.onPublish(config, publish, reply, nextSeq(), clseq);
            return;
        }
        ApiResponse response =
                limitError == null ? validate(publish) : new ApiResponse.PubFailed(config.name(), limitError);
        if (response == null) {
            proposeAccepted(publish, reply);
        } else {
            env.outbox().reply(reply, response);
            tracer.onNotProposed(config, publish, response, member == null);
        }
    }

    private @Nullable ApiResponse validate(PublishRequest publish) {
        return member == null
                ? validator.validateUnreplicated(config, publish, nextSeq() - 1, isRetained(publish.subject()))
                : validator.validate(config, publish, nextSeq() - 1);
    }

    /** The sequence that the next message gets, if none that is under way fails. */
    private long nextSeq() {
        clseq = Math.max(clseq, store.lastSeq() + clfs);
        return clseq - clfs + 1;
    }

    @Override
    public void proposeAccepted(PublishRequest publish, Inbox reply) {
        propose(counters.applyIncrement(config, MessageScheduler.withImplicitRollup(publish)), reply);
    }

    private void propose(PublishRequest publish, Inbox reply) {
        StoredMessage message =
                new StoredMessage(nextSeq(), publish.subject(), publish.headers(), publish.payload(), env.wallMicros());
        StreamOp.Message op = new StreamOp.Message(message, reply, clseq);
        tracer.onProposed(publish, op);
        if (propose(op) && member != null) {
            validator.onProposed(config, op);
        }
    }

    @Override
    public void proposeAccepted(StreamOp.Batch batch) {
        if (submit(batch) && member != null) {
            clseq += batch.messages().size();
            batch.messages().forEach(op -> validator.onProposed(config, op));
        }
    }

    private boolean propose(StreamOp.Message op) {
        RaftMember raft = member;
        if (raft == null) {
            boolean isWritable = listener.isWritable(this);
            if (isWritable) {
                storeMessage(op);
            } else {
                counters.clearInflight();
            }
            return isWritable;
        }
        boolean isProposed = raft.propose(term, op);
        clseq += isProposed ? 1 : 0;
        return isProposed;
    }

    // ---- copying

    /** Takes over a message of a source; why it cannot, or null. */
    public @Nullable ApiError appendSourced(PublishRequest sourced) {
        PublishRequest publish = sourced.withSubject(mapping.map(sourced.subject()));
        if (validator.findDuplicate(publish) > 0) {
            return null;
        }
        ApiError limitError = checkResourceLimits(publish);
        ApiError error = limitError == null ? validator.validateSourced(config, publish) : limitError;
        if (error == null) {
            propose(counters.applyIncrement(config, publish), Inbox.NONE);
        }
        return error;
    }

    /** Takes over a message of the stream that it mirrors, with its sequence and time; false if it has no room for it. */
    public boolean appendMirrored(StoredMessage message) {
        skipTo(message.seq() - 1);
        if (message.seq() != nextSeq()) {
            return true;
        }
        StoredMessage mapped = message.withSubject(mapping.map(message.subject()));
        return (member != null || !validator.exceedsLimits(config, mapped))
                && propose(new StreamOp.Message(mapped, Inbox.NONE, clseq));
    }

    /** Goes on behind that sequence: the stream that it mirrors has nothing up to there. */
    public void skipTo(long seq) {
        if (seq >= nextSeq()) {
            submit(new StreamOp.Skip(seq));
            clseq = seq + clfs;
        }
    }

    /** Whether all that it has taken is stored. */
    public boolean hasAppliedAllProposals() {
        return nextSeq() == store.lastSeq() + 1;
    }

    /** A sealed stream says first that it is sealed. */
    private @Nullable ApiError checkResourceLimits(PublishRequest publish) {
        if (config.sealed()) {
            return null;
        }
        if (!listener.checkStorageAvailable(this)) {
            return ApiErrors.INSUFFICIENT_RESOURCES;
        }
        long size = StoredMessage.size(config.storage(), publish.subject(), publish.headers(), publish.payload());
        return listener.exceedsAccountLimit(this, size) ? ApiErrors.ACCOUNT_RESOURCES_EXCEEDED : null;
    }

    /** Nothing is left of a subject but the word that it has ended. */
    private void proposeDeleteMarker(String subject) {
        if (leader) {
            propose(MessageExpirer.deleteMarker(config, subject), Inbox.NONE);
        }
    }

    /** Purges what is asked; answers when it has been applied. */
    public void purge(String filter, long seq, long keep, Inbox reply) {
        submit(new StreamOp.Purge(store.lastSeq(), filter, seq, keep, reply));
    }

    /** Deletes one message; answers when it has been applied. */
    public void deleteMessage(long seq, boolean noErase, Inbox reply) {
        RaftMember raft = member;
        if (raft != null && seq > store.lastSeq() && raft.view().profile().rejectsNoOpDeletes()) {
            env.outbox().reply(reply, removals.deleteFailure(seq));
        } else {
            submit(new StreamOp.DeleteMessage(seq, noErase, reply));
        }
    }

    private boolean submit(StreamOp op) {
        RaftMember raft = member;
        if (raft != null) {
            return raft.propose(term, op);
        }
        applyOp(op);
        return true;
    }

    /** Looks something up for others: at once, or as soon as it may. */
    public void read(Runnable callback) {
        reads.read(member, leader, term, callback);
    }

    // ---- applying

    @Override
    public void apply(long now, long index, EntryBatch entries) {
        for (int i = 0; i < entries.entryCount() && !outOfSync; i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Operation operation) {
                applyOp((StreamOp) operation);
            } else if (entry instanceof Entry.Snapshot snapshot) {
                restore((StreamSnapshot) snapshot.state(), index);
            }
            if (stopped) {
                return;
            }
        }
        RaftMember raft = member;
        if (!outOfSync && raft != null) {
            snapshots.takeIfLarge(raft);
        }
    }

    @Override
    public void applySnapshot(long now, RaftSnapshot snapshot) {
        if (!outOfSync) {
            restore((StreamSnapshot) snapshot.state(), snapshot.index());
        }
    }

    private void applyOp(StreamOp op) {
        if (op instanceof StreamOp.Message message) {
            applyMessage(message);
        } else if (op instanceof StreamOp.Batch batch) {
            batch.messages().forEach(this::applyMessage);
        } else if (op instanceof StreamOp.Purge purge) {
            removals.apply(purge);
        } else if (op instanceof StreamOp.DeleteMessage delete) {
            removals.apply(delete);
        } else if (op instanceof StreamOp.Skip skip) {
            store.skipTo(skip.to());
        } else if (op instanceof StreamOp.ReadBarrier confirm) {
            reads.onConfirmed(confirm);
        } else {
            throw new AssertionError(op);
        }
    }

    /** NATS {@code applyStreamMsgOp}, {@code processJetStreamMsg}: stored already, out of step, refused, or stored. */
    private void applyMessage(StreamOp.Message op) {
        validator.onApplied(config, op);
        long last = store.lastSeq();
        if (op.lseq() - clfs < last) {
            return;
        }
        if (op.lseq() != last + clfs) {
            if (store.messages() == 0 && last == 0) {
                store.compact(op.lseq() - clfs + 1);
            } else {
                respond(op, new ApiResponse.PubFailed(config.name(), ApiErrors.STREAM_SEQUENCE_NOT_MATCH));
                outOfSync = true;
                listener.onResetNeeded(this, "last sequence mismatch", false);
                return;
            }
        }
        storeMessage(op);
    }

    private void storeMessage(StreamOp.Message op) {
        counters.onApplied(op.subject());
        ApiError error = member == null || config.mirror() != null ? null : validator.checkExpectedLastId(op.headers());
        if (error != null) {
            clfs++;
            tracer.onRejectedAtApply(config, op, duplicates.lastMessageId());
            respond(op, new ApiResponse.PubFailed(config.name(), error));
            return;
        }
        boolean isRetained = isRetained(op.subject());
        tracer.onStored(config, op, isRetained);
        if (!isRetained) {
            store.skip(op.timeMicros());
            removals.rollUp(op, store.lastSeq());
            duplicates.record(op.headers().get(PublishValidator.MSG_ID), store.lastSeq(), op.timeMicros());
            batches.onStored(config, op, store.lastSeq(), leader, isResponder());
            return;
        }
        StoredMessage message = MessageTtl.withMinimumTtl(config, op.withSequence(store.lastSeq() + 1));
        long previousSubjectSeq = config.republish() == null ? 0 : store.lastSeqOf(message.subject());
        append(message);
        removals.rollUp(op, message.seq());
        batches.onStored(config, op, message.seq(), leader, isResponder());
        listener.onStored(this, message);
        if (config.republish() != null && isResponder()) {
            republisher.onStored(message, previousSubjectSeq, env.clock());
        }
        expirer.onStored(message);
    }

    /** NATS {@code setWriteErr}: this replica applies nothing any more, and does not know whether it leads. */
    @Override
    public void halt(String reason) {
        outOfSync = true;
        halted = true;
        listener.onHalted(this, reason);
        member().stepDown(RaftView.NO_PEER, -1L);
        member().setObserver(true);
    }

    private void append(StoredMessage message) {
        store.append(message);
        duplicates.record(message.headers().get(PublishValidator.MSG_ID), message.seq(), message.timeMicros());
        String finishedSchedule = messageScheduler.onStored(message);
        if (!finishedSchedule.isEmpty()) {
            removals.purgeSubject(finishedSchedule, message.seq());
        }
    }

    /** Whether a message of that subject stays, if only for a while; of others an interest stream keeps nothing but the sequence. */
    private boolean isRetained(String subject) {
        return config.retention() != Retention.INTEREST || listener.hasInterest(this, subject);
    }

    private void respond(StreamOp.Message op, ApiResponse response) {
        if (isResponder()) {
            env.outbox().reply(op.reply(), response);
        }
    }

    /** A RAFT leader answers also before it is announced, for entries of its predecessor. */
    boolean isResponder() {
        RaftMember raft = member;
        return raft == null || raft.view().role() == Role.LEADER;
    }

    // ---- snapshots and catch-up

    /** NATS {@code processSnapshot}: takes over deletions and the count of failures; fetches from the leader what is missing. */
    private void restore(StreamSnapshot snapshot, long index) {
        clfs = snapshot.clfs();
        if (snapshot.firstSeq() > store.firstSeq()) {
            store.compact(Math.min(snapshot.firstSeq(), store.lastSeq() + 1));
        }
        for (long seq : snapshot.deleted()) {
            store.remove(seq);
        }
        listener.onRemoved(this);
        if (store.lastSeq() >= snapshot.lastSeq() || member == null) {
            return;
        }
        member().pauseApply();
        catchupReceiver.start(snapshot.lastSeq(), index);
    }

    @Override
    public boolean storeCatchupMessage(StoredMessage message) {
        boolean hasCapacity = listener.checkStorageAvailable(this);
        if (hasCapacity) {
            append(message);
            expirer.onStored(message);
            listener.onStored(this, message);
        }
        return hasCapacity;
    }

    @Override
    public void onCatchupCompleted() {
        member().resumeApply();
    }

    @Override
    public void onCatchupFailed(String reason) {
        if (member().drainAndReplaySnapshot()) {
            member().resumeApply();
        } else {
            listener.onResetNeeded(this, reason, false);
        }
    }

    /** Something about copying messages has come from another member. */
    public void onSync(int peer, StreamSync message) {
        if (!stopped && member != null) {
            catchupSender.onSync(peer, message, leader ? member : null);
            catchupReceiver.onSync(message);
        }
    }

    /** Sends the state to new members: the group has just grown from one. */
    public void sendSnapshot() {
        member().sendSnapshot(store.snapshot(clfs));
    }

    // ---- leadership

    @Override
    public void onLeadershipChange(long now, boolean isLeader, long newTerm) {
        if (halted) {
            return;
        }
        validator.clearInflight();
        tracer.clear();
        clseq = 0;
        if (isLeader) {
            becomeLeader(newTerm);
        } else {
            leader = false;
            catchupSender.stop();
            listener.onLeaderChanged(this, false);
        }
        batches.onLeadershipChange(isLeader);
        messageScheduler.onLeadershipChange();
    }

    private void becomeLeader(long newTerm) {
        leader = true;
        term = newTerm;
        clseq = 0;
        RaftMember raft = member;
        if (raft != null) {
            snapshots.takeIfNeeded(raft);
        }
        listener.onLeaderChanged(this, true);
    }

    @Override
    public void onRecovered(long now) {
        listener.onRecovered(this);
    }

    @Override
    public void onClosed(long now) {
        listener.onClosed(this);
    }
}
