package wavetank.bench.jetstream;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.api.ApiResponse;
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
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.server.JetStreamReport;
import wavetank.sim.natscli.stream.StreamReport;

/**
 * Measures rendering {@code nats stream report} and {@code nats server report jetstream} from prepared responses, for
 * R3 streams on nine servers.
 *
 * <p>Target: 0.5 s for 10,000 streams, and a cost that is linear in the number of rows.
 */
public class ReportBench extends BenchmarkDefaults {
    private static final int SERVERS = 9;
    private static final int REPLICAS = 3;
    private static final int MESSAGE_BYTES = 140;
    private static final Instant NOW = Instant.parse("2026-11-23T06:48:00Z");

    @Param({"1000", "10000"})
    public int streams = 1_000;

    private final ReportContext context = ReportContext.of(CliStyle.MODERN);
    private ApiResponse.StreamList list = streamList(1);
    private List<ApiResponse.Jsz> servers = jszResponses(1);

    @Setup
    public void setUp() {
        list = streamList(streams);
        servers = jszResponses(streams);
    }

    @Benchmark
    public int bothReports() {
        int length =
                StreamReport.render(list, StreamReport.Options.DEFAULT, context).length()
                        + JetStreamReport.render(servers, JetStreamReport.Options.DEFAULT, context)
                                .length();
        if (length < streams) {
            throw new IllegalStateException("the reports are too short to have one row per stream");
        }
        return length;
    }

    private static ApiResponse.StreamList streamList(int streams) {
        List<StreamInfo> infos = new ArrayList<>();
        for (int i = 0; i < streams; i++) {
            infos.add(stream(i));
        }
        return new ApiResponse.StreamList(new Page(streams, 0, streams), infos, List.of(), new TreeMap<>());
    }

    /** Returns a stream with a pseudo-random size, so that the report has to sort. */
    private static StreamInfo stream(int i) {
        StreamConfigBuilder config = StreamConfig.builder()
                .name("ORDERS_" + i)
                .subjects(List.of("orders." + i + ".>"))
                .numReplicas(REPLICAS);
        long messages = i * 7_919L % 100_003;
        StreamState state = new StreamState(
                messages,
                messages * MESSAGE_BYTES,
                1,
                NOW,
                messages,
                NOW,
                1,
                new TreeMap<>(),
                0,
                List.of(),
                null,
                i % REPLICAS);
        List<PeerInfo> followers = List.of(peer(i + 1), peer(i + 2));
        ClusterInfo cluster = new ClusterInfo("C1", "S-R3F-" + i, serverName(i), NOW, false, "", followers);
        return new StreamInfo(config.build(), NOW, state, "", cluster, null, List.of(), List.of(), NOW);
    }

    private static String serverName(int server) {
        return "n" + (server % SERVERS + 1) + "-c1";
    }

    private static PeerInfo peer(int server) {
        return new PeerInfo(serverName(server), true, false, 250_000_000, 0, "peer" + server % SERVERS);
    }

    private static List<ApiResponse.Jsz> jszResponses(int streams) {
        List<PeerInfo> followers = new ArrayList<>();
        for (int server = 1; server < SERVERS; server++) {
            followers.add(peer(server));
        }
        int streamsPerServer = streams * REPLICAS / SERVERS;
        JetStreamUsage usage =
                new JetStreamUsage(0, 1L << 30, 0, 0, 1, streamsPerServer, new ApiStats(4, streams, 0, 0));
        List<ApiResponse.Jsz> responses = new ArrayList<>();
        for (int server = 0; server < SERVERS; server++) {
            String id = "N" + server;
            MetaClusterInfo meta = new MetaClusterInfo(
                    "C1", serverName(0), "peer0", server == 0 ? followers : null, SERVERS, 0, 0, 0, null);
            JetStreamInfo data = new JetStreamInfo(
                    usage,
                    id,
                    NOW,
                    false,
                    new JetStreamConfig(1L << 30, 1L << 40, "", 0, false, "", true, "", false),
                    JetStreamLimits.NONE,
                    streamsPerServer,
                    0,
                    0,
                    0,
                    streamsPerServer * 50_000L,
                    streamsPerServer * 50_000L * MESSAGE_BYTES,
                    meta,
                    List.of(),
                    1);
            responses.add(new ApiResponse.Jsz(
                    new ServerInfo(serverName(server), "127.0.0.1", id, "C1", "", "2.14.5", List.of(), true, 7, 1, NOW),
                    data));
        }
        return responses;
    }
}
