package wavetank.sim.harness.workload;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamState;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.model.WorkloadSpec;

/** A workload operation that reads a stream's sequence range and deletes a random message in it. */
final class DeleteMessageOperation implements PeriodicWorkload.Operation {
    private final RunContext context;
    private final WorkloadSpec.DeleteMessages spec;
    private final ApiRequester api;

    DeleteMessageOperation(RunContext context, WorkloadSpec.DeleteMessages spec) {
        this.context = context;
        this.spec = spec;
        this.api = new ApiRequester(context);
    }

    @Override
    public void execute(SimClient client, long number) {
        api.request(client, "$JS.API.STREAM.INFO." + spec.stream(), Payload.EMPTY, response -> {
            if (response instanceof ApiResponse.Stream stream
                    && stream.info().state().messages() > 0
                    && client.isConnected()) {
                delete(client, number, stream.info().state());
            }
        });
    }

    private void delete(SimClient client, long number, StreamState state) {
        long range = state.lastSeq() - state.firstSeq() + 1;
        long seq = state.firstSeq() + context.cluster().random().below(range, RandomStream.CLIENT, number, range, 2);
        api.request(
                client,
                "$JS.API.STREAM.MSG.DELETE." + spec.stream(),
                RequestWriter.write(new ApiRequest.MessageDelete(seq, false)),
                response -> {});
    }
}
