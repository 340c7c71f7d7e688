package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiError;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Retention;
import wavetank.core.api.StreamConfig;
import wavetank.core.api.StreamState;
import wavetank.core.api.SubjectMapping;
import wavetank.core.api.Surroundings;
import wavetank.core.raft.Entry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.Operation;
import wavetank.core.raft.RaftDriver;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftSnapshot;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;

/**
 * One replica of a stream (NATS {@code stream}, {@code monitorStream}). With a RAFT node: follower until told to lead, then takes what is
 * published, proposes it, and stores and acknowledges it when it is committed. Without one (R1): leads from the start and stores
 * at once.
 */
public final class StreamNode implements RaftDriver, CatchupReceiver.Replica, Batches.Taker {
    private final Surroundings env;
    private final String account;
    private final StreamListener listener;
    private final StreamStore store;
    private final Dedup dedup = new Dedup();
    private final Counters counters;
    private final PublishCheck check;
    private final Removals removals;
    private final Batches batches;
    private final Schedules schedules;
    private final CatchupReceiver catchup;
    private final CatchupSender catchups;
    private final Expiry expiry;
    private final SnapshotDuty snapshots;
    private final Reads reads = new Reads();
    private final Republisher republisher;
    private final Traces traces;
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
    private boolean broken;

    /** It is {@link #broken} for good. */
    private boolean halted;

    public StreamNode(
            Surroundings env,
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
        this.counters = new Counters(store);
        this.check = new PublishCheck(env, store, dedup, counters);
        this.removals = new Removals(env, this, listener, check);
        this.batches =
                new Batches(env, check, counters, (id, reason) -> listener.batchAbandoned(this, id, reason), this);
        this.schedules = new Schedules(env, store, due -> propose(due, Inbox.NONE));
        this.catchup = new CatchupReceiver(env, this, channel);
        this.catchups = new CatchupSender(env, store, channel);
        this.mapping = SubjectMapping.of(config.subjectTransform());
        this.republisher = new Republisher(env.outbox(), account, store);
        this.traces = new Traces(env, account, check);
        this.expiry = new Expiry(env, store, () -> listener.removed(this), this::mark);
        this.snapshots = new SnapshotDuty(env, this);
        dedup.update(config);
        dedup.recall(store, env.wallMicros());
        store.watch(message -> listener.removed(this, message));
        expiry.arm();
    }

    // ---- life

    /** Gives it a RAFT node: its group has more than one member. */
    public void attach(RaftMember newMember) {
        member = newMember;
        leader = false;
        snapshots.begin(newMember);
    }

    /** It is alone: leads without asking anybody. */
    public void leadAlone() {
        member = null;
        check.forgetInflight();
        takeOffice(0);
    }

    /** Takes a changed configuration. */
    public void update(StreamConfig newConfig) {
        config = newConfig;
        mapping = SubjectMapping.of(newConfig.subjectTransform());
        store.update(newConfig);
        dedup.update(newConfig);
        batches.update(newConfig);
        expiry.arm();
        listener.removed(this);
    }

    /** Ends this replica's work; the store stays as it is. */
    public void stop() {
        stopped = true;
        leader = false;
        expiry.stop();
        catchup.stop();
        catchups.stop();
        schedules.stop();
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
        return expiry.isDue();
    }

    /** Whether it applies nothing any more, whatever is committed. */
    public boolean isHalted() {
        return halted;
    }

    /** Whether it still applies what that group commits. */
    boolean isPartOf(RaftMember raft) {
        return !stopped && !broken && member == raft;
    }

    /** Whether messages of a snapshot are still missing here. */
    public boolean isCatchingUp() {
        return catchup.isActive();
    }

    /** Messages that the leader's catch-up of that peer has still to send; 0 when there is none. */
    public long catchupLag(int peer) {
        return catchups.lag(peer);
    }

    public StreamState state(boolean withDeleted, String subjectsFilter) {
        return store.state(env.clock(), withDeleted, subjectsFilter);
    }

    // ---- publishing

    /** A message has arrived. Anybody but the leader drops it without a word. */
    public void onPublish(Publish published) {
        if (!leader || stopped || broken) {
            return;
        }
        Publish publish = published.under(mapping.map(published.subject()));
        Inbox reply = config.noAck() ? Inbox.NONE : publish.reply();
        if (publish.isOnlyTraced()) {
            traces.show(config, publish, reply, nextSeq() - 1, isKept(publish.subject()));
            return;
        }
        ApiError full = noRoom(publish);
        if (full == null && Batches.isPart(publish)) {
            batches.take(config, publish, reply, nextSeq(), clseq);
            return;
        }
        ApiResponse answer = full == null ? answer(publish) : new ApiResponse.PubFailed(config.name(), full);
        if (answer == null) {
            accepted(publish, reply);
        } else {
            env.outbox().reply(reply, answer);
            traces.answered(config, publish, answer, member == null);
        }
    }

