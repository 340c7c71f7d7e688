package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.SECOND;
import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.state.ElectionTimer;

/**
 * Leader election: election timeouts, vote requests and vote counting.
 *
 * <p>Like nats-server, this implementation has no pre-vote and no leader lease, so any vote request with a higher term
 * makes the leader step down.
 */
final class ElectionHandler {
    /** NATS {@code switchToCandidate}: minimum time between two lost-quorum notifications. */
    private static final long LOST_QUORUM_SIGNAL_INTERVAL = 20 * SECOND;

    private ElectionHandler() {}

    // ---- election timer

    /** Handles an election timeout (NATS {@code runAsFollower}, {@code runAsCandidate}). */
    static void onTimeout(RaftState node, long now, RaftEffects out) {
        if (node.role() == Role.CANDIDATE) {
            // A candidate that cannot start a new term repeats its request in the current one.
            tryBecomeCandidate(node, now, out);
            requestVotes(node, now, out);
        } else if (node.isOutOfResources()) {
            node.electionTimer.reset(now);
        } else if (node.isObserver()) {
            node.electionTimer.fireAt(now + ElectionTimer.OBSERVER_DELAY);
        } else if (node.isCatchingUp()) {
            waitForCatchup(node, now, out);
        } else if (tryBecomeCandidate(node, now, out)) {
            requestVotes(node, now, out);
        }
    }

    private static void waitForCatchup(RaftState node, long now, RaftEffects out) {
        if (node.catchup.checkStalled(node.lastIndex(), now)) {
            node.endCatchup(out);
        }
        node.electionTimer.reset(now);
    }

    /** Schedules an election after a short random delay (NATS {@code Campaign}, {@code randCampaignTimeout}). */
    static void campaign(RaftState node, long now) {
        long delayRange = ElectionTimer.CAMPAIGN_MAX_DELAY - ElectionTimer.CAMPAIGN_MIN_DELAY;
        scheduleElection(
                node,
                now + ElectionTimer.CAMPAIGN_MIN_DELAY + node.randomBelow(delayRange, RandomStream.CAMPAIGN, now));
    }

    /** Schedules an election on the group's preferred first leader (NATS {@code CampaignImmediately}). */
    static void campaignImmediately(RaftState node, long now) {
        node.markPreferredLeader();
        node.endInitialization(now);
        scheduleElection(node, now + ElectionTimer.CAMPAIGN_MIN_DELAY / 2);
    }

    private static void scheduleElection(RaftState node, long time) {
        if (node.role() != Role.LEADER) {
            node.electionTimer.fireAt(time);
        }
    }

    // ---- campaigning

    /**
     * Starts a new term as candidate (NATS {@code switchToCandidate}). Returns false if the node cannot campaign yet,
     * in which case it retries later, or if it cannot persist the term.
     */
    private static boolean tryBecomeCandidate(RaftState node, long now, RaftEffects out) {
        if (node.isObserver() || node.isPaused() || node.processed() < node.commit()) {
            node.electionTimer.fireAt(now + node.timings().electionMin() / 4);
            return false;
        }
        if (!node.protocol.canCampaign(node) || (node.isRecoveringFromLogLoss() && node.lastIndex() > 0)) {
            node.electionTimer.fireAt(now + node.timings().electionMin());
            return false;
        }
        if (node.role() == Role.CANDIDATE) {
            signalLostQuorum(node, now, out);
        }
        return node.becomeCandidate(now, out);
    }

    /** Notifies the state machine, at a limited rate, that the group has no quorum. */
    private static void signalLostQuorum(RaftState node, long now, RaftEffects out) {
        long lastSignalAt = Math.max(node.startedAt(), node.lostQuorumSignalledAt());
        if (now - lastSignalAt > LOST_QUORUM_SIGNAL_INTERVAL && LeaderHandler.hasLostQuorum(node, now)) {
            out.leadershipChanged(false, node.term());
            node.recordLostQuorumSignal(now);
        }
    }

    /** Votes for this node and requests votes from the peers (NATS {@code requestVote}, {@code runAsCandidate}). */
    private static void requestVotes(RaftState node, long now, RaftEffects out) {
        node.tally.start(node.term());
        if (node.role() != Role.CANDIDATE || !node.voteFor(node.self(), out)) {
            node.withdrawVote();
            return;
        }
        out.voteRequest(node.term(), node.lastTerm(), node.lastIndex());
        countVote(node, now, node.self(), node.isRecoveringFromLogLoss(), out);
    }

