package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.HOUR;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.LeaderState;
import wavetank.core.raft.state.Membership;

/**
 * Leader election: election timeouts, vote requests and vote counting.
 *
 * <p>Like nats-server, this implementation has no pre-vote and no leader lease, so any vote request with a higher term
 * deposes the leader.
 */
final class ElectionHandler {
    /** NATS {@code minCampaignTimeout}, {@code maxCampaignTimeout} (exclusive). */
    private static final long CAMPAIGN_MIN_MICROS = 100 * MILLISECOND;

    private static final long CAMPAIGN_MAX_MICROS = 800 * MILLISECOND;

    /** NATS {@code CampaignImmediately}: half of the minimum campaign delay. */
    static final long IMMEDIATE_CAMPAIGN_MICROS = CAMPAIGN_MIN_MICROS / 2;

    /** NATS {@code xferCampaign}. */
    static final long TRANSFER_CAMPAIGN_MICROS = 10 * MILLISECOND;

    /** NATS {@code observerModeInterval}. */
    static final long OBSERVER_MICROS = 48 * HOUR;

    /** NATS {@code switchToCandidate}: minimum time between two lost-quorum notifications. */
    private static final long LOST_QUORUM_SIGNAL_INTERVAL = 20 * SECOND;

    private ElectionHandler() {}

    // ---- election timer

    /**
     * Returns the deadline (virtual µs) of an election timer reset at {@code armedAt} (NATS
     * {@code randElectionTimeout}).
     */
    static long electionDeadline(long armedAt, RaftTimings timings, RandomSource random, int group, int self) {
        long spread = timings.electionMax() - timings.electionMin();
        return armedAt
                + timings.electionMin()
                + random.below(spread, RandomStream.ELECTION_TIMEOUT, group, self, armedAt);
    }

    /** Handles an election timeout on a follower or candidate (NATS {@code runAsFollower}, {@code runAsCandidate}). */
    static void onTimeout(RaftNode node, long now, RaftEffects out) {
        if (node.role == Role.CANDIDATE) {
            becomeCandidate(node, now, out);
            requestVotes(node, now, out);
        } else if (node.rare.outOfResources) {
            node.resetElectionTimer(now);
        } else if (node.observer) {
            node.electionAt = now + OBSERVER_MICROS;
        } else if (node.catchup != null) {
            waitForCatchup(node, now, out);
        } else if (becomeCandidate(node, now, out)) {
            requestVotes(node, now, out);
        }
    }

    private static void waitForCatchup(RaftNode node, long now, RaftEffects out) {
        CatchupState catchup = node.catchup;
        if (catchup != null && catchup.isStalled(node.lastIndex, now)) {
            node.endCatchup(out);
        }
        node.resetElectionTimer(now);
    }

    /** Schedules an election after {@code delay} µs unless this node is the leader (NATS {@code Campaign}). */
    static void campaign(RaftNode node, long now, long delay) {
        if (node.role != Role.LEADER) {
            node.electionAt = now + delay;
        }
    }

    /** Returns a random campaign delay in µs (NATS {@code randCampaignTimeout}). */
    static long campaignDelay(RaftNode node, long now) {
        return CAMPAIGN_MIN_MICROS + node.draw(CAMPAIGN_MAX_MICROS - CAMPAIGN_MIN_MICROS, RandomStream.CAMPAIGN, now);
    }

    // ---- campaigning

    /**
     * Starts a new term as candidate (NATS {@code switchToCandidate}). Returns false if the node cannot campaign yet,
     * in which case it retries later, or if it cannot persist the term.
     */
    private static boolean becomeCandidate(RaftNode node, long now, RaftEffects out) {
        if (node.observer || node.paused || node.processed < node.commit) {
            node.electionAt = now + node.timings.electionMin() / 4;
            return false;
        }
        if (mustWait(node)) {
            node.electionAt = now + node.timings.electionMin();
            return false;
        }
        if (node.role == Role.CANDIDATE) {
            signalLostQuorum(node, now, out);
        }
        node.adoptTerm(node.term + 1);
        node.quorumPaused = false;
        node.updateLeader(RaftView.NO_PEER, out);
        node.role = Role.CANDIDATE;
        node.resetElectionTimer(now);
        return node.persistVote(out);
    }

    /** Returns whether a pending membership change or an unfinished recovery from log loss prevents campaigning. */
    private static boolean mustWait(RaftNode node) {
        return !node.profile.membershipProtocol.canCampaign(node) || (node.rare.lostLog != null && node.lastIndex > 0);
    }

    /** Notifies the state machine, at a limited rate, that the group has no quorum. */
    private static void signalLostQuorum(RaftNode node, long now, RaftEffects out) {
        long last = Math.max(node.created, node.rare.lostQuorumSignalledAt);
        if (now - last > LOST_QUORUM_SIGNAL_INTERVAL && LeaderHandler.hasLostQuorum(node, now)) {
            out.leadershipChanged(false, node.term);
            node.ownRare().lostQuorumSignalledAt = now;
        }
    }

    /**
     * Persists a vote for this node, requests votes from the peers and counts its own (NATS {@code requestVote},
     * {@code runAsCandidate}).
     */
    private static void requestVotes(RaftNode node, long now, RaftEffects out) {
        LeaderState office = node.ownLeaderState();
        office.votes = 0;
        office.emptyVotes = 0;
        node.vote = node.self;
        if (node.role != Role.CANDIDATE || !node.persistVote(out)) {
            node.vote = RaftView.NO_PEER;
            return;
        }
        out.voteRequest(node.term, node.lastTerm, node.lastIndex);
        countVote(node, now, node.self, node.rare.lostLog != null, out);
    }

