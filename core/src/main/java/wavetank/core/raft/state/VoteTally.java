package wavetank.core.raft.state;

import wavetank.core.kernel.PeerSets;

/**
 * The votes that a node received in its latest campaign.
 *
 * <p>Votes from peers with empty logs are counted separately. Such a peer may have lost its data, so its vote does not
 * prove that the candidate has every committed entry.
 */
public final class VoteTally {
    private long term;
    private long votes;
    private long emptyLogVotes;

    /** Discards all votes and starts counting for {@code newTerm}. */
    public void start(long newTerm) {
        assert newTerm >= term : "campaign in term " + newTerm + " after one in term " + term;
        term = newTerm;
        votes = 0;
        emptyLogVotes = 0;
    }

    /** Counts a vote, which must be for the term of the current campaign. */
    public void record(long voteTerm, int voter, boolean emptyLog) {
        assert voteTerm == term : "vote for term " + voteTerm + " in the tally of term " + term;
        assert voter >= 0 && voter < Long.SIZE : "invalid voter " + voter;
        if (emptyLog) {
            emptyLogVotes |= PeerSets.of(voter);
        } else {
            votes |= PeerSets.of(voter);
        }
    }

    /** Returns whether a majority of the cluster voted for this node, excluding peers with empty logs. */
    public boolean hasQuorum(int clusterSize) {
        return Long.bitCount(votes) >= PeerSets.quorumOf(clusterSize);
    }

    /** Returns whether the whole cluster voted for this node, including peers with empty logs. */
    public boolean isUnanimous(int clusterSize) {
        return Long.bitCount(votes) + Long.bitCount(emptyLogVotes) == clusterSize;
    }

    /** Returns the set of all peers whose votes were counted. */
    public long votesGranted() {
        return votes | emptyLogVotes;
    }

    /**
     * Restores the voters of a finished campaign when an idle node, whose state was stored in compact form, becomes
     * active again.
     */
    public void restore(long voters) {
        assert votesGranted() == 0 : "tally is in use";
        votes = voters;
    }
}
