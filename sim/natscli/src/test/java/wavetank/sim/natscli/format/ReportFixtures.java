package wavetank.sim.natscli.format;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamState;

/** Factories of API records for the renderer tests. */
public final class ReportFixtures {
    public static final Instant NOW = Instant.parse("2021-02-05T11:08:00Z");
    public static final Instant CREATED = Instant.parse("2021-02-05T11:07:34Z");

    private ReportFixtures() {}

    public static PeerInfo currentPeer(String name, Duration lastSeen) {
        return new PeerInfo(name, true, false, lastSeen.toNanos(), 0, "");
    }

    public static PeerInfo outdatedPeer(String name, Duration lastSeen, long lag) {
        return new PeerInfo(name, false, false, lastSeen.toNanos(), lag, "");
    }

    public static ClusterInfo cluster(String name, String leader, PeerInfo... replicas) {
        return new ClusterInfo(name, "", leader, ApiTime.ZERO, false, "", List.of(replicas));
    }

    /** Creates a group whose followers are all current. */
    public static ClusterInfo group(String name, String leader, String... followers) {
        List<PeerInfo> replicas = new ArrayList<>();
        for (String follower : followers) {
            replicas.add(currentPeer(follower, Duration.ofMillis(70)));
        }
        return new ClusterInfo(name, "", leader, ApiTime.ZERO, false, "", replicas);
    }

    public static StreamConfigBuilder config(String name) {
        StreamConfigBuilder config = StreamConfig.builder()
                .name(name)
                .maxMsgs(-1)
                .maxBytes(-1)
                .maxMsgSize(-1)
                .maxConsumers(-1)
                .maxMsgsPerSubject(-1)
                .numReplicas(3)
                .duplicateWindowNanos(Duration.ofMinutes(2).toNanos());
        return config;
    }

    public static StreamState state(long messages, long bytes, int deleted, int consumers) {
        StreamState empty = StreamState.EMPTY;
        return new StreamState(
                messages,
                bytes,
                0,
                ApiTime.ZERO,
                0,
                ApiTime.ZERO,
                0,
                empty.subjects(),
                deleted,
                List.of(),
                null,
                consumers);
    }

    public static StreamInfo stream(StreamConfig config, StreamState state, @Nullable ClusterInfo cluster) {
        return new StreamInfo(config, CREATED, state, "", cluster, null, List.of(), List.of(), NOW);
    }

    public static ApiResponse.StreamList streams(StreamInfo... streams) {
        return new ApiResponse.StreamList(
                new Page(streams.length, 0, 256), Arrays.asList(streams), List.of(), new TreeMap<>());
    }

    public static ApiResponse.Jsz jsz(
            String server, int streams, int consumers, long messages, long bytes, long requests, long errors) {
        return jsz(server, streams, consumers, messages, bytes, requests, errors, null);
    }

    /**
     * Creates a JSZ response.
     *
     * @param replicas the meta group's followers if this server is the meta leader, otherwise null
     */
    public static ApiResponse.Jsz jsz(
            String server,
            int streams,
            int consumers,
            long messages,
            long bytes,
            long requests,
            long errors,
            @Nullable List<PeerInfo> replicas) {
        String cluster = server.substring(server.indexOf('-') + 1);
        String leader = replicas == null ? "" : server;
        MetaClusterInfo meta = new MetaClusterInfo(cluster, leader, "", replicas, 6, 0, 0, 0, null);
        JetStreamUsage usage = new JetStreamUsage(0, bytes, 0, 0, 1, 0, new ApiStats(4, requests, errors, 0));
        JetStreamConfig config = new JetStreamConfig(0, 0, "", 0, false, "", false, "", false);
        JetStreamInfo data = new JetStreamInfo(
                usage,
                "",
                NOW,
                false,
                config,
                JetStreamLimits.NONE,
                streams,
                0,
                consumers,
                0,
                messages,
                bytes,
                meta,
                List.of(),
                1);
        return new ApiResponse.Jsz(
                new ServerInfo(server, "127.0.0.1", "", cluster, "", "2.14.5", List.of(), true, 7, 1, NOW), data);
    }
}
