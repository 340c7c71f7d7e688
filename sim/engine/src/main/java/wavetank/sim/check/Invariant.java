package wavetank.sim.check;

import com.google.common.collect.ImmutableSet;

/**
 * The invariants that the simulator checks, named by the ids used in output and scenario files. See
 * {@code docs/reference/invariants.md}.
 */
public enum Invariant {
    /** Raft §5.2: at most one leader per term. */
    S1("election safety", Waiver.VOTE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Raft §5.3: entries with the same index and term are identical, and so are all entries before them. */
    S2("log matching", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Raft §5.3: a leader only appends to its log. */
    S3("leader append-only"),
    /** Raft §5.4: a leader has every entry committed in earlier terms. */
    S4(
            "leader completeness",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.NON_MEMBER_ELECTED),
    /** Raft §5.4.3: all members apply the same entry at each index, and the commit index never decreases. */
    S5(
            "state machine safety",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.NON_MEMBER_ELECTED),
    /** A leader commits an entry only if it is from the leader's term and a quorum of members has it. */
    S6("quorum commit", Waiver.UNSAFE_MEMBERSHIP_CHANGE, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.REMOVED_PEER_COUNTED),
    /** The persisted term never decreases, and a member votes at most once per term. */
    S7("monotonic term and vote", Waiver.VOTE_LOSS),
    /**
     * Applied index ≤ processed index ≤ commit index ≤ last index, and a snapshot covers only applied entries unless it
     * was just loaded or received.
     */
    S8("index order", Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED, Waiver.SNAPSHOT_LOST),
    /**
     * Raft dissertation §4.1: at most one membership change is uncommitted. Not checked for nats-server 2.12.1, which
     * does not enforce this.
     */
    S9("one change at a time", Waiver.MEMBERSHIP_CHANGE_IGNORED),
    /** Only votes from members count. */
    S10("only members vote", Waiver.UNSAFE_MEMBERSHIP_CHANGE, Waiver.MEMBERSHIP_CHANGE_IGNORED),
    /** A publish is acknowledged only after its entry is committed. */
    D1("ack after quorum"),
    /** Every acknowledged message is still stored, unless it was removed legitimately. */
    D2(
            "acknowledged messages survive",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.PREMATURE_DELETE,
            Waiver.CLOCK_SKEW),
    /** Every stored message was published by a client. */
    D3("no phantom messages"),
    /** Deleted messages and streams do not reappear. */
    D4("no resurrection", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Replicas with the same applied index store the same messages. */
    D5(
            "replica equality",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.PREMATURE_DELETE,
            Waiver.CLOCK_SKEW),
    /** A message that a client publishes after an acknowledgment gets a higher sequence than the acknowledged one. */
    D6("sequence order", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** A consumer's ack floor never decreases, even across leader changes. */
    C1("monotonic ack floor", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Ack floor ≤ delivered sequence ≤ the stream's last sequence. */
    C2(
            "floor ≤ delivered ≤ stream",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED),
    /** A consumer skips no message that matches its filters. */
    C3("at least once", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /**
     * On every replica, the pending messages are exactly those delivered and neither acknowledged nor past the delivery
     * limit.
     */
    C4("explicit-ack accounting", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** No message is delivered more often than the consumer allows. */
    C5("redelivery bound"),
    /** A replicated consumer with acknowledgments sends a message only after its delivery is committed. */
    C6("delivery after quorum"),
    /** Servers with the same applied meta index have the same assignments. */
    M1("assignment agreement", Waiver.STORAGE_LOSS, Waiver.SNAPSHOT_IGNORED),
    /** The members of each group are those in its assignment. */
    M2(
            "member agreement",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.STALE_PEER_SET,
            Waiver.REPLACED_PEER_REJOINED),
    /** Every new replica satisfies the placement constraints. */
    M3("valid placement"),
    /** Each server hosts exactly the replicas assigned to it. */
    M4("no orphaned replicas", Waiver.STORAGE_LOSS),
    /** A stream is deleted only at a client's request. */
    M5("no unrequested deletion", Waiver.STORAGE_LOSS, Waiver.SNAPSHOT_IGNORED),
    /** After faults are healed, each group elects a leader within a time bound. */
    L1(
            "leader exists",
            Waiver.REPLICA_HALTED,
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.OWN_CHANGE_IN_FLIGHT),
    /** After faults are healed, all members catch up within a time bound. */
    L2(
            "members catch up",
            Waiver.REPLICA_HALTED,
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.STALE_PEER_SET),
    /** After faults are healed, streams accept and consumers deliver messages within a time bound. */
    L3(
            "progress",
            Waiver.REPLICA_HALTED,
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED),
    /** Without faults, a group keeps a stable leader. */
    L4("stable leader"),
    /** Every {@code nats} CLI command terminates. */
    L5("commands finish"),
    /** The publishes and leader reads of each stream are linearizable. */
    H1(
            "stream linearizability",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.PREMATURE_DELETE,
            Waiver.CLOCK_SKEW,
            Waiver.STALE_LEADER_READ),
    /** A publish with an expected last sequence is either stored directly after that sequence or rejected. */
    H2("expected-sequence writes", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** A message id is stored at most once within the duplicate window. */
    H3("duplicate window", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED);

    private final String title;
    private final ImmutableSet<Waiver> waivers;

    Invariant(String title, Waiver... waivers) {
        this.title = title;
        this.waivers = ImmutableSet.copyOf(waivers);
    }

    /** Returns the short name that is printed next to the id. */
    public String title() {
        return title;
    }

    /**
     * Returns the conditions under which a violation of this invariant is a known NATS anomaly. Any one of them is
     * sufficient.
     */
    public ImmutableSet<Waiver> waivers() {
        return waivers;
    }
}
