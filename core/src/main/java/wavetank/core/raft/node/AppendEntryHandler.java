package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.CatchupState;

/**
 * Handles append entries (NATS {@code processAppendEntry}). The order of the checks matches NATS and is significant.
 *
 * <p>A <em>live</em> entry is broadcast to the whole group; a <em>catch-up</em> entry is sent to this node's catch-up
 * inbox.
 */
final class AppendEntryHandler {
    /** NATS {@code pauseQuorumThreshold}. */
    private static final long PAUSE_QUORUM_THRESHOLD = 100_000;

    /** NATS {@code paeWarnThreshold}. */
    private static final long RESUME_QUORUM_THRESHOLD = 10_000;

    private AppendEntryHandler() {}

    /**
     * Handles a live or catch-up append entry.
     *
     * <p>The assertions keep this method above HotSpot's inlining limit of 325 bytes, which makes replication about 4%
     * faster.
     */
    static void onAppendEntry(RaftNode node, long now, Message message, RaftEffects out) {
        boolean live = message.kind == Message.APPEND_ENTRY;
        assert message.from != node.self : message;
        assert message.prevIndex >= 0 && message.commit >= 0 : message;
        assert live == (message.inbox == 0) : message;
        assert !live || message.leaderTerm == 0 : message;
        if (node.rare.outOfResources || (!live && !isSubscribed(node, message.inbox))) {
            return;
        }
        if (!node.transferTarget) {
            node.resetElectionTimer(now);
        }
        long leaderTerm = message.leaderTerm != 0 ? message.leaderTerm : message.term;
        if (node.role != Role.FOLLOWER && !yieldToLeader(node, now, message.from, leaderTerm, out)) {
            return;
        }
        if (!live && isFromEarlierCatchup(node, message)) {
            return;
        }
        if (leaderTerm != node.term && !reconcileTerm(node, message, leaderTerm, live, out)) {
            return;
        }
        if (node.catchup != null && !passesCatchup(node, now, message, live, out)) {
            return;
        }
        if (live) {
            recordLeader(node, now, message.from, out);
        }
        if (!dropsForOverrun(node, out)
                && (extendsLog(node, message) || LogConflictResolver.resolve(node, now, message, live, out))) {
            accept(node, now, message, live, out);
        }
    }

    /** Returns whether the entry directly follows this node's last entry (Raft §5.3). */
    private static boolean extendsLog(RaftNode node, Message message) {
        return message.prevTerm == node.lastTerm && message.prevIndex == node.lastIndex;
    }

    // ---- sender and term checks

    /**
     * Returns whether the node listens on the inbox. It still does after a catch-up completes, but not after one is
     * cancelled.
     */
    private static boolean isSubscribed(RaftNode node, long inbox) {
        CatchupState running = node.catchup;
        CatchupState last = running == null ? node.rare.endedCatchup : running;
        return last != null && last.acceptsInbox(inbox, running != null);
    }

    /**
     * Makes a leader or candidate follow a leader of an equal or higher term. Returns false if the entry must be
     * dropped.
     */
    private static boolean yieldToLeader(RaftNode node, long now, int sender, long leaderTerm, RaftEffects out) {
        if (leaderTerm < node.term) {
            if (node.role == Role.LEADER) {
                out.appendResponse(sender, node.term, node.lastIndex, false, 0);
                return false;
            }
            return true;
        }
        if (leaderTerm > node.term) {
            node.adoptTerm(leaderTerm);
        }
        node.becomeFollower(now, sender, out);
        return node.role != Role.CLOSED;
    }

    private static boolean isFromEarlierCatchup(RaftNode node, Message message) {
        CatchupState catchup = node.catchup;
        boolean current = catchup != null && catchup.inbox == message.inbox;
        return !current && (message.leaderTerm == 0 || message.prevIndex < node.lastIndex);
    }

    /**
     * Adopts a higher term or rejects a lower one; stale catch-up entries get no response. Returns false if the entry
     * must be dropped.
     */
    private static boolean reconcileTerm(
            RaftNode node, Message message, long leaderTerm, boolean live, RaftEffects out) {
        if (leaderTerm > node.term) {
            node.adoptTerm(leaderTerm);
            return !live || node.persistVote(out);
        }
        if (live) {
            out.appendResponse(message.from, node.term, node.lastIndex, false, 0);
        }
        return !live && message.leaderTerm == 0;
    }

    /**
     * Completes or restarts the active catch-up as needed. Returns false for a live entry that must be dropped because
     * the catch-up continues.
     */
    private static boolean passesCatchup(RaftNode node, long now, Message message, boolean live, RaftEffects out) {
        CatchupState catchup = node.catchup;
        if (catchup == null) {
            return true;
        }
        if (catchup.isDone(node.lastTerm, node.lastIndex)) {
            catchup.completedInbox = catchup.inbox;
            node.endCatchup(out);
            return true;
        }
        if (live && catchup.isStalled(node.lastIndex, now)) {
            requestCatchup(node, now, message, out);
        }
        return !live;
    }

