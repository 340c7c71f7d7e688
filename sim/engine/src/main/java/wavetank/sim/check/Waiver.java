package wavetank.sim.check;

/** Under which circumstances a broken rule is an anomaly instead of a violation: the right column of the fault model's table. */
public enum Waiver {
    /** SL: a server of the group has lost something that it had stored. */
    STORAGE_LOSS,
    /** SL of {@code tav.idx}: a server has forgotten its term and vote, or whose votes count. Never in the textbook. */
    VOTE_LOSS,
    /** MR in 2.12.1: members were added or removed during a fault. */
    UNSAFE_MEMBERSHIP_CHANGE,
    /**
     * In 2.14.5, by its gaps (NATS {@code membChange}): a member did not heed a change of the peer set that its log held, since an older peer
     * state overrode it or another change ended it. From then on members may disagree on who is one.
     */
    MEMBERSHIP_CHANGE_IGNORED,
    /** In 2.14.5: what was committed had been acknowledged by a peer that is being removed, and counted. */
    REMOVED_PEER_COUNTED,
    /**
     * Servers that were new to a group, more than half of it, have begun it anew under its name: a stream's replicas are reduced, and a consumer with
     * a number of its own is given others of them (NATS {@code jsClusteredStreamUpdateRequest}). Seen on real servers of 2.14.5: in two of five cases
     * with one member left the consumer had forgotten all that it had delivered.
     */
    GROUP_REBOOTSTRAPPED,
    /**
     * A newcomer that was no peer of any leader has been elected without all that is committed: it counts votes by the peer set that it was started with. Seen on the
     * code of 2.14.5.
     */
    NON_MEMBER_ELECTED,
    /** After a storage loss, a member that had to start its log anew goes by the index of a snapshot that is gone (NATS {@code papplied}). Seen on the code of 2.14.5. */
    SNAPSHOT_LOST,
    /**
     * A member goes by an older peer set of its log, or of the snapshot that it was given, than the meta group has told (NATS {@code processPeerState}): seen on a
     * real server of 2.14.5 with 1 of 17 replicas of streams. Of a consumer such a member may become the leader and make the older set that of all, for good: seen with
     * 20 of 33 consumers whose streams had shrunk and grown again before all servers were killed.
     */
    STALE_PEER_SET,
    /**
     * The server of a replica that was replaced has come back and asked its old group for what it had missed, and the leader has taken it in (NATS {@code trackPeer}). Seen
     * on real servers of 2.14.5.
     */
    REPLACED_PEER_REJOINED,
    /** In 2.14.5: a member's own change is in flight, so that it does not stand. */
    OWN_CHANGE_IN_FLIGHT,
    /**
     * Somebody has asked for a message to be deleted that was not there yet. The order is in the log, and a replica that goes through its log again when the message
     * has come deletes it. Seen on real servers of 2.14.5.
     */
    PREMATURE_DELETE,
    /** In 2.14.5: a stream replica has halted and applies no further entries. */
    REPLICA_HALTED,
    /** In 2.12.1: a server goes on without the snapshot that it cannot read (NATS issue 7556). */
    SNAPSHOT_IGNORED,
    /** The wall clock of a server has been wrong: each replica lets go of old messages by its own. */
    CLOCK_SKEW,
    /**
     * A client has read from a leader that others have replaced, and that does not know it yet: leaders answer without asking their group (NATS {@code
     * jsMsgGetRequest}, {@code getDirectRequest}).
     */
    STALE_LEADER_READ
}
