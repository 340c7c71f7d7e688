package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.storage.WriteKind;

/** Truncates a node's log and rolls back the state that depends on the removed entries. */
final class LogTruncator {
    private LogTruncator() {}

    /**
     * Truncates the log so that it ends at {@code term} and {@code index} (NATS {@code truncateWAL}). Reverts a pending
     * membership change whose entry is removed, and lowers the commit, processed and applied indexes. The node's
     * current term does not change.
     */
    static void truncate(RaftState node, long now, long term, long index, RaftEffects out) {
        if (!node.tryWrite(WriteKind.LOG, out)) {
            return;
        }
        if (index == 0 && node.commit() > 0) {
            out.log(LogLevel.WARN, "Resetting WAL state");
        }
        node.storage.syncIfDue(now);
        node.storage.truncateLog(index);
        node.setLastEntry(term, index);
        if (node.members.pendingChangeIndex() > index) {
            PeerSetUpdater.revertPendingChange(node, now, out);
        }
        if (node.storage.snapshotIndex() > index) {
            node.storage.loseSnapshot();
        }
        node.progress.truncateTo(index);
        out.truncated(index);
    }

    /** Discards the whole log (NATS {@code resetWAL}). */
    static void reset(RaftState node, long now, RaftEffects out) {
        truncate(node, now, 0, 0, out);
    }

    /**
     * Discards the log because an entry to commit cannot be read (NATS {@code applyCommit}). A leader first becomes a
     * follower of the most up-to-date peer.
     */
    static void resetUnreadable(RaftState node, long now, long index, RaftEffects out) {
        out.log(LogLevel.WARN, "Got an error loading " + index + " index: no message found - will reset");
        if (node.role() == Role.LEADER) {
            node.becomeFollower(now, node.members.mostUpToDatePeer(node.self()), TransitionReason.LOG_UNREADABLE, out);
        }
        reset(node, now, out);
        node.endCatchup(out);
    }
}
