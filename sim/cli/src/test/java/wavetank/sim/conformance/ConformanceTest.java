package wavetank.sim.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks simulated timings against real ones. {@code ./wavetank conformance} allows 10 % for medians and 25 % for 95th
 * percentiles; this test allows slightly more because it uses only 75 seeds.
 */
final class ConformanceTest {
    private static final int SEEDS = 75;

    /**
     * Even the long trials need several runs, because timings on one cluster are correlated: a failed snapshot affects
     * several repetitions.
     */
    private static final int MIN_RUNS = 6;

    static Stream<TimingMeasurement> measurements() {
        return TimingMeasurement.ALL.stream();
    }

    private static TimingComparison compare(TimingMeasurement measurement, int seeds) {
        return measurement.compare(LongStream.rangeClosed(1, Math.max(MIN_RUNS, measurement.runCount(seeds)))
                .mapToObj(measurement::times)
                .flatMapToDouble(DoubleStream::of)
                .toArray());
    }

    private static TimingMeasurement named(String name) {
        return TimingMeasurement.ALL.stream()
                .filter(measurement -> measurement.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("measurements")
    void timingsMatchTheRealCluster(TimingMeasurement measurement) {
        TimingComparison comparison = compare(measurement, SEEDS);
        String row = ComparisonTable.row(comparison);
        System.out.print(row);
        assertThat(comparison.medianRatio()).as(row).isBetween(0.85, 1.15);
        assertThat(comparison.p95Ratio()).as(row).isBetween(0.7, 1.3);
    }

    /**
     * Of 30 real replacements, 15 became current after 1 to 1.5 s and the rest a second later. On a busier machine, 31
     * of 180 were that late.
     */
    @Tag("campaign")
    @Test
    void someReplacementsCatchUpOneHeartbeatLater() {
        TimingMeasurement measurement = named("f-0");
        long fast = LongStream.rangeClosed(1, SEEDS)
                .filter(seed -> measurement.times(seed)[0] < 1_600)
                .count();
        assertThat(fast).isBetween(SEEDS * 3L / 10, SEEDS * 7L / 10);
    }

    @Test
    void sameSeedGivesSameTiming() {
        TimingMeasurement measurement = TimingMeasurement.ALL.get(4);
        assertThat(measurement.times(7)).hasSize(1).isEqualTo(measurement.times(7));
        assertThat(measurement.times(7)[0]).isBetween(10.0, 200.0);
    }
}