    /** Counts a granted vote or steps down on a higher term (NATS {@code runAsCandidate}, {@code runAsLeader}). */
    static void onVoteResponse(RaftState node, long now, Message response, RaftEffects out) {
        if (node.role() == Role.FOLLOWER) {
            return;
        }
        if (response.term > node.term()) {
            // As in NATS, a leader steps down without adopting the term.
            if (node.role() == Role.CANDIDATE) {
                node.adoptTerm(response.term);
            }
            node.becomeFollower(now, NO_PEER, TransitionReason.HIGHER_TERM, out);
        } else if (node.role() == Role.CANDIDATE && response.success && response.term == node.term()) {
            countVote(node, now, response.from, response.empty, out);
        }
    }

    private static void countVote(RaftState node, long now, int voter, boolean emptyLog, RaftEffects out) {
        node.members.recordContact(voter, now);
        // NATS shouldCountVoteFromPeer: votes from non-members count while this node knows fewer peers than the cluster
        // size.
        if (node.members.contains(voter) || !node.members.isComplete()) {
            node.tally.record(node.term(), voter, emptyLog);
        }
        if (hasWon(node)) {
            LeaderHandler.onElected(node, now, out);
        }
    }

    private static boolean hasWon(RaftState node) {
        return node.tally.hasQuorum(node.clusterSize())
                || (node.tally.isUnanimous(node.clusterSize()) && canWinWithEmptyLogVoters(node));
    }

    /**
     * Returns whether votes from peers with empty logs can elect this node. In the {@code textbook} profile, which
     * guards against log loss, they can only do so if this node's log is also empty.
     */
    private static boolean canWinWithEmptyLogVoters(RaftState node) {
        return node.lastIndex() == 0 || !node.profile().guardsAgainstLogLoss();
    }

    // ---- voting

    /**
     * Handles a vote request (NATS {@code processVoteRequest}; Raft §5.2, §5.4.1). Nodes that are observers, paused or
     * catching up also vote.
     */
    static void onVoteRequest(RaftState node, long now, Message request, RaftEffects out) {
        boolean emptyLog = mayHaveLostLog(node);
        if (request.term < node.term()) {
            out.voteResponse(request.from, node.term(), false, emptyLog);
            return;
        }
        if (request.term > node.term() && !advanceTerm(node, now, request.term, out)) {
            return;
        }
        boolean canVote = node.canVoteFor(request.from);
        // A new node's log is empty because it has no data yet, so its vote counts normally.
        boolean reportEmptyLog = emptyLog && !(canVote && node.isInitializing());
        boolean granted = false;
        if (canVote && isUpToDate(node, request.prevTerm, request.prevIndex)) {
            granted = grantVote(node, now, request.from, out);
        } else if (node.votedFor() == NO_PEER && node.role() != Role.CANDIDATE) {
            // This node's log is newer than the candidate's, so it campaigns early.
            campaign(node, now);
        }
        if (granted || node.role() != Role.CLOSED) {
            out.voteResponse(request.from, node.term(), granted, reportEmptyLog);
        }
    }

    /**
     * Returns whether this node may have lost its log. The {@code textbook} profile tracks log loss explicitly; the
     * NATS profiles assume it for every empty log.
     */
    private static boolean mayHaveLostLog(RaftState node) {
        return node.profile().guardsAgainstLogLoss() ? node.isRecoveringFromLogLoss() : node.lastIndex() == 0;
    }

    /** Becomes a follower in a higher term. Returns false if the request must be dropped because the write failed. */
    private static boolean advanceTerm(RaftState node, long now, long newTerm, RaftEffects out) {
        if (node.role() != Role.FOLLOWER) {
            node.becomeFollower(now, NO_PEER, TransitionReason.HIGHER_TERM, out);
        }
        node.endCatchup(out);
        node.adoptTerm(newTerm);
        return node.persistVote(out) || node.profile().grantsUnpersistedVotes();
    }

    /** Returns whether the candidate's log is at least as up to date as this node's (Raft §5.4.1). */
    private static boolean isUpToDate(RaftState node, long candidateTerm, long candidateIndex) {
        return candidateTerm > node.lastTerm()
                || (candidateTerm == node.lastTerm() && candidateIndex >= node.lastIndex());
    }

    /** Persists the vote before it is sent. Returns false if the vote must be refused because the write failed. */
    private static boolean grantVote(RaftState node, long now, int candidate, RaftEffects out) {
        if (!node.voteFor(candidate, out) && !node.profile().grantsUnpersistedVotes()) {
            node.withdrawVote();
            return false;
        }
        node.electionTimer.reset(now);
        return true;
    }
}
