package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;

/** Restores a starting node from its persisted state (NATS {@code initRaftNode}). */
final class NodeRecovery {
    private NodeRecovery() {}

    static void start(RaftState node, long now, RaftEffects out) {
        RaftStorage storage = node.storage;
        assert !storage.needsBootstrap() : "storage has no peer set";
        boolean isNew = node.isInitializing();
        storage.load(node.profile().discardsCorruptReplicas());
        // A stored vote for an unknown peer is restored as a vote for this node, so that it cannot vote for anyone else
        // in this term.
        node.restoreTermAndVote(now, storage.term(), storage.hasVotedForUnknownPeer() ? node.self() : storage.vote());
        storage.openLog();
        if (storage.isSnapshotCorrupt() && !handleCorruptSnapshot(node, out)) {
            return;
        }
        RaftSnapshot snapshot = storage.snapshot();
        if (snapshot == null) {
            node.members.replace(storage.peers(), storage.clusterSize());
        } else {
            recoverSnapshot(node, now, snapshot, out);
        }
        replay(node, now, out);
        node.electionTimer.reset(now);
        node.finishReplay();
        detectLogLoss(node, now, isNew);
        notifyStateMachine(node, out);
    }

    /**
     * Handles a corrupt snapshot according to the profile (NATS {@code loadLastSnapshot}). Returns false if the node
     * must not start.
     */
    private static boolean handleCorruptSnapshot(RaftState node, RaftEffects out) {
        out.log(LogLevel.WARN, "Snapshot corrupt, checksums did not match");
        switch (node.profile().corruptSnapshotPolicy()) {
            case REFUSE_TO_START -> {
                node.close(TransitionReason.SNAPSHOT_CORRUPT);
                out.closed();
                return false;
            }
            case IGNORE_SNAPSHOT -> recoverFromLogOnly(node);
            case DISCARD_REPLICA -> node.storage.discardCorruptLogAndSnapshot();
        }
        node.storage.loseSnapshot();
        return true;
    }

    /**
     * Starts from the first log entry and ignores the missing prefix (NATS v2.12.1 {@code initRaftNode}). The prefix is
     * treated as applied although the state machine never receives it.
     */
    private static void recoverFromLogOnly(RaftState node) {
        if (!node.log.isEmpty()) {
            long first = node.log.first();
            node.setLastEntry(node.log.prevTermAt(first), first - 1);
            node.progress.skipTo(Math.min(first - 1, node.log.commitAt(first)), 0);
        }
    }

    /**
     * Restores the snapshot's position and peer set (NATS {@code setupLastSnapshot}). The snapshot counts as committed
     * but not yet applied.
     */
    private static void recoverSnapshot(RaftState node, long now, RaftSnapshot snapshot, RaftEffects out) {
        node.setLastEntry(snapshot.term(), snapshot.index());
        node.progress.setCommit(snapshot.index());
        node.progress.setSnapshotIndex(snapshot.index());
        PeerSetUpdater.replace(node, now, snapshot.peers(), snapshot.clusterSize(), out);
        node.log.compactTo(snapshot.index());
    }

    /** Replays the readable entries after the snapshot and commits up to the commit index stored with them. */
    private static void replay(RaftState node, long now, RaftEffects out) {
        RaftLog log = node.log;
        if (!log.isEmpty() && log.first() != node.lastIndex() + 1) {
            out.log(LogLevel.WARN, "Misaligned WAL, will truncate");
            node.storage.truncateLog(node.lastIndex());
        }
        long firstUnreadableIndex = node.storage.firstUnreadableIndex();
        if (firstUnreadableIndex != 0) {
            out.log(LogLevel.WARN, "Could not load " + firstUnreadableIndex + " from WAL");
            node.storage.truncateLog(Math.max(node.lastIndex(), firstUnreadableIndex - 1));
        }
        for (long index = log.first(); log.contains(index); index++) {
            node.setLastEntry(log.termAt(index), index);
            EntryBatch entries = log.entriesAt(index);
            if (!entries.operationsOnly()) {
                AppendEntryHandler.onControlEntriesStored(node, now, entries, false, out);
            }
            CommitHandler.commitTo(node, now, log.commitAt(index), out);
        }
    }

    /**
     * Starts log loss recovery if the log was discarded, or if it is empty although the node was not one of the group's
     * original members. Only profiles that guard against log loss do this.
     */
    private static void detectLogLoss(RaftState node, long now, boolean isNew) {
        RaftStorage storage = node.storage;
        if (isNew && !node.isScalingUp()) {
            storage.markFoundingMember();
        }
        boolean lost = storage.isLogLost() || (!storage.isFoundingMember() && node.lastIndex() == 0);
        if (lost && node.profile().guardsAgainstLogLoss()) {
            node.startLogLossRecovery(now);
        }
    }

    private static void notifyStateMachine(RaftState node, RaftEffects out) {
        if (node.snapshotIndex() > 0) {
            out.snapshotReceived(node.snapshotIndex());
        }
        if (node.commit() > node.snapshotIndex()) {
            out.committed(node.commit());
        }
    }
}
