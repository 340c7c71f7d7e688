package wavetank.core.raft;

/**
 * The behavior that differs between the simulated server versions. All members in a run use the same profile unless a
 * server is upgraded.
 * <table>
 * <caption>Differences between the profiles</caption>
 *   <tr><th></th><th>2.14.5</th><th>2.12.1</th><th>textbook</th></tr>
 *   <tr><td>Corrupt snapshot at start</td><td>does not start</td><td>ignores it</td><td>discards the
 *       replica</td></tr>
 *   <tr><td>Vote that cannot be persisted</td><td>refused</td><td>granted</td><td>refused</td></tr>
 *   <tr><td>Membership changes</td><td>one at a time</td><td>concurrent</td><td>Raft dissertation §4.1</td></tr>
 *   <tr><td>Assigned peer set takes effect</td><td>at once</td><td>at once</td><td>through log entries</td></tr>
 *   <tr><td>Limit on the entry backlog</td><td>yes</td><td>no</td><td>no</td></tr>
 *   <tr><td>Vote of a node that lost its log counts</td>
 * <td>if all nodes vote for the candidate</td><td>as in 2.14.5</td><td>after recovery</td></tr>
 *   <tr><td>Log syncs</td><td>periodic</td><td>periodic</td><td>every write</td></tr>
 *   <tr><td>Deletion of a message not yet stored</td><td>replicated</td><td>replicated</td><td>rejected</td></tr>
 *   <tr><td>Message reads</td><td>may be stale</td><td>may be stale</td><td>confirmed through the log</td></tr>
 *   <tr><td>Single-replica consumer ahead of its stream</td><td>rewound</td><td>waits</td><td>rewound</td></tr>
 * </table>
 */
public final class RaftProfile {
    /** How a starting node handles a corrupt snapshot. */
    public enum CorruptSnapshotPolicy {
        /** The node does not start. */
        REFUSE_TO_START,
        /** The node deletes the snapshot and uses the log alone, even if the log has been compacted. */
        IGNORE_SNAPSHOT,
        /** The node discards its log and snapshot and catches up from the leader. */
        DISCARD_REPLICA
    }

    /** nats-server v2.14.5. */
    public static final RaftProfile V2_14_5 = new RaftProfile("2.14.5", CorruptSnapshotPolicy.REFUSE_TO_START);

    /** nats-server v2.12.1. */
    public static final RaftProfile V2_12_1 = new RaftProfile("2.12.1", CorruptSnapshotPolicy.IGNORE_SNAPSHOT);

    /**
     * The protocol of the Raft paper and dissertation, implemented with the NATS message types. It loses no data as
     * long as only a minority of the members fail.
     */
    public static final RaftProfile TEXTBOOK = new RaftProfile("textbook", CorruptSnapshotPolicy.DISCARD_REPLICA);

    private final String name;
    private final CorruptSnapshotPolicy corruptSnapshotPolicy;

    private RaftProfile(String name, CorruptSnapshotPolicy corruptSnapshotPolicy) {
        this.name = name;
        this.corruptSnapshotPolicy = corruptSnapshotPolicy;
    }

    public CorruptSnapshotPolicy corruptSnapshotPolicy() {
        return corruptSnapshotPolicy;
    }

    /** Returns whether a vote is granted even if it could not be persisted. */
    public boolean grantsUnpersistedVotes() {
        return this == V2_12_1;
    }

    /** Returns whether a leader accepts a membership change while another one is uncommitted. */
    public boolean allowsConcurrentMembershipChanges() {
        return this == V2_12_1;
    }

    /**
     * Returns whether a node drops entries or steps down when too many entries are uncommitted or unapplied (NATS
     * {@code pauseQuorumThreshold}).
     */
    public boolean protectsFromOverrun() {
        return this == V2_14_5;
    }

    /**
     * Returns whether every log write is synced before dependent messages are sent, regardless of
     * {@code sync_interval}.
     */
    public boolean syncsEveryWrite() {
        return this == TEXTBOOK;
    }

    /** Returns whether a leader rejects deletes that have no effect now but would have one when the log is replayed. */
    public boolean rejectsNoOpDeletes() {
        return this == TEXTBOOK;
    }

    /** Returns whether a leader confirms its leadership through the log before serving a read (Raft §8). */
    public boolean confirmsReads() {
        return this == TEXTBOOK;
    }

    /**
     * Returns whether an assigned peer set takes effect through log entries that each add or remove one peer, instead
     * of being applied directly.
     */
    public boolean changesPeersOnlyThroughLog() {
        return this == TEXTBOOK;
    }

    /** Returns whether a member that detects corruption discards its replica and catches up from its peers. */
    public boolean discardsCorruptReplicas() {
        return this == TEXTBOOK;
    }

    /**
     * Returns whether a consumer is rewound to the end of its stream after data loss (NATS
     * {@code reconcileStateWithStream}).
     */
    public boolean rewindsConsumers() {
        return this != V2_12_1;
    }

    /** Returns whether a stream replica halts after a failed write. */
    public boolean haltsOnWriteFailure() {
        return this == V2_14_5;
    }

    /**
     * Returns whether the votes and acknowledgments of a member that lost its log are not counted normally towards a
     * quorum until it has recovered.
     */
    public boolean guardsAgainstLogLoss() {
        return this == TEXTBOOK;
    }

    /**
     * Returns whether a stream leader forgets a catch-up that has stalled. Otherwise it reports the peer as lagging
     * until the peer requests another catch-up, even if the peer has every message.
     */
    public boolean forgetsStalledCatchups() {
        return this == TEXTBOOK;
    }

    /** Returns the profile's name, such as {@code 2.14.5}. */
    @Override
    public String toString() {
        return name;
    }
}
