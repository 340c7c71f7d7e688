package wavetank.core.raft.node;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.CatchupState;

/**
 * What a node does with an append entry (NATS {@code processAppendEntry}); the order of its rules matters. A live entry came to the whole
 * group, any other to this node's catch-up inbox.
 */
final class AppendEntryHandler {
    /** NATS {@code pauseQuorumThreshold}. */
    private static final long PAUSE_QUORUM_THRESHOLD = 100_000;

    /** NATS {@code paeWarnThreshold}. */
    private static final long RESUME_QUORUM_THRESHOLD = 10_000;

    private AppendEntryHandler() {}

    /** Its assertions take it over the 325 bytes up to which HotSpot inlines; compiled by itself, it makes an entry some 4 % cheaper. */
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

    /** Raft §5.3: the entry goes on from the last one here. */
    private static boolean extendsLog(RaftNode node, Message message) {
        return message.prevTerm == node.lastTerm && message.prevIndex == node.lastIndex;
    }

    // ---- who may speak

    /** What is under way to an inbox that has done its work still arrives; to one that was given up it does not. */
    private static boolean isSubscribed(RaftNode node, long inbox) {
        CatchupState running = node.catchup;
        CatchupState last = running == null ? node.rare.endedCatchup : running;
        return last != null && last.acceptsInbox(inbox, running != null);
    }

    /** An equal or higher term ends leadership and candidacy; false when this node goes on to lead. */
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

    /** Adopts a higher term; refuses a lower one, in silence if it came by catch-up. False when there is nothing more to do. */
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

    /** While catching up, live entries only tell whether it is done or has to be asked for again. */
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

    /** NATS {@code createCatchup}: what this node lacks is to come to a fresh inbox. */
    static void requestCatchup(RaftNode node, long now, Message message, RaftEffects out) {
        CatchupState begun = node.beginCatchup(now, message.prevTerm, message.prevIndex);
        out.appendResponse(message.from, node.lastTerm, node.lastIndex, false, begun.inbox);
    }

    /** Learns who leads, and that it lives. */
    private static void recordLeader(RaftNode node, long now, int from, RaftEffects out) {
        if (from != node.leader) {
            node.updateLeader(from, out);
            node.persistVote(out);
            node.resetElectionTimer(now);
            out.leadershipChanged(false, node.term);
        }
        node.members.recordContact(from, now);
    }

    /** Applying lags too far behind commits: entries are dropped, unanswered, until it has caught up. */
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

    // ---- the entry fits

    /** Stores it, learns the commit, and acknowledges it if it is live: what comes by catch-up must not count. */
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

    /** Who has lost its log acknowledges no entry before it is whole again, but shows that it is there. */
    private static void acknowledge(RaftNode node, int to, RaftEffects out) {
        if (node.role != Role.CLOSED) {
            assert node.endsInLastTerm() : node.log;
            out.appendResponse(to, node.lastTerm, node.rare.lostLog == null ? node.lastIndex : 0, true, 0);
        }
    }

    /** What an entry does before it is committed. Replays go through here too. */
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

    /** The leader has handed over to this node. */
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

    /** NATS {@code sendCatchupSignal}: once in a catch-up. */
    static void signalCatchup(RaftNode node, RaftEffects out) {
        CatchupState catchup = node.catchup;
        if (catchup != null && !catchup.signalled) {
            catchup.signalled = true;
            out.catchupChanged(true);
        }
    }
}
