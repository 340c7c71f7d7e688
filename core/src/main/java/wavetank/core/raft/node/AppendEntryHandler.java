package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.ElectionTimer;

/**
 * Handles incoming AppendEntries messages (NATS {@code processAppendEntry}). The order of the checks matches NATS and
 * is significant.
 *
 * <p>As in NATS, one such message is called an append entry and occupies at most one log index. A <em>live</em> entry
 * is broadcast to the whole group; a <em>catch-up</em> entry is sent only to this node's catch-up inbox.
 */
final class AppendEntryHandler {
    private AppendEntryHandler() {}

    static void onAppendEntry(RaftState node, long now, Message message, RaftEffects out) {
        boolean live = message.kind == Message.APPEND_ENTRY;
        // The assertions also keep this method above HotSpot's inlining limit, which makes replication slightly faster.
        assert message.from != node.self() : message;
        assert message.prevIndex >= 0 && message.commit >= 0 : message;
        assert live == (message.inbox == 0) : message;
        assert !live || message.leaderTerm == 0 : message;
        if (node.isOutOfResources() || (!live && !node.catchup.acceptsInbox(message.inbox))) {
            return;
        }
        if (!node.isTransferTarget()) {
            node.electionTimer.reset(now);
        }
        long leaderTerm = message.leaderTerm != 0 ? message.leaderTerm : message.term;
        if (node.role() != Role.FOLLOWER && !stepDownIfLeaderIsCurrent(node, now, message.from, leaderTerm, out)) {
            return;
        }
        if (!live && isFromEarlierCatchup(node, message)) {
            return;
        }
        if (leaderTerm != node.term() && !reconcileTerm(node, message, leaderTerm, live, out)) {
            return;
        }
        if (node.isCatchingUp() && !updateCatchup(node, now, message, live, out)) {
            return;
        }
        if (live) {
            recordLeader(node, now, message.from, out);
        }
        if (node.profile().protectsFromOverrun() && dropIfOverrun(node, out)) {
            return;
        }
        if (extendsLog(node, message) || LogConflictResolver.resolve(node, now, message, live, out)) {
            accept(node, now, message, live, out);
        }
    }

    /** Returns whether the entry directly follows this node's last entry (Raft §5.3). */
    private static boolean extendsLog(RaftState node, Message message) {
        return message.prevTerm == node.lastTerm() && message.prevIndex == node.lastIndex();
    }

    // ---- sender and term checks

    /**
     * Makes a leader or candidate follow a leader of an equal or higher term. Returns false if the entry must be
     * dropped.
     */
    private static boolean stepDownIfLeaderIsCurrent(
            RaftState node, long now, int sender, long leaderTerm, RaftEffects out) {
        if (leaderTerm < node.term()) {
            if (node.role() == Role.LEADER) {
                rejectStaleTerm(node, sender, out);
                return false;
            }
            return true;
        }
        if (leaderTerm > node.term()) {
            node.adoptTerm(leaderTerm);
        }
        node.becomeFollower(now, sender, TransitionReason.LEADER_DISCOVERED, out);
        return node.role() != Role.CLOSED;
    }

    private static boolean isFromEarlierCatchup(RaftState node, Message message) {
        return !node.catchup.isActiveInbox(message.inbox)
                && (message.leaderTerm == 0 || message.prevIndex < node.lastIndex());
    }

    /**
     * Adopts a higher term or rejects a lower one; stale catch-up entries get no response. Returns false if the entry
     * must be dropped.
     */
    private static boolean reconcileTerm(
            RaftState node, Message message, long leaderTerm, boolean live, RaftEffects out) {
        if (leaderTerm > node.term()) {
            node.adoptTerm(leaderTerm);
            return !live || node.persistVote(out);
        }
        if (live) {
            rejectStaleTerm(node, message.from, out);
        }
        return !live && message.leaderTerm == 0;
    }

    private static void rejectStaleTerm(RaftState node, int sender, RaftEffects out) {
        out.appendResponse(sender, node.term(), node.lastIndex(), false, 0);
    }

    /**
     * Completes or restarts the active catch-up as needed. Returns false for a live entry that must be dropped because
     * the catch-up continues.
     */
    private static boolean updateCatchup(RaftState node, long now, Message message, boolean live, RaftEffects out) {
        if (node.catchup.hasReachedTarget(node.lastTerm(), node.lastIndex())) {
            node.catchup.markCompleted();
            node.endCatchup(out);
            return true;
        }
        if (live && node.catchup.checkStalled(node.lastIndex(), now)) {
            LogConflictResolver.requestCatchup(node, now, message, out);
        }
        return !live;
    }

