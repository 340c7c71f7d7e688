package wavetank.bench.jetstream;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.testkit.Cluster;

/**
 * Measures pulling and acknowledging a batch of messages through an R3 consumer. The score is wall time, because the
 * CPU time of an iteration would include the setup step that publishes the messages.
 *
 * <p>Target: 30 µs per message for both batch sizes.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(NANOSECONDS)
public class DeliveryBench extends BenchmarkDefaults {
    @Param({"100", "1000"})
    public int messages = 100;

    private Cluster cluster = createCluster();
    private PipelinedClient client = new PipelinedClient(cluster);

    @Setup
    public void setUp() {
        cluster = createCluster();
        cluster.addStream(StreamConfig.builder("ORDERS", "orders")
                        .numReplicas(3)
                        .maxMsgs(10_000)
                        .build())
                .addConsumer(ConsumerConfig.builder("NEW").maxAckPending(10_000).build());
        cluster.runFor(Duration.ofSeconds(10));
        client = new PipelinedClient(cluster);
    }

    private static Cluster createCluster() {
        return Cluster.builder().servers(3).checkInvariants(false).build();
    }

    @Setup(Level.Invocation)
    public void publish() {
        for (int i = 0; i < messages; i++) {
            client.send("orders", Payload.of("hello"));
        }
        client.awaitResponses(messages);
        cluster.runFor(Duration.ofSeconds(1)); // let the periodic fsync run, so that unsynced data does not accumulate
    }

    @Benchmark
    public long pullAndAcknowledge() {
        client.send(
                "$JS.API.CONSUMER.MSG.NEXT.ORDERS.NEW",
                Payload.of("{\"batch\":" + messages + ",\"expires\":60000000000}"));
        client.awaitResponses(messages);
        return cluster.digest();
    }
}
