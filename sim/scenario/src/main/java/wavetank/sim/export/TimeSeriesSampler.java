package wavetank.sim.export;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of time series with bounded size, sampled at the first simulation event of each period. When there are too many
 * samples, the period doubles and the existing series are downsampled to the new period.
 */
final class TimeSeriesSampler<K extends Comparable<K>> {
    /** The samples of one series, in time order. */
    static final class Samples {
        final LongList times = new LongArrayList();
        final LongList values = new LongArrayList();

        private void add(long sampleTime, long value) {
            times.add(sampleTime);
            values.add(value);
        }

        /** Returns a copy with only the first sample of each period. */
        private Samples downsample(long period) {
            Samples result = new Samples();
            for (int i = 0; i < times.size(); i++) {
                if (i == 0 || times.getLong(i) / period != times.getLong(i - 1) / period) {
                    result.add(times.getLong(i), values.getLong(i));
                }
            }
            return result;
        }
    }

    private final int maxSamples;
    private final SortedMap<K, Samples> series = new TreeMap<>();
    private long period;
    private long nextSampleTime;
    private long sampleTime;
    private int sampleCount;

    /**
     * Creates a sampler.
     *
     * @param period initial sampling period in µs
     * @param maxSamples approximate limit on the number of samples over all series
     */
    TimeSeriesSampler(long period, int maxSamples) {
        this.period = period;
        this.maxSamples = maxSamples;
    }

    /**
     * Returns whether a sample is due at {@code time} (µs, not negative). If so, later {@link #put} calls use that
     * time.
     */
    boolean beginSampleIfDue(long time) {
        if (time < nextSampleTime) {
            return false;
        }
        while (sampleCount > maxSamples) {
            period *= 2;
            series.replaceAll((name, samples) -> samples.downsample(period));
            sampleCount = series.values().stream()
                    .mapToInt(samples -> samples.times.size())
                    .sum();
        }
        sampleTime = time;
        nextSampleTime = (time / period + 1) * period;
        return true;
    }

    void put(K name, long value) {
        series.computeIfAbsent(name, n -> new Samples()).add(sampleTime, value);
        sampleCount++;
    }

    SortedMap<K, Samples> allSeries() {
        return series;
    }
}
