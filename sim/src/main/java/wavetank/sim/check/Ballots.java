package wavetank.sim.check;

import java.util.Arrays;
import wavetank.core.raft.RaftView;

/** What each server has on its disk of terms and votes of a group (S7). */
final class Ballots {
    private final Findings findings;

    /** By server: the last term seen, and its vote in that term. */
    private final long[] terms;

    private final int[] votes;

    Ballots(int servers, Findings findings) {
        this.findings = findings;
        this.terms = new long[servers];
        this.votes = new int[servers];
        Arrays.fill(votes, RaftView.NOBODY);
    }

    void forget(int server) {
        terms[server] = 0;
        votes[server] = RaftView.NOBODY;
    }

    /** The last term that this server was seen in. */
    long term(int server) {
        return terms[server];
    }

    void look(RaftView view, MemberWatch watch) {
        int server = view.self();
        long term = view.term();
        int vote = view.votedFor();
        if (term < terms[server]) {
            findings.violated(Invariant.S7, server, "a term of at least " + terms[server], "term " + term);
        }
        if (term > terms[server] && vote == RaftView.NOBODY && isHearsay(view, watch)) {
            watch.hearsay = term;
            return;
        }
        if (term != terms[server]) {
            terms[server] = term;
            votes[server] = vote;
        } else if (vote != RaftView.NOBODY) {
            int before = votes[server];
            votes[server] = vote;
            if (before != RaftView.NOBODY && before != vote) {
                findings.violated(
                        Invariant.S7,
                        server,
                        "one vote in term " + term,
                        "votes for " + findings.name(before) + " and " + findings.name(vote));
            }
        }
    }

    /**
     * A term heard of in a catch-up only, be it by the entry that ends it, is not written until the member acts in it (NATS {@code processAppendEntry}); a crash may
     * forget it.
     */
    private static boolean isHearsay(RaftView view, MemberWatch before) {
        boolean fromLastCatchup = before.catchingUp || before.hearsay == view.term();
        return view.isCatchingUp() || (fromLastCatchup && view.lastTerm() < view.term());
    }
}
