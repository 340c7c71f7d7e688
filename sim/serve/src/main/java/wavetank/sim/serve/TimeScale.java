package wavetank.sim.serve;

import java.util.Optional;

/**
 * Speed of virtual time relative to the wall clock: a factor, unlimited, or stopped. If the simulator cannot keep up,
 * virtual time falls behind and never jumps to catch up.
 */
final class TimeScale {
    /** Unlimited speed. */
    static final double MAX = Double.POSITIVE_INFINITY;

    private static final double MAX_FACTOR = 10_000;
    private static final long NANOS_PER_MICRO = 1_000;

    /** Virtual µs to advance between two polls for input at {@link #MAX} speed. */
    private static final long MAX_SPEED_STEP = 2_000;

    private double speed;
    private long wallStart;
    private long virtualStart;

    TimeScale(double speed) {
        this.speed = speed;
    }

    /**
     * Parses a speed such as {@code 1x}, {@code 2.5x} or {@code max}; {@code 0} stops time. Returns empty if the text
     * is invalid.
     */
    static Optional<Double> parseSpeed(String text) {
        if (text.equals("max")) {
            return Optional.of(MAX);
        }
        if (!text.matches("\\d{1,5}(\\.\\d{1,3})?x?")) {
            return Optional.empty();
        }
        double speed = Double.parseDouble(text.replace("x", ""));
        return speed > MAX_FACTOR ? Optional.empty() : Optional.of(speed);
    }

    void setSpeed(double newSpeed) {
        speed = newSpeed;
    }

    boolean isMax() {
        return speed == MAX;
    }

    /** Sets the pair of wall-clock and virtual times from which later times are computed. */
    void anchor(long wallNanos, long virtualMicros) {
        wallStart = wallNanos;
        virtualStart = virtualMicros;
    }

    /**
     * Returns the virtual time in µs that corresponds to a wall-clock time.
     *
     * @param now the current virtual time
     */
    long virtualTimeAt(long wallNanos, long now) {
        if (isMax()) {
            return now + MAX_SPEED_STEP;
        }
        return virtualStart + (long) ((double) (wallNanos - wallStart) / NANOS_PER_MICRO * speed);
    }
}
