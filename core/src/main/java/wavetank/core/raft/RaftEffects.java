package wavetank.core.raft;

import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.WriteKind;

/**
 * Receives the outputs of a Raft node (messages, disk writes and notifications) in the order in which they must take
 * effect. Each call applies to the node that is currently handling an input.
 */
public interface RaftEffects {
    /**
     * Broadcasts a vote request to every other running node of the group. As in NATS, this includes non-members that
     * subscribe to the group's subject.
     */
    void voteRequest(long term, long lastTerm, long lastIndex);

    void voteResponse(int to, long term, boolean granted, boolean empty);

    /** Broadcasts an append entry to every other running node of the group. */
    void appendEntry(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries);

    /**
     * Sends an append entry to a follower's catch-up inbox. {@code term} is the entry's term and {@code leaderTerm} is
     * the sender's.
     */
    void catchupEntry(
            int to,
            long inbox,
            long term,
            long commit,
            long prevTerm,
            long prevIndex,
            EntryBatch entries,
            long leaderTerm);

    /** Sends an append response. A non-zero {@code inbox} requests a catch-up. */
    void appendResponse(int to, long term, long index, boolean success, long inbox);

    /**
     * Forwards the request to the node that has announced itself as the group's leader. The message is dropped if there
     * is none.
     */
    void forwardProposal(EntryBatch entries);

    /**
     * Forwards the request to the node that has announced itself as the group's leader. The message is dropped if there
     * is none.
     */
    void forwardRemovePeer(int peer);

    /**
     * Called before a disk write. If the simulator crashes the server during this call, neither the write nor any later
     * effect happens.
     */
    default void beforeWrite(WriteKind kind) {}

    /** Reports that the term and vote were written. They must be durable before any later message leaves the server. */
    void persistedVote();

    /** Reports that the peer set was written and synced. */
    void persistedPeers();

    /** Reports that an append entry of {@code bytes} bytes was written to the log but not yet synced. */
    void stored(long index, int bytes);

    /** Reports that the log was truncated and now ends at {@code index}. */
    void truncated(long index);

    /** Reports that a snapshot at {@code index} was written and synced. The log has not been compacted yet. */
    void persistedSnapshot(long index);

    /** Reports that the entries up to {@code commit} can be applied. */
    void committed(long commit);

    /** Reports that the state machine must be restored from the node's snapshot at {@code index}. */
    void snapshotReceived(long index);

    /**
     * Reports that this node is now the leader and has processed all entries from earlier terms, or that it is not the
     * leader.
     */
    void leadershipChanged(boolean leader, long term);

    /** Reports that a catch-up started to deliver data (true) or ended (false). */
    void catchupChanged(boolean active);

    /**
     * Reports that the node closed itself, for example after it was removed from the group while it was the leader, or
     * after a write error.
     */
    void closed();

    /** Emits a line that nats-server would write to its log. */
    void log(LogLevel level, String line);
}
