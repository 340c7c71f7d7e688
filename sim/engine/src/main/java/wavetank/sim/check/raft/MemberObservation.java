package wavetank.sim.check.raft;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import wavetank.core.raft.RaftView;

/** What a member looked like when it was last looked at. */
final class MemberObservation {
    final RaftView view;
    long commit;
    long lastIndex;
    long lastTerm;
    long leaderTerm = -1;
    long peers;
    int quorum;
    long snapshot;
    boolean catchingUp;

    /** The last term that it knew from a catch-up only. */
    long unpersistedTerm;

    /** Its snapshot is not applied yet: it has just been read at the start, or received. */
    boolean restoring = true;

    /** The index of the snapshot that it had when it started its log anew; 0 = none. */
    long lostSnapshotIndex;

    /** Index of each uncommitted entry that adds or removes a peer. */
    final LongArrayList changeIndexes = new LongArrayList(1);

    /** The peer set that it has last taken over from its log or a snapshot; 0 = none. */
    long adoptedPeers;

    /** The peer set with which it has started although its log holds a newer one; 0 = none. */
    long stalePeers;

    /** The last entry that was compared with other logs. */
    long matchedIndex;

    long matchedTerm;

    /** The last commit that was compared with others'. */
    long comparedCommit;

    MemberObservation(RaftView view) {
        this.view = view;
        this.peers = view.peers();
        this.quorum = view.quorumSize();
    }
}
