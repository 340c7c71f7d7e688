package wavetank.core.server.env;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NEVER;
import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.api.ServerContext;

/** Schedules a server's STATSZ reports: the first 250 ms after startup, then at intervals that double up to 10 s. */
public final class StatszScheduler {
    private static final long INITIAL_INTERVAL = 250 * MILLISECOND;
    private static final long MAX_INTERVAL = 10 * SECOND;
    private static final long MIN_INTERVAL = SECOND;

    private final ServerContext env;
    private final Runnable send;
    private long interval = INITIAL_INTERVAL;
    private long dueAt = NEVER;
    private long sentAt = -MIN_INTERVAL;
    private boolean stopped;

    public StatszScheduler(ServerContext env, Runnable send) {
        this.env = env;
        this.send = send;
    }

    public void start() {
        schedule(env.now() + INITIAL_INTERVAL);
    }

    public void stop() {
        stopped = true;
    }

    /** Sends a report as soon as the rate limit of one per second allows. */
    public void sendSoon() {
        long minInterval = Math.min(MIN_INTERVAL, interval);
        if (env.now() - sentAt >= minInterval) {
            sendNow();
        } else {
            schedule(sentAt + minInterval);
        }
    }

    /** Sends a report immediately, ignoring the rate limit. */
    public void sendNow() {
        if (!stopped) {
            sentAt = env.now();
            send.run();
        }
    }

    private void schedule(long at) {
        if (at < dueAt) {
            dueAt = at;
            env.scheduler().schedule(Math.max(0, at - env.now()), () -> onDue(at));
        }
    }

    private void onDue(long at) {
        if (stopped || at != dueAt) {
            return;
        }
        dueAt = NEVER;
        interval = Math.min(MAX_INTERVAL, interval * 2);
        sendNow();
        schedule(env.now() + interval);
    }
}