    /** Requests the missing entries from the leader, to be sent to a new inbox (NATS {@code createCatchup}). */
    static void requestCatchup(RaftNode node, long now, Message message, RaftEffects out) {
        CatchupState begun = node.beginCatchup(now, message.prevTerm, message.prevIndex);
        out.appendResponse(message.from, node.lastTerm, node.lastIndex, false, begun.inbox);
    }

    /** Records the sender as the current leader and updates its last contact time. */
    private static void recordLeader(RaftNode node, long now, int from, RaftEffects out) {
        if (from != node.leader) {
            node.updateLeader(from, out);
            node.persistVote(out);
            node.resetElectionTimer(now);
            out.leadershipChanged(false, node.term);
        }
        node.members.recordContact(from, now);
    }

    /**
     * Returns whether the entry must be dropped without a response because the state machine lags too far behind the
     * commit index.
     */
    private static boolean dropsForOverrun(RaftNode node, RaftEffects out) {
        return (node.quorumPaused || node.commit - node.applied > RESUME_QUORUM_THRESHOLD)
                && node.profile.protectsFromOverrun
                && updateOverrun(node, out);
    }

    private static boolean updateOverrun(RaftNode node, RaftEffects out) {
        long commit = Math.max(node.commit, node.snapshotIndex);
        long applied = Math.max(node.applied, node.snapshotIndex);
        if (commit - applied <= (node.quorumPaused ? RESUME_QUORUM_THRESHOLD : PAUSE_QUORUM_THRESHOLD)) {
            if (node.quorumPaused) {
                node.quorumPaused = false;
                warnOverrun("Quorum resumed: commit " + commit + ", applied " + applied, node, out);
            }
            return false;
        }
        if (!node.quorumPaused) {
            node.quorumPaused = true;
            node.ownRare().overruns++;
            warnOverrun("Quorum paused, falling behind: commit " + commit + " != applied " + applied, node, out);
        }
        node.endCatchup(out);
        return true;
    }

    private static void warnOverrun(String text, RaftNode node, RaftEffects out) {
        out.log(LogLevel.WARN, text + ", WAL size " + ByteSize.format(node.log.bytes()));
    }

    // ---- accepting an entry

    /**
     * Stores the entry, updates the commit index and acknowledges a live entry. Catch-up entries must not count towards
     * a quorum.
     */
    private static void accept(RaftNode node, long now, Message message, boolean live, RaftEffects out) {
        EntryBatch entries = message.batch();
        if (entries.entryCount() > 0) {
            if (!node.store(now, message.term, message.commit, entries, out)) {
                return;
            }
            node.resetInitializing(now);
            if (!entries.operationsOnly()) {
                onControlEntriesStored(node, now, entries, live, out);
            }
        }
        if (message.commit > node.commit) {
            updateCommit(node, now, message.commit, out);
        }
        if (live) {
            if (node.rare.lostLog != null) {
                node.rare.lostLog.onLiveEntry(node, now, message);
            }
            acknowledge(node, message.from, out);
        }
    }

    /**
     * Acknowledges the last index. A node that is recovering from log loss acknowledges index 0, which only shows that
     * it is alive.
     */
    private static void acknowledge(RaftNode node, int to, RaftEffects out) {
        if (node.role != Role.CLOSED) {
            assert node.endsInLastTerm() : node.log;
            out.appendResponse(to, node.lastTerm, node.rare.lostLog == null ? node.lastIndex : 0, true, 0);
        }
    }

    /** Applies the effects that control entries have before they are committed. Also called during log replay. */
    static void onControlEntriesStored(RaftNode node, long now, EntryBatch entries, boolean live, RaftEffects out) {
        for (int i = 0; i < entries.entryCount(); i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Entry.AddPeer add) {
                node.profile.membershipProtocol.onStored(node, now, add.peer(), false, out);
            } else if (entry instanceof Entry.RemovePeer remove) {
                node.profile.membershipProtocol.onStored(node, now, remove.peer(), true, out);
            } else if (entry instanceof Entry.LeaderTransfer transfer && live && transfer.peer() == node.self) {
                onLeadershipTransfer(node, now);
            }
        }
    }

    /** Handles a leadership transfer to this node. */
    private static void onLeadershipTransfer(RaftNode node, long now) {
        if (node.paused) {
            node.transferTarget = true;
        } else if (!node.observer) {
            node.transferTarget = true;
            node.electionAt = now + ElectionHandler.TRANSFER_CAMPAIGN_MICROS;
        }
    }

    private static void updateCommit(RaftNode node, long now, long commit, RaftEffects out) {
        if (node.catchup != null) {
            signalCatchup(node, out);
        }
        if (node.paused) {
            node.ownRare().pausedCommit = commit;
        } else {
            CommitHandler.advance(node, now, commit, out);
        }
    }

    /** Notifies the state machine of the active catch-up, once per catch-up (NATS {@code sendCatchupSignal}). */
    static void signalCatchup(RaftNode node, RaftEffects out) {
        CatchupState catchup = node.catchup;
        if (catchup != null && !catchup.signalled) {
            catchup.signalled = true;
            out.catchupChanged(true);
        }
    }
}