    private @Nullable ApiResponse answer(Publish publish) {
        return member == null
                ? check.answerAlone(config, publish, nextSeq() - 1, isKept(publish.subject()))
                : check.answer(config, publish, nextSeq() - 1);
    }

    /** The sequence that the next message gets, if none that is under way fails. */
    private long nextSeq() {
        clseq = Math.max(clseq, store.lastSeq() + clfs);
        return clseq - clfs + 1;
    }

    @Override
    public void accepted(Publish publish, Inbox reply) {
        propose(counters.counted(config, Schedules.prepared(publish)), reply);
    }

    private void propose(Publish publish, Inbox reply) {
        StoredMessage message =
                new StoredMessage(nextSeq(), publish.subject(), publish.headers(), publish.payload(), env.wallMicros());
        StreamOp.Message op = new StreamOp.Message(message, reply, clseq);
        traces.taken(publish, op);
        if (propose(op) && member != null) {
            check.proposed(config, op);
        }
    }

    @Override
    public void accepted(StreamOp.Batch batch) {
        if (submit(batch) && member != null) {
            clseq += batch.messages().size();
            batch.messages().forEach(op -> check.proposed(config, op));
        }
    }

    private boolean propose(StreamOp.Message op) {
        RaftMember raft = member;
        if (raft == null) {
            boolean isWritable = listener.isWritable(this);
            if (isWritable) {
                store(op);
            } else {
                counters.forgetInflight();
            }
            return isWritable;
        }
        boolean isProposed = raft.propose(term, op);
        clseq += isProposed ? 1 : 0;
        return isProposed;
    }

    // ---- copying

    /** Takes over a message of a source; why it cannot, or null. */
    public @Nullable ApiError copy(Publish copied) {
        Publish publish = copied.under(mapping.map(copied.subject()));
        if (check.storedAs(publish) > 0) {
            return null;
        }
        ApiError full = noRoom(publish);
        ApiError refusal = full == null ? check.copyRefusal(config, publish) : full;
        if (refusal == null) {
            propose(counters.counted(config, publish), Inbox.NONE);
        }
        return refusal;
    }

    /** Takes over a message of the stream that it mirrors, with its sequence and time; false if it has no room for it. */
    public boolean mirror(StoredMessage message) {
        skipTo(message.seq() - 1);
        if (message.seq() != nextSeq()) {
            return true;
        }
        StoredMessage own = message.under(mapping.map(message.subject()));
        return (member != null || !check.isUnfit(config, own)) && propose(new StreamOp.Message(own, Inbox.NONE, clseq));
    }

    /** Goes on behind that sequence: the stream that it mirrors has nothing up to there. */
    public void skipTo(long seq) {
        if (seq >= nextSeq()) {
            submit(new StreamOp.Skip(seq));
            clseq = seq + clfs;
        }
    }

    /** Whether all that it has taken is stored. */
    public boolean isSettled() {
        return nextSeq() == store.lastSeq() + 1;
    }

    /** A sealed stream says first that it is sealed. */
    private @Nullable ApiError noRoom(Publish publish) {
        if (config.sealed()) {
            return null;
        }
        if (!listener.hasRoom(this)) {
            return ApiErrors.INSUFFICIENT_RESOURCES;
        }
        long size = StoredMessage.size(config.storage(), publish.subject(), publish.headers(), publish.payload());
        return listener.isAccountFull(this, size) ? ApiErrors.ACCOUNT_RESOURCES_EXCEEDED : null;
    }

    /** Nothing is left of a subject but the word that it has ended. */
    private void mark(String subject) {
        if (leader) {
            propose(Expiry.marker(config, subject), Inbox.NONE);
        }
    }

    /** Purges what is asked; answers when it has been applied. */
    public void purge(String filter, long seq, long keep, Inbox reply) {
        submit(new StreamOp.Purge(store.lastSeq(), filter, seq, keep, reply));
    }

