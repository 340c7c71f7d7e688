package wavetank.sim.run.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.scenario.NemesisSpec;

/**
 * Which fault strikes when: a function of the seed alone (section 7.2 of the format). With {@code swarm} a seed has faults of its own, some of them rare
 * and others frequent; in each stable period some of these are in use, or none. So runs differ more than if everything could happen in each.
 */
final class NemesisSchedule {
    /** The {@code number}-th fault, from 0. {@code at}: µs after t0. */
    record ScheduledFault(long number, NemesisSpec.FaultType fault, long at) {}

    /** First coordinates of draws; those of selectors are not negative. */
    private static final long SEED_FAULTS = -1;

    private static final long RATE = -2;
    private static final long CALM_PERIOD = -3;
    private static final long PERIOD_FAULTS = -4;
    private static final long GAP = -5;
    private static final long FAULT_KIND = -6;
    private static final long DETAIL = -7;

    private static final double CALM_PROBABILITY = 0.25;

    /** A swarm's rates lie within 2⁻³ and 2³ of the usual one. */
    private static final double RATE_SPREAD = 3;

    private final NemesisSpec spec;
    private final RandomSource random;
    private final long until;
    private final List<NemesisSpec.FaultType> faults;
    private long at;
    private long gapCount;
    private long faultCount;

    /** {@code until}: no fault from then on, µs after t0. */
    NemesisSchedule(NemesisSpec spec, RandomSource random, long until) {
        this.spec = spec;
        this.random = random;
        this.until = until;
        this.at = spec.quietMicros();
        this.faults = spec.swarm() ? randomSubset(spec.faults(), SEED_FAULTS, 0) : spec.faults();
    }

    /** The next one. Faults come without memory, so that a period that ends before the next one simply begins to wait anew. */
    Optional<ScheduledFault> next() {
        while (at < until) {
            long period = at / spec.stableMicros();
            long end = (period + 1) * spec.stableMicros();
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

    /** Uniform in [0, bound): the {@code parameterIndex}-th detail of a strike. */
    int drawParameter(ScheduledFault scheduled, int parameterIndex, int bound) {
        return (int) random.below(bound, RandomStream.NEMESIS, DETAIL, scheduled.number(), parameterIndex);
    }

    private List<NemesisSpec.FaultType> activeFaults(long period) {
        if (!spec.swarm()) {
            return faults;
        }
        boolean calm = random.unit(RandomStream.NEMESIS, CALM_PERIOD, period, 0) < CALM_PROBABILITY;
        return calm ? List.of() : randomSubset(faults, PERIOD_FAULTS, period);
    }

    /** A subset, not empty, each as likely as any other. */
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

    private double rate(NemesisSpec.FaultType fault) {
        double u = spec.swarm()
                ? 2 * random.unit(RandomStream.NEMESIS, RATE, fault.keyword().hashCode(), 0) - 1
                : 0;
        return StrictMath.pow(2, RATE_SPREAD * u);
    }

    private double totalRate(List<NemesisSpec.FaultType> active) {
        return active.stream().mapToDouble(this::rate).sum();
    }

    private long nextGap(List<NemesisSpec.FaultType> active) {
        double mean = spec.everyMicros() * active.size() / totalRate(active);
        double u = random.unit(RandomStream.NEMESIS, GAP, gapCount++, 0);
        return 1 + (long) (-mean * StrictMath.log(1 - u));
    }

    private NemesisSpec.FaultType pickFault(List<NemesisSpec.FaultType> active, long faultNumber) {
        double remaining = random.unit(RandomStream.NEMESIS, FAULT_KIND, faultNumber, 0) * totalRate(active);
        for (NemesisSpec.FaultType fault : active) {
            remaining -= rate(fault);
            if (remaining < 0) {
                return fault;
            }
        }
        return active.get(active.size() - 1);
    }
}
