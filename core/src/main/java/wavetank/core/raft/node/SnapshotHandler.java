package wavetank.core.raft.node;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.log.StateSnapshot;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.WriteKind;

/** Takes and installs state machine snapshots. A snapshot replaces the log up to its index. */
final class SnapshotHandler {
    private SnapshotHandler() {}

    /** Returns whether there is no snapshot although more than one entry is applied (NATS {@code NeedSnapshot}). */
    static boolean isNeeded(@Nullable RaftSnapshot latest, long applied) {
        return latest == null && applied > 1;
    }

    /**
     * Takes a snapshot at the applied index (NATS {@code CreateSnapshotCheckpoint}). Unlike in NATS, the write takes no
     * time.
     */
    static SnapshotResult take(RaftState node, StateSnapshot state, boolean forced, RaftEffects out) {
        if (node.role() == Role.CLOSED) {
            return SnapshotResult.CLOSED;
        }
        if (!forced && node.leaderState.hasCatchups()) {
            return SnapshotResult.CATCHUPS_RUNNING;
        }
        long index = node.applied();
        if (index == 0 || !node.log.contains(index)) {
            return SnapshotResult.NOTHING_APPLIED;
        }
        if (node.storage.nextWriteFails(WriteKind.SNAPSHOT)) {
            return SnapshotResult.NOT_WRITTEN;
        }
        install(node, committedSnapshot(node, index, node.termAt(index), state), out);
        return SnapshotResult.DONE;
    }

    /** Creates a snapshot with the committed membership, excluding a pending change. */
    private static RaftSnapshot committedSnapshot(RaftState node, long index, long term, StateSnapshot state) {
        return new RaftSnapshot(
                index, term, node.members.committedPeers(index), node.members.committedClusterSize(index), state);
    }

    /** Persists the snapshot and compacts the log (NATS {@code installSnapshot}). */
    private static void install(RaftState node, RaftSnapshot snapshot, RaftEffects out) {
        out.beforeWrite(WriteKind.SNAPSHOT);
        node.storage.writeSnapshot(snapshot);
        out.persistedSnapshot(snapshot.index());
        node.log.compactTo(snapshot.index());
        node.progress.setSnapshotIndex(snapshot.index());
    }

    // ---- snapshots received as log entries

    /**
     * Schedules the installation of a committed snapshot entry on a node that has no snapshot (NATS
     * {@code applyCommit}). Installation waits until the entry is processed, so that earlier entries stay readable.
     */
    static void scheduleInstall(RaftState node, long entryIndex) {
        if (node.storage.snapshot() == null && node.log.commitAt(entryIndex) > 0) {
            node.progress.setPendingSnapshotEntryIndex(entryIndex);
        }
    }

    /** Installs a processed snapshot entry, which describes the state at the commit index that was sent with it. */
    static void installFromEntry(RaftState node, long entryIndex, RaftEffects out) {
        node.progress.setPendingSnapshotEntryIndex(0);
        RaftLog log = node.log;
        if (node.storage.snapshot() != null
                || !log.contains(entryIndex)
                || node.storage.nextWriteFails(WriteKind.SNAPSHOT)) {
            return;
        }
        if (log.entriesAt(entryIndex).entry(0) instanceof Entry.Snapshot received) {
            install(
                    node,
                    committedSnapshot(node, log.commitAt(entryIndex), log.prevTermAt(entryIndex), received.state()),
                    out);
        }
    }

    // ---- snapshots received in a catch-up

    static boolean isSnapshotAndPeers(EntryBatch entries) {
        return entries.entryCount() == 2
                && entries.entry(0) instanceof Entry.Snapshot
                && entries.entry(1) instanceof Entry.PeerState;
    }

    /**
     * Installs a snapshot from the leader, which replaces all local state up to the message's {@code prevIndex} (NATS
     * {@code processAppendEntry}).
     */
    static void installFromLeader(RaftState node, long now, Message message, RaftEffects out) {
        Entry.Snapshot received = (Entry.Snapshot) message.batch().entry(0);
        Entry.PeerState peerState = (Entry.PeerState) message.batch().entry(1);
        PeerSetUpdater.replace(node, now, peerState.peers(), peerState.clusterSize(), out);
        if (node.profile().changesPeersOnlyThroughLog()) {
            node.members.endChange(); // the entry of a pending change is discarded with the log
        }
        if (!node.tryWrite(WriteKind.SNAPSHOT, out)) {
            return;
        }
        boolean hadSnapshot = node.storage.snapshot() != null;
        long index = message.prevIndex;
        install(
                node,
                new RaftSnapshot(index, message.prevTerm, node.peers(), node.clusterSize(), received.state()),
                out);
        node.setLastEntry(message.prevTerm, index);
        node.progress.setCommit(index);
        node.progress.setPendingSnapshotEntryIndex(0);
        node.endInitialization(now);
        // As in NATS, the state machine is notified of the catch-up before it receives the snapshot if this is the
        // node's first snapshot, and afterwards otherwise.
        if (hadSnapshot) {
            out.snapshotReceived(index);
            node.signalCatchup(out);
        } else {
            node.signalCatchup(out);
            out.snapshotReceived(index);
        }
    }
}
