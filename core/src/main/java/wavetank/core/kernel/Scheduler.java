package wavetank.core.kernel;

/** Rare timers of the layers above RAFT; a server's alarms die with it. */
public interface Scheduler {
    /** The present time, virtual µs. */
    long now();

    /** Runs {@code task} in {@code delayMicros} from now, unless the server stops before. */
    void schedule(long delayMicros, Runnable task);
}
