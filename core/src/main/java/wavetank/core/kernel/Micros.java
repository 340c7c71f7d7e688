package wavetank.core.kernel;

/** Constants for virtual time, which is measured in microseconds since the start of the run. */
public final class Micros {
    public static final long MILLISECOND = 1_000;
    public static final long SECOND = 1_000_000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;

    /** A time later than every event. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Nanoseconds per microsecond. The JetStream API expresses durations in nanoseconds. */
    public static final long NANOS_PER_MICRO = 1_000;

    private Micros() {}
}
