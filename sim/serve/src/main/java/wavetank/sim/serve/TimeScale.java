package wavetank.sim.serve;

import java.util.Optional;

/**
 * Speed of virtual time relative to the wall clock: a factor, unlimited, or stopped. If the simulator cannot keep up,
 * virtual time falls behind and never jumps to catch up.
 */
final class TimeScale {
    /** Unlimited speed. */
    static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private static final double MAX_FACTOR = 10_000;
    private static final long NANOS_PER_MICRO = 1_000;

    /** Virtual µs to advance between two polls for input at {@link #UNLIMITED} speed. */
    private static final long UNLIMITED_SPEED_STEP_MICROS = 2_000;

    private double speed;
    private long referenceWallNanos;
    private long referenceVirtualMicros;

    TimeScale(double speed) {
        this.speed = speed;
    }

    /**
     * Parses a speed such as {@code 1x}, {@code 2.5x} or {@code max}; {@code 0} stops time. Returns empty if the text
     * is invalid.
     */
    static Optional<Double> parseSpeed(String text) {
        if (text.equals("max")) {
            return Optional.of(UNLIMITED);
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

    boolean isUnlimited() {
        return speed == UNLIMITED;
    }

    /** Sets the pair of wall-clock and virtual times from which later times are computed. */
    void setReferencePoint(long wallNanos, long virtualMicros) {
        referenceWallNanos = wallNanos;
        referenceVirtualMicros = virtualMicros;
    }

    /**
     * Returns the virtual time in µs that corresponds to a wall-clock time.
     *
     * @param now the current virtual time
     */
    long virtualTimeAt(long wallNanos, long now) {
        if (isUnlimited()) {
            return now + UNLIMITED_SPEED_STEP_MICROS;
        }
        return referenceVirtualMicros + (long) ((double) (wallNanos - referenceWallNanos) / NANOS_PER_MICRO * speed);
    }
}
