package wavetank.core.kernel;

/**
 * Schedules one-shot tasks in virtual time for the layers that use Raft. Pending tasks are cancelled when their server
 * stops.
 */
public interface Scheduler {
    /** Returns the current virtual time in µs. */
    long now();

    /** Runs {@code task} after the given delay in µs, unless the server stops first. */
    void schedule(long delayMicros, Runnable task);
}
