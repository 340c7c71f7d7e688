package wavetank.bench.jetstream;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;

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
    private static final String CREATE_SUBJECT = "$JS.API.STREAM.CREATE.ORDERS";

    @Param({"1", "3", "5"})
    public int replicas = 1;

    /** Payload size in bytes. */
    @Param("128")
    public int payload = 128;

    /** Counts PubAcks and fails on any other outcome. */
    private static final class AckCounter implements ResponseListener {
        long count;

        @Override
        public void onResponse(Headers headers, Payload response) {
            if (response.size() == 0) {
                throw new IllegalStateException("expected a PubAck but got an empty response");
            }
            count++;
        }

        @Override
        public void onNoResponders() {
            throw new IllegalStateException("no responders for the publish");
        }
    }

    private final AckCounter acks = new AckCounter();
    private final Payload[] payloads = new Payload[DISTINCT_PAYLOADS];
    private SimCluster cluster = createCluster();
    private SimClient client = connect();
    private int next;

    @Setup
    public void setUp() {
        for (int i = 0; i < DISTINCT_PAYLOADS; i++) {
            payloads[i] = Payload.sized("message " + i, payload);
        }
        cluster = createCluster();
        client = connect();
        String config = "{\"name\":\"ORDERS\",\"subjects\":[\"orders.>\"],\"num_replicas\":" + replicas
                + ",\"max_msgs\":10000,\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}";
        send(CREATE_SUBJECT, Payload.of(config));
        awaitAcks(acks.count + 1);
        cluster.loop().runUntil(cluster.now() + 10 * SECOND);
    }

    private static SimCluster createCluster() {
        SimCluster cluster = new SimCluster(ClusterSpec.of(
                RaftSimulations.SEED,
                IntStream.rangeClosed(1, SERVERS)
                        .mapToObj(i -> ClusterSpec.server("n" + i + "-c1", "C1"))
                        .toList()));
        cluster.startAll();
        cluster.loop().runUntil(15 * SECOND);
        return cluster;
    }

    private SimClient connect() {
        return cluster.connect(cluster.servers().get(0), "APP", "app");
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
        long acksBefore = acks.count;
        long firstRequestId = 0;
        for (int i = 0; i < messages; i++) {
            long requestId = send("orders.new", payloads[next++ & (DISTINCT_PAYLOADS - 1)]);
            firstRequestId = i == 0 ? requestId : firstRequestId;
        }
        awaitAcks(acksBefore + messages);
        for (int i = 0; i < messages; i++) {
            client.cancelRequest(firstRequestId + i);
        }
        return cluster.digest();
    }

    private long send(String subject, Payload payload) {
        return client.request(subject, Headers.NONE, payload, acks);
    }

    private void awaitAcks(long count) {
        if (!cluster.loop().runUntil(cluster.now() + MINUTE, () -> acks.count >= count)) {
            throw new IllegalStateException("timed out waiting for " + count + " acknowledgements");
        }
    }
}