    /** Records the sender as the current leader and updates its last contact time. */
    private static void recordLeader(RaftState node, long now, int sender, RaftEffects out) {
        if (sender != node.leader()) {
            node.updateLeader(sender, out);
            node.persistVote(out);
            node.electionTimer.reset(now);
            out.leadershipChanged(false, node.term());
        }
        node.members.recordContact(sender, now);
    }

    /**
     * Returns true if the entry must be dropped because the node is overrun, that is, has too many committed but
     * unapplied entries. NATS calls this state "quorum paused", because the follower stops acknowledging entries.
     */
    private static boolean dropIfOverrun(RaftState node, RaftEffects out) {
        boolean overrun = node.overrun.isOverrun(node.progress.effectiveCommit() - node.progress.effectiveApplied());
        if (overrun != node.overrun.isQuorumPaused()) {
            setQuorumPaused(node, overrun, out);
        }
        if (overrun) {
            node.endCatchup(out);
        }
        return overrun;
    }

    private static void setQuorumPaused(RaftState node, boolean paused, RaftEffects out) {
        long commit = node.progress.effectiveCommit();
        long applied = node.progress.effectiveApplied();
        String walSize = ", WAL size " + ByteSize.format(node.logBytes());
        if (paused) {
            node.overrun.pauseQuorum();
            out.log(
                    LogLevel.WARN,
                    "Quorum paused, falling behind: commit " + commit + " != applied " + applied + walSize);
        } else {
            node.overrun.resumeQuorum();
            out.log(LogLevel.WARN, "Quorum resumed: commit " + commit + ", applied " + applied + walSize);
        }
    }

    // ---- accepting an entry

    /**
     * Stores the entry, updates the commit index and acknowledges a live entry. Catch-up entries are not acknowledged,
     * because they must not count towards a quorum.
     */
    private static void accept(RaftState node, long now, Message message, boolean live, RaftEffects out) {
        EntryBatch entries = message.batch();
        if (entries.entryCount() > 0) {
            if (!node.store(now, message.term, message.commit, entries, out)) {
                return;
            }
            node.endInitialization(now);
            if (!entries.operationsOnly()) {
                onControlEntriesStored(node, now, entries, live, out);
            }
        }
        if (message.commit > node.commit()) {
            updateCommit(node, now, message.commit, out);
        }
        if (live) {
            node.advanceLogLossRecovery(now, message.prevIndex);
            acknowledge(node, message.from, out);
        }
    }

    /**
     * Acknowledges the last index. A node that is recovering from log loss acknowledges index 0, which only shows that
     * it is alive.
     */
    private static void acknowledge(RaftState node, int leader, RaftEffects out) {
        if (node.role() != Role.CLOSED) {
            assert node.log.isEmpty() || node.termAt(node.lastIndex()) == node.lastTerm() : node.log;
            out.appendResponse(leader, node.lastTerm(), node.isRecoveringFromLogLoss() ? 0 : node.lastIndex(), true, 0);
        }
    }

    /**
     * Applies the effects that membership changes and leadership transfers have as soon as they are stored, before they
     * are committed. Also called during log replay.
     */
    static void onControlEntriesStored(RaftState node, long now, EntryBatch entries, boolean live, RaftEffects out) {
        for (int i = 0; i < entries.entryCount(); i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Entry.AddPeer add) {
                node.protocol.onStored(node, now, add.peer(), false, out);
            } else if (entry instanceof Entry.RemovePeer remove) {
                node.protocol.onStored(node, now, remove.peer(), true, out);
            } else if (entry instanceof Entry.LeaderTransfer transfer && live && transfer.peer() == node.self()) {
                onLeadershipTransfer(node, now);
            }
        }
    }

    /** Handles a leadership transfer to this node. If applying is paused, the node campaigns when applying resumes. */
    private static void onLeadershipTransfer(RaftState node, long now) {
        if (node.isPaused()) {
            node.markTransferTarget();
        } else if (!node.isObserver()) {
            node.markTransferTarget();
            node.electionTimer.fireAt(now + ElectionTimer.TRANSFER_DELAY);
        }
    }

    private static void updateCommit(RaftState node, long now, long commit, RaftEffects out) {
        node.signalCatchup(out);
        if (node.isPaused()) {
            node.progress.deferCommit(commit);
        } else {
            CommitHandler.advance(node, now, commit, out);
        }
    }
}
