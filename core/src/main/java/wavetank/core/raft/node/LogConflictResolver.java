package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.storage.RaftSnapshot;

/**
 * Handles an append entry that does not directly follow the node's last entry (NATS {@code processAppendEntry}; Raft
 * §5.3).
 *
 * <p>The only response it sends is a catch-up request, because the leader would treat an acknowledgement as confirming
 * entries that the node does not have.
 */
final class LogConflictResolver {
    private LogConflictResolver() {}

    /**
     * Truncates the log, installs a snapshot or requests a catch-up.
     *
     * @param live whether the entry comes from normal replication rather than from a catch-up
     * @return true if the entry can now be appended
     */
    static boolean resolve(RaftState node, long now, Message message, boolean live, RaftEffects out) {
        if (message.prevIndex <= node.lastIndex()) {
            return resolveOverlap(node, now, message, live, out);
        }
        if (!node.isCatchingUp()) {
            requestCatchup(node, now, message, out);
        } else if (SnapshotHandler.isSnapshotAndPeers(message.batch())) {
            SnapshotHandler.installFromLeader(node, now, message, out);
        } else {
            out.log(LogLevel.WARN, "Expected first catchup entry to be a snapshot and peerstate, will retry");
            node.endCatchup(out);
        }
        return false;
    }

    /** Requests the missing entries from the leader, to be sent to a new inbox (NATS {@code createCatchup}). */
    static void requestCatchup(RaftState node, long now, Message message, RaftEffects out) {
        node.catchup.start(now, message.prevTerm, message.prevIndex, node.lastIndex());
        out.appendResponse(message.from, node.lastTerm(), node.lastIndex(), false, node.catchup.inbox());
    }

    /** Handles an entry whose predecessor is at or before this node's last index. */
    private static boolean resolveOverlap(RaftState node, long now, Message message, boolean live, RaftEffects out) {
        if (message.prevIndex < node.commit()) {
            return false;
        }
        long localTerm = node.log.termAt(message.prevIndex);
        if (localTerm == message.prevTerm && localTerm != 0) {
            return truncateTo(node, now, message.prevTerm, message.prevIndex, out);
        }
        if (localTerm == 0) {
            return resolveUnknownPredecessor(node, now, message, live, out);
        }
        if (message.prevIndex - 1 >= node.commit()) {
            LogTruncator.truncate(node, now, node.log.prevTermAt(message.prevIndex), message.prevIndex - 1, out);
            node.endCatchup(out);
        }
        return false;
    }

    /** Handles an entry whose predecessor is no longer in the log, so that the terms cannot be compared. */
    private static boolean resolveUnknownPredecessor(
            RaftState node, long now, Message message, boolean live, RaftEffects out) {
        if (live && message.prevTerm == node.lastTerm()) {
            return false;
        }
        if (message.prevIndex == node.lastIndex()) {
            LogTruncator.truncate(node, now, message.prevTerm, message.prevIndex, out);
        } else if (followsSnapshot(node, message)) {
            if (truncateTo(node, now, message.prevTerm, message.prevIndex, out)) {
                return true;
            }
        } else {
            LogTruncator.reset(node, now, out);
        }
        node.endCatchup(out);
        return false;
    }

    private static boolean followsSnapshot(RaftState node, Message message) {
        RaftSnapshot snapshot = node.storage.snapshot();
        return snapshot != null && snapshot.index() == message.prevIndex && snapshot.term() == message.prevTerm;
    }

    private static boolean truncateTo(RaftState node, long now, long term, long index, RaftEffects out) {
        LogTruncator.truncate(node, now, term, index, out);
        return node.role() != Role.CLOSED;
    }
}
