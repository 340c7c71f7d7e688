package wavetank.core.raft;

import wavetank.core.raft.log.Operation;
import wavetank.core.raft.log.StateSnapshot;

/**
 * The state machine's handle to its running Raft node. Calls execute at the current virtual time. The resulting
 * messages, disk writes and notifications are processed after the calling state machine code returns. Peer sets are bit
 * sets with one bit per server index.
 */
public interface RaftMember {
    /** Returns a read-only view of the node. */
    RaftView view();

    /** Returns the name of the group. */
    String group();

    /**
     * Proposes an operation (NATS {@code Propose}). Returns false if this node is not the leader of {@code term} or has
     * stepped down because its backlog of uncommitted or unapplied entries is too large.
     */
    boolean propose(long term, Operation operation);

    /**
     * Proposes an operation, or forwards it to the leader with no guarantee of delivery (NATS {@code ForwardProposal}).
     */
    void forward(Operation operation);

    /** Replicates a state machine snapshot as a log entry (NATS {@code SendSnapshot}). */
    void sendSnapshot(StateSnapshot state);

    /**
     * Takes a snapshot at the applied index and compacts the log.
     *
     * @param forced whether to proceed even while catch-ups are active
     */
    SnapshotResult snapshot(StateSnapshot state, boolean forced);

    /** Returns whether there is no snapshot although more than one entry is applied (NATS {@code NeedSnapshot}). */
    boolean needsSnapshot();

    /**
     * Transfers leadership to {@code preferred} if that peer is healthy, otherwise to any healthy peer (NATS
     * {@code StepDown}).
     *
     * @param preferred a peer or {@link RaftView#NO_PEER}
     * @param online the servers that are not marked offline
     * @return false if this node is not the leader
     */
    boolean stepDown(int preferred, long online);

    /** Starts an election after a random delay of 100 to 800 ms (NATS {@code Campaign}). */
    void campaign();

    /** Starts an election after 50 ms (NATS {@code CampaignImmediately}). */
    void campaignImmediately();

    /** Sets whether the node is an observer, which votes but never campaigns. */
    void setObserver(boolean observer);

    /**
     * Sets whether the server exceeds its resource limits. If so, the node drops append entries and does not campaign.
     */
    void setOutOfResources(boolean exceeded);

    /**
     * Proposes the removal of a peer, or forwards it to the leader (NATS {@code ProposeRemovePeer}).
     *
     * @param online the servers that are not marked offline, from which a removed leader picks its successor
     */
    MembershipResult proposeRemovePeer(int peer, long online);

    /** Assigns the peer set without going through the log (NATS {@code UpdateKnownPeers}). */
    void updateKnownPeers(long peers);

    /** Assigns and replicates the peer set if this node is the leader (NATS {@code ProposeKnownPeers}). */
    void proposeKnownPeers(long peers);

    /**
     * Sets the cluster size, with a minimum of 2. Has no effect if the node has ever had a leader (NATS
     * {@code AdjustBootClusterSize}).
     */
    void adjustBootClusterSize(int clusterSize);

    /**
     * Stops applying committed entries until {@link #resumeApply}. A leader steps down first (NATS {@code PauseApply}).
     */
    void pauseApply();

    void resumeApply();

    /**
     * Pauses applying and delivers the last snapshot to the state machine again (NATS {@code DrainAndReplaySnapshot}).
     * Returns false if there is no snapshot.
     */
    boolean drainAndReplaySnapshot();

    /** Stops the node and keeps its persisted state. */
    void stop();

    /** Stops the node and deletes its persisted state. */
    void delete();
}
