package wavetank.core.api.common;

import java.time.Instant;
import java.util.List;

/**
 * The leader and replicas of a stream's or consumer's Raft group (NATS {@code ClusterInfo}).
 *
 * @param leader server name, or empty if there is no leader
 * @param leaderSince {@link ApiTime#ZERO} unless the responding server is the leader
 * @param replicas sorted by name; excludes the leader if it is the responding server
 */
public record ClusterInfo(
        String name,
        String raftGroup,
        String leader,
        Instant leaderSince,
        boolean systemAccount,
        String trafficAccount,
        List<PeerInfo> replicas) {}
