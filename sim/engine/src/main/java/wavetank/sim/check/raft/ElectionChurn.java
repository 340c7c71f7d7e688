package wavetank.sim.check.raft;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayDeque;
import java.util.Deque;

/** Counter of a group's recent elections in the absence of faults (L4). */
final class ElectionChurn {
    static final String LIMIT_DESCRIPTION = "at most 20 elections in 2 min without a fault";

    private static final int MAX_ELECTIONS = 20;
    private static final long WINDOW = 2 * MINUTE;

    private long leaderLostAt = -SECOND;
    private final Deque<Long> elections = new ArrayDeque<>();

    /** Records that the leader stepped down. */
    void onLeaderLost(long now) {
        leaderLostAt = now;
    }

    /**
     * Records an election and returns whether the limit is exceeded. An election within a second of a step-down is a
     * leadership transfer and is not counted.
     */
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

    /** Discards the recorded elections, because a fault is active. */
    void reset() {
        elections.clear();
    }
}
