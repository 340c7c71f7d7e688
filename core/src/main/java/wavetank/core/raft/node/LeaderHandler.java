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

/** A leader's work: its first entry, proposals, heartbeats, counting acknowledgements, stepping down. */
public final class LeaderHandler {
    /** NATS {@code pauseQuorumThreshold}. */
    static final long OVERRUN_ENTRIES = 100_000;

    private LeaderHandler() {}

    // ---- taking office

    /** NATS {@code switchToLeader}: the peer set is the first entry of its term; until that is processed it leads unannounced. */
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

    /** The layer above has caught up with the first entry of the term (NATS {@code Processed}). */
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

    /** NATS {@code proposeLocked}: only from whoever knows the term, and only while the rest keeps up. */
    private static boolean acceptsProposal(RaftNode node, long now, long term, RaftEffects out) {
        return node.role == Role.LEADER && term == node.term && !stepDownIfOverrun(node, now, out);
    }

    /** A proposal that a follower forwarded (NATS {@code handleForwardedProposal}). */
    static void onProposal(RaftNode node, long now, Message message, RaftEffects out) {
        if (!node.announced || stepDownIfOverrun(node, now, out)) {
            return;
        }
        EntryBatch entries = message.batch();
        for (int i = 0; i < entries.entryCount(); i++) {
            node.leaderState.proposals.add(entries.entry(i));
        }
    }

    /** NATS {@code isLeaderOverrun}: no transfer, the others will be overrun too. */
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

    /** NATS {@code runAsLeader}: one append entry for each full batch, one for the rest. */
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

    /** NATS {@code sendAppendEntryLocked}: stores it here, then sends it; false when it could not be stored. */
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

    /** A cluster of one needs nobody. */
    private static void commitIfSingleNode(RaftNode node, long now, RaftEffects out) {
        if (node.members.clusterSize == 1) {
            tryCommit(node, now, node.lastIndex, out);
        }
    }

    // ---- answers

    /** NATS {@code processAppendEntryResponse}. */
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

    /** NATS {@code trackResponse}: an index of the current term counts, and only that very index; Raft §5.4.2. */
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

    /** NATS {@code tryCommit}, where no acknowledgement is at hand. */
    static void tryCommit(RaftNode node, long now, long index, RaftEffects out) {
        if (isOnQuorum(node, index)) {
            CommitHandler.advance(node, now, index, out);
        }
    }

    /** Whether a quorum holds that very index. */
    private static boolean isOnQuorum(RaftNode node, long index) {
        return node.profile.membershipProtocol.countReplicas(node, index) >= node.members.quorum();
    }

    private static void onHigherTerm(RaftNode node, long now, long newTerm, RaftEffects out) {
        node.adoptTerm(newTerm);
        node.persistVote(out);
        out.log(LogLevel.WARN, "Detected another leader with higher term, will stepdown");
        node.becomeFollower(now, RaftView.NO_PEER, out);
    }

    /** A leader whose own removal is committed hands over and is gone. */
    private static void leaveGroup(RaftNode node, long now, RaftEffects out) {
        stepDown(node, now, RaftView.NO_PEER, out);
        node.stop();
        out.closed();
    }

    // ---- time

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

    /** Ticks keep their phase; those that were missed are dropped. */
    static long nextTick(long due, long period, long now) {
        return due + ((now - due) / period + 1) * period;
    }

    /** NATS {@code notActive}: only when no entry was sent lately. The real ticker starts just after the first entry, hence {@code >=}. */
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

    /** NATS {@code lostQuorum}; a cluster that has just grown is given time. */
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

    /** NATS {@code StepDown}: the preferred peer if it is healthy, else any that is; not the most advanced. */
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
