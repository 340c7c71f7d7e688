package wavetank.sim.check.raft;

import java.util.Arrays;
import wavetank.core.raft.RaftView;
import wavetank.sim.check.Invariant;

/** Checks that each member's persisted term never decreases and that it votes at most once per term (S7). */
final class TermVoteChecker {
    private final GroupViolationReporter reporter;

    /** The last observed term of each server. */
    private final long[] terms;

    private final int[] votes;

    TermVoteChecker(int servers, GroupViolationReporter reporter) {
        this.reporter = reporter;
        this.terms = new long[servers];
        this.votes = new int[servers];
        Arrays.fill(votes, RaftView.NO_PEER);
    }

    void clear(int server) {
        terms[server] = 0;
        votes[server] = RaftView.NO_PEER;
    }

    /** Returns the last observed term of the server. */
    long term(int server) {
        return terms[server];
    }

    void check(RaftView view, MemberObservation observed) {
        int server = view.self();
        long term = view.term();
        int vote = view.votedFor();
        if (term < terms[server]) {
            reporter.report(Invariant.S7, server, "a term of at least " + terms[server], "term " + term);
        }
        if (term > terms[server] && vote == RaftView.NO_PEER && isTermUnpersisted(view, observed)) {
            observed.unpersistedTerm = term;
            return;
        }
        if (term != terms[server]) {
            terms[server] = term;
            votes[server] = vote;
        } else if (vote != RaftView.NO_PEER) {
            int previousVote = votes[server];
            votes[server] = vote;
            if (previousVote != RaftView.NO_PEER && previousVote != vote) {
                reporter.report(
                        Invariant.S7,
                        server,
                        "one vote in term " + term,
                        "votes for " + reporter.serverName(previousVote) + " and " + reporter.serverName(vote));
            }
        }
    }

    /**
     * Returns whether the member learned its term only during a catch-up, possibly from the entry that ended the
     * catch-up. NATS does not persist such a term immediately, so a crash may lose it (NATS
     * {@code processAppendEntry}).
     */
    private static boolean isTermUnpersisted(RaftView view, MemberObservation observed) {
        boolean fromLastCatchup = observed.catchingUp || observed.unpersistedTerm == view.term();
        return view.isCatchingUp() || (fromLastCatchup && view.lastTerm() < view.term());
    }
}
