package wavetank.core.kernel;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The wall clock of one server: the run's epoch, virtual time and the server's skew. */
public final class WallClock {
    /** A century, s. */
    private static final long MAX_SECONDS = 100L * 365 * 24 * 3_600;

    private final Instant epoch;
    private long skewMicros;

    public WallClock(Instant epoch) {
        this.epoch = epoch;
    }

    /** Puts the clock wrong by so many µs. */
    public void setSkew(long micros) {
        skewMicros = micros;
    }

    /** How wrong this clock is, µs. */
    public long skewMicros() {
        return skewMicros;
    }

    /** What an unskewed clock shows at {@code micros} since the epoch. */
    public Instant instant(long micros) {
        return epoch.plus(micros, ChronoUnit.MICROS);
    }

    /** What this clock shows at virtual time {@code micros}. */
    public Instant at(long micros) {
        return epoch.plus(micros + skewMicros, ChronoUnit.MICROS);
    }

    /** The inverse of {@link #instant}; far off when that is beyond all runs. */
    public long micros(Instant instant) {
        long seconds = instant.getEpochSecond() - epoch.getEpochSecond();
        if (Math.abs(seconds) > MAX_SECONDS) {
            return seconds < 0 ? -Micros.NEVER : Micros.NEVER;
        }
        return ChronoUnit.MICROS.between(epoch, instant);
    }

    /** The virtual time at which this clock shows {@code instant}, µs; far off when that is beyond all runs. */
    public long virtualTimeOf(Instant instant) {
        long micros = micros(instant);
        return Math.abs(micros) == Micros.NEVER ? micros : micros - skewMicros;
    }
}
