package wavetank.sim.check.raft;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayDeque;
import java.util.Deque;

/** How often a group has elected a leader lately although nothing disturbed it. */
final class ElectionChurn {
    static final String LIMIT_DESCRIPTION = "at most 20 elections in 2 min without a fault";

    private static final int MAX_ELECTIONS = 20;
    private static final long WINDOW = 2 * MINUTE;

    private long leaderLostAt = -SECOND;
    private final Deque<Long> elections = new ArrayDeque<>();

    /** Its leader has given up the office. */
    void onLeaderLost(long now) {
        leaderLostAt = now;
    }

    /** A leader is elected; whether that is one too many. Who is handed the office at once was asked to take it. */
    boolean recordElection(long now) {
        if (now - leaderLostAt < SECOND) {
            return false;
        }
        elections.add(now);
        while (elections.getFirst() <= now - WINDOW) {
            elections.removeFirst();
        }
        return elections.size() > MAX_ELECTIONS;
    }

    /** There is a fault: what was before does not count. */
    void reset() {
        elections.clear();
    }
}
