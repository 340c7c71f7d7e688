package wavetank.core.kernel;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The simulated wall clock of one server. It reads the epoch (the instant at which the run starts) plus the virtual
 * time plus the server's clock skew.
 */
public final class WallClock {
    /** One century in seconds. */
    private static final long MAX_SECONDS = 100L * 365 * 24 * 3_600;

    private final Instant epoch;
    private long skewMicros;

    public WallClock(Instant epoch) {
        this.epoch = epoch;
    }

    /** Sets the clock's offset from true time, in µs. */
    public void setSkew(long micros) {
        skewMicros = micros;
    }

    /** Returns the clock's offset from true time, in µs. */
    public long skewMicros() {
        return skewMicros;
    }

    /** Returns the instant that is {@code micros} after the epoch, ignoring skew. */
    public Instant instant(long micros) {
        return epoch.plus(micros, ChronoUnit.MICROS);
    }

    /** Returns this clock's reading at virtual time {@code micros}, including skew. */
    public Instant at(long micros) {
        return epoch.plus(micros + skewMicros, ChronoUnit.MICROS);
    }

    /** Returns the µs since the epoch, ignoring skew. Saturates to ±{@link Micros#NEVER} beyond a century. */
    public long micros(Instant instant) {
        long seconds = instant.getEpochSecond() - epoch.getEpochSecond();
        if (Math.abs(seconds) > MAX_SECONDS) {
            return seconds < 0 ? -Micros.NEVER : Micros.NEVER;
        }
        return ChronoUnit.MICROS.between(epoch, instant);
    }

    /** Returns the virtual time (µs) at which this clock reads {@code instant}. Saturates like {@link #micros}. */
    public long virtualTimeOf(Instant instant) {
        long micros = micros(instant);
        return Math.abs(micros) == Micros.NEVER ? micros : micros - skewMicros;
    }
}
