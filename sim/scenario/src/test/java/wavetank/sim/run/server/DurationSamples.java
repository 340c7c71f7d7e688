package wavetank.sim.run.server;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.Arrays;
import java.util.Locale;

/** A set of measured durations in µs. */
final class DurationSamples {
    private final LongList values = new LongArrayList();

    void add(long micros) {
        values.add(micros);
    }

    int count() {
        return values.size();
    }

    /** Returns the number of samples greater than {@code micros}. */
    long countAbove(long micros) {
        return values.longStream().filter(v -> v > micros).count();
    }

    long min() {
        return quantile(0);
    }

    long median() {
        return quantile(0.5);
    }

    long max() {
        return quantile(1);
    }

    private long quantile(double fraction) {
        long[] sorted = values.toLongArray();
        Arrays.sort(sorted);
        return sorted[(int) Math.round(fraction * (sorted.length - 1))];
    }

    /** Returns the count and the quantiles, such as {@code n 100, min 3.102 s, p25 …}. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "n %d, min %s, p25 %s, median %s, p75 %s, p95 %s, max %s",
                count(),
                seconds(min()),
                seconds(quantile(0.25)),
                seconds(median()),
                seconds(quantile(0.75)),
                seconds(quantile(0.95)),
                seconds(max()));
    }

    private static String seconds(long micros) {
        return String.format(Locale.ROOT, "%.4f s", micros / 1e6);
    }
}
