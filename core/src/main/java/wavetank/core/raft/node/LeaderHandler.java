package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/** Handles the inputs of a leader: proposals, append responses and timers. */
final class LeaderHandler {
    private LeaderHandler() {}

    /** Becomes leader and appends the peer set as the first entry of the term (NATS {@code switchToLeader}). */
    static void onElected(RaftState node, long now, RaftEffects out) {
        node.becomeLeader(now, node.lastIndex() + 1, out);
        Replicator.appendPeerState(node, now, out);
    }

    // ---- proposals

    static boolean propose(RaftState node, long now, long term, Entry entry, RaftEffects out) {
        if (!acceptsProposal(node, now, term, out)) {
            return false;
        }
        node.leaderState.proposals().add(entry);
        return true;
    }

    static boolean proposeBatch(RaftState node, long now, long term, EntryBatch entries, RaftEffects out) {
        if (!acceptsProposal(node, now, term, out)) {
            return false;
        }
        Replicator.flush(node, now, out);
        Replicator.append(node, now, entries, out);
        return true;
    }

    /**
     * Returns whether this node is the leader of {@code term} and may accept a proposal (NATS {@code proposeLocked}). A
     * leader with too many uncommitted or unapplied entries steps down instead.
     */
    private static boolean acceptsProposal(RaftState node, long now, long term, RaftEffects out) {
        return node.role() == Role.LEADER && term == node.term() && !stepDownIfOverrun(node, now, out);
    }

    /** Queues a proposal forwarded by a follower (NATS {@code handleForwardedProposal}). */
    static void onProposal(RaftState node, long now, Message proposal, RaftEffects out) {
        if (!node.isLeader() || stepDownIfOverrun(node, now, out)) {
            return;
        }
        EntryBatch entries = proposal.batch();
        for (int i = 0; i < entries.entryCount(); i++) {
            node.leaderState.proposals().add(entries.entry(i));
        }
    }

    /**
     * Steps down if the leader is overrun (see {@link #isOverrun}), and returns whether it did. Leadership is not
     * transferred, because the followers are probably overrun too.
     */
    private static boolean stepDownIfOverrun(RaftState node, long now, RaftEffects out) {
        if (!node.profile().protectsFromOverrun() || !isOverrun(node)) {
            return false;
        }
        out.log(
                LogLevel.WARN,
                "Leader falling behind, stepping down: pindex " + node.lastIndex() + ", commit " + node.commit()
                        + ", applied " + node.applied() + ", WAL size " + ByteSize.format(node.logBytes()));
        node.becomeFollower(now, NO_PEER, TransitionReason.OVERRUN, out);
        node.overrun.recordLeaderStepDown();
        return true;
    }

    /** Returns whether too many entries are uncommitted or unapplied (NATS {@code isLeaderOverrun}). */
    private static boolean isOverrun(RaftState node) {
        long commit = node.progress.effectiveCommit();
        return node.overrun.isOverrun(Math.max(node.lastIndex() - commit, commit - node.progress.effectiveApplied()));
    }

    // ---- responses

    /** Handles an acknowledgement, a catch-up request or a rejection (NATS {@code processAppendEntryResponse}). */
    static void onAppendResponse(RaftState node, long now, Message response, RaftEffects out) {
        if (node.role() != Role.LEADER) {
            return;
        }
        boolean shouldAddPeer = MembershipHandler.trackPeer(node, now, response);
        if (response.success) {
            onAck(node, now, response, out);
        } else if (response.inbox != 0) {
            CatchupHandler.onRequest(node, now, response, out);
        } else if (response.term > node.term()) {
            onHigherTerm(node, now, response.term, out);
        }
        if (shouldAddPeer) {
            MembershipHandler.proposeAdd(node, now, response.from, out);
        }
    }

    /**
     * Counts an acknowledgement if it is for an entry of the current term. It counts only for the index that it names,
     * not for earlier ones (NATS {@code trackResponse}; Raft §5.4.2).
     */
    private static void onAck(RaftState node, long now, Message ack, RaftEffects out) {
        int peer = ack.from;
        if (node.members.contains(peer)) {
            node.members.acknowledge(peer, ack.index);
        }
        CatchupHandler.onAck(node, now, peer, ack.index, out);
        if (ack.index == 0) {
            onRecoveringPeer(node, now, out);
        }
        if (ack.index <= node.commit() || ack.term != node.term() || !node.protocol.countsAcksFrom(node, peer)) {
            return;
        }
        node.leaderState.acks().add(ack.index, peer, node.commit());
        if (Replicator.isAckedByQuorum(node, ack.index)) {
            commit(node, now, ack.index, out);
        }
    }

    /**
     * Handles an acknowledgement of index 0, which comes from a peer that is recovering from log loss. That peer must
     * observe a new commit to finish its recovery, so an idle leader appends an entry, at most once per heartbeat
     * interval.
     */
    private static void onRecoveringPeer(RaftState node, long now, RaftEffects out) {
        if (node.profile().guardsAgainstLogLoss()
                && node.commit() == node.lastIndex()
                && node.leaderState.isIdle(now)) {
            Replicator.appendPeerState(node, now, out);
        }
    }

    /** Commits and sends a heartbeat with the new commit index, unless a queued proposal will carry it. */
    private static void commit(RaftState node, long now, long index, RaftEffects out) {
        CommitHandler.Outcome outcome = CommitHandler.advance(node, now, index, out);
        if (outcome == CommitHandler.Outcome.LEADER_REMOVED) {
            leaveGroup(node, now, out);
        } else if (outcome == CommitHandler.Outcome.COMMITTED
                && node.role() == Role.LEADER
                && node.leaderState.proposals().isEmpty()) {
            Replicator.sendHeartbeat(node, now, out);
        }
    }

    /** Transfers leadership and closes the node after its own removal was committed. */
    private static void leaveGroup(RaftState node, long now, RaftEffects out) {
        LeadershipTransfer.stepDown(node, now, NO_PEER, TransitionReason.REMOVED, out);
        node.close(TransitionReason.LEFT_GROUP);
        out.closed();
    }

    private static void onHigherTerm(RaftState node, long now, long newTerm, RaftEffects out) {
        node.adoptTerm(newTerm);
        node.persistVote(out);
        out.log(LogLevel.WARN, "Detected another leader with higher term, will stepdown");
        node.becomeFollower(now, NO_PEER, TransitionReason.HIGHER_TERM, out);
    }

    // ---- timers

    /** Fires the timers that are due. If one of them makes the node step down, the others are cancelled. */
    static void onTick(RaftState node, long now, RaftEffects out) {
        CatchupHandler.onTick(node, now, out);
        if (node.leaderState.pollHeartbeat(now)) {
            if (node.leaderState.isIdle(now)) {
                Replicator.sendHeartbeat(node, now, out);
            }
            MembershipReconciler.onHeartbeat(node, now, out);
        }
        if (node.leaderState.pollQuorumCheck(now) && hasLostQuorum(node, now)) {
            node.becomeFollower(now, NO_PEER, TransitionReason.QUORUM_LOST, out);
        }
    }

    /**
     * Returns whether the node has lost contact with a quorum (NATS {@code lostQuorum}). A cluster that has just grown
     * gets a grace period.
     */
    static boolean hasLostQuorum(RaftState node, long now) {
        return !node.members.hasGrownWithin(now, node.timings().lostQuorum()) && !node.hasQuorum(now);
    }
}
