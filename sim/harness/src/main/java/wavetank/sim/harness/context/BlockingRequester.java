package wavetank.sim.harness.context;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;

/** Sends a request and runs the simulation until the response arrives. */
public final class BlockingRequester {
    private BlockingRequester() {}

    /** Returns the response, or empty after a timeout, a "no responders" status or a disconnect. */
    public static Optional<Payload> request(
            SimCluster cluster, SimClient client, String subject, Payload body, long timeoutMicros) {
        ResponseCollector collector = new ResponseCollector();
        long requestId = client.request(subject, Headers.NONE, body, collector);
        cluster.loop()
                .runUntilAllowingSkips(cluster.now() + timeoutMicros, () -> collector.done || !client.isConnected());
        client.cancelRequest(requestId);
        return Optional.ofNullable(collector.response);
    }

    private static final class ResponseCollector implements ResponseListener {
        @Nullable
        Payload response;

        boolean done;

        @Override
        public void onResponse(Headers headers, Payload payload) {
            response = payload;
            done = true;
        }

        @Override
        public void onNoResponders() {
            done = true;
        }
    }
}
