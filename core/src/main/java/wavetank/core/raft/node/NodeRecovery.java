package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.LogLossRecovery;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.TermVoteFile;

/** A node comes up over what lies on disk (NATS {@code initRaftNode}). */
final class NodeRecovery {
    private NodeRecovery() {}

    static void start(RaftNode node, long now, RaftEffects out) {
        boolean isNew = node.initializing;
        assert !node.storage.isEmpty() : "storage without a peer set";
        node.storage.load(node.profile.discardsCorruptReplicas());
        node.term = node.storage.term;
        node.vote = node.storage.vote == TermVoteFile.UNKNOWN_PEER
                ? node.self
                : node.storage.vote; // as with a vote of its own, nobody else gets one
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

    /** NATS {@code loadLastSnapshot}; what follows depends on the version. False when the node is not started. */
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
     * NATS v2.12.1 {@code initRaftNode}: the first entry of the log is believed, whatever may have been before it; what it says is committed is
     * not handed up.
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

    /** A log in memory begins anew, and with it the snapshots. */
    private static void prepareLog(RaftNode node) {
        node.log.setRecordOverhead(
                node.storage.isFile() ? RaftLog.FILE_RECORD_OVERHEAD : RaftLog.MEMORY_RECORD_OVERHEAD);
        if (!node.storage.isFile()) {
            node.storage.loseMemory();
        }
    }

    /** NATS {@code setupLastSnapshot}: it counts as committed, not as applied. */
    private static void recoverSnapshot(RaftNode node, long now, RaftSnapshot snapshot, RaftEffects out) {
        node.lastIndex = snapshot.index();
        node.lastTerm = snapshot.term();
        node.commit = snapshot.index();
        node.snapshotIndex = snapshot.index();
        MembershipHandler.adoptPeerState(node, now, snapshot.peers(), snapshot.clusterSize(), out);
        node.log.compactTo(snapshot.index());
    }

    /** Entries that go on from the snapshot are taken over, and committed as far as they themselves tell. */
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

    /** NATS {@code initRaftNode}: what cannot be read is cut off, and the node goes on with what is before it. */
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
