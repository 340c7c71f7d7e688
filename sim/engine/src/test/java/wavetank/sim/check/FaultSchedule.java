package wavetank.sim.check;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftProfile;

/**
 * What happens to a group, one step after another.
 *
 * @param peers how many members the group begins with; two servers more stand by
 */
record FaultSchedule(RaftProfile profile, int peers, long seed, NetworkProfile network, List<Step> steps) {
    static final int SPARE_SERVERS = 2;

    /** What may happen. */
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
        /** Through each that believes to lead. */
        LEADERS_PROPOSE,
        STEP_DOWN,
        SNAPSHOT,
        PAUSE_APPLY,
        RESUME_APPLY,
        /** These change the membership. */
        ADD,
        REMOVE,
        /** These take something from a disk. */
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

    /** The network: as in one place; across the world; each link slow in its own way, so that rounds of election overlap. */
    enum NetworkProfile {
        LAN,
        SLOW,
        UNEVEN,
        /** Datagrams, with delays so different that they overtake each other. */
        DATAGRAMS
    }

    /** One step: what happens, to whom, and how long the group then runs. */
    record Step(Kind kind, int a, int b, int millis) {}

    FaultSchedule {
        steps = List.copyOf(steps);
    }

    /** The one that belongs to a seed: {@code length} steps of those kinds. */
    static FaultSchedule of(RaftProfile profile, long seed, NetworkProfile network, int length, List<Kind> kinds) {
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
        return new FaultSchedule(profile, peers, seed, network, steps);
    }
}
