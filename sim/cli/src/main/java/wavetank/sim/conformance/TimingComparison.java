package wavetank.sim.conformance;

/** The simulated and real timings of one measurement, in ms. */
public record TimingComparison(TimingMeasurement measurement, Quantiles simulated, Quantiles real) {
    /** Allowed relative error of the median. */
    private static final double MEDIAN_TOLERANCE = 0.10;

    /** Allowed relative error of the 95th percentile. */
    private static final double P95_TOLERANCE = 0.25;

    private static final double TAIL_QUANTILE = 0.95;

    /** Returns the simulated median divided by the real one. */
    public double medianRatio() {
        return simulated.median() / real.median();
    }

    /** Returns the simulated 95th percentile divided by the real one. */
    public double p95Ratio() {
        return simulated.quantile(TAIL_QUANTILE) / real.quantile(TAIL_QUANTILE);
    }

    /** Returns whether the median and the 95th percentile are both within tolerance. */
    public boolean isWithinTolerance() {
        return Math.abs(medianRatio() - 1) <= MEDIAN_TOLERANCE && Math.abs(p95Ratio() - 1) <= P95_TOLERANCE;
    }
}
