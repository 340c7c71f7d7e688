package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.ElectionTimer;
import wavetank.core.raft.storage.RaftSnapshot;

/** Advances the commit index and tracks the progress of the state machine. */
final class CommitHandler {
    /** The result of committing a range of entries. */
    enum Outcome {
        COMMITTED,

        /** Committing stopped at an entry that is not in the log. */
        ENTRY_MISSING,

        /** Committing stopped at the leader's own removal, and the leader must leave the group. */
        LEADER_REMOVED
    }

    private CommitHandler() {}

    /** Commits up to {@code to} and notifies the host if the commit index advanced. */
    static Outcome advance(RaftState node, long now, long to, RaftEffects out) {
        long previousCommit = node.commit();
        Outcome outcome = commitTo(node, now, to, out);
        if (node.commit() > previousCommit) {
            out.committed(node.commit());
        }
        return outcome;
    }

    /** Commits up to {@code to} without notifying the host. */
    static Outcome commitTo(RaftState node, long now, long to, RaftEffects out) {
        for (long index = node.commit() + 1; index <= to; index++) {
            Outcome outcome = commit(node, now, index, out);
            if (outcome != Outcome.COMMITTED) {
                return outcome;
            }
        }
        return Outcome.COMMITTED;
    }

    /** Commits one index (NATS {@code applyCommit}). Skips indexes that the node's snapshot already covers. */
    private static Outcome commit(RaftState node, long now, long index, RaftEffects out) {
        if (node.role() == Role.LEADER) {
            node.leaderState.acks().drop(index);
        }
        if (index <= node.snapshotIndex()) {
            return Outcome.COMMITTED;
        }
        if (!node.log.contains(index)) {
            if (index < node.log.first()) {
                LogTruncator.resetUnreadable(node, now, index, out);
            }
            return Outcome.ENTRY_MISSING;
        }
        node.progress.setCommit(index);
        EntryBatch entries = node.log.entriesAt(index);
        return entries.operationsOnly() ? Outcome.COMMITTED : commitControlEntries(node, now, index, entries, out);
    }

    /** Acts on committed membership and snapshot entries. */
    private static Outcome commitControlEntries(
            RaftState node, long now, long index, EntryBatch entries, RaftEffects out) {
        for (int i = 0; i < entries.entryCount(); i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Entry.PeerState state) {
                if (node.role() != Role.LEADER) {
                    node.protocol.onPeerStateCommitted(node, now, index, state, out);
                }
            } else if (entry instanceof Entry.AddPeer add) {
                node.protocol.onCommitted(node, now, index, add.peer(), false, out);
            } else if (entry instanceof Entry.RemovePeer remove) {
                node.protocol.onCommitted(node, now, index, remove.peer(), true, out);
                boolean leaderRemoved = remove.peer() == node.self() && node.role() == Role.LEADER;
                if (leaderRemoved && node.protocol.onLeaderRemoved(node, now, out)) {
                    return Outcome.LEADER_REMOVED;
                }
            } else if (entry instanceof Entry.Snapshot && entries.entryCount() == 1) {
                SnapshotHandler.scheduleInstall(node, index);
            }
        }
        return Outcome.COMMITTED;
    }

    // ---- state machine progress

    /** Records the state machine's progress (NATS {@code Processed}). */
    static void onProcessed(RaftState node, long now, long index, long appliedIndex, RaftEffects out) {
        if (index > node.commit()) {
            return;
        }
        node.progress.recordProcessed(now, index, appliedIndex);
        long snapshotEntry = node.progress.pendingSnapshotEntryIndex();
        if (snapshotEntry != 0 && node.processed() >= snapshotEntry) {
            SnapshotHandler.installFromEntry(node, snapshotEntry, out);
        }
        if (node.leaderState.isReadyToAnnounce(node.processed())) {
            node.announceLeadership(now, out);
        }
    }

    /** Stops committing until {@link #resume} (NATS {@code PauseApply}). */
    static void pause(RaftState node, long now, RaftEffects out) {
        if (node.role() == Role.CLOSED) {
            return;
        }
        if (node.role() != Role.FOLLOWER) {
            node.becomeFollower(now, NO_PEER, TransitionReason.APPLY_PAUSED, out);
        }
        node.progress.pause();
        node.electionTimer.fireAt(now + ElectionTimer.OBSERVER_DELAY);
    }

    /**
     * Resumes committing and advances to the highest commit index received during the pause (NATS {@code ResumeApply}).
     */
    static void resume(RaftState node, long now, RaftEffects out) {
        if (!node.isPaused() || node.role() == Role.CLOSED) {
            return;
        }
        node.electionTimer.reset(now);
        advance(node, now, node.highestKnownCommit(), out);
        node.progress.resume();
        if (node.isTransferTarget()) {
            node.electionTimer.fireAt(now + ElectionTimer.TRANSFER_DELAY);
        }
    }

    /**
     * Pauses applying and resets the commit index to the node's snapshot, which the state machine then restores (NATS
     * {@code DrainAndReplaySnapshot}). Returns false if there is no readable snapshot or the node is closed.
     */
    static boolean rewindToSnapshot(RaftState node, long now, RaftEffects out) {
        RaftSnapshot snapshot = node.storage.readableSnapshot();
        if (snapshot == null || node.role() == Role.CLOSED) {
            return false;
        }
        out.log(LogLevel.WARN, "Draining and replaying snapshot");
        pause(node, now, out);
        node.endCatchup(out);
        node.progress.setCommit(snapshot.index());
        out.snapshotReceived(snapshot.index());
        return true;
    }
}
