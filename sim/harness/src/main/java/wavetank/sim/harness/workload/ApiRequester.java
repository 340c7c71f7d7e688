package wavetank.sim.harness.workload;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.function.Consumer;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.ResponseReader;

/**
 * Sends JetStream API requests for workloads. Like a client library, it abandons a request after 5 s without a
 * response.
 */
final class ApiRequester {
    private static final long REQUEST_TIMEOUT = 5 * SECOND;

    private final RunContext context;

    ApiRequester(RunContext context) {
        this.context = context;
    }

    void request(SimClient client, String subject, Payload body, Consumer<ApiResponse> callback) {
        request(client, subject, body, new ResponseListener() {
            @Override
            public void onResponse(Headers headers, Payload payload) {
                callback.accept(ResponseReader.read(payload));
            }

            @Override
            public void onNoResponders() {}
        });
    }

    void request(SimClient client, String subject, Payload body, ResponseListener listener) {
        long requestId = client.request(subject, Headers.NONE, body, listener);
        context.cluster().loop().at(context.cluster().now() + REQUEST_TIMEOUT, () -> client.cancelRequest(requestId));
    }
}
