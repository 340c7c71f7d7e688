package wavetank.sim.run.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.RandomSource;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.SourceLocation;

final class NemesisScheduleTest {
    private static final List<NemesisSpec.FaultType> FAULT_KINDS = List.of(
            NemesisSpec.FaultType.KILL,
            NemesisSpec.FaultType.PAUSE,
            NemesisSpec.FaultType.PARTITION,
            NemesisSpec.FaultType.STEP_DOWN);
    private static final long UNTIL = 10 * MINUTE;

    private static List<NemesisSchedule.ScheduledFault> scheduledFaults(long seed, boolean swarm) {
        NemesisSpec spec = new NemesisSpec(
                SourceLocation.UNKNOWN,
                FAULT_KINDS,
                5 * SECOND,
                List.of(NemesisSpec.TargetScope.ONE),
                10 * SECOND,
                30 * SECOND,
                swarm,
                2,
                10 * SECOND,
                NemesisSpec.DEFAULT_UNTIL);
        NemesisSchedule schedule = new NemesisSchedule(spec, new RandomSource(seed), UNTIL);
        List<NemesisSchedule.ScheduledFault> scheduled = new ArrayList<>();
        for (Optional<NemesisSchedule.ScheduledFault> next = schedule.next();
                next.isPresent();
                next = schedule.next()) {
            scheduled.add(next.get());
        }
        return scheduled;
    }

    private static Set<NemesisSpec.FaultType> faultTypes(List<NemesisSchedule.ScheduledFault> scheduled) {
        Set<NemesisSpec.FaultType> faults = EnumSet.noneOf(NemesisSpec.FaultType.class);
        scheduled.forEach(fault -> faults.add(fault.fault()));
        return faults;
    }

    @Test
    void scheduleDependsOnlyOnSeed() {
        assertThat(scheduledFaults(1, true)).isEqualTo(scheduledFaults(1, true)).isNotEqualTo(scheduledFaults(2, true));
    }

    @Test
    void faultsAreOrderedAndWithinConfiguredWindow() {
        for (long seed = 0; seed < 50; seed++) {
            List<NemesisSchedule.ScheduledFault> scheduled = scheduledFaults(seed, true);
            assertThat(scheduled)
                    .isSortedAccordingTo((a, b) -> Long.compare(a.at(), b.at()))
                    .allMatch(fault -> fault.at() >= 10 * SECOND && fault.at() < UNTIL);
        }
    }

    @Test
    void withoutSwarmAllFaultsOccurAtConfiguredRate() {
        long count = LongStream.range(0, 100)
                .map(seed -> scheduledFaults(seed, false).size())
                .sum();
        long expected = 100 * (UNTIL - 10 * SECOND) / (5 * SECOND);
        assertThat(count).isBetween(expected * 95 / 100, expected * 105 / 100);
        assertThat(faultTypes(scheduledFaults(1, false))).containsExactlyElementsOf(FAULT_KINDS);
    }

    /** Each seed omits some kinds of fault, so that the others occur more often. */
    @Test
    void swarmVariesFaultsAndRatesBySeed() {
        Set<Set<NemesisSpec.FaultType>> subsets = new HashSet<>();
        int seedsWithFewFaults = 0;
        int seedsWithManyFaults = 0;
        for (long seed = 0; seed < 200; seed++) {
            List<NemesisSchedule.ScheduledFault> scheduled = scheduledFaults(seed, true);
            subsets.add(faultTypes(scheduled));
            seedsWithFewFaults += scheduled.size() < 30 ? 1 : 0;
            seedsWithManyFaults += scheduled.size() > 300 ? 1 : 0;
        }
        assertThat(subsets).hasSizeGreaterThanOrEqualTo(15);
        assertThat(seedsWithFewFaults).isPositive();
        assertThat(seedsWithManyFaults).isPositive();
    }
}
