package wavetank.core.server.env;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;

/**
 * One server's record of another server (NATS {@code nodeInfo}).
 *
 * @param config its JetStream configuration, or null before its first report
 * @param stats its JetStream usage, or null before its first report
 * @param lastSeenAt virtual time (µs) of its last report or connection
 */
public record NodeInfo(
        int peer,
        String name,
        String cluster,
        List<String> tags,
        @Nullable JetStreamConfig config,
        @Nullable JetStreamUsage stats,
        boolean offline,
        long lastSeenAt) {
    NodeInfo withOffline(boolean value) {
        return new NodeInfo(peer, name, cluster, tags, config, stats, value, lastSeenAt);
    }
}
