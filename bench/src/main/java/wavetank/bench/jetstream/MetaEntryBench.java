package wavetank.bench.jetstream;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.json.RequestWriter;
import wavetank.testkit.Cluster;

/**
 * Measures meta group entries end to end, from the API request to its response, by creating streams in a new cluster or
 * updating one of them.
 *
 * <p>Target: creation time is linear in the number of streams, and update time is constant.
 */
public class MetaEntryBench extends BenchmarkDefaults {
    private static final int SERVERS = 3;

    /** A prime stride that spreads the updates over the streams. */
    private static final int STRIDE = 7_919;

    @Param({"1000", "10000"})
    public int assignments = 1_000;

    private Cluster cluster = createCluster();
    private PipelinedClient client = new PipelinedClient(cluster);
    private long updates;

    @Setup
    public void setUp() {
        cluster = createCluster();
        for (int i = 0; i < assignments; i++) {
            cluster.addStream(config(i, ""));
        }
        client = new PipelinedClient(cluster);
    }

    private static Cluster createCluster() {
        return Cluster.builder().servers(SERVERS).checkInvariants(false).build();
    }

    private static StreamConfig config(int stream, String description) {
        return StreamConfig.builder("S" + stream, "s" + stream)
                .description(description)
                .numReplicas(1)
                .build();
    }

    @Benchmark
    public long createStreams() {
        setUp();
        return cluster.digest();
    }

    @Benchmark
    public long updateStream() {
        updates++;
        StreamConfig config = config((int) (updates * STRIDE % assignments), "edit " + updates);
        client.send(
                "$JS.API.STREAM.UPDATE." + config.name(),
                RequestWriter.write(new ApiRequest.StreamUpdate(config, false)));
        client.awaitResponses(1);
        return updates;
    }
}
