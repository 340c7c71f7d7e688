package wavetank.core.raft;

import wavetank.core.raft.node.ConcurrentMembershipProtocol;
import wavetank.core.raft.node.MembershipProtocol;
import wavetank.core.raft.node.SpeculativeMembershipProtocol;
import wavetank.core.raft.node.TextbookMembershipProtocol;

/**
 * How a version of the server goes about what versions do differently: which rules it has, which it lacks. All differences are here, as data
 * and as strategies; what is not here is the same in all. A run has one profile for all its members, unless a server is upgraded.
 *
 * <table>
 *   <caption>the profiles</caption>
 *   <tr><th></th><th>2.14.5</th><th>2.12.1</th><th>textbook</th></tr>
 *   <tr><td>newest snapshot damaged at start</td><td>the node does not start</td><td>goes on without it</td><td>starts over as a member that has lost its log</td></tr>
 *   <tr><td>vote that cannot be written</td><td>refused</td><td>granted</td><td>refused</td></tr>
 *   <tr><td>change of the peer set</td><td>{@link SpeculativeMembershipProtocol}</td><td>{@link ConcurrentMembershipProtocol}</td><td>{@link TextbookMembershipProtocol}</td></tr>
 *   <tr><td>peers that the layer above decrees</td><td>are in force at once</td><td>the same</td><td>{@code MembershipReconciler}: the leader adds and removes them one by one</td></tr>
 *   <tr><td>overrun protection</td><td>yes</td><td>no</td><td>no</td></tr>
 *   <tr><td>member that has lost its log</td><td>its vote counts if all vote</td><td>the same</td><td>{@link wavetank.core.raft.state.LogLossRecovery}: neither votes nor acknowledges until the others have gone on without it</td></tr>
 *   <tr><td>log writes</td><td>synced by timer</td><td>the same</td><td>synced before anything is said of them</td></tr>
 *   <tr><td>delete of a message that is not there yet</td><td>goes into the log, and strikes whoever replays that later</td><td>the same</td><td>refused</td></tr>
 *   <tr><td>request for a stored message</td><td>answered by whoever believes to lead, or has a replica</td><td>the same</td><td>answered by the leader when its log has said that it leads</td></tr>
 *   <tr><td>consumer that is ahead of its stream at a start, neither having replicas</td><td>is taken back</td><td>waits</td><td>is taken back</td></tr>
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
    public static final RaftProfile V2_14_5 = new RaftProfile(
            "2.14.5", CorruptSnapshotPolicy.REFUSE_TO_START, new SpeculativeMembershipProtocol(), false, true, false);

    /** nats-server v2.12.1. */
    public static final RaftProfile V2_12_1 = new RaftProfile(
            "2.12.1", CorruptSnapshotPolicy.IGNORE_SNAPSHOT, new ConcurrentMembershipProtocol(), true, false, false);

    /**
     * The protocol of the Raft paper and dissertation over the NATS messages. It loses no data while only a minority of
     * the members fail.
     */
    public static final RaftProfile TEXTBOOK = new RaftProfile(
            "textbook", CorruptSnapshotPolicy.DISCARD_REPLICA, new TextbookMembershipProtocol(), false, false, true);

    private final String name;
    public final CorruptSnapshotPolicy corruptSnapshotPolicy;
    public final MembershipProtocol membershipProtocol;

    /** Whether a vote is granted even if it could not be persisted. */
    public final boolean grantsUnpersistedVotes;

    /**
     * Whether a node whose state machine lags too far drops entries or steps down (NATS {@code pauseQuorumThreshold}).
     */
    public final boolean protectsFromOverrun;

    /** Whether this is the {@code textbook} profile. */
    private final boolean textbook;

    private RaftProfile(
            String name,
            CorruptSnapshotPolicy corruptSnapshotPolicy,
            MembershipProtocol membershipProtocol,
            boolean grantsUnpersistedVotes,
            boolean protectsFromOverrun,
            boolean textbook) {
        this.name = name;
        this.corruptSnapshotPolicy = corruptSnapshotPolicy;
        this.membershipProtocol = membershipProtocol;
        this.grantsUnpersistedVotes = grantsUnpersistedVotes;
        this.protectsFromOverrun = protectsFromOverrun;
        this.textbook = textbook;
    }

    /**
     * Returns whether every log write is synced before dependent messages are sent, regardless of
     * {@code sync_interval}.
     */
    public boolean syncsEveryWrite() {
        return textbook;
    }

    /** Returns whether a leader rejects deletes that have no effect now but would have one when the log is replayed. */
    public boolean rejectsNoOpDeletes() {
        return textbook;
    }

    /** Returns whether a leader confirms its leadership through the log before serving a read (Raft §8). */
    public boolean confirmsReads() {
        return textbook;
    }

    /**
     * Returns whether an assigned peer set is reached through single-peer log entries instead of being applied
     * directly.
     */
    public boolean changesPeersOnlyThroughLog() {
        return textbook;
    }

    /** Returns whether a member that detects corruption discards its replica and catches up from its peers. */
    public boolean discardsCorruptReplicas() {
        return textbook;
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
     * Returns whether the votes and acknowledgements of a member that lost its log are discounted until it has
     * recovered.
     */
    public boolean guardsAgainstLogLoss() {
        return textbook;
    }

    /** Returns the profile's name, such as {@code 2.14.5}. */
    @Override
    public String toString() {
        return name;
    }
}
