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

/** Snapshots of the layer above, taken here or received; each replaces the log up to its index. */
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

    /** NATS {@code CreateSnapshotCheckpoint} and what follows it, without a pause for the file. */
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

    /** With the membership as it is committed, whatever is in flight. */
    private static RaftSnapshot committedSnapshot(RaftNode node, long index, long term, StateSnapshot state) {
        return new RaftSnapshot(
                index, term, node.members.committedPeers(index), node.members.committedClusterSize(index), state);
    }

    /** NATS {@code installSnapshot}. */
    static void install(RaftNode node, RaftSnapshot snapshot, RaftEffects out) {
        out.beforeWrite(WriteKind.SNAPSHOT);
        node.storage.snapshot = snapshot;
        node.storage.snapshotCorrupt = false;
        out.persistedSnapshot(snapshot.index());
        node.log.compactTo(snapshot.index());
        node.snapshotIndex = snapshot.index();
    }

    // ---- a snapshot that came as a committed entry

    /**
     * NATS {@code applyCommit}: a node without a snapshot makes that one its own. Here once it is applied, so that the entries before it can
     * still be read.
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

    // ---- a snapshot that came by catch-up

    /** NATS {@code processAppendEntry}: it stands for all up to {@code m.prevIndex}, whatever was here. */
    static void receive(RaftNode node, long now, Message message, RaftEffects out) {
        EntryBatch entries = message.batch();
        if (!(entries.entry(0) instanceof Entry.Snapshot received)
                || !(entries.entry(1) instanceof Entry.PeerState state)) {
            throw new AssertionError(entries);
        }
        MembershipHandler.adoptPeerState(node, now, state.peers(), state.clusterSize(), out);
        if (node.profile.changesPeersOnlyThroughLog()) {
            node.members.endChange(); // the entry of one that was in flight is gone with the log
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

    /** A first snapshot is announced as part of the catch-up, a later one comes before it. */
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

    // ---- starting over from the last one

    /** NATS {@code DrainAndReplaySnapshot}. */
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
