package wavetank.bench.jetstream;

import static wavetank.core.kernel.Micros.MINUTE;

import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.json.ResponseReader;
import wavetank.testkit.Cluster;

/**
 * A client of a test kit cluster for benchmarks that send millions of requests. Unlike the kit's own client, it can have
 * several requests in flight, and nothing that it sends is recorded, so memory use stays constant. It acknowledges every
 * message that a consumer delivers to it.
 */
final class PipelinedClient implements ResponseListener {
    private static final Payload ACK = Payload.of("+ACK");

    private final SimCluster cluster;
    private final SimClient connection;
    private long lastRequest;
    private long lastCanceledRequest;
    private int responses;

    /** Connects to the first server. The cluster no longer checks invariants or tracks messages afterwards. */
    PipelinedClient(Cluster kitCluster) {
        cluster = kitCluster.harness().cluster();
        cluster.setObserver(ClusterObserver.NONE);
        connection =
                cluster.connect(cluster.servers().get(0), kitCluster.client().account(), "bench");
    }

    /** Sends a request without waiting for its response. */
    void send(String subject, Payload body) {
        lastRequest = connection.request(subject, Headers.NONE, body, this);
    }

    /** Advances time until {@code count} responses have arrived since the previous call, then ends all requests. */
    void awaitResponses(int count) {
        if (!cluster.loop().runUntil(cluster.now() + 10 * MINUTE, () -> responses >= count)) {
            throw new IllegalStateException("received only " + responses + " of " + count + " responses");
        }
        responses = 0;
        while (lastCanceledRequest < lastRequest) {
            connection.cancelRequest(++lastCanceledRequest);
        }
    }

    @Override
    public void onResponse(Headers headers, Payload response) {
        ApiError error = ResponseReader.readError(response);
        if (error != null) {
            throw new IllegalStateException(error.toString());
        }
        responses++;
    }

    @Override
    public void onDelivery(Delivery delivery) {
        send(delivery.reply(), ACK);
    }

    @Override
    public void onNoResponders() {
        throw new IllegalStateException("no responders");
    }
}
