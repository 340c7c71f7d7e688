package wavetank.sim.check.raft;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import wavetank.core.raft.RaftView;

/** The state of a group member at its last check. */
final class MemberObservation {
    final RaftView view;
    long commit;
    long lastIndex;
    long lastTerm;
    long leaderTerm = -1;
    long peers;
    int quorum;
    long snapshotIndex;
    boolean catchingUp;

    /** The last term that the member learned during a catch-up and may not have persisted. */
    long unpersistedTerm;

    /** Whether the snapshot was just loaded or received and is not yet applied. */
    boolean restoring = true;

    /** The snapshot index at the time the member reset its log, or 0. */
    long lostSnapshotIndex;

    /** The index of each uncommitted entry that adds or removes a peer. */
    final LongArrayList changeIndexes = new LongArrayList(1);

    /** The last peer set that the member took from its log or a snapshot, or 0. */
    long adoptedPeers;

    /** The member's initial peer set if its log contained a newer one at startup, otherwise 0. */
    long stalePeers;

    /** The last index checked for log matching. */
    long matchedIndex;

    long matchedTerm;

    /** The last commit index compared with the other members. */
    long comparedCommit;

    MemberObservation(RaftView view) {
        this.view = view;
        this.peers = view.peers();
        this.quorum = view.quorumSize();
    }
}
