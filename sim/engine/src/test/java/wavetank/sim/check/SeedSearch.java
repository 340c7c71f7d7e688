package wavetank.sim.check;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.check.RaftFaultSchedule.Kind;

/**
 * A search for a seed whose fault schedule violates a given invariant. It is public because mutation tests invoke it by
 * reflection, through the class loader that contains the mutated classes.
 */
public final class SeedSearch {
    private SeedSearch() {}

    /** The faults and network from which schedules are generated, chosen to provoke particular violations. */
    enum FaultMix {
        /** All process and link faults. */
        PROCESS_AND_LINK(RaftFaultSchedule.NetworkProfile.LAN, 60),
        /** All process and link faults, with message reordering. */
        REORDERING(RaftFaultSchedule.NetworkProfile.DATAGRAMS, 60),
        /** Proposals on leaders that are partitioned or killed and then return. */
        LEADER_FAILURES(RaftFaultSchedule.NetworkProfile.SLOW, 60),
        /** Process and link faults, with membership changes. */
        MEMBERSHIP_CHANGES(RaftFaultSchedule.NetworkProfile.SLOW, 60),
        /** Competing candidates on intermittently slow links, with voter restarts. */
        COMPETING_CANDIDATES(RaftFaultSchedule.NetworkProfile.SLOW, 600),
        /** High latencies and leader kills. */
        HIGH_LATENCY(RaftFaultSchedule.NetworkProfile.UNEVEN, 60);

        private final RaftFaultSchedule.NetworkProfile network;
        private final int stepCount;

        FaultMix(RaftFaultSchedule.NetworkProfile network, int stepCount) {
            this.network = network;
            this.stepCount = stepCount;
        }

        private boolean includes(Kind kind) {
            return switch (this) {
                case PROCESS_AND_LINK, REORDERING -> !kind.changesMembers() && !kind.losesData();
                case MEMBERSHIP_CHANGES -> !kind.losesData();
                case LEADER_FAILURES ->
                    kind == Kind.PROPOSE_ON_ALL_LEADERS
                            || kind == Kind.PARTITION
                            || kind == Kind.HEAL
                            || kind == Kind.KILL_LEADER
                            || kind == Kind.START_ALL;
                case COMPETING_CANDIDATES ->
                    kind == Kind.RESTART || kind == Kind.SLOW || kind == Kind.KILL_LEADER || kind == Kind.START_ALL;
                case HIGH_LATENCY -> kind == Kind.PROPOSE || kind == Kind.KILL_LEADER;
            };
        }

        RaftFaultSchedule schedule(long seed) {
            List<Kind> kinds =
                    Arrays.stream(Kind.values()).filter(this::includes).toList();
            return RaftFaultSchedule.generate(RaftProfile.V2_14_5, seed, network, stepCount, kinds);
        }
    }

    /** Returns the first seed below {@code maxSeeds} whose schedule violates the invariant, or −1 if there is none. */
    public static long firstSeed(String invariant, String faultMix, long maxSeeds) {
        EnumSet<Invariant> checked = EnumSet.of(Invariant.valueOf(invariant));
        for (long seed = 0; seed < maxSeeds; seed++) {
            RaftFaultSchedule schedule = FaultMix.valueOf(faultMix).schedule(seed);
            if (violates(schedule, checked)) {
                return seed;
            }
        }
        return -1;
    }

    /** Returns whether the checker reports a violation. A failed assertion in a node does not count as detection. */
    private static boolean violates(RaftFaultSchedule schedule, EnumSet<Invariant> checked) {
        try {
            return !FaultScheduleRunner.run(schedule, checked).isEmpty();
        } catch (AssertionError e) {
            return false;
        }
    }
}
