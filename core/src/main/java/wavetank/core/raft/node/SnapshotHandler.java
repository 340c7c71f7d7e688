package wavetank.core.raft.node;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.StateSnapshot;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.WriteKind;

/** Takes and installs state machine snapshots. A snapshot replaces the log up to its index. */
final class SnapshotHandler {
    private SnapshotHandler() {}

    /** NATS {@code NeedSnapshot}. */
    static boolean isNeeded(@Nullable RaftSnapshot last, long applied) {
        return last == null && applied > 1;
    }

    static RaftSnapshot last(RaftNode node) {
        RaftSnapshot snapshot = node.storage.snapshot;
        if (snapshot == null) {
            throw new AssertionError("no snapshot");
        }
        return snapshot;
    }

    /**
     * Takes a snapshot at the applied index (NATS {@code CreateSnapshotCheckpoint}). Unlike in NATS, the write takes no
     * time.
     */
    static SnapshotResult take(RaftNode node, StateSnapshot state, boolean forced, RaftEffects out) {
        if (node.role == Role.CLOSED) {
            return SnapshotResult.CLOSED;
        }
        if (!forced && node.leaderState.activeCatchups != null) {
            return SnapshotResult.CATCHUPS_RUNNING;
        }
        long index = node.applied;
        if (index == 0 || !node.log.contains(index)) {
            return SnapshotResult.NOTHING_APPLIED;
        }
        if (node.storage.nextWriteFails(WriteKind.SNAPSHOT)) {
            return SnapshotResult.NOT_WRITTEN;
        }
        install(node, committedSnapshot(node, index, node.log.termAt(index), state), out);
        return SnapshotResult.DONE;
    }

    /** Creates a snapshot with the committed membership, excluding a pending change. */
    private static RaftSnapshot committedSnapshot(RaftNode node, long index, long term, StateSnapshot state) {
        return new RaftSnapshot(
                index, term, node.members.committedPeers(index), node.members.committedClusterSize(index), state);
    }

    /** Persists the snapshot and compacts the log (NATS {@code installSnapshot}). */
    static void install(RaftNode node, RaftSnapshot snapshot, RaftEffects out) {
        out.beforeWrite(WriteKind.SNAPSHOT);
        node.storage.snapshot = snapshot;
        node.storage.snapshotCorrupt = false;
        out.persistedSnapshot(snapshot.index());
        node.log.compactTo(snapshot.index());
        node.snapshotIndex = snapshot.index();
    }

    // ---- snapshots received as log entries

    /**
     * Schedules the installation of a committed snapshot entry on a node that has no snapshot (NATS
     * {@code applyCommit}). Installation waits until the entry is applied, so that earlier entries stay readable.
     */
    static void scheduleInstall(RaftNode node, long index) {
        if (node.storage.snapshot == null && node.log.commitAt(index) > 0) {
            node.ownRare().installAt = index;
        }
    }

    static void installScheduled(RaftNode node, RaftEffects out) {
        long entryIndex = node.rare.installAt;
        node.ownRare().installAt = 0;
        boolean needed = node.storage.snapshot == null
                && node.log.contains(entryIndex)
                && !node.storage.nextWriteFails(WriteKind.SNAPSHOT);
        if (needed && node.log.entriesAt(entryIndex).entry(0) instanceof Entry.Snapshot received) {
            long index = node.log.commitAt(entryIndex);
            install(node, committedSnapshot(node, index, node.log.prevTermAt(entryIndex), received.state()), out);
        }
    }

    // ---- snapshots received in a catch-up

    /**
     * Installs a snapshot that replaces all local state up to the message's previous index (NATS
     * {@code processAppendEntry}).
     */
    static void receive(RaftNode node, long now, Message message, RaftEffects out) {
        EntryBatch entries = message.batch();
        if (!(entries.entry(0) instanceof Entry.Snapshot received)
                || !(entries.entry(1) instanceof Entry.PeerState state)) {
            throw new AssertionError(entries);
        }
        MembershipHandler.adoptPeerState(node, now, state.peers(), state.clusterSize(), out);
        if (node.profile.changesPeersOnlyThroughLog()) {
            node.members.endChange(); // the entry of a pending change is discarded with the log
        }
        if (!node.writable(WriteKind.SNAPSHOT, out)) {
            return;
        }
        boolean hadSnapshot = node.storage.snapshot != null;
        install(
                node,
                new RaftSnapshot(
                        message.prevIndex,
                        message.prevTerm,
                        node.members.peers,
                        node.members.clusterSize,
                        received.state()),
                out);
        node.lastIndex = message.prevIndex;
        node.lastTerm = message.prevTerm;
        node.commit = message.prevIndex;
        node.ownRare().installAt = 0;
        node.resetInitializing(now);
        notifyStateMachine(node, hadSnapshot, out);
    }

    /**
     * Notifies the state machine. As in NATS, the catch-up signal precedes a first snapshot and follows a replacement.
     */
    private static void notifyStateMachine(RaftNode node, boolean hadSnapshot, RaftEffects out) {
        if (!hadSnapshot) {
            AppendEntryHandler.signalCatchup(node, out);
        }
        out.snapshotReceived(node.commit);
        if (hadSnapshot) {
            AppendEntryHandler.signalCatchup(node, out);
        }
    }

    static boolean isSnapshotAndPeers(EntryBatch entries) {
        return entries.entryCount() == 2
                && entries.entry(0) instanceof Entry.Snapshot
                && entries.entry(1) instanceof Entry.PeerState;
    }

    // ---- replaying the snapshot

    /**
     * Pauses the node and rewinds it to its snapshot (NATS {@code DrainAndReplaySnapshot}). Returns false if there is
     * none.
     */
    static boolean replay(RaftNode node, long now, RaftEffects out) {
        RaftSnapshot snapshot = node.storage.readableSnapshot();
        if (snapshot == null || node.role == Role.CLOSED) {
            return false;
        }
        out.log(LogLevel.WARN, "Draining and replaying snapshot");
        CommitHandler.pause(node, now, out);
        node.endCatchup(out);
        node.commit = snapshot.index();
        out.snapshotReceived(node.commit);
        return true;
    }
}
