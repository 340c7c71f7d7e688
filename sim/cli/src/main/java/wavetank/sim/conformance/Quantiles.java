package wavetank.sim.conformance;

import java.util.Arrays;

/**
 * Sorted timing samples in ms. Except for the median, quantiles are not interpolated, as for the real samples.
 */
public final class Quantiles {
    private final double[] sorted;

    /**
     * Copies and sorts the samples.
     *
     * @throws IllegalArgumentException if there are none
     */
    public Quantiles(double[] samples) {
        if (samples.length == 0) {
            throw new IllegalArgumentException("no samples");
        }
        sorted = samples.clone();
        Arrays.sort(sorted);
    }

    public int count() {
        return sorted.length;
    }

    public double min() {
        return sorted[0];
    }

    public double max() {
        return sorted[sorted.length - 1];
    }

    /** Returns the median, which is the mean of the two middle samples if the count is even. */
    public double median() {
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    /** Returns the sample at index floor(fraction × n), or the last sample if that index is out of range. */
    public double quantile(double fraction) {
        return sorted[Math.min(sorted.length - 1, (int) (fraction * sorted.length))];
    }
}
