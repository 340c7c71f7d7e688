package wavetank.sim.export;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Values over time, each taken in the first event of a period. When there are more than is useful, the period becomes twice as long, for those that are there,
 * too: so a long run, or one of many groups, has as many as a short one.
 */
final class TimeSeriesSampler<K extends Comparable<K>> {
    /** What one thing was: times in order, and the values then. */
    static final class Samples {
        final LongList times = new LongArrayList();
        final LongList values = new LongArrayList();

        private void add(long sampleTime, long value) {
            times.add(sampleTime);
            values.add(value);
        }

        /** The first of each period. */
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
    private int count;

    /** {@code period}: µs, at first; {@code maxSamples}: values, roughly. */
    TimeSeriesSampler(long period, int maxSamples) {
        this.period = period;
        this.maxSamples = maxSamples;
    }

    /** Whether it is time to {@link #put} values, those of {@code time}, which is never negative. */
    boolean isDue(long time) {
        if (time < nextSampleTime) {
            return false;
        }
        while (count > maxSamples) {
            period *= 2;
            series.replaceAll((name, samples) -> samples.downsample(period));
            count = series.values().stream()
                    .mapToInt(samples -> samples.times.size())
                    .sum();
        }
        sampleTime = time;
        nextSampleTime = (time / period + 1) * period;
        return true;
    }

    void put(K name, long value) {
        series.computeIfAbsent(name, n -> new Samples()).add(sampleTime, value);
        count++;
    }

    SortedMap<K, Samples> all() {
        return series;
    }
}
