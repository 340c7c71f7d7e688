package wavetank.sim.net;

import java.util.Arrays;
import java.util.List;

/**
 * Distribution of delays in µs, stored as a quantile table so that sampling is one array lookup.
 *
 * <p>Tables are computed with {@link StrictMath} and are identical on every platform. If the largest delay exceeds 2^31
 * µs (about 36 minutes), all delays are rounded down to a multiple of a power of two so that they fit into an
 * {@code int}.
 */
public final class Latency {
    private static final int TABLE_INDEX_BITS = 12;
    private static final int TABLE_SIZE = 1 << TABLE_INDEX_BITS;

    /** The z-score of the 99th percentile of the normal distribution. */
    private static final double Z99 = 2.3263478740408408;

    private static final char[] EMPTY_TABLE = {};

    /** Delays in µs, if all fit into 16 bits. The smaller table stays in the L1 cache. */
    private final char[] charTable;

    /** Delays in units of 2^{@link #shift} µs, if they do not fit into {@link #charTable}. */
    private final int[] intTable;

    private final int shift;
    private final boolean isFixed;
    private final long max;
    private final String description;

    /** Creates a distribution from delays in ascending order. */
    private Latency(long[] micros, String description) {
        long largest = micros[TABLE_SIZE - 1];
        boolean fitsIn16Bits = largest <= Character.MAX_VALUE;
        this.shift = Math.max(0, Integer.SIZE + 1 - Long.numberOfLeadingZeros(largest));
        this.charTable = fitsIn16Bits ? new char[TABLE_SIZE] : EMPTY_TABLE;
        this.intTable = new int[fitsIn16Bits ? 0 : TABLE_SIZE];
        for (int i = 0; i < TABLE_SIZE; i++) {
            if (fitsIn16Bits) {
                charTable[i] = (char) micros[i];
            } else {
                intTable[i] = (int) (micros[i] >> shift);
            }
        }
        this.isFixed = at(0) == at(TABLE_SIZE - 1);
        this.max = at(TABLE_SIZE - 1);
        this.description = description;
    }

    /** Returns a constant delay. */
    public static Latency fixed(long micros) {
        long[] table = new long[TABLE_SIZE];
        Arrays.fill(table, micros);
        return new Latency(table, micros + "us");
    }

    /** Returns a uniform distribution over [from, to]. */
    public static Latency uniform(long from, long to) {
        return fromQuantileFunction(p -> from + p * (to - from), "uniform " + from + "us.." + to + "us");
    }

    /** Returns a normal distribution, clamped at 0. */
    public static Latency normal(long mean, long deviation) {
        return fromQuantileFunction(
                p -> mean + deviation * normalQuantile(p), "normal(" + mean + "us, " + deviation + "us)");
    }

    /** Returns an exponential distribution shifted by {@code min}, with the overall mean {@code mean}. */
    public static Latency exponential(long min, long mean) {
        return fromQuantileFunction(
                p -> min - (mean - min) * StrictMath.log(1 - p), "exp(" + min + "us, " + mean + "us)");
    }

    /** Returns the lognormal distribution with this median and 99th percentile. */
    public static Latency lognormal(long median, long p99) {
        double sigma = StrictMath.log((double) p99 / median) / Z99;
        return fromQuantileFunction(
                p -> median * StrictMath.exp(sigma * normalQuantile(p)), "lognormal(" + median + "us, " + p99 + "us)");
    }

    /**
     * Returns a distribution that interpolates linearly between equally spaced quantiles from 0 to 1. At least two
     * values are required.
     */
    public static Latency quantiles(List<Long> values) {
        return fromQuantileFunction(
                p -> {
                    double position = p * (values.size() - 1);
                    int lowerIndex = (int) position;
                    double fraction = position - lowerIndex;
                    int upperIndex = Math.min(lowerIndex + 1, values.size() - 1);
                    return values.get(lowerIndex) * (1 - fraction) + values.get(upperIndex) * fraction;
                },
                "quantiles " + values);
    }

    private interface QuantileFunction {
        double at(double probability);
    }

    private static Latency fromQuantileFunction(QuantileFunction quantile, String description) {
        long[] table = new long[TABLE_SIZE];
        for (int i = 0; i < TABLE_SIZE; i++) {
            table[i] = Math.max(0, Math.round(quantile.at((i + 0.5) / TABLE_SIZE)));
        }
        return new Latency(table, description);
    }

    /** Returns the delay in µs selected by 64 random bits. */
    public long sample(long bits) {
        return at((int) (bits >>> (64 - TABLE_INDEX_BITS)));
    }

    private long at(int i) {
        return charTable.length != 0 ? charTable[i] : (long) intTable[i] << shift;
    }

    /** Returns whether the delay is constant, so that sampling needs no random bits. */
    public boolean isFixed() {
        return isFixed;
    }

    /** Returns the median in µs. */
    public long median() {
        return at(TABLE_SIZE / 2);
    }

    /** Returns the smallest possible sample in µs. */
    public long min() {
        return at(0);
    }

    /** Returns the largest possible sample in µs. */
    public long max() {
        return max;
    }

    /** Acklam's rational approximation of the normal quantile, relative error below 1.2e-9. */
    private static double normalQuantile(double p) {
        final double low = 0.02425;
        if (p < low) {
            double q = StrictMath.sqrt(-2 * StrictMath.log(p));
            return lowerTailQuantile(q);
        }
        if (p > 1 - low) {
            double q = StrictMath.sqrt(-2 * StrictMath.log(1 - p));
            return -lowerTailQuantile(q);
        }
        double q = p - 0.5;
        double r = q * q;
        double numerator =
                (((((-39.69683028665376 * r + 220.9460984245205) * r - 275.9285104469687) * r + 138.3577518672690) * r
                                                - 30.66479806614716)
                                        * r
                                + 2.506628277459239)
                        * q;
        double denominator =
                ((((-54.47609879822406 * r + 161.5858368580409) * r - 155.6989798598866) * r + 66.80131188771972) * r
                                        - 13.28068155288572)
                                * r
                        + 1;
        return numerator / denominator;
    }

    private static double lowerTailQuantile(double q) {
        double numerator =
                ((((-0.007784894002430293 * q - 0.3223964580411365) * q - 2.400758277161838) * q - 2.549732539343734)
                                                * q
                                        + 4.374664141464968)
                                * q
                        + 2.938163982698783;
        double denominator =
                (((0.007784695709041462 * q + 0.3224671290700398) * q + 2.445134137142996) * q + 3.754408661907416) * q
                        + 1;
        return numerator / denominator;
    }

    @Override
    public String toString() {
        return description;
    }
}
