package wavetank.core.api;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.Scheduler;
import wavetank.core.kernel.WallClock;

/** What everything on one server shares: its timers, its clock, chance, the way to its clients. {@code server}: its index. */
public record ServerContext(int server, Scheduler scheduler, WallClock clock, RandomSource random, Outbox outbox) {
    public long now() {
        return scheduler.now();
    }

    /** This server's wall time, µs since the epoch of the run. */
    public long wallMicros() {
        return now() + clock.skewMicros();
    }
}
