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
import wavetank.core.stream.schedule.CronEvaluator;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamSnapshot;
import wavetank.core.stream.store.StreamStore;

/**
 * One replica of a stream (NATS {@code stream}, {@code monitorStream}).
 *
 * <p>A published message enters at {@link #onPublish} and takes four steps. The leader runs {@link #validate} and
 * {@link #propose}. Once Raft commits the entry, every replica stores the message in {@link #apply}, and the leader
 * sends the PubAck in {@link #acknowledge}.
 *
 * <p>An unreplicated (R1) stream has no Raft node: it is always the leader and stores messages immediately.
 */
public final class StreamNode implements StateMachine, StreamCatchupReceiver.Replica {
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
    private final StreamSnapshotPolicy snapshotPolicy;
    private final StreamReadBarrier readBarrier = new StreamReadBarrier();
    private final Republisher republisher;
    private final PublishTracer tracer;
    private StreamConfig config;
    private SubjectMapping mapping;
    private @Nullable RaftMember member;
    private boolean leader;
    private long term;

    /** Number of committed messages that were rejected and consumed no sequence (NATS {@code clfs}). */
    private long clfs;

    /**
     * The last proposed sequence plus {@link #clfs}, which the next proposal carries so that replicas can detect gaps.
     * It is 0 if it must be recomputed from the store (NATS {@code clseq}).
     */
    private long clseq;

    private boolean stopped;

    /**
     * Whether the replica has diverged from its group. It applies no more entries and waits to be reset. In NATS, this
     * is the state after {@code monitorStream} has returned.
     */
    private boolean outOfSync;

    /** Whether the replica is permanently {@link #outOfSync}. */
    private boolean halted;

    /** Whether the removals in progress are not reported to {@link StreamListener#onDiscarded}. */
    private boolean isRemovalUnintended;

    public StreamNode(
            ServerContext env,
            String account,
            StreamConfig config,
            StreamStore store,
            SyncChannel channel,
            CronEvaluator cron,
            StreamListener listener) {
        this.env = env;
        this.account = account;
        this.config = config;
        this.store = store;
        this.listener = listener;
        this.counters = new CounterHandler(store);
        this.validator = new PublishValidator(env, store, duplicates, counters, cron);
        this.removals = new RemovalHandler(env, this, listener, validator);
        this.batches = new BatchPublishHandler(env, validator, counters, new BatchCallbacks());
        this.messageScheduler =
                new MessageScheduler(env, store, cron, scheduled -> proposeUnchanged(scheduled, Inbox.NONE));
        this.catchupReceiver = new StreamCatchupReceiver(env, this, channel);
        this.catchupSender = new StreamCatchupSender(env, store, channel);
        this.mapping = SubjectMapping.of(config.subjectTransform());
        this.republisher = new Republisher(env.outbox(), account, store);
        this.tracer = new PublishTracer(env, account, validator);
        this.expirer = new MessageExpirer(env, store, () -> listener.onRemoved(this), this::proposeDeleteMarker);
        this.snapshotPolicy = new StreamSnapshotPolicy(env, this);
        duplicates.update(config);
        duplicates.rebuild(store, env.wallMicros());
        store.setRemovalListener(message -> listener.onRemoved(this, message));
        store.setDiscardListener(message -> {
            if (!isRemovalUnintended) {
                listener.onDiscarded(this, message);
            }
        });
        expirer.arm();
    }

    // ---- lifecycle

    /** Attaches the Raft node of a replicated stream. The replica starts as a follower. */
    public void attach(RaftMember newMember) {
        member = newMember;
        leader = false;
        snapshotPolicy.start(newMember);
    }

    /** Detaches any Raft node and becomes the leader of an unreplicated stream. */
    public void leadUnreplicated() {
        member = null;
        validator.clearInflight();
        becomeLeader(0);
    }

    /** Applies a configuration update. */
    public void update(StreamConfig newConfig) {
        config = newConfig;
        mapping = SubjectMapping.of(newConfig.subjectTransform());
        store.update(newConfig);
        duplicates.update(newConfig);
        batches.update(newConfig);
        expirer.arm();
        listener.onRemoved(this);
    }

