package wavetank.sim.check;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.FaultSchedule.Kind;

/** Schedules, one a seed, on the way to a violation of one rule. Public names, for it is called by name where the product has a mistake. */
public final class SeedSearch {
    private SeedSearch() {}

    /** How schedules are made for a rule: what tends to break it. */
    enum FaultMix {
        /** Whatever may happen to processes and links. */
        FAULTS(FaultSchedule.NetworkProfile.LAN, 60),
        /** The same, and messages overtake each other. */
        DISORDER(FaultSchedule.NetworkProfile.DATAGRAMS, 60),
        /** Leaders write, are cut off, come back. */
        LEADERS(FaultSchedule.NetworkProfile.SLOW, 60),
        /** And the peer set changes. */
        CHANGES(FaultSchedule.NetworkProfile.SLOW, 60),
        /** Candidates meet over links that are slow at times, and voters are restarted. */
        VOTES(FaultSchedule.NetworkProfile.SLOW, 600),
        /** Messages take long, and leaders die. */
        DISTANCE(FaultSchedule.NetworkProfile.UNEVEN, 60);

        private final FaultSchedule.NetworkProfile network;
        private final int steps;

        FaultMix(FaultSchedule.NetworkProfile network, int steps) {
            this.network = network;
            this.steps = steps;
        }

        private boolean includes(Kind kind) {
            return switch (this) {
                case FAULTS, DISORDER -> !kind.changesMembers() && !kind.losesData();
                case CHANGES -> !kind.losesData();
                case LEADERS ->
                    kind == Kind.LEADERS_PROPOSE
                            || kind == Kind.PARTITION
                            || kind == Kind.HEAL
                            || kind == Kind.KILL_LEADER
                            || kind == Kind.START_ALL;
                case VOTES ->
                    kind == Kind.RESTART || kind == Kind.SLOW || kind == Kind.KILL_LEADER || kind == Kind.START_ALL;
                case DISTANCE -> kind == Kind.PROPOSE || kind == Kind.KILL_LEADER;
            };
        }

        FaultSchedule schedule(long seed) {
            List<Kind> kinds =
                    Arrays.stream(Kind.values()).filter(this::includes).toList();
            return FaultSchedule.of(RaftProfile.V2_14_5, seed, network, steps, kinds);
        }
    }

    /** The first seed from 0 on and below {@code seeds} whose schedule breaks that rule; −1 if none does. */
    public static long firstSeed(String invariant, String faultMix, long seeds) {
        EnumSet<Invariant> checked = EnumSet.of(Invariant.valueOf(invariant));
        for (long seed = 0; seed < seeds; seed++) {
            FaultSchedule schedule = FaultMix.valueOf(faultMix).schedule(seed);
            if (violates(schedule, checked)) {
                return seed;
            }
        }
        return -1;
    }

    /** Where a node's own assertions notice the mistake first, the rule has not. */
    private static boolean violates(FaultSchedule schedule, EnumSet<Invariant> checked) {
        try {
            return !FaultScheduleRunner.run(schedule, checked).isEmpty();
        } catch (AssertionError e) {
            return false;
        }
    }
}
