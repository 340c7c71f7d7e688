package wavetank.bench.jetstream;

import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Warmup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.testkit.Cluster;
import wavetank.testkit.StreamHandle;

/**
 * Measures one try of a property test written with the test kit: it builds a five-server cluster with a new seed,
 * creates an R3 stream, publishes a message, kills the stream leader and waits for the next one. All invariants are
 * checked.
 *
 * <p>A try runs most of the simulator's code, but each method only a few times, so the JIT compiler needs a long warm-up:
 * about 30,000 tries. On a loaded machine, add warm-up iterations until the rate stops rising.
 *
 * <p>Target: 1,140 tries per second.
 */
@Fork(1)
@Warmup(iterations = 10, time = 5)
@Measurement(iterations = 5, time = 2)
public class PropertyTryBench extends BenchmarkDefaults {
    private long seed;

    @Benchmark
    public long failover() {
        Cluster cluster = Cluster.builder().servers(5).seed(++seed).build();
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        long sequence = cluster.publish("orders.new", new byte[16]).sequence();
        cluster.kill(orders.leader().orElseThrow());
        cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(30));
        return sequence + cluster.digest();
    }
}
