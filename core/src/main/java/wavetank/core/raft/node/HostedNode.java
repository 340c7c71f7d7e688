package wavetank.core.raft.node;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;

/**
 * A Raft group member as seen by the server that hosts it. The member is either an active {@link RaftNode} or, while
 * its group is idle, a much smaller quiesced representation (see {@link Quiescence}).
 *
 * <p>The {@link RaftView} is the same in both states and reading it does not wake the member, so other components may
 * keep a reference to it. Subclasses implement {@link SkippedHeartbeats}, which describes the heartbeats that are not
 * simulated while the group is quiesced.
 */
public abstract class HostedNode implements RaftView, SkippedHeartbeats {
    /**
     * The active node, or null while the member is quiesced. Exactly one of this field and {@link #quiesced} is
     * non-null.
     */
    private @Nullable RaftNode node;

    private @Nullable QuiescedNode quiesced;

    protected HostedNode(RaftNode node) {
        this.node = node;
    }

    /** Returns the node of an active member. Waking a member creates a new node and a new storage object. */
    public final RaftNode node() {
        assert node != null : "the member is quiesced";
        return node;
    }

    /**
     * Quiesces this member. {@link Quiescence} must have confirmed that the whole group can be quiesced.
     *
     * @param running the set of running members, which are all quiesced together
     */
    public final void quiesce(QuiescedGroup group, long running) {
        quiesced = new QuiescedNode(node(), group, running);
        node = null;
    }

    /** Wakes this member. All members of the group must be woken before any of them handles an event. */
    public final void wake() {
        node = quiescedNode().wake(this);
        quiesced = null;
    }

    private QuiescedNode quiescedNode() {
        return requireNonNull(quiesced, "the member is not quiesced");
    }

    private QuiescedGroup quiescedGroup() {
        return quiescedNode().group;
    }

    private RaftLog log() {
        return node != null ? node.log : quiescedNode().log;
    }

    // ---- RaftView

    /** See {@link RaftNode#needsSnapshot}. */
    public final boolean needsSnapshot() {
        return SnapshotHandler.isNeeded(node != null ? node.storage.snapshot() : quiescedNode().snapshot, applied());
    }

    @Override
    public final int self() {
        return node != null ? node.self() : quiescedNode().self;
    }

    @Override
    public final RaftProfile profile() {
        return node != null ? node.profile() : quiescedNode().profile;
    }

    @Override
    public final RaftTimings timings() {
        return node != null ? node.timings() : quiescedGroup().timings;
    }

    @Override
    public final Role role() {
        return node != null ? node.role() : quiescedNode().role();
    }

    @Override
    public final boolean isLeader() {
        return node != null ? node.isLeader() : quiescedNode().isLeader();
    }

    @Override
    public final long leaderSince() {
        return node != null ? node.leaderSince() : quiescedGroup().leaderSince;
    }

    @Override
    public final int leader() {
        return node != null ? node.leader() : quiescedGroup().leader;
    }

    @Override
    public final boolean hadLeader() {
        return node == null || node.hadLeader();
    }

    @Override
    public final long startedAt() {
        return node != null ? node.startedAt() : quiescedNode().startedAt;
    }

    @Override
    public final long deadline() {
        return node != null ? node.deadline() : quiescedNode().deadline(this);
    }

    @Override
    public final long term() {
        return node != null ? node.term() : quiescedGroup().term;
    }

    @Override
    public final int votedFor() {
        return node != null ? node.votedFor() : quiescedNode().vote;
    }

    @Override
    public final long votesGranted() {
        return node != null ? node.votesGranted() : quiescedNode().votesGranted();
    }

    @Override
    public final long commit() {
        return node != null ? node.commit() : quiescedGroup().lastIndex;
    }

    @Override
    public final long highestKnownCommit() {
        return node != null ? node.highestKnownCommit() : quiescedGroup().lastIndex;
    }

    @Override
    public final long processed() {
        return node != null ? node.processed() : quiescedGroup().lastIndex;
    }

    @Override
    public final long applied() {
        return node != null ? node.applied() : quiescedGroup().lastIndex;
    }

    @Override
    public final long appliedAt() {
        return node != null ? node.appliedAt() : quiescedNode().appliedAt;
    }

    @Override
    public final long lastIndex() {
        return node != null ? node.lastIndex() : quiescedGroup().lastIndex;
    }

    @Override
    public final long lastTerm() {
        return node != null ? node.lastTerm() : quiescedGroup().term;
    }

    @Override
    public final long snapshotIndex() {
        return node != null ? node.snapshotIndex() : quiescedNode().snapshotIndex();
    }

    @Override
    public final long peers() {
        return node != null ? node.peers() : quiescedGroup().peers;
    }

    @Override
    public final long desiredPeers() {
        return node != null ? node.desiredPeers() : quiescedNode().desiredPeers();
    }

    @Override
    public final int clusterSize() {
        return node != null ? node.clusterSize() : quiescedGroup().clusterSize;
    }

    @Override
    public final boolean isObserver() {
        return node != null ? node.isObserver() : quiescedNode().isObserver();
    }

    @Override
    public final boolean isPaused() {
        return node != null && node.isPaused();
    }

    @Override
    public final boolean isCatchingUp() {
        return node != null && node.isCatchingUp();
    }

    @Override
    public final boolean isOutOfResources() {
        return node != null && node.isOutOfResources();
    }

    @Override
    public final long lastContact(int peer) {
        return node != null ? node.lastContact(peer) : quiescedNode().lastContact(peer, this);
    }

    @Override
    public final long replicated(int peer) {
        return node != null ? node.replicated(peer) : quiescedNode().replicated(peer, this);
    }

    @Override
    public final boolean hasPendingChange(int peer) {
        return node != null && node.hasPendingChange(peer);
    }

    @Override
    public final boolean hasPendingChange() {
        return node != null && node.hasPendingChange();
    }

    @Override
    public final long logBytes() {
        return log().bytes();
    }

    @Override
    public final long firstIndex() {
        return log().first();
    }

    @Override
    public final long termAt(long index) {
        return log().termAt(index);
    }

    @Override
    public final EntryBatch entriesAt(long index) {
        return log().entriesAt(index);
    }
}
