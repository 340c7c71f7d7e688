package wavetank.core.raft;

import wavetank.core.raft.log.EntryBatch;

/**
 * An immutable Raft message with value equality, for traces and tests. Nodes exchange pooled {@link Message} objects.
 */
public sealed interface RaftMessage {
    /**
     * An append entry that is broadcast to the group, as opposed to a catch-up entry. It is a heartbeat if it has no
     * entries.
     */
    record AppendEntry(int leader, long term, long commit, long prevTerm, long prevIndex, EntryBatch entries)
            implements RaftMessage {}

    /**
     * An append entry sent to a follower's catch-up inbox. For a snapshot, {@code leaderTerm} is 0 and {@code term} is
     * the leader's term.
     */
    record CatchupEntry(
            int leader,
            long inbox,
            long term,
            long commit,
            long prevTerm,
            long prevIndex,
            EntryBatch entries,
            long leaderTerm)
            implements RaftMessage {}

    /**
     * On success, acknowledges the entry at {@code index} and {@code term}. Otherwise requests a catch-up (non-zero
     * {@code inbox}) or rejects a stale term.
     */
    record AppendResponse(int peer, long term, long index, boolean success, long inbox) implements RaftMessage {}

    record VoteRequest(int candidate, long term, long lastTerm, long lastIndex) implements RaftMessage {}

    record VoteResponse(int voter, long term, boolean granted, boolean empty) implements RaftMessage {}

    /** Operations forwarded to the leader. */
    record Proposal(int from, EntryBatch entries) implements RaftMessage {}

    /** A peer removal forwarded to the leader. */
    record RemovePeer(int from, int peer) implements RaftMessage {}
}
