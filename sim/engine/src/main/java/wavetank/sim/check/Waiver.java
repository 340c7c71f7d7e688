package wavetank.sim.check;

/**
 * A condition under which a violated invariant is a known anomaly of NATS and not an unexpected violation. See
 * {@code docs/reference/invariants.md}.
 */
public enum Waiver {
    /** A server of the group has lost data that it had stored. */
    STORAGE_LOSS,
    /** A server has lost its term and vote ({@code tav.idx}) or its peer set. */
    VOTE_LOSS,
    /** In nats-server 2.12.1, members were added or removed while a fault was active. */
    UNSAFE_MEMBERSHIP_CHANGE,
    /**
     * In nats-server 2.14.5, a member ignored a membership change in its log, because an older peer state overrode the
     * change or because another change cleared the field that marks it as in progress (NATS {@code membChange}).
     * Members may disagree on the peer set afterwards.
     */
    MEMBERSHIP_CHANGE_IGNORED,
    /**
     * In nats-server 2.14.5, a leader counted the acknowledgment of a peer that was being removed toward the quorum for
     * a commit.
     */
    REMOVED_PEER_COUNTED,
    /**
     * New members, forming a majority, bootstrapped the group again under the same name. This happens when a stream is
     * scaled down and a consumer with its own replica count is moved to other peers (NATS
     * {@code jsClusteredStreamUpdateRequest}). Observed on nats-server 2.14.5: with one original member left, the
     * consumer lost its delivery state in two of five trials.
     */
    GROUP_REBOOTSTRAPPED,
    /**
     * A node that no leader had added to the group won an election although it lacked committed entries, because it
     * computed the quorum from its initial peer set. Reproduced with the nats-server 2.14.5 source.
     */
    NON_MEMBER_ELECTED,
    /**
     * After a storage loss, a member that reset its log still uses the index of a snapshot that no longer exists (NATS
     * {@code papplied}). Reproduced with the 2.14.5 source.
     */
    SNAPSHOT_LOST,
    /**
     * A member uses a peer set from its log or from a received snapshot that is older than the meta group's assignment
     * (NATS {@code processPeerState}). Observed on nats-server 2.14.5 in 1 of 17 stream replicas. In a consumer group,
     * such a member can become the leader and make the old set permanent. That was observed in 20 of 33 consumers whose
     * streams were scaled down and up before all servers were killed.
     */
    STALE_PEER_SET,
    /**
     * A replaced replica came back and requested a catch-up from its old group, and the leader added it again (NATS
     * {@code trackPeer}). Observed on nats-server 2.14.5.
     */
    REPLACED_PEER_REJOINED,
    /**
     * In nats-server 2.14.5, a member does not start an election while a change of its own membership is uncommitted.
     */
    OWN_CHANGE_IN_FLIGHT,
    /**
     * A client deleted a sequence that did not exist yet. The delete stays in the log, and a replica that replays the
     * log after the message has arrived deletes it. Observed on nats-server 2.14.5.
     */
    PREMATURE_DELETE,
    /** In nats-server 2.14.5, a stream replica has halted and applies no further entries. */
    REPLICA_HALTED,
    /**
     * In nats-server 2.12.1, a server ignores a snapshot that it cannot read and continues without it (NATS issue
     * 7556).
     */
    SNAPSHOT_IGNORED,
    /** A server's wall clock has been skewed. Each replica expires messages by its own clock. */
    CLOCK_SKEW,
    /**
     * A client read from a replaced leader that has not yet stepped down. NATS leaders serve reads without confirming
     * that they are still the leader (NATS {@code jsMsgGetRequest}, {@code getDirectRequest}).
     */
    STALE_LEADER_READ
}
