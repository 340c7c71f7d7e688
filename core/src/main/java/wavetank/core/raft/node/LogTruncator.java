package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.storage.WriteKind;

/** Cutting the log back to where it agrees with the leader's; in the worst case, to nothing. */
final class LogTruncator {
    private LogTruncator() {}

    /**
     * NATS {@code truncateWAL}: the log now ends with (term, index). A change of the peer set beyond it is undone; commit, processed and
     * applied follow. The term of the node never falls.
     */
    static void truncate(RaftNode node, long now, long term, long index, RaftEffects out) {
        if (!node.writable(WriteKind.LOG, out)) {
            return;
        }
        if (index == 0 && node.commit > 0) {
            out.log(LogLevel.WARN, "Resetting WAL state");
        }
        node.storage.syncIfDue(now);
        node.storage.truncateLog(index);
        node.lastTerm = term;
        node.lastIndex = index;
        if (node.members.changeIndex() > index) {
            MembershipHandler.undo(node, now, out);
        }
        discardStateAfter(node, index);
        out.truncated(index);
    }

    private static void discardStateAfter(RaftNode node, long index) {
        if (node.storage.snapshotIndex() > index) {
            node.storage.loseSnapshot();
        }
        if (node.rare.installAt > index) {
            node.ownRare().installAt = 0;
        }
        node.commit = Math.min(node.commit, index);
        node.processed = Math.min(node.processed, node.commit);
        node.applied = Math.min(node.applied, node.processed);
    }

    /** NATS {@code resetWAL}. */
    static void reset(RaftNode node, long now, RaftEffects out) {
        truncate(node, now, 0, 0, out);
    }

    /** NATS {@code applyCommit}: an entry to be committed cannot be read; the node starts over, as a follower of the most advanced peer. */
    static void resetUnreadable(RaftNode node, long now, long index, RaftEffects out) {
        out.log(LogLevel.WARN, "Got an error loading " + index + " index: no message found - will reset");
        if (node.role == Role.LEADER) {
            node.becomeFollower(now, node.members.mostAdvanced(node.self), out);
        }
        reset(node, now, out);
        node.endCatchup(out);
    }
}
