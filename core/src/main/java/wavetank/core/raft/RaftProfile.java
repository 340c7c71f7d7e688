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
    /** What a node does that finds its last snapshot damaged. */
    public enum CorruptSnapshotPolicy {
        /** It is not started. */
        REFUSE_TO_START,
        /** It deletes the file and takes the log as it is, whether it begins at the beginning or not. */
        IGNORE_SNAPSHOT,
        /** It gives up what it has and is caught up from the leader. */
        DISCARD_REPLICA
    }

    /** nats-server v2.14.5. */
    public static final RaftProfile V2_14_5 = new RaftProfile(
            "2.14.5", CorruptSnapshotPolicy.REFUSE_TO_START, new SpeculativeMembershipProtocol(), false, true, false);

    /** nats-server v2.12.1. */
    public static final RaftProfile V2_12_1 = new RaftProfile(
            "2.12.1", CorruptSnapshotPolicy.IGNORE_SNAPSHOT, new ConcurrentMembershipProtocol(), true, false, false);

    /** The protocol as the Raft paper and dissertation have it, in the server's manner of speaking: loses nothing while a minority fails. */
    public static final RaftProfile TEXTBOOK = new RaftProfile(
            "textbook", CorruptSnapshotPolicy.DISCARD_REPLICA, new TextbookMembershipProtocol(), false, false, true);

    private final String name;
    public final CorruptSnapshotPolicy corruptSnapshotPolicy;
    public final MembershipProtocol membershipProtocol;

    /** Whether a vote is given even if it could not be written. */
    public final boolean grantsUnpersistedVotes;

    /** Whether a node that applies too slowly turns deaf, or steps down (NATS {@code pauseQuorumThreshold}). */
    public final boolean protectsFromOverrun;

    /** Whether a member that has lost its log waits until it is known to be whole, and all writes are synced at once. */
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

    /** Whether each write to a log is synced before what follows from it is sent, whatever the server's {@code sync_interval}. */
    public boolean syncsEveryWrite() {
        return textbook;
    }

    /** Whether a leader refuses what could do nothing now, but would when the log is gone through again. */
    public boolean rejectsNoOpDeletes() {
        return textbook;
    }

    /** Whether a leader reads for others only when its log has confirmed that it leads (Raft §8: a new leader may have deposed it). */
    public boolean confirmsReads() {
        return textbook;
    }

    /** Whether decrees of the layer above do not touch a peer set, but have the group's leader change it, entry by entry. */
    public boolean changesPeersOnlyThroughLog() {
        return textbook;
    }

    /** Whether a member that finds anything of its own damaged begins anew and is brought up to date by the others. */
    public boolean discardsCorruptReplicas() {
        return textbook;
    }

    /** Whether a consumer goes back to where its stream ends after a loss (NATS {@code reconcileStateWithStream}). */
    public boolean rewindsConsumers() {
        return this != V2_12_1;
    }

    /** Returns whether a stream replica halts after a failed write. */
    public boolean haltsOnWriteFailure() {
        return this == V2_14_5;
    }

    public boolean guardsAgainstLogLoss() {
        return textbook;
    }

    /** As people write it: {@code 2.14.5}. */
    @Override
    public String toString() {
        return name;
    }
}
