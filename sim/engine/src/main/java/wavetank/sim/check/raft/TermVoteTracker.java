package wavetank.sim.check.raft;

import java.util.Arrays;
import wavetank.core.raft.RaftView;
import wavetank.sim.check.Invariant;

/** What each server has on its disk of terms and votes of a group (S7). */
final class TermVoteTracker {
    private final GroupViolationReporter reporter;

    /** By server: the last term seen, and its vote in that term. */
    private final long[] terms;

    private final int[] votes;

    TermVoteTracker(int servers, GroupViolationReporter reporter) {
        this.reporter = reporter;
        this.terms = new long[servers];
        this.votes = new int[servers];
        Arrays.fill(votes, RaftView.NO_PEER);
    }

    void clear(int server) {
        terms[server] = 0;
        votes[server] = RaftView.NO_PEER;
    }

    /** The last term that this server was seen in. */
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
     * A term heard of in a catch-up only, be it by the entry that ends it, is not written until the member acts in it (NATS {@code processAppendEntry}); a crash may
     * forget it.
     */
    private static boolean isTermUnpersisted(RaftView view, MemberObservation observed) {
        boolean fromLastCatchup = observed.catchingUp || observed.unpersistedTerm == view.term();
        return view.isCatchingUp() || (fromLastCatchup && view.lastTerm() < view.term());
    }
}
