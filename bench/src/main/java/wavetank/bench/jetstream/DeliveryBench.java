package wavetank.bench.jetstream;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;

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

    private BenchCluster cluster = new BenchCluster(3);
    private SimClient client = cluster.connectClient("APP");

    @Setup
    public void setUp() {
        cluster = new BenchCluster(3);
        client = cluster.connectClient("APP");
        cluster.request(
                client,
                "$JS.API.STREAM.CREATE.ORDERS",
                "{\"name\":\"ORDERS\",\"subjects\":[\"orders\"],\"num_replicas\":3,\"max_msgs\":10000,"
                        + "\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}");
        cluster.request(
                client,
                "$JS.API.CONSUMER.CREATE.ORDERS.NEW",
                "{\"stream_name\":\"ORDERS\",\"config\":{\"durable_name\":\"NEW\",\"name\":\"NEW\","
                        + "\"ack_policy\":\"explicit\",\"max_ack_pending\":10000}}");
        cluster.advance(10 * SECOND);
    }

    @Setup(Level.Invocation)
    public void publish() {
        List<Long> requests = new ArrayList<>();
        long expected = cluster.responseCount() + messages;
        for (int i = 0; i < messages; i++) {
            requests.add(cluster.sendRequest(client, "orders", "hello"));
        }
        cluster.awaitResponses(expected);
        requests.forEach(client::cancelRequest);
        cluster.advance(SECOND); // let the periodic fsync run, so that unsynced data does not accumulate
    }

    @Benchmark
    public long pullAndAcknowledge() {
        List<Long> requests = new ArrayList<>();
        long expected = cluster.responseCount() + messages;
        ResponseListener pullListener = new ResponseListener() {
            @Override
            public void onResponse(Headers headers, Payload payload) {
                throw new IllegalStateException(payload.text());
            }

            @Override
            public void onNoResponders() {
                throw new IllegalStateException("no responders for the pull request");
            }

            @Override
            public void onDelivery(Delivery delivery) {
                requests.add(cluster.sendRequest(client, delivery.reply(), "+ACK"));
            }
        };
        requests.add(client.request(
                "$JS.API.CONSUMER.MSG.NEXT.ORDERS.NEW",
                Headers.NONE,
                Payload.of("{\"batch\":" + messages + ",\"expires\":60000000000}"),
                pullListener));
        cluster.awaitResponses(expected);
        requests.forEach(client::cancelRequest);
        return cluster.simCluster().digest();
    }
}
