package wavetank.bench.jetstream;

import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.testkit.Cluster;

/**
 * Measures one JetStream publish end to end in a five-server cluster: from the client to the stream leader, through
 * Raft into the replicas' stores, and back as a PubAck. The stream keeps the last 10,000 messages.
 *
 * <p>Target: 0.5, 0.3 and 0.2 million single publishes per second with 1, 3 and 5 replicas.
 */
public class PublishBench extends BenchmarkDefaults {
    private static final int SERVERS = 5;
    private static final int BATCH = 64;
    private static final int DISTINCT_PAYLOADS = 256;

    @Param({"1", "3", "5"})
    public int replicas = 1;

    /** Payload size in bytes. */
    @Param("128")
    public int payload = 128;

    private final Payload[] payloads = new Payload[DISTINCT_PAYLOADS];
    private Cluster cluster = createCluster();
    private PipelinedClient client = new PipelinedClient(cluster);
    private int next;

    @Setup
    public void setUp() {
        for (int i = 0; i < DISTINCT_PAYLOADS; i++) {
            payloads[i] = Payload.sized("message " + i, payload);
        }
        cluster = createCluster();
        cluster.addStream(StreamConfig.builder("ORDERS", "orders.>")
                .numReplicas(replicas)
                .maxMsgs(10_000)
                .build());
        cluster.runFor(Duration.ofSeconds(10));
        client = new PipelinedClient(cluster);
    }

    private static Cluster createCluster() {
        return Cluster.builder().servers(SERVERS).checkInvariants(false).build();
    }

    /** Keeps one message in flight at a time. */
    @Benchmark
    public long oneByOne() {
        return publish(1);
    }

    /** Publishes 64 messages at the same instant. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long batch64() {
        return publish(BATCH);
    }

    private long publish(int messages) {
        for (int i = 0; i < messages; i++) {
            client.send("orders.new", payloads[next++ & (DISTINCT_PAYLOADS - 1)]);
        }
        client.awaitResponses(messages);
        return cluster.digest();
    }
}
