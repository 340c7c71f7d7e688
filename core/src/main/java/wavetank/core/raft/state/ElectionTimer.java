package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.HOUR;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftTimings;

/**
 * A node's election timer. All times are virtual µs.
 *
 * <p>Every append entry resets the timer and few timers ever fire, so {@link #reset} only records the time. The random
 * timeout is drawn when {@link #deadline} is first read. The draw depends only on the reset time, so deferring it does
 * not change the result.
 */
public final class ElectionTimer {
    /** NATS {@code minCampaignTimeout}. */
    public static final long CAMPAIGN_MIN_DELAY = 100 * MILLISECOND;

    /** NATS {@code maxCampaignTimeout}, exclusive. */
    public static final long CAMPAIGN_MAX_DELAY = 800 * MILLISECOND;

    /** The delay after which the target of a leadership transfer campaigns (NATS {@code xferCampaign}). */
    public static final long TRANSFER_DELAY = 10 * MILLISECOND;

    /** The timeout of observers and paused nodes (NATS {@code observerModeInterval}). */
    public static final long OBSERVER_DELAY = 48 * HOUR;

    private final RaftTimings timings;
    private final RandomSource random;
    private final int group;
    private final int self;

    /**
     * The deadline or, if negative, the bitwise complement of the last reset time, in which case the random timeout has
     * not been drawn yet.
     */
    private long encodedDeadline = NEVER;

    public ElectionTimer(RaftTimings timings, RandomSource random, int group, int self) {
        this.timings = timings;
        this.random = random;
        this.group = group;
        this.self = self;
    }

    /** Restarts the timer with a random election timeout. */
    public void reset(long now) {
        encodedDeadline = ~now;
    }

    /** Sets the timer to fire at {@code time}. */
    public void fireAt(long time) {
        assert time >= 0 : time;
        encodedDeadline = time;
    }

    public void cancel() {
        encodedDeadline = NEVER;
    }

    /** Returns the time at which the timer fires, or {@code NEVER} if it is cancelled. */
    public long deadline() {
        if (!isTimeoutDrawn()) {
            encodedDeadline = deadlineIfResetAt(resetTime());
        }
        return encodedDeadline;
    }

    /** Returns whether the timer fires before {@code time}. Draws the timeout only if necessary. */
    public boolean firesBefore(long time) {
        return (isTimeoutDrawn() || resetTime() + timings.electionMin() < time) && deadline() < time;
    }

    /** Returns the deadline that a reset at {@code resetAt} produces. */
    public long deadlineIfResetAt(long resetAt) {
        return deadlineIfResetAt(resetAt, timings, random, group, self);
    }

    /**
     * Returns the deadline that a reset at {@code resetAt} produces on a given member (NATS
     * {@code randElectionTimeout}).
     */
    public static long deadlineIfResetAt(long resetAt, RaftTimings timings, RandomSource random, int group, int self) {
        long timeoutRange = timings.electionMax() - timings.electionMin();
        return resetAt
                + timings.electionMin()
                + random.below(timeoutRange, RandomStream.ELECTION_TIMEOUT, group, self, resetAt);
    }

    private boolean isTimeoutDrawn() {
        return encodedDeadline >= 0;
    }

    private long resetTime() {
        return ~encodedDeadline;
    }
}
