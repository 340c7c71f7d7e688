package wavetank.sim.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TimeSeriesSamplerTest {
    private static TimeSeriesSampler<String> sampled(int maxSamples, long end, String... names) {
        TimeSeriesSampler<String> sampler = new TimeSeriesSampler<>(10, maxSamples);
        for (long now = 3; now < end; now += 4) {
            if (sampler.beginSampleIfDue(now)) {
                for (String name : names) {
                    sampler.put(name, now * 2);
                }
            }
        }
        return sampler;
    }

    @Test
    void takesTheFirstValueOfEachPeriod() {
        TimeSeriesSampler.Samples samples = sampled(1_000, 40, "a").allSeries().get("a");
        assertThat(samples.times.toLongArray()).containsExactly(3L, 11L, 23L, 31L);
        assertThat(samples.values.toLongArray()).containsExactly(6L, 22L, 46L, 62L);
    }

    @Test
    void boundsSampleCountOfLongRun() {
        TimeSeriesSampler<String> sampler = sampled(100, 100_000, "a", "b");
        TimeSeriesSampler.Samples a = sampler.allSeries().get("a");
        assertThat(a.times.size()).isBetween(25, 51);
        assertThat(a.times.getLong(0)).isEqualTo(3);
        assertThat(a.times.getLong(a.times.size() - 1)).isGreaterThan(95_000);
        assertThat(sampler.allSeries().get("b").times.equals(a.times)).isTrue();
    }
}
