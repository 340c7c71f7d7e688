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

/** Election timer, candidacy, votes. There is no pre-vote and no lease: who has the higher term and the longer log unseats anybody. */
final class ElectionHandler {
    /** NATS {@code minCampaignTimeout}, {@code maxCampaignTimeout} (exclusive). */
    private static final long CAMPAIGN_MIN_MICROS = 100 * MILLISECOND;

    private static final long CAMPAIGN_MAX_MICROS = 800 * MILLISECOND;

    /** NATS {@code CampaignImmediately}: half the least campaign delay. */
    static final long IMMEDIATE_CAMPAIGN_MICROS = CAMPAIGN_MIN_MICROS / 2;

    /** NATS {@code xferCampaign}. */
    static final long TRANSFER_CAMPAIGN_MICROS = 10 * MILLISECOND;

    /** NATS {@code observerModeInterval}. */
    static final long OBSERVER_MICROS = 48 * HOUR;

    /** NATS {@code switchToCandidate}: how long after the last signal the next one may follow. */
    private static final long LOST_QUORUM_SIGNAL_INTERVAL = 20 * SECOND;

    private ElectionHandler() {}

    // ---- the timer

    /** When the election timer of that member runs out that was armed then (NATS {@code randElectionTimeout}). */
    static long electionDeadline(long armedAt, RaftTimings timings, RandomSource random, int group, int self) {
        long spread = timings.electionMax() - timings.electionMin();
        return armedAt
                + timings.electionMin()
                + random.below(spread, RandomStream.ELECTION_TIMEOUT, group, self, armedAt);
    }

    /** The election timer of a follower or candidate has run out (NATS {@code runAsFollower}, {@code runAsCandidate}). */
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

    /** NATS {@code Campaign}: moves the timer, no more. */
    static void campaign(RaftNode node, long now, long delay) {
        if (node.role != Role.LEADER) {
            node.electionAt = now + delay;
        }
    }

    /** NATS {@code randCampaignTimeout}. */
    static long campaignDelay(RaftNode node, long now) {
        return CAMPAIGN_MIN_MICROS + node.draw(CAMPAIGN_MAX_MICROS - CAMPAIGN_MIN_MICROS, RandomStream.CAMPAIGN, now);
    }

    // ---- candidacy

    /** NATS {@code switchToCandidate}; false when the node may not stand, and tries again later. */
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

    /** A change in flight; a log that was lost and is not whole again. */
    private static boolean mustWait(RaftNode node) {
        return !node.profile.membershipProtocol.canCampaign(node) || (node.rare.lostLog != null && node.lastIndex > 0);
    }

    /** The layer above hears now and then that nobody leads. */
    private static void signalLostQuorum(RaftNode node, long now, RaftEffects out) {
        long last = Math.max(node.created, node.rare.lostQuorumSignalledAt);
        if (now - last > LOST_QUORUM_SIGNAL_INTERVAL && LeaderHandler.hasLostQuorum(node, now)) {
            out.leadershipChanged(false, node.term);
            node.ownRare().lostQuorumSignalledAt = now;
        }
    }

    /** NATS {@code requestVote} and {@code runAsCandidate}: votes for itself durably, asks, counts its own vote. */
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

    /** NATS {@code runAsCandidate}, {@code runAsLeader}: refusals count for nothing, a higher term ends the candidacy. */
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

    /** A leader that meets a higher term here steps down without adopting it. */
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

    /** NATS {@code shouldCountVoteFromPeer}: a member's; anybody's while fewer peers are known than the cluster has. */
    private static boolean countsVoteOf(RaftNode node, int voter) {
        return node.members.contains(voter) || node.members.size() < node.members.clusterSize;
    }

    /** A quorum of voters that have a log; or all voters there are, when some came up empty. */
    private static boolean hasWon(RaftNode node) {
        int votes = Long.bitCount(node.leaderState.votes);
        boolean unanimous = votes + Long.bitCount(node.leaderState.emptyVotes) == node.members.clusterSize;
        return votes >= node.members.quorum() || (unanimous && canWinWithEmptyVotes(node));
    }

    /** Who distrusts lost logs believes them only if there is no other. */
    private static boolean canWinWithEmptyVotes(RaftNode node) {
        return node.lastIndex == 0 || !node.profile.guardsAgainstLogLoss();
    }

    // ---- voting

    /** NATS {@code processVoteRequest}; Raft §5.2, §5.4.1. Observers, paused and catching-up nodes vote too. */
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

    /** Whether its log is no witness: a careful profile knows of a lost one, others suspect each that is empty. */
    private static boolean hasUntrustedLog(RaftNode node) {
        return node.profile.guardsAgainstLogLoss() ? node.rare.lostLog != null : node.lastIndex == 0;
    }

    /** A higher term: whatever this node is, it starts over in it. No live leader is protected. False when that cannot be written. */
    private static boolean advanceTerm(RaftNode node, long now, long newTerm, RaftEffects out) {
        if (node.role != Role.FOLLOWER) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
        node.endCatchup(out);
        node.adoptTerm(newTerm);
        return node.persistVote(out) || node.profile.grantsUnpersistedVotes;
    }

    /** Raft §5.4.1. */
    private static boolean isUpToDate(RaftNode node, long candidateTerm, long candidateIndex) {
        return candidateTerm > node.lastTerm || (candidateTerm == node.lastTerm && candidateIndex >= node.lastIndex);
    }

    /** The vote is durable before it is told; if it cannot be written, most refuse it. */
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
