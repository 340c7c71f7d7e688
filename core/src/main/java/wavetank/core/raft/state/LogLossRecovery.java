package wavetank.core.raft.state;

import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.node.LeaderHandler;
import wavetank.core.raft.node.RaftNode;

/**
 * Recovery state of a member that has lost its log, used only by {@link wavetank.core.raft.RaftProfile#TEXTBOOK}.
 *
 * <p>Such a member may have forgotten its acknowledgements and its vote, so neither counts until it has recovered. It
 * has recovered when it has caught up with a leader, that leader has committed a later entry with a quorum of other
 * members, the member has applied that entry, and every election in which it may have voted has timed out. A member
 * that joins an existing group is treated the same way. The flag is persisted and survives restarts.
 */
public final class LogLossRecovery {
    /** The term in which this node caught up with a leader, and the last index at that time. */
    private long term;

    private long syncIndex;

    /** The index that must be applied to complete recovery, or 0 if it is not known yet. */
    private long targetIndex;

    /** The time (virtual µs) until which a forgotten vote may still count in an election. */
    private final long notBefore;

    /** Whether the node joins an existing group, whose initial state arrives in a snapshot and not in log entries. */
    private final boolean joining;

    private LogLossRecovery(long notBefore, boolean joining) {
        this.notBefore = notBefore;
        this.joining = joining;
    }

    /** Starts recovery if a starting node has an empty log that should not be empty. */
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

    /** Advances recovery after a live entry was stored and the commit index updated. */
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

    /** Completes recovery on election, which is possible only if all logs were empty. */
    public static void onElected(RaftNode node) {
        if (node.rare.lostLog != null) {
            complete(node);
        }
    }

    /**
     * Handles an acknowledgement from a recovering peer. An idle leader appends an entry, at most once per heartbeat
     * interval, so that the peer can observe a new commit.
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
