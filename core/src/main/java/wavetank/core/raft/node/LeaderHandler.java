package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.LeaderState;
import wavetank.core.raft.state.LogLossRecovery;
import wavetank.core.raft.state.Membership;
import wavetank.core.raft.state.ProposalQueue;

/** Leader behavior: proposals, heartbeats, acknowledgements and stepping down. */
public final class LeaderHandler {
    /** NATS {@code pauseQuorumThreshold}. */
    static final long OVERRUN_ENTRIES = 100_000;

    private LeaderHandler() {}

    // ---- becoming leader

    /**
     * Becomes leader and appends the peer set as the first entry of the term (NATS {@code switchToLeader}). Leadership
     * is announced once the state machine has processed that entry.
     */
    static void becomeLeader(RaftNode node, long now, RaftEffects out) {
        node.transferTarget = false;
        LogLossRecovery.onElected(node);
        node.updateLeader(node.self, out);
        node.role = Role.LEADER;
        node.electionAt = NEVER;
        LeaderState leaderState = node.leaderState;
        leaderState.heartbeatAt = now + node.timings.heartbeat();
        leaderState.quorumCheckAt = now + node.timings.lostQuorumCheck();
        leaderState.announceIndex = node.lastIndex + 1;
        append(node, now, leaderState.peerState(node.members), out);
    }

    /**
     * Announces leadership to the state machine, which has processed the first entry of the term (NATS
     * {@code Processed}).
     */
    static void announce(RaftNode node, long now, RaftEffects out) {
        node.leaderState.announceIndex = 0;
        if (node.role == Role.LEADER) {
            node.announced = true;
            node.leaderState.leaderSince = now;
            out.leadershipChanged(true, node.term);
        }
    }

    // ---- proposals

    static boolean propose(RaftNode node, long now, long term, Entry entry, RaftEffects out) {
        if (!acceptsProposal(node, now, term, out)) {
            return false;
        }
        node.leaderState.proposals.add(entry);
        return true;
    }

    static boolean proposeBatch(RaftNode node, long now, long term, EntryBatch entries, RaftEffects out) {
        if (!acceptsProposal(node, now, term, out)) {
            return false;
        }
        node.flush(now, out);
        append(node, now, entries, out);
        return true;
    }

    /** Returns whether this node is the leader of {@code term} and is not overrun (NATS {@code proposeLocked}). */
    private static boolean acceptsProposal(RaftNode node, long now, long term, RaftEffects out) {
        return node.role == Role.LEADER && term == node.term && !stepDownIfOverrun(node, now, out);
    }

    /** Queues a proposal forwarded by a follower (NATS {@code handleForwardedProposal}). */
    static void onProposal(RaftNode node, long now, Message message, RaftEffects out) {
        if (!node.announced || stepDownIfOverrun(node, now, out)) {
            return;
        }
        EntryBatch entries = message.batch();
        for (int i = 0; i < entries.entryCount(); i++) {
            node.leaderState.proposals.add(entries.entry(i));
        }
    }

    /**
     * Steps down and returns true if the leader is overrun (NATS {@code isLeaderOverrun}). Leadership is not
     * transferred, because the followers are probably overrun too.
     */
    private static boolean stepDownIfOverrun(RaftNode node, long now, RaftEffects out) {
        if (!node.profile.protectsFromOverrun || !isOverrun(node)) {
            return false;
        }
        out.log(
                LogLevel.WARN,
                "Leader falling behind, stepping down: pindex " + node.lastIndex + ", commit " + node.commit
                        + ", applied " + node.applied + ", WAL size " + ByteSize.format(node.log.bytes()));
        node.becomeFollower(now, RaftView.NO_PEER, out);
        node.ownRare().overruns++;
        return true;
    }

    private static boolean isOverrun(RaftNode node) {
        long applied = Math.max(node.applied, node.snapshotIndex);
        long commit = Math.max(node.commit, node.snapshotIndex);
        return node.lastIndex - commit > OVERRUN_ENTRIES || commit - applied > OVERRUN_ENTRIES;
    }

