package wavetank.sim.natscli.common;

import java.time.Duration;
import java.time.Instant;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** The tool's wait for a new leader: a look every half second, a limited number of times. */
public final class LeaderPoller {
    private static final long TICK_MICROS = 500_000;

    /** One look; says whether to stop. */
    @FunctionalInterface
    public interface Condition {
        boolean isMet() throws CommandException;
    }

    private final CliSession session;
    private final Instant start;

    public LeaderPoller(CliSession session) throws CommandException {
        this.session = session;
        this.start = session.now();
    }

    /**
     * Ticks like Go's {@code time.Ticker}: ticks missed during a look are dropped, but for one.
     *
     * @param maxPolls after so many the next tick ends the wait
     * @param timeoutMessage the error then
     */
    public void pollUntil(int maxPolls, String timeoutMessage, Condition condition) throws CommandException {
        long next = TICK_MICROS;
        for (int polls = 0; ; polls++) {
            long waited = elapsedMicros();
            if (waited < next) {
                session.connection().sleep(next - waited);
            } else {
                next = waited - waited % TICK_MICROS;
            }
            next += TICK_MICROS;
            if (polls == maxPolls) {
                throw CommandException.of(timeoutMessage);
            }
            if (condition.isMet()) {
                return;
            }
        }
    }

    private long elapsedMicros() throws CommandException {
        return Duration.between(start, session.now()).toNanos() / 1_000;
    }
}