    /** Stops the replica and leaves its store unchanged. */
    public void stop() {
        stopped = true;
        leader = false;
        expirer.stop();
        catchupReceiver.stop();
        catchupSender.stop();
        messageScheduler.stop();
    }

    // ---- accessors

    public String account() {
        return account;
    }

    public String name() {
        return config.name();
    }

    public StreamConfig config() {
        return config;
    }

    /** Returns whether this replica accepts published messages (NATS {@code IsLeader}). */
    public boolean isLeader() {
        return leader;
    }

    /** Returns the Raft node, or null if the stream is unreplicated. */
    public @Nullable RaftMember memberOrNull() {
        return member;
    }

    @Override
    public RaftMember member() {
        assert member != null : name() + " has no Raft node";
        return member;
    }

    @Override
    public StreamStore store() {
        return store;
    }

    public long clfs() {
        return clfs;
    }

    /** Returns whether messages have expired but are not yet deleted. */
    public boolean hasExpiredMessages() {
        return expirer.isDue();
    }

    /** Returns whether the replica has permanently stopped applying entries. */
    public boolean isHalted() {
        return halted;
    }

    /** Returns whether the replica still applies the entries of the given Raft node. */
    boolean isApplyingFor(RaftMember raft) {
        return !stopped && !outOfSync && member == raft;
    }

    /** Returns whether the replica is fetching the messages covered by a snapshot. */
    public boolean isCatchingUp() {
        return catchupReceiver.isActive();
    }

    /** Returns the number of messages that a peer has yet to receive in its catch-up, or 0 if it is not catching up. */
    public long catchupLag(int peer) {
        return catchupSender.lag(peer);
    }

    public StreamState state(boolean withDeleted, String subjectsFilter) {
        return store.state(env.clock(), withDeleted, subjectsFilter);
    }

    // ---- validating and proposing