    /** Appends and sends all queued proposals in batches (NATS {@code runAsLeader}). */
    static void flush(RaftNode node, long now, RaftEffects out) {
        assert node.role == Role.LEADER : node.role;
        ProposalQueue proposals = node.leaderState.proposals;
        int from = 0;
        for (EntryBatch next = proposals.nextBatch(from); next != null; next = proposals.nextBatch(from)) {
            from += next.entryCount();
            append(node, now, next, out);
        }
        proposals.clear();
    }

    // ---- sending

    /**
     * Stores the entries and broadcasts them (NATS {@code sendAppendEntryLocked}). Returns false if the write fails.
     */
    public static boolean append(RaftNode node, long now, EntryBatch entries, RaftEffects out) {
        long prevTerm = node.lastTerm;
        long prevIndex = node.lastIndex;
        long commit = node.commit;
        if (!node.store(now, node.term, commit, entries, out)) {
            return false;
        }
        if (node.role == Role.LEADER) {
            node.leaderState.lastAppendAt = now;
        }
        out.appendEntry(node.term, commit, prevTerm, prevIndex, entries);
        commitIfSingleNode(node, now, out);
        return true;
    }

    static void sendHeartbeat(RaftNode node, long now, RaftEffects out) {
        out.appendEntry(node.term, node.commit, node.lastTerm, node.lastIndex, EntryBatch.EMPTY);
        commitIfSingleNode(node, now, out);
    }

    /** Commits immediately in a single-node group. */
    private static void commitIfSingleNode(RaftNode node, long now, RaftEffects out) {
        if (node.members.clusterSize == 1) {
            tryCommit(node, now, node.lastIndex, out);
        }
    }

    // ---- responses

    /** Handles an acknowledgement, a catch-up request or a rejection (NATS {@code processAppendEntryResponse}). */
    static void onAppendResponse(RaftNode node, long now, Message message, RaftEffects out) {
        if (node.role != Role.LEADER) {
            return;
        }
        boolean shouldAdd = MembershipHandler.trackPeer(node, now, message);
        if (message.success) {
            onAcknowledged(node, now, message, out);
        } else if (message.inbox != 0) {
            CatchupHandler.begin(node, now, message, out);
        } else if (message.term > node.term) {
            onHigherTerm(node, now, message.term, out);
        }
        if (shouldAdd) {
            MembershipHandler.proposeAdd(node, now, message.from, out);
        }
    }

    /**
     * Counts an acknowledgement for exactly its index, and only for an entry of the current term (NATS
     * {@code trackResponse}; Raft §5.4.2).
     */
    private static void onAcknowledged(RaftNode node, long now, Message message, RaftEffects out) {
        int peer = message.from;
        if (node.members.contains(peer)) {
            node.members.acknowledge(peer, message.index);
        }
        if (node.leaderState.activeCatchups != null) {
            CatchupHandler.onAcknowledged(node, now, peer, message.index, out);
        }
        if (message.index == 0) {
            LogLossRecovery.onRecoveringPeer(node, now, out);
        }
        if (message.index <= node.commit
                || message.term != node.term
                || !node.profile.membershipProtocol.countsAcksFrom(node, peer)) {
            return;
        }
        node.leaderState.acks.add(message.index, peer, node.commit);
        if (isOnQuorum(node, message.index)) {
            commitAcknowledged(node, now, message.index, out);
        }
    }

    private static void commitAcknowledged(RaftNode node, long now, long index, RaftEffects out) {
        int outcome = CommitHandler.advance(node, now, index, out);
        if (outcome == CommitHandler.REMOVED) {
            leaveGroup(node, now, out);
        } else if (outcome == CommitHandler.DONE && node.role == Role.LEADER && node.leaderState.proposals.isEmpty()) {
            sendHeartbeat(node, now, out);
        }
    }

    /** Commits up to {@code index} if a quorum has stored it (NATS {@code tryCommit}). */
    static void tryCommit(RaftNode node, long now, long index, RaftEffects out) {
        if (isOnQuorum(node, index)) {
            CommitHandler.advance(node, now, index, out);
        }
    }

