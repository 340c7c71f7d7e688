package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.LogLossRecovery;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.TermVoteFile;

/** Restores a starting node from its persisted state (NATS {@code initRaftNode}). */
final class NodeRecovery {
    private NodeRecovery() {}

    static void start(RaftNode node, long now, RaftEffects out) {
        boolean isNew = node.initializing;
        assert !node.storage.isEmpty() : "storage without a peer set";
        node.storage.load(node.profile.discardsCorruptReplicas());
        node.term = node.storage.term;
        node.vote =
                // like a vote for itself, an unknown vote blocks all other candidates
                node.storage.vote == TermVoteFile.UNKNOWN_PEER ? node.self : node.storage.vote;
        prepareLog(node);
        if (node.storage.snapshotCorrupt && !handleCorruptSnapshot(node, out)) {
            return;
        }
        RaftSnapshot snapshot = node.storage.snapshot;
        if (snapshot == null) {
            node.members.replace(node.storage.peers, node.storage.clusterSize);
        } else {
            recoverSnapshot(node, now, snapshot, out);
        }
        replay(node, now, out);
        node.resetElectionTimer(now);
        node.initializing = isNew && node.lastIndex == 0;
        node.scaleUp &= node.initializing;
        node.observer |= node.scaleUp;
        LogLossRecovery.detect(node, now, isNew);
        notifyStateMachine(node, out);
    }

    /**
     * Handles a corrupt snapshot according to the profile (NATS {@code loadLastSnapshot}). Returns false if the node
     * must not start.
     */
    private static boolean handleCorruptSnapshot(RaftNode node, RaftEffects out) {
        out.log(LogLevel.WARN, "Snapshot corrupt, checksums did not match");
        switch (node.profile.corruptSnapshotPolicy) {
            case REFUSE_TO_START -> {
                node.stop();
                out.closed();
                return false;
            }
            case IGNORE_SNAPSHOT -> recoverFromLogOnly(node);
            case DISCARD_REPLICA -> node.storage.discard();
        }
        node.storage.loseSnapshot();
        return true;
    }

    /**
     * Starts from the first log entry and ignores the missing prefix (NATS v2.12.1 {@code initRaftNode}). The prefix is
     * treated as applied although the state machine never receives it.
     */
    private static void recoverFromLogOnly(RaftNode node) {
        if (!node.log.isEmpty()) {
            node.lastIndex = node.log.first() - 1;
            node.lastTerm = node.log.prevTermAt(node.log.first());
            node.commit = Math.min(node.lastIndex, node.log.commitAt(node.log.first()));
            node.processed = node.commit;
            node.applied = node.commit;
        }
    }

    /** Sets the record overhead for the store type. An in-memory store restarts without log and snapshot. */
    private static void prepareLog(RaftNode node) {
        node.log.setRecordOverhead(
                node.storage.isFile() ? RaftLog.FILE_RECORD_OVERHEAD : RaftLog.MEMORY_RECORD_OVERHEAD);
        if (!node.storage.isFile()) {
            node.storage.loseMemory();
        }
    }

    /**
     * Restores the snapshot's position and peer set (NATS {@code setupLastSnapshot}). The snapshot counts as committed
     * but not yet applied.
     */
    private static void recoverSnapshot(RaftNode node, long now, RaftSnapshot snapshot, RaftEffects out) {
        node.lastIndex = snapshot.index();
        node.lastTerm = snapshot.term();
        node.commit = snapshot.index();
        node.snapshotIndex = snapshot.index();
        MembershipHandler.adoptPeerState(node, now, snapshot.peers(), snapshot.clusterSize(), out);
        node.log.compactTo(snapshot.index());
    }

    /** Replays the entries after the snapshot and commits up to the commit index stored with them. */
    private static void replay(RaftNode node, long now, RaftEffects out) {
        if (!node.log.isEmpty() && node.log.first() != node.lastIndex + 1) {
            out.log(LogLevel.WARN, "Misaligned WAL, will truncate");
            node.storage.truncateLog(node.lastIndex);
        }
        long unreadable = node.storage.firstUnreadable();
        if (unreadable != 0) {
            truncateUnreadable(node, unreadable, out);
        }
        for (long index = node.log.first(); node.log.contains(index); index++) {
            node.lastIndex = index;
            node.lastTerm = node.log.termAt(index);
            EntryBatch entries = node.log.entriesAt(index);
            if (!entries.operationsOnly()) {
                AppendEntryHandler.onControlEntriesStored(node, now, entries, false, out);
            }
            CommitHandler.commitTo(node, now, node.log.commitAt(index), out);
        }
    }

    /** Truncates the log before an unreadable entry (NATS {@code initRaftNode}). */
    private static void truncateUnreadable(RaftNode node, long index, RaftEffects out) {
        out.log(LogLevel.WARN, "Could not load " + index + " from WAL");
        node.storage.truncateLog(Math.max(node.lastIndex, index - 1));
    }

    private static void notifyStateMachine(RaftNode node, RaftEffects out) {
        if (node.snapshotIndex > 0) {
            out.snapshotReceived(node.snapshotIndex);
        }
        if (node.commit > node.snapshotIndex) {
            out.committed(node.commit);
        }
    }
}