    /** Handles a published message. A replica that is not the leader drops it silently. */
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
        if (limitError != null) {
            decline(publish, reply, new ValidationResult.Rejected(limitError));
        } else if (BatchPublishHandler.isBatchMessage(publish)) {
            batches.onPublish(config, publish, reply, nextSeq(), clseq);
        } else if (validate(publish) instanceof ValidationResult.Declined declined) {
            decline(publish, reply, declined);
        } else {
            propose(publish, reply);
        }
    }

    private ValidationResult validate(PublishRequest publish) {
        return member == null
                ? validator.validateUnreplicated(config, publish, nextSeq() - 1, isRetained(publish.subject()))
                : validator.validate(config, publish, nextSeq() - 1);
    }

    private void decline(PublishRequest publish, Inbox reply, ValidationResult.Declined result) {
        env.outbox().reply(reply, result.toResponse(config.name()));
        tracer.onDeclined(config, publish, result, member == null);
    }

    /**
     * Proposes a client's validated message, after adding the new total if it is a counter increment, or the implicit
     * rollup header if it defines a schedule.
     */
    private void propose(PublishRequest publish, Inbox reply) {
        proposeUnchanged(counters.applyIncrement(config, MessageScheduler.withImplicitRollup(publish)), reply);
    }

    /** Stamps a message with the next sequence and the current time, and proposes it. */
    private void proposeUnchanged(PublishRequest publish, Inbox reply) {
        StoredMessage message =
                new StoredMessage(nextSeq(), publish.subject(), publish.headers(), publish.payload(), env.wallMicros());
        StreamOp.Message op = new StreamOp.Message(message, reply, clseq);
        tracer.onProposed(publish, op);
        if (submitMessage(op) && member != null) {
            validator.onProposed(config, op);
        }
    }

    /** Hands a message to Raft, or stores it at once if the stream is unreplicated. Returns false if that fails. */
    private boolean submitMessage(StreamOp.Message op) {
        RaftMember raft = member;
        if (raft == null) {
            boolean isWritable = listener.checkWritable(this);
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

    /** Returns the sequence that the next message receives if no in-flight message fails. */
    private long nextSeq() {
        clseq = Math.max(clseq, store.lastSeq() + clfs);
        return clseq - clfs + 1;
    }

    private final class BatchCallbacks implements BatchPublishHandler.Callbacks {
        @Override
        public void proposeMessage(PublishRequest publish, Inbox reply) {
            propose(publish, reply);
        }

        @Override
        public void proposeBatch(StreamOp.Batch batch) {
            if (submit(batch) && member != null) {
                clseq += batch.messages().size();
                batch.messages().forEach(op -> validator.onProposed(config, op));
            }
        }

        @Override
        public void onAbandoned(String id, String reason) {
            listener.onBatchAbandoned(StreamNode.this, id, reason);
        }
    }

    // ---- mirrors and sources

    /** Proposes a message from a source unless it is a duplicate. Returns false if the stream rejects it. */
    public boolean appendSourced(PublishRequest sourced) {
        PublishRequest publish = sourced.withSubject(mapping.map(sourced.subject()));
        if (validator.findDuplicate(publish) > 0) {
            return true;
        }
        if (checkResourceLimits(publish) != null || !validator.acceptsSourced(config, publish)) {
            return false;
        }
        proposeUnchanged(counters.applyIncrement(config, publish), Inbox.NONE);
        return true;
    }

    /**
     * Proposes a message from the mirrored stream, keeping its sequence and timestamp. Ignores it if the mirror has
     * already reached that sequence. Returns false if it cannot be stored.
     */
    public boolean appendMirrored(StoredMessage message) {
        skipTo(message.seq() - 1);
        if (message.seq() != nextSeq()) {
            return true;
        }
        StoredMessage mapped = message.withSubject(mapping.map(message.subject()));
        return (member != null || !validator.exceedsLimits(config, mapped))
                && submitMessage(new StreamOp.Message(mapped, Inbox.NONE, clseq));
    }

    /**
     * Advances a mirror's last sequence to {@code seq}, skipping messages that the origin deleted or that the filter
     * excludes.
     */
    public void skipTo(long seq) {
        if (seq >= nextSeq()) {
            submit(new StreamOp.Skip(seq));
            clseq = seq + clfs;
        }
    }

    /** Returns whether every proposed message has been stored. */
    public boolean hasAppliedAllProposals() {
        return nextSeq() == store.lastSeq() + 1;
    }

    /**
     * Checks the server's and the account's storage limits. Skips a sealed stream, whose own error takes precedence.
     */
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

    /** Proposes a delete marker for the subject if this replica is the leader. */
    private void proposeDeleteMarker(String subject) {
        if (leader) {
            proposeUnchanged(MessageExpirer.deleteMarker(config, subject), Inbox.NONE);
        }
    }

    /** Proposes a purge. The response is sent when it is applied. */
    public void purge(String filter, long seq, long keep, Inbox reply) {
        submit(new StreamOp.Purge(store.lastSeq(), filter, seq, keep, reply));
    }

    /** Proposes the deletion of one message. The response is sent when it is applied. */
    public void deleteMessage(long seq, boolean noErase, Inbox reply) {
        RaftMember raft = member;
        if (raft != null && seq > store.lastSeq() && raft.view().profile().rejectsNoOpDeletes()) {
            env.outbox().reply(reply, removals.deleteFailure(seq));
        } else {
            boolean isPremature = seq > Math.max(store.lastSeq(), clseq - clfs);
            submit(new StreamOp.DeleteMessage(seq, noErase, reply, isPremature));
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

    /**
     * Runs a read immediately or, if the Raft profile requires it, after a quorum has confirmed this replica's
     * leadership.
     */
    public void read(Runnable callback) {
        readBarrier.read(member, leader, term, callback);
    }

    // ---- applying and acknowledging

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
            snapshotPolicy.takeIfLarge(raft);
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
            // A premature deletion finds a message only when the log is replayed. No client asked to delete that one.
            isRemovalUnintended = delete.isPremature();
            removals.apply(delete);
            isRemovalUnintended = false;
        } else if (op instanceof StreamOp.Skip skip) {
            store.skipTo(skip.to());
        } else if (op instanceof StreamOp.ReadBarrier barrier) {
            readBarrier.onConfirmed(barrier);
        } else {
            throw new AssertionError(op);
        }
    }

    /**
     * Applies a committed message: ignores it if it is already stored, requests a reset on a sequence mismatch, and
     * otherwise stores or rejects it (NATS {@code applyStreamMsgOp}, {@code processJetStreamMsg}).
     */
    private void applyMessage(StreamOp.Message op) {
        validator.onApplied(config, op);
        long lastSeq = store.lastSeq();
        if (op.lseq() - clfs < lastSeq) {
            return;
        }
        if (op.lseq() != lastSeq + clfs) {
            if (store.messages() == 0 && lastSeq == 0) {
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
            acknowledge(op, store.lastSeq());
            return;
        }
        StoredMessage message = MessageTtl.withMinimumTtl(config, op.withSequence(store.lastSeq() + 1));
        long previousSubjectSeq = config.republish() == null ? 0 : store.lastSeqOf(message.subject());
        append(message);
        removals.rollUp(op, message.seq());
        acknowledge(op, message.seq());
        listener.onStored(this, message);
        if (config.republish() != null && isResponder()) {
            republisher.onStored(message, previousSubjectSeq, env.clock());
        }
        expirer.onStored(message);
    }

    /** Sends the PubAck for a stored message. A fast batch gets periodic flow control acknowledgments instead. */
    private void acknowledge(StreamOp.Message op, long seq) {
        if (FastBatchReply.isFastBatch(op.reply())) {
            batches.onFastBatchMessageStored(config, op.reply(), seq, leader);
        } else if (isResponder()) {
            env.outbox().reply(op.reply(), pubAck(op, seq));
        }
    }

    private ApiResponse.PubAck pubAck(StreamOp.Message op, long seq) {
        String batchId = AtomicBatchHandler.committedBatchId(op.headers());
        if (batchId.isEmpty()) {
            return new ApiResponse.PubAck(config.name(), "", seq, false, "", 0, CounterHandler.formatTotal(config, op));
        }
        int batchSize = AtomicBatchHandler.sequence(op.headers());
        return new ApiResponse.PubAck(config.name(), "", seq, false, batchId, batchSize, "");
    }

    /** Permanently stops applying entries and ignores later leader changes (NATS {@code setWriteErr}). */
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

    /**
     * Returns whether a message on the subject is retained. An interest stream without a matching consumer only
     * advances its sequence.
     */
    private boolean isRetained(String subject) {
        return config.retention() != Retention.INTEREST || listener.hasInterest(this, subject);
    }

    private void respond(StreamOp.Message op, ApiResponse response) {
        if (isResponder()) {
            env.outbox().reply(op.reply(), response);
        }
    }

    /**
     * Returns whether this replica responds to clients. A new Raft leader responds when it applies the previous
     * leader's entries, even before {@link #isLeader} becomes true.
     */
    boolean isResponder() {
        RaftMember raft = member;
        return raft == null || raft.view().role() == Role.LEADER;
    }

    // ---- snapshots and catch-up

    /**
     * Applies the snapshot's deletions and its count of rejected messages ({@link #clfs}), then fetches missing
     * messages from the leader (NATS {@code processSnapshot}).
     */
    private void restore(StreamSnapshot snapshot, long index) {
        clfs = snapshot.clfs();
        isRemovalUnintended = true; // the snapshot's gaps include any messages that its author has lost
        if (snapshot.firstSeq() > store.firstSeq()) {
            store.compact(Math.min(snapshot.firstSeq(), store.lastSeq() + 1));
        }
        for (long seq : snapshot.deleted()) {
            store.remove(seq);
        }
        isRemovalUnintended = false;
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

    /** Handles a catch-up message from another replica. */
    public void onSync(int peer, StreamSync message) {
        if (!stopped && member != null) {
            catchupSender.onSync(peer, message, leader ? member : null);
            catchupReceiver.onSync(message);
        }
    }

    /** Sends a snapshot to the new members after an unreplicated stream is scaled up. */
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
            snapshotPolicy.takeIfNeeded(raft);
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
