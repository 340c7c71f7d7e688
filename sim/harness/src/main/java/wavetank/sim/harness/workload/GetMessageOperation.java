package wavetank.sim.harness.workload;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.model.WorkloadSpec;

/**
 * A workload operation that alternates between getting the last message of a stream and getting a random one of its
 * last 1,000 messages.
 *
 * <p>Like a client library, each client first requests the stream's configuration. With {@code allow_direct} any
 * replica responds; otherwise the leader does.
 */
final class GetMessageOperation implements PeriodicWorkload.Operation {
    private static final int MAX_LOOKBACK = 1_000;

    private final RunContext context;
    private final WorkloadSpec.Get spec;
    private final ApiRequester api;

    /**
     * The API subject for get requests, by client ID. A client has an entry once it has received the stream's
     * configuration. The map is never iterated, so its order does not affect determinism.
     */
    private final Map<Long, String> requestSubjectsByClientId = new HashMap<>();

    /** The highest sequence that any client has read. */
    private long highestSeq;

    GetMessageOperation(RunContext context, WorkloadSpec.Get spec) {
        this.context = context;
        this.spec = spec;
        this.api = new ApiRequester(context);
    }

    @Override
    public void execute(SimClient client, long number) {
        @Nullable String subject = requestSubjectsByClientId.get(client.id());
        if (subject == null) {
            api.request(
                    client,
                    "$JS.API.STREAM.INFO." + spec.stream(),
                    Payload.EMPTY,
                    response -> onStreamInfo(client, response));
        } else {
            api.request(client, subject, RequestWriter.write(nextRequest(number)), new GetResponseListener());
        }
    }

    private void onStreamInfo(SimClient client, ApiResponse response) {
        if (response instanceof ApiResponse.Stream stream) {
            boolean direct = stream.info().config().allowDirect();
            requestSubjectsByClientId.put(
                    client.id(), (direct ? "$JS.API.DIRECT.GET." : "$JS.API.STREAM.MSG.GET.") + spec.stream());
        }
    }

    private ApiRequest.MessageGet nextRequest(long number) {
        boolean wantsNewest =
                highestSeq == 0 || number / context.cluster().servers().size() % 2 == 0;
        if (wantsNewest) {
            return new ApiRequest.MessageGet(0, ">", "");
        }
        long lookback = context.cluster()
                .random()
                .below(Math.min(highestSeq, MAX_LOOKBACK), RandomStream.CLIENT, number, highestSeq, 1);
        return new ApiRequest.MessageGet(highestSeq - lookback, "", "");
    }

    private final class GetResponseListener implements ResponseListener {
        @Override
        public void onResponse(Headers headers, Payload payload) {
            if (ResponseReader.read(payload) instanceof ApiResponse.StoredMessage message) {
                highestSeq = Math.max(highestSeq, message.seq());
            }
        }

        @Override
        public void onDelivery(Delivery message) {
            String seq = message.headers().get("Nats-Sequence");
            highestSeq = Math.max(highestSeq, seq.isEmpty() ? 0 : Long.parseLong(seq));
        }

        @Override
        public void onNoResponders() {}
    }
}
