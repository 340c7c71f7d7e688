package wavetank.sim.cluster.host;

import wavetank.core.raft.LogLevel;

/** Receives the log lines and state changes of servers. Times are virtual µs. */
public interface HostObserver {
    /** Called when a server writes a log line. */
    default void onLog(long now, String server, LogLevel level, String line) {}

    /** Called after a server has changed its state. */
    default void onServerStateChange(long now, int server, ServerState state) {}
}
