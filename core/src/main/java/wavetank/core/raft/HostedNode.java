package wavetank.core.raft;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * A member as its host keeps it: a {@link RaftNode} while it is awake, a sixth of that while its group is at {@link Rest}. It looks the same either way, and
 * looking does not wake it; so this is the view that others may keep. The host says what the {@link Pulse} is.
 */
public abstract class HostedNode implements RaftView, Pulse {
    /** One of the two is null. */
    private @Nullable RaftNode node;

    private @Nullable RestingNode resting;

    protected HostedNode(RaftNode node) {
        this.node = node;
    }

    /** The node of a member that is awake; after a rest it is another object, and so is its storage. */
    public final RaftNode node() {
        assert node != null : "the member rests";
        return node;
    }

    /** It rests from now on, as do all of {@code running}, a set of peers; {@link Rest} has said that they may. */
    public final void beginRest(RestingGroup group, long running) {
        resting = new RestingNode(node(), group, running);
        node = null;
    }

    /** It is awake again; all members of its group must be before one of them acts. */
    public final void endRest() {
        node = rest().wake(this);
        resting = null;
    }

    private RestingNode rest() {
        return requireNonNull(resting, "the member is awake");
    }

    private RestingGroup common() {
        return rest().group;
    }

    private RaftLog log() {
        return node != null ? node.log : rest().log;
    }

    // ---- as seen from outside

    /** See {@link RaftNode#needsSnapshot}. */
    public final boolean needsSnapshot() {
        return Snapshots.isNeeded(node != null ? node.disk.snapshot : rest().snapshot, applied());
    }

    @Override
    public final int self() {
        return node != null ? node.self : rest().self;
    }

    @Override
    public final RaftProfile profile() {
        return node != null ? node.profile : rest().profile;
    }

    @Override
    public final RaftTimings timings() {
        return node != null ? node.timings : common().timings;
    }

    @Override
    public final Role role() {
        return node != null ? node.role : rest().role();
    }

    @Override
    public final boolean isLeader() {
        return node != null ? node.announced : rest().leads();
    }

    @Override
    public final long leaderSince() {
        return node != null ? node.leaderSince() : common().leaderSince;
    }

    @Override
    public final int leader() {
        return node != null ? node.leader : common().leader;
    }

    @Override
    public final boolean hadLeader() {
        return node == null || node.hadLeader;
    }

    @Override
    public final long created() {
        return node != null ? node.created : rest().created;
    }

    @Override
    public final long deadline() {
        return node != null ? node.deadline() : rest().deadline(this);
    }

    @Override
    public final long term() {
        return node != null ? node.term : common().term;
    }

    @Override
    public final int votedFor() {
        return node != null ? node.vote : rest().vote;
    }

    @Override
    public final long voters() {
        return node != null ? node.voters() : rest().voters();
    }

    @Override
    public final long commit() {
        return node != null ? node.commit : common().index;
    }

    @Override
    public final long heardCommit() {
        return node != null ? node.heardCommit() : common().index;
    }

    @Override
    public final long processed() {
        return node != null ? node.processed : common().index;
    }

    @Override
    public final long applied() {
        return node != null ? node.applied : common().index;
    }

    @Override
    public final long appliedAt() {
        return node != null ? node.appliedAt : rest().appliedAt;
    }

    @Override
    public final long lastIndex() {
        return node != null ? node.lastIndex : common().index;
    }

    @Override
    public final long lastTerm() {
        return node != null ? node.lastTerm : common().term;
    }

    @Override
    public final long snapshotIndex() {
        return node != null ? node.snapshotIndex : rest().snapshotIndex();
    }

    @Override
    public final long peers() {
        return node != null ? node.peers() : common().peers;
    }

    @Override
    public final long decreedPeers() {
        return node != null
                ? node.decreedPeers()
                : profile().changes.decreed(peers(), rest().peculiar.rare());
    }

    @Override
    public final int clusterSize() {
        return node != null ? node.clusterSize() : common().clusterSize;
    }

    @Override
    public final boolean isObserver() {
        return node != null ? node.observer : rest().peculiar.observer();
    }

    @Override
    public final boolean isPaused() {
        return node != null && node.paused;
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
    public final long lastHeard(int peer) {
        return node != null ? node.lastHeard(peer) : rest().lastHeard(peer, this);
    }

    @Override
    public final long replicated(int peer) {
        return node != null ? node.replicated(peer) : rest().replicated(peer, this);
    }

    @Override
    public final boolean isChanging(int peer) {
        return node != null && node.isChanging(peer);
    }

    @Override
    public final boolean isChanging() {
        return node != null && node.isChanging();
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
