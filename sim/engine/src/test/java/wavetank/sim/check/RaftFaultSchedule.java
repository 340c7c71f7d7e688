package wavetank.sim.check;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftProfile;

/**
 * A sequence of faults and operations to apply to one Raft group.
 *
 * @param peers the initial number of members; two spare servers are also started
 */
record RaftFaultSchedule(RaftProfile profile, int peers, long seed, NetworkProfile network, List<Step> steps) {
    static final int SPARE_SERVERS = 2;

    /** The type of a step. */
    enum Kind {
        KILL,
        KILL_LEADER,
        RESTART,
        START,
        START_ALL,
        PAUSE,
        RESUME,
        CUT,
        PARTITION,
        HEAL,
        SLOW,
        LOSE_MESSAGES,
        PROPOSE,
        /** Proposes on every node that considers itself the leader. */
        PROPOSE_ON_ALL_LEADERS,
        STEP_DOWN,
        SNAPSHOT,
        PAUSE_APPLY,
        RESUME_APPLY,
        /** Adds a peer. */
        ADD,
        REMOVE,
        /** Erases a server's disk. */
        WIPE,
        CORRUPT_SNAPSHOT,
        POWER_OFF;

        boolean changesMembers() {
            return this == ADD || this == REMOVE;
        }

        boolean losesData() {
            return this == WIPE || this == CORRUPT_SNAPSHOT || this == POWER_OFF;
        }
    }

    /**
     * The latencies of the network: a LAN, uniformly slow links, or a different latency per link so that election
     * rounds overlap.
     */
    enum NetworkProfile {
        LAN,
        SLOW,
        UNEVEN,
        /** Unordered delivery, with latencies that vary enough to reorder messages. */
        DATAGRAMS
    }

    /**
     * One step of the schedule.
     *
     * @param serverSelector selects the server; for {@code SLOW}, also the latency
     * @param argument selects a second server, one side of a partition, a loss rate, a proposal count or a policy for
     *     unsynced writes, depending on the kind
     * @param millis time to run after the step
     */
    record Step(Kind kind, int serverSelector, int argument, int millis) {}

    RaftFaultSchedule {
        steps = List.copyOf(steps);
    }

    /** Generates {@code length} steps of the given kinds from a seed. */
    static RaftFaultSchedule generate(
            RaftProfile profile, long seed, NetworkProfile network, int length, List<Kind> kinds) {
        RandomSource random = new RandomSource(seed);
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            long maxMillis = new long[] {50, 2_000, 15_000}[(int) random.below(3, RandomStream.NEMESIS, i, 0, 0)];
            steps.add(new Step(
                    kinds.get((int) random.below(kinds.size(), RandomStream.NEMESIS, i, 1, 0)),
                    (int) random.below(64, RandomStream.NEMESIS, i, 2, 0),
                    (int) random.below(128, RandomStream.NEMESIS, i, 3, 0),
                    (int) random.below(maxMillis, RandomStream.NEMESIS, i, 4, 0)));
        }
        int peers = new int[] {3, 5, 7}[(int) random.below(3, RandomStream.NEMESIS, -1, 0, 0)];
        return new RaftFaultSchedule(profile, peers, seed, network, steps);
    }
}