    /** Deletes one message; answers when it has been applied. */
    public void deleteMessage(long seq, boolean noErase, Inbox reply) {
        RaftMember raft = member;
        if (raft != null && seq > store.lastSeq() && raft.view().profile().refusesVainDeletes()) {
            env.outbox().reply(reply, removals.notDeleted(seq));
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
    public void read(Runnable answer) {
        reads.read(member, leader, term, answer);
    }

    // ---- applying

    @Override
    public void apply(long now, long index, EntryBatch entries) {
        for (int i = 0; i < entries.entryCount() && !broken; i++) {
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
        if (!broken && raft != null) {
            snapshots.takeIfLarge(raft);
        }
    }

    @Override
    public void applySnapshot(long now, RaftSnapshot snapshot) {
        if (!broken) {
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
        } else if (op instanceof StreamOp.Confirm confirm) {
            reads.confirmed(confirm);
        } else {
            throw new AssertionError(op);
        }
    }

    /** NATS {@code applyStreamMsgOp}, {@code processJetStreamMsg}: stored already, out of step, refused, or stored. */
    private void applyMessage(StreamOp.Message op) {
        check.applied(config, op);
        long last = store.lastSeq();
        if (op.lseq() - clfs < last) {
            return;
        }
        if (op.lseq() != last + clfs) {
            if (store.messages() == 0 && last == 0) {
                store.compact(op.lseq() - clfs + 1);
            } else {
                answer(op, new ApiResponse.PubFailed(config.name(), ApiErrors.STREAM_SEQUENCE_NOT_MATCH));
                broken = true;
                listener.resetNeeded(this, "last sequence mismatch", false);
                return;
            }
        }
        store(op);
    }

    private void store(StreamOp.Message op) {
        counters.settled(op.subject());
        ApiError refusal = member == null || config.mirror() != null ? null : check.lastIdRefusal(op.headers());
        if (refusal != null) {
            clfs++;
            traces.refused(config, op, dedup.last());
            answer(op, new ApiResponse.PubFailed(config.name(), refusal));
            return;
        }
        boolean isKept = isKept(op.subject());
        traces.stored(config, op, isKept);
        if (!isKept) {
            store.skip(op.timeMicros());
            removals.rollUp(op, store.lastSeq());
            dedup.stored(op.headers().get(PublishCheck.MSG_ID), store.lastSeq(), op.timeMicros());
            batches.stored(config, op, store.lastSeq(), leader, answers());
            return;
        }
        StoredMessage message = MessageTtl.kept(config, op.storedAs(store.lastSeq() + 1));
        long lastOfSubject = config.republish() == null ? 0 : store.lastSeqOf(message.subject());
        keep(message);
        removals.rollUp(op, message.seq());
        batches.stored(config, op, message.seq(), leader, answers());
        listener.stored(this, message);
        if (config.republish() != null && answers()) {
            republisher.stored(message, lastOfSubject, env.clock());
        }
        expiry.stored(message);
    }

    /** NATS {@code setWriteErr}: this replica applies nothing any more, and does not know whether it leads. */
    @Override
    public void halt(String reason) {
        broken = true;
        halted = true;
        listener.halted(this, reason);
        member().stepDown(RaftView.NOBODY, -1L);
        member().setObserver(true);
    }

    private void keep(StoredMessage message) {
        store.append(message);
        dedup.stored(message.headers().get(PublishCheck.MSG_ID), message.seq(), message.timeMicros());
        String done = schedules.stored(message);
        if (!done.isEmpty()) {
            removals.drop(done, message.seq());
        }
    }

    /** Whether a message of that subject stays, if only for a while; of others an interest stream keeps nothing but the sequence. */
    private boolean isKept(String subject) {
        return config.retention() != Retention.INTEREST || listener.hasInterest(this, subject);
    }

    private void answer(StreamOp.Message op, ApiResponse response) {
        if (answers()) {
            env.outbox().reply(op.reply(), response);
        }
    }

    /** A RAFT leader answers also before it is announced, for entries of its predecessor. */
    boolean answers() {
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
        listener.removed(this);
        if (store.lastSeq() >= snapshot.lastSeq() || member == null) {
            return;
        }
        member().pauseApply();
        catchup.start(snapshot.lastSeq(), index);
    }

    @Override
    public boolean take(StoredMessage message) {
        boolean hasRoom = listener.hasRoom(this);
        if (hasRoom) {
            keep(message);
            expiry.stored(message);
            listener.stored(this, message);
        }
        return hasRoom;
    }

    @Override
    public void caughtUp() {
        member().resumeApply();
    }

    @Override
    public void gaveUp(String reason) {
        if (member().drainAndReplaySnapshot()) {
            member().resumeApply();
        } else {
            listener.resetNeeded(this, reason, false);
        }
    }

    /** Something about copying messages has come from another member. */
    public void onSync(int peer, StreamSync message) {
        if (!stopped && member != null) {
            catchups.onSync(peer, message, leader ? member : null);
            catchup.onSync(message);
        }
    }

    /** Sends the state to new members: the group has just grown from one. */
    public void sendState() {
        member().sendSnapshot(store.snapshot(clfs));
    }

    // ---- leadership

    @Override
    public void leadership(long now, boolean leads, long newTerm) {
        if (halted) {
            return;
        }
        check.forgetInflight();
        traces.forget();
        clseq = 0;
        if (leads) {
            takeOffice(newTerm);
        } else {
            leader = false;
            catchups.stop();
            listener.leaderChanged(this, false);
        }
        batches.leadership(leads);
        schedules.leadership();
    }

    private void takeOffice(long newTerm) {
        leader = true;
        term = newTerm;
        clseq = 0;
        RaftMember raft = member;
        if (raft != null) {
            snapshots.takeIfNeeded(raft);
        }
        listener.leaderChanged(this, true);
    }

    @Override
    public void recovered(long now) {
        listener.recovered(this);
    }

    @Override
    public void closed(long now) {
        listener.closed(this);
    }
}
