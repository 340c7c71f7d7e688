package wavetank.bench.jetstream;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.sim.cluster.client.SimClient;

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

    private BenchCluster cluster = new BenchCluster(SERVERS);
    private SimClient client = cluster.connectClient("APP");
    private long updates;

    @Setup
    public void setUp() {
        cluster = new BenchCluster(SERVERS);
        client = cluster.connectClient("APP");
        for (int i = 0; i < assignments; i++) {
            request("CREATE", i, "");
        }
    }

    private void request(String verb, int stream, String description) {
        cluster.request(
                client,
                "$JS.API.STREAM." + verb + ".S" + stream,
                "{\"name\":\"S" + stream + "\",\"description\":\"" + description + "\",\"subjects\":[\"s" + stream
                        + "\"],\"num_replicas\":1,\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}");
    }

    @Benchmark
    public long createStreams() {
        setUp();
        return cluster.responseCount();
    }

    @Benchmark
    public long updateStream() {
        updates++;
        request("UPDATE", (int) (updates * STRIDE % assignments), "edit " + updates);
        return updates;
    }
}
