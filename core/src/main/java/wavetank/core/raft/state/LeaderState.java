package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.node.CatchupHandler;

/** State that a node needs only while it is a candidate or the leader. */
public final class LeaderState {
    /** Shared read-only instance for nodes that have never campaigned. */
    public static final LeaderState VACANT = new LeaderState();

    // ---- candidate
    public long votes;
    public long emptyVotes;

    // ---- leader
    public long leaderSince;

    /** The index whose processing announces leadership (NATS {@code aflr}), or 0 if no announcement is pending. */
    public long announceIndex;

    public long quorumCheckAt = NEVER;
    public long heartbeatAt = NEVER;

    /**
     * The time (virtual µs) of the last append (NATS {@code active}). Heartbeats are sent only when the leader is idle.
     */
    public long lastAppendAt;

    /** Cached peer state entry. */
    private @Nullable EntryBatch peerState;

    /** Head of the list of active catch-ups. */
    public @Nullable CatchupHandler activeCatchups;

    /** A finished catch-up, kept for reuse. */
    public @Nullable CatchupHandler spareCatchup;

    public final AckTracker acks = new AckTracker();
    public final ProposalQueue proposals = new ProposalQueue();

    /** Returns the current peer set as an entry, reusing the cached entry if the set is unchanged. */
    public EntryBatch peerState(Membership members) {
        EntryBatch batch = peerState;
        if (batch == null || !members.matches((Entry.PeerState) batch.entry(0))) {
            batch = EntryBatch.of(new Entry.PeerState(members.peers, members.clusterSize));
            peerState = batch;
        }
        return batch;
    }

    /** Returns the virtual time (µs) of the next leader timer. */
    public long deadline() {
        long next = Math.min(heartbeatAt, quorumCheckAt);
        CatchupHandler first = activeCatchups;
        return first == null ? next : Math.min(next, first.deadline());
    }

    /** Clears timers, catch-ups, acknowledgements and queued proposals when the node stops leading. */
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
