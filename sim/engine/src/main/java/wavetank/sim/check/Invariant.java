package wavetank.sim.check;

import com.google.common.collect.ImmutableSet;

/** The rules, by the ids under which people see them (section 6 of the fault model). */
public enum Invariant {
    /** Raft §5.2: at most one leader per term. */
    S1("election safety", Waiver.VOTE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Raft §5.3: equal index and term, equal entry and equal prefix. */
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
    /** Raft §5.4.3: the same entry is applied everywhere; commit does not go back. */
    S5(
            "state machine safety",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.NON_MEMBER_ELECTED),
    /** A leader commits what a quorum of members has, and only through its own term. */
    S6("quorum commit", Waiver.UNSAFE_MEMBERSHIP_CHANGE, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.REMOVED_PEER_COUNTED),
    /** Term and vote on disk: terms rise, one vote a term. */
    S7("monotone term and vote", Waiver.VOTE_LOSS),
    /** applied ≤ processed ≤ commit ≤ last index; the snapshot is applied, unless it has just been read or received. Who led beside another may have to start over. */
    S8("index order", Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED, Waiver.SNAPSHOT_LOST),
    /** Raft dissertation §4.1: a second change of the peer set waits for the first to be committed. Not looked at in 2.12.1, which has no such rule. */
    S9("one change at a time", Waiver.MEMBERSHIP_CHANGE_IGNORED),
    /** Only members elect. */
    S10("no vote from outside", Waiver.UNSAFE_MEMBERSHIP_CHANGE, Waiver.MEMBERSHIP_CHANGE_IGNORED),
    /** A publish is acknowledged when its entry is committed. */
    D1("ack after quorum"),
    /** What was acknowledged is there. */
    D2(
            "acknowledged messages survive",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.PREMATURE_DELETE,
            Waiver.CLOCK_SKEW),
    /** Every stored message was sent by somebody. */
    D3("nothing from nowhere"),
    /** What was removed stays away, messages and streams. */
    D4("no resurrection", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Replicas that have applied the same hold the same. */
    D5(
            "replicas equal",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.PREMATURE_DELETE,
            Waiver.CLOCK_SKEW),
    /** What one client publishes after an acknowledgment lies behind what was acknowledged. */
    D6("sequence order", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** What a consumer's leader knows to be acknowledged, the next one knows, too. */
    C1("ack floor monotone", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Acknowledged ≤ delivered ≤ stored. */
    C2(
            "floor ≤ delivered ≤ stream",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED),
    /** A consumer leaves out no message that is for it. */
    C3("at least once", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Open is what was given out and neither acknowledged nor given up, on every replica. */
    C4("explicit-ack accounting", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** No message is given out more often than the consumer allows. */
    C5("redelivery bound"),
    /** A replicated consumer that wants acknowledgments gives out what its log has committed. */
    C6("delivery after quorum"),
    /** Servers that have applied the same of the meta log have the same assignments. */
    M1("assignment agreement", Waiver.STORAGE_LOSS, Waiver.SNAPSHOT_IGNORED),
    /** The members of a group are those of its assignment. */
    M2(
            "member agreement",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.STALE_PEER_SET,
            Waiver.REPLACED_PEER_REJOINED),
    /** Whoever is given a replica may have it. */
    M3("placement legal"),
    /** Servers hold what they are assigned and nothing else. */
    M4("no orphan", Waiver.STORAGE_LOSS),
    /** A stream is deleted when somebody asks for it. */
    M5("deleted exactly by command", Waiver.STORAGE_LOSS, Waiver.SNAPSHOT_IGNORED),
    /** After healing there is a leader within a bound. */
    L1(
            "leader exists",
            Waiver.REPLICA_HALTED,
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.OWN_CHANGE_IN_FLIGHT),
    /** Then all members become current within a bound. */
    L2(
            "all current",
            Waiver.REPLICA_HALTED,
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.STALE_PEER_SET),
    /** Then streams take messages, and consumers give them out, within a bound. */
    L3(
            "progress",
            Waiver.REPLICA_HALTED,
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED),
    /** A group that nobody disturbs settles on a leader. */
    L4("no endless election"),
    /** A command of the tool comes to an end. */
    L5("commands finish"),
    /** What clients see of one stream can have happened one after the other. */
    H1(
            "stream linearizable",
            Waiver.STORAGE_LOSS,
            Waiver.MEMBERSHIP_CHANGE_IGNORED,
            Waiver.GROUP_REBOOTSTRAPPED,
            Waiver.PREMATURE_DELETE,
            Waiver.CLOCK_SKEW,
            Waiver.STALE_LEADER_READ),
    /** Who wants to write after a certain sequence does, or is refused. */
    H2("expected-sequence writes", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED),
    /** Within its window an id is stored once. */
    H3("duplicate window", Waiver.STORAGE_LOSS, Waiver.MEMBERSHIP_CHANGE_IGNORED, Waiver.GROUP_REBOOTSTRAPPED);

    private final String title;
    private final ImmutableSet<Waiver> waivers;

    Invariant(String title, Waiver... waivers) {
        this.title = title;
        this.waivers = ImmutableSet.copyOf(waivers);
    }

    public String title() {
        return title;
    }

    /** Each of them is enough. */
    public ImmutableSet<Waiver> excuses() {
        return waivers;
    }
}
