package wavetank.sim.natscli.common;

import java.time.Duration;
import java.time.Instant;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** Poller that checks for a new leader every 500 ms, a limited number of times. */
public final class LeaderPoller {
    private static final long TICK_MICROS = 500_000;

    /** The condition that ends the polling. */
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
     * Polls until the condition is met. Like Go's {@code time.Ticker}, it keeps at most one tick that was missed during
     * a poll.
     *
     * @param maxPolls number of polls after which the next tick fails the command
     * @param timeoutMessage message of that failure
     */
    public void pollUntil(int maxPolls, String timeoutMessage, Condition condition) throws CommandException {
        long nextTickMicros = TICK_MICROS;
        for (int polls = 0; ; polls++) {
            long waitedMicros = elapsedMicros();
            if (waitedMicros < nextTickMicros) {
                session.connection().sleep(nextTickMicros - waitedMicros);
            } else {
                nextTickMicros = waitedMicros - waitedMicros % TICK_MICROS;
            }
            nextTickMicros += TICK_MICROS;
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
