package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.node.CatchupHandler;

/**
 * What a node needs only while it stands for election or leads. It comes into being with the first candidacy ({@link wavetank.core.raft.node.RaftNode#leaderState}) and stays
 * with the node, so that of an idle group only those members have one that stood; all others share {@link #VACANT}, which is only read.
 */
public final class LeaderState {
    /** Nobody's: no votes, nothing queued, no timer. */
    public static final LeaderState VACANT = new LeaderState();

    // ---- candidate
    public long votes;
    public long emptyVotes;

    // ---- leader
    public long leaderSince;

    /** Leadership is announced when this index is processed (NATS {@code aflr}); 0 = it is, or does not lead. */
    public long announceIndex;

    public long quorumCheckAt = NEVER;
    public long heartbeatAt = NEVER;

    /** When an entry was last stored and sent (NATS {@code active}): only without one, a leader's heart beats. */
    public long lastAppendAt;

    /** The peer set as an entry, as it was last needed. */
    private @Nullable EntryBatch peerState;

    /** The catch-ups that run. */
    public @Nullable CatchupHandler activeCatchups;

    /** The object of a catch-up that is over, for the next one. */
    public @Nullable CatchupHandler spareCatchup;

    public final AckTracker acks = new AckTracker();
    public final ProposalQueue proposals = new ProposalQueue();

    /** The peer set as an entry; the same object as long as it is the same set. */
    public EntryBatch peerState(Membership members) {
        EntryBatch batch = peerState;
        if (batch == null || !members.matches((Entry.PeerState) batch.entry(0))) {
            batch = EntryBatch.of(new Entry.PeerState(members.peers, members.clusterSize));
            peerState = batch;
        }
        return batch;
    }

    /** When a leader wants to be woken next. */
    public long deadline() {
        long next = Math.min(heartbeatAt, quorumCheckAt);
        CatchupHandler first = activeCatchups;
        return first == null ? next : Math.min(next, first.deadline());
    }

    /** The node leads no longer, or never came to it. Its term of office leaves nothing behind but when it was. */
    public void reset() {
        if (this != VACANT) {
            announceIndex = 0;
            heartbeatAt = NEVER;
            quorumCheckAt = NEVER;
            activeCatchups = null;
            acks.clear();
            proposals.clear();
        }
    }
}
