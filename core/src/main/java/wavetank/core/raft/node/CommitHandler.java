package wavetank.core.raft.node;

import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/** Advances the commit index and tracks the progress of the state machine. */
final class CommitHandler {
    /**
     * Commit outcomes: all entries committed; stopped at a missing or unreadable entry; stopped at the leader's own
     * removal.
     */
    static final int DONE = 0;

    static final int STOPPED = 1;
    static final int REMOVED = 2;

    private CommitHandler() {}

    /** Commits up to {@code to} and notifies the host if the commit index advanced. */
    static int advance(RaftNode node, long now, long to, RaftEffects out) {
        long previousCommit = node.commit;
        int outcome = commitTo(node, now, to, out);
        if (node.commit > previousCommit) {
            out.committed(node.commit);
        }
        return outcome;
    }

    static int commitTo(RaftNode node, long now, long to, RaftEffects out) {
        for (long index = node.commit + 1; index <= to; index++) {
            int outcome = commit(node, now, index, out);
            if (outcome != DONE) {
                return outcome;
            }
        }
        return DONE;
    }

    /** Commits one index (NATS {@code applyCommit}). Skips indexes that the node's snapshot already covers. */
    private static int commit(RaftNode node, long now, long index, RaftEffects out) {
        if (node.role == Role.LEADER) {
            node.leaderState.acks.drop(index);
        }
        if (index <= node.snapshotIndex) {
            return DONE;
        }
        if (!node.log.contains(index)) {
            if (index < node.log.first()) {
                LogTruncator.resetUnreadable(node, now, index, out);
            }
            return STOPPED;
        }
        node.commit = index;
        EntryBatch entries = node.log.entriesAt(index);
        return entries.operationsOnly() ? DONE : commitControlEntries(node, now, index, entries, out);
    }

    /** Acts on committed membership and snapshot entries. */
    private static int commitControlEntries(RaftNode node, long now, long index, EntryBatch entries, RaftEffects out) {
        for (int i = 0; i < entries.entryCount(); i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Entry.PeerState state) {
                if (node.role != Role.LEADER) {
                    node.profile.membershipProtocol.onCommitted(node, now, index, state, out);
                }
            } else if (entry instanceof Entry.AddPeer add) {
                node.profile.membershipProtocol.onCommitted(node, now, index, add.peer(), false, out);
            } else if (entry instanceof Entry.RemovePeer remove) {
                node.profile.membershipProtocol.onCommitted(node, now, index, remove.peer(), true, out);
                boolean leaderRemoved = remove.peer() == node.self && node.role == Role.LEADER;
                if (leaderRemoved && node.profile.membershipProtocol.onLeaderRemoved(node, now, out)) {
                    return REMOVED;
                }
            } else if (entry instanceof Entry.Snapshot && entries.entryCount() == 1) {
                SnapshotHandler.scheduleInstall(node, index);
            }
        }
        return DONE;
    }

    // ---- state machine progress

    /** Records the state machine's progress (NATS {@code Processed}). */
    static void onProcessed(RaftNode node, long now, long index, long appliedIndex, RaftEffects out) {
        if (index > node.commit) {
            return;
        }
        node.processed = Math.max(node.processed, index);
        long applied = Math.min(appliedIndex, index);
        if (applied > node.applied) {
            node.applied = applied;
            node.appliedAt = now;
        }
        if (node.rare.installAt != 0 && node.processed >= node.rare.installAt) {
            SnapshotHandler.installScheduled(node, out);
        }
        if (node.leaderState.announceIndex != 0 && node.processed >= node.leaderState.announceIndex) {
            LeaderHandler.announce(node, now, out);
        }
    }

    /** Stops committing until {@link #resume} (NATS {@code PauseApply}). */
    static void pause(RaftNode node, long now, RaftEffects out) {
        if (node.role == Role.CLOSED) {
            return;
        }
        if (node.role != Role.FOLLOWER) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
        node.paused = true;
        node.ownRare().pausedCommit = Math.max(node.rare.pausedCommit, node.commit);
        node.electionAt = now + ElectionHandler.OBSERVER_MICROS;
    }

    /** Commits what was deferred while paused (NATS {@code ResumeApply}). */
    static void resume(RaftNode node, long now, RaftEffects out) {
        if (!node.paused || node.role == Role.CLOSED) {
            return;
        }
        node.resetElectionTimer(now);
        if (node.rare.pausedCommit > node.commit) {
            advance(node, now, node.rare.pausedCommit, out);
        }
        node.paused = false;
        node.ownRare().pausedCommit = 0;
        if (node.transferTarget) {
            node.electionAt = now + ElectionHandler.TRANSFER_CAMPAIGN_MICROS;
        }
    }
}
