package wavetank.core.api;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.Scheduler;
import wavetank.core.kernel.WallClock;

/**
 * The services shared by all components of one server: timers, wall clock, random source and outbox. {@code server} is
 * the server's index.
 */
public record ServerContext(int server, Scheduler scheduler, WallClock clock, RandomSource random, Outbox outbox) {
    /** Returns the current virtual time in µs. */
    public long now() {
        return scheduler.now();
    }

    /** Returns this server's wall-clock time in µs since the start of the run. */
    public long wallMicros() {
        return now() + clock.skewMicros();
    }
}
