package wavetank.sim.cluster.host;

import wavetank.core.api.Advisory;
import wavetank.core.raft.LogLevel;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;

/** Receives the log lines, state changes and storage events of servers. Times are virtual µs. */
public interface HostObserver {
    /** Called when a server writes a log line. */
    default void onLog(long now, String server, LogLevel level, String line) {}

    /** Called after a server has changed its state. */
    default void onServerStateChange(long now, int server, ServerState state) {}

    /**
     * Called when a replica has removed a message on purpose: because of a limit, its age, a purge, a deletion, a
     * rollup or the retention policy.
     */
    default void onMessageDiscarded(StreamNode replica, StoredMessage message) {}

    /** Called when a replica has been loaded from a backup. */
    default void onStreamRestored(long now, StreamNode replica) {}

    /** Returns whether {@link #onAdvisory} must be called. If not, servers build only the advisories that have a subscriber. */
    default boolean observesAdvisories() {
        return false;
    }

    /** Called once for each JetStream advisory, with the account that it concerns. */
    default void onAdvisory(long now, String account, Advisory advisory) {}
}
