package wavetank.core.raft.state;

import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.node.LeaderHandler;
import wavetank.core.raft.node.RaftNode;

/**
 * A member that has lost its log, in a profile that is careful about it ({@link wavetank.core.raft.RaftProfile#TEXTBOOK}): it has forgotten what it acknowledged and
 * for whom it voted, so until it is known to be whole again, nothing that it says may count. It is whole when a leader of whom it has
 * everything has committed an entry appended after that, which took a quorum of others, and it has applied all that; and not before any candidacy is over for
 * which it may have voted. One that joins a group has no log to lose, but is no better. The mark lies on disk, for it may be restarted.
 */
public final class LogLossRecovery {
    /** The term in which a leader's log was reached, and where it ended then. */
    private long term;

    private long syncIndex;

    /** What must be applied, 0 = not known yet: a snapshot may be among it, and with that much to fetch. */
    private long targetIndex;

    /** Before that, its vote of before may still count somewhere. */
    private final long notBefore;

    /** It was not there when the group began: what the others had before that is no entry of the log, but comes with a snapshot. */
    private final boolean joining;

    private LogLossRecovery(long notBefore, boolean joining) {
        this.notBefore = notBefore;
        this.joining = joining;
    }

    /** A node starts over a log that should not be empty. */
    public static void detect(RaftNode node, long now, boolean isNew) {
        node.storage.foundingMember |= isNew && !node.scaleUp;
        boolean lost = node.storage.logLost || (!node.storage.foundingMember && node.lastIndex == 0);
        if (lost && node.profile.guardsAgainstLogLoss()) {
            node.storage.logLost = true;
            node.initializing = false;
            node.ownRare().lostLog =
                    new LogLossRecovery(now + 2 * node.timings.electionMax(), !node.members.contains(node.self));
        }
    }

    /** A live entry fits, and has been stored and committed. */
    public void onLiveEntry(RaftNode node, long now, Message message) {
        boolean firstEntry = message.prevIndex == 0 && !joining;
        boolean committedSince = now >= notBefore
                && term == node.term
                && node.commit > syncIndex
                && node.log.termAt(node.commit) == term;
        if (firstEntry || (committedSince && targetIndex != 0 && !node.paused && node.applied >= targetIndex)) {
            complete(node);
        } else if (term != node.term) {
            term = node.term;
            syncIndex = node.lastIndex;
            targetIndex = 0;
        } else if (committedSince && targetIndex == 0) {
            targetIndex = node.commit;
        }
    }

    /** It leads: all others had an empty log as well. */
    public static void onElected(RaftNode node) {
        if (node.rare.lostLog != null) {
            complete(node);
        }
    }

    /**
     * A leader hears from a peer that does not trust its own log: where nobody else writes, it appends an entry, at most one a heartbeat, for the peer to
     * become whole by.
     */
    public static void onRecoveringPeer(RaftNode node, long now, RaftEffects out) {
        boolean idle = node.commit == node.lastIndex && now - node.leaderState.lastAppendAt >= node.timings.heartbeat();
        if (idle && node.profile.guardsAgainstLogLoss()) {
            LeaderHandler.append(node, now, node.leaderState.peerState(node.members), out);
        }
    }

    private static void complete(RaftNode node) {
        node.storage.logLost = false;
        node.storage.foundingMember = true;
        node.ownRare().lostLog = null;
    }
}