    /** Returns whether a quorum has acknowledged exactly this index. */
    private static boolean isOnQuorum(RaftNode node, long index) {
        return node.profile.membershipProtocol.countReplicas(node, index) >= node.members.quorum();
    }

    private static void onHigherTerm(RaftNode node, long now, long newTerm, RaftEffects out) {
        node.adoptTerm(newTerm);
        node.persistVote(out);
        out.log(LogLevel.WARN, "Detected another leader with higher term, will stepdown");
        node.becomeFollower(now, RaftView.NO_PEER, out);
    }

    /** Transfers leadership and closes the node after its own removal was committed. */
    private static void leaveGroup(RaftNode node, long now, RaftEffects out) {
        stepDown(node, now, RaftView.NO_PEER, out);
        node.stop();
        out.closed();
    }

    // ---- timers

    static void onTick(RaftNode node, long now, RaftEffects out) {
        if (node.leaderState.activeCatchups != null) {
            CatchupHandler.onTick(node, now, out);
        }
        LeaderState leaderState = node.leaderState;
        if (node.role == Role.LEADER && leaderState.heartbeatAt <= now) {
            leaderState.heartbeatAt = nextTick(leaderState.heartbeatAt, node.timings.heartbeat(), now);
            sendHeartbeatIfIdle(node, now, out);
            MembershipReconciler.onHeartbeat(node, now, out);
        }
        if (node.role == Role.LEADER && leaderState.quorumCheckAt <= now) {
            leaderState.quorumCheckAt = nextTick(leaderState.quorumCheckAt, node.timings.lostQuorumCheck(), now);
            checkQuorum(node, now, out);
        }
    }

    /**
     * Returns the first tick after {@code now} of a periodic timer. The timer keeps its phase and skips missed ticks.
     */
    static long nextTick(long due, long period, long now) {
        return due + ((now - due) / period + 1) * period;
    }

    /**
     * Sends a heartbeat unless an entry was sent within the last interval (NATS {@code notActive}). The comparison is
     * {@code >=} because the NATS ticker starts just after the first entry.
     */
    private static void sendHeartbeatIfIdle(RaftNode node, long now, RaftEffects out) {
        if (now - node.leaderState.lastAppendAt >= node.timings.heartbeat()) {
            sendHeartbeat(node, now, out);
        }
    }

    private static void checkQuorum(RaftNode node, long now, RaftEffects out) {
        if (hasLostQuorum(node, now)) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
    }

    /**
     * Returns whether the node has lost contact with a quorum (NATS {@code lostQuorum}). A cluster that has just grown
     * gets a grace period.
     */
    static boolean hasLostQuorum(RaftNode node, long now) {
        long period = node.timings.lostQuorum();
        long grownAt = node.rare.grownAt;
        boolean inGracePeriod = grownAt != Membership.NO_CONTACT && now - grownAt < period;
        return !inGracePeriod && !node.hasQuorum(now);
    }

    // ---- stepping down

    static boolean stepDown(RaftNode node, long now, int preferred, RaftEffects out) {
        if (node.role != Role.LEADER) {
            return false;
        }
        int target = selectTransferTarget(node, now, preferred);
        if (target != RaftView.NO_PEER) {
            append(node, now, EntryBatch.of(new Entry.LeaderTransfer(target)), out);
        }
        if (node.role == Role.LEADER) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
        return true;
    }

    /**
     * Returns the preferred peer if it is healthy, otherwise a random healthy peer (NATS {@code StepDown}). Log length
     * is not considered.
     */
    private static int selectTransferTarget(RaftNode node, long now, int preferred) {
        long healthy = node.members.contactedWithin(
                node.rare.online & ~Membership.bit(node.self), now, 3 * node.timings.heartbeat());
        if (healthy == 0) {
            return RaftView.NO_PEER;
        }
        if (preferred != RaftView.NO_PEER && (healthy & Membership.bit(preferred)) != 0) {
            return preferred;
        }
        long skip = node.draw(Long.bitCount(healthy), RandomStream.STEP_DOWN_TARGET, now);
        for (long i = 0; i < skip; i++) {
            healthy &= healthy - 1;
        }
        return Long.numberOfTrailingZeros(healthy);
    }
}
