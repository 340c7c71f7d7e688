package wavetank.bench.jetstream;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;

/**
 * A simulated cluster of servers {@code n1}, {@code n2}, ... with helpers that send requests and count the responses.
 */
final class BenchCluster {
    private static final class ResponseCounter implements ResponseListener {
        long count;

        @Override
        public void onResponse(Headers headers, Payload response) {
            if (response.text().contains("\"error\"")) {
                throw new IllegalStateException(response.text());
            }
            count++;
        }

        @Override
        public void onNoResponders() {
            throw new IllegalStateException("no responders");
        }
    }

    private final SimCluster simCluster;
    private final ResponseCounter responses = new ResponseCounter();

    BenchCluster(int servers) {
        simCluster = new SimCluster(ClusterSpec.of(
                RaftSimulations.SEED,
                IntStream.rangeClosed(1, servers)
                        .mapToObj(i -> ClusterSpec.server("n" + i, "C1"))
                        .toList()));
        simCluster.startAll();
        advance(15 * SECOND);
    }

    SimCluster simCluster() {
        return simCluster;
    }

    /** Connects a new client to the first server. */
    SimClient connectClient(String account) {
        return simCluster.connect(simCluster.servers().get(0), account, "bench");
    }

    void advance(long micros) {
        simCluster.loop().runUntil(simCluster.now() + micros);
    }

    /** Runs the simulation until the condition is true, checking it after each event. */
    void await(String description, BooleanSupplier condition) {
        if (!simCluster.loop().runUntil(simCluster.now() + 10 * MINUTE, condition)) {
            throw new IllegalStateException("timed out waiting for " + description);
        }
    }

    /** Sends a request and returns its id. Use {@link #awaitResponses} to wait for the response. */
    long sendRequest(SimClient client, String subject, String body) {
        return client.request(subject, Headers.NONE, Payload.of(body), responses);
    }

    /** Returns the number of responses received so far. */
    long responseCount() {
        return responses.count;
    }

    void awaitResponses(long count) {
        await(count + " responses", () -> responses.count >= count);
    }

    /** Sends a request and waits for its response. */
    void request(SimClient client, String subject, String body) {
        long expected = responses.count + 1;
        long requestId = sendRequest(client, subject, body);
        awaitResponses(expected);
        client.cancelRequest(requestId);
    }
}