    /**
     * Counts a granted vote or steps down on a higher term (NATS {@code runAsCandidate}, {@code runAsLeader}).
     * Rejections are not counted.
     */
    static void onVoteResponse(RaftNode node, long now, Message message, RaftEffects out) {
        if (node.role == Role.LEADER) {
            stepDownOnHigherTerm(node, now, message, out);
        } else if (node.role == Role.CANDIDATE) {
            if (message.success && message.term == node.term) {
                countVote(node, now, message.from, message.empty, out);
            } else if (message.term > node.term) {
                node.adoptTerm(message.term);
                node.becomeFollower(now, RaftView.NO_PEER, out);
            }
        }
    }

    /** Steps down if the response has a higher term. As in NATS, the leader does not adopt that term. */
    private static void stepDownOnHigherTerm(RaftNode node, long now, Message message, RaftEffects out) {
        if (message.term > node.term) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
    }

    private static void countVote(RaftNode node, long now, int voter, boolean empty, RaftEffects out) {
        node.members.recordContact(voter, now);
        if (countsVoteOf(node, voter)) {
            if (empty) {
                node.leaderState.emptyVotes |= Membership.bit(voter);
            } else {
                node.leaderState.votes |= Membership.bit(voter);
            }
        }
        if (hasWon(node)) {
            LeaderHandler.becomeLeader(node, now, out);
        }
    }

    /**
     * Returns whether the vote counts (NATS {@code shouldCountVoteFromPeer}). Non-members count only while the peer set
     * is smaller than the cluster size.
     */
    private static boolean countsVoteOf(RaftNode node, int voter) {
        return node.members.contains(voter) || node.members.size() < node.members.clusterSize;
    }

    /**
     * Returns whether a quorum of peers with logs voted for this node, or the whole cluster did if some logs are empty.
     */
    private static boolean hasWon(RaftNode node) {
        int votes = Long.bitCount(node.leaderState.votes);
        boolean unanimous = votes + Long.bitCount(node.leaderState.emptyVotes) == node.members.clusterSize;
        return votes >= node.members.quorum() || (unanimous && canWinWithEmptyVotes(node));
    }

    /**
     * Returns whether votes from peers with empty logs can elect this node. In {@code textbook}, only if its own log is
     * empty too.
     */
    private static boolean canWinWithEmptyVotes(RaftNode node) {
        return node.lastIndex == 0 || !node.profile.guardsAgainstLogLoss();
    }

    // ---- voting

    /**
     * Handles a vote request (NATS {@code processVoteRequest}; Raft §5.2, §5.4.1). Nodes that are observers, paused or
     * catching up also vote.
     */
    static void onVoteRequest(RaftNode node, long now, Message message, RaftEffects out) {
        boolean empty = hasUntrustedLog(node);
        if (message.term < node.term) {
            out.voteResponse(message.from, node.term, false, empty);
            return;
        }
        if (message.term > node.term && !advanceTerm(node, now, message.term, out)) {
            return;
        }
        boolean canVote = node.vote == RaftView.NO_PEER || node.vote == message.from;
        boolean reportEmpty = empty && !(canVote && node.initializing);
        boolean granted = false;
        if (canVote && isUpToDate(node, message.prevTerm, message.prevIndex)) {
            granted = grant(node, now, message.from, out);
        } else if (node.vote == RaftView.NO_PEER && node.role != Role.CANDIDATE) {
            node.electionAt = now + campaignDelay(node, now);
        }
        if (granted || node.role != Role.CLOSED) {
            out.voteResponse(message.from, node.term, granted, reportEmpty);
        }
    }

    /**
     * Returns whether this node may have lost its log. The {@code textbook} profile tracks log loss explicitly; the
     * NATS profiles suspect every empty log.
     */
    private static boolean hasUntrustedLog(RaftNode node) {
        return node.profile.guardsAgainstLogLoss() ? node.rare.lostLog != null : node.lastIndex == 0;
    }

    /**
     * Becomes a follower in a higher term, even if the current leader is alive. Returns false if the request must be
     * dropped because the term could not be persisted.
     */
    private static boolean advanceTerm(RaftNode node, long now, long newTerm, RaftEffects out) {
        if (node.role != Role.FOLLOWER) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
        node.endCatchup(out);
        node.adoptTerm(newTerm);
        return node.persistVote(out) || node.profile.grantsUnpersistedVotes;
    }

    /** Returns whether the candidate's log is at least as up to date as this node's (Raft §5.4.1). */
    private static boolean isUpToDate(RaftNode node, long candidateTerm, long candidateIndex) {
        return candidateTerm > node.lastTerm || (candidateTerm == node.lastTerm && candidateIndex >= node.lastIndex);
    }

    /**
     * Persists the vote before it is sent. Returns false if the write fails and the profile does not grant unpersisted
     * votes.
     */
    private static boolean grant(RaftNode node, long now, int candidate, RaftEffects out) {
        node.vote = (byte) candidate;
        if (!node.persistVote(out) && !node.profile.grantsUnpersistedVotes) {
            node.vote = RaftView.NO_PEER;
            return false;
        }
        node.resetElectionTimer(now);
        return true;
    }
}
