package wavetank.sim.run.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.model.NemesisSpec;

/**
 * The times and kinds of the faults that a nemesis (a random fault injector) injects. For a given specification, they
 * depend only on the seed.
 *
 * <p>With {@code swarm} (swarm testing), each seed uses its own subset of the fault kinds, each at its own rate. Time
 * is divided into periods of fixed length, and each period enables a subset of those kinds, or none. Runs then differ
 * more than they would if every fault were always possible.
 */
final class NemesisSchedule {
    /**
     * One scheduled fault.
     *
     * @param number position in the schedule, from 0
     * @param at time in µs since the start of the timeline
     */
    record ScheduledFault(long number, NemesisSpec.FaultType fault, long at) {}

    /**
     * Keys that identify the purpose of each random draw. They are negative so that they cannot collide with the keys
     * used to select a fault's target servers.
     */
    private static final long ENABLED_FAULTS_KEY = -1;

    private static final long RATE_KEY = -2;
    private static final long FAULT_FREE_PERIOD_KEY = -3;
    private static final long PERIOD_FAULTS_KEY = -4;
    private static final long GAP_KEY = -5;
    private static final long FAULT_KIND_KEY = -6;
    private static final long PARAMETER_KEY = -7;

    private static final double FAULT_FREE_PERIOD_PROBABILITY = 0.25;

    /** With {@code swarm}, each rate is between 2⁻³ and 2³ times the configured rate. */
    private static final double MAX_RATE_EXPONENT = 3;

    private final NemesisSpec spec;
    private final RandomSource random;
    private final long until;
    private final List<NemesisSpec.FaultType> faults;
    private long at;
    private long gapCount;
    private long faultCount;

    /**
     * Creates a schedule.
     *
     * @param until exclusive end of the schedule, in µs since the start of the timeline
     */
    NemesisSchedule(NemesisSpec spec, RandomSource random, long until) {
        this.spec = spec;
        this.random = random;
        this.until = until;
        this.at = spec.initialDelayMicros();
        this.faults = spec.swarm() ? randomSubset(spec.faults(), ENABLED_FAULTS_KEY, 0) : spec.faults();
    }

    /**
     * Returns the next fault, or empty at the end of the schedule. Gaps are exponentially distributed and therefore
     * memoryless, so a new gap is drawn at each period boundary.
     */
    Optional<ScheduledFault> next() {
        while (at < until) {
            long period = at / spec.swarmPeriodMicros();
            long end = (period + 1) * spec.swarmPeriodMicros();
            List<NemesisSpec.FaultType> active = activeFaults(period);
            long gap = active.isEmpty() ? end : nextGap(active);
            if (at + gap < Math.min(end, until)) {
                at += gap;
                return Optional.of(new ScheduledFault(faultCount, pickFault(active, faultCount++), at));
            }
            at = end;
        }
        return Optional.empty();
    }

    /** Returns a uniform value in [0, bound) for one parameter of a scheduled fault. */
    int drawParameter(ScheduledFault scheduled, int parameterIndex, int bound) {
        return (int) random.below(bound, RandomStream.NEMESIS, PARAMETER_KEY, scheduled.number(), parameterIndex);
    }

    private List<NemesisSpec.FaultType> activeFaults(long period) {
        if (!spec.swarm()) {
            return faults;
        }
        boolean faultFree = random.uniformDouble(RandomStream.NEMESIS, FAULT_FREE_PERIOD_KEY, period, 0)
                < FAULT_FREE_PERIOD_PROBABILITY;
        return faultFree ? List.of() : randomSubset(faults, PERIOD_FAULTS_KEY, period);
    }

    /** Returns a uniformly chosen non-empty subset. */
    private List<NemesisSpec.FaultType> randomSubset(
            List<NemesisSpec.FaultType> candidates, long drawKey, long drawIndex) {
        List<NemesisSpec.FaultType> chosen = new ArrayList<>();
        for (int attempt = 0; chosen.isEmpty(); attempt++) {
            for (int i = 0; i < candidates.size(); i++) {
                if (random.bits(RandomStream.NEMESIS, drawKey, drawIndex, (long) attempt * candidates.size() + i) < 0) {
                    chosen.add(candidates.get(i));
                }
            }
        }
        return chosen;
    }

    private double relativeRate(NemesisSpec.FaultType fault) {
        double uniform = spec.swarm()
                ? 2
                                * random.uniformDouble(
                                        RandomStream.NEMESIS,
                                        RATE_KEY,
                                        fault.keyword().hashCode(),
                                        0)
                        - 1
                : 0;
        return StrictMath.pow(2, MAX_RATE_EXPONENT * uniform);
    }

    private double totalRelativeRate(List<NemesisSpec.FaultType> active) {
        return active.stream().mapToDouble(this::relativeRate).sum();
    }

    private long nextGap(List<NemesisSpec.FaultType> active) {
        double mean = spec.meanIntervalMicros() * active.size() / totalRelativeRate(active);
        double uniform = random.uniformDouble(RandomStream.NEMESIS, GAP_KEY, gapCount++, 0);
        return 1 + (long) (-mean * StrictMath.log(1 - uniform));
    }

    private NemesisSpec.FaultType pickFault(List<NemesisSpec.FaultType> active, long faultNumber) {
        double remaining =
                random.uniformDouble(RandomStream.NEMESIS, FAULT_KIND_KEY, faultNumber, 0) * totalRelativeRate(active);
        for (NemesisSpec.FaultType fault : active) {
            remaining -= relativeRate(fault);
            if (remaining < 0) {
                return fault;
            }
        }
        return active.get(active.size() - 1);
    }
}
