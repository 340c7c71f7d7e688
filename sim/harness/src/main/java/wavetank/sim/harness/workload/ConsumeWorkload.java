package wavetank.sim.harness.workload;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.model.WorkloadSpec;

/** A workload that pulls batches from a consumer and acknowledges a configured fraction of the messages. */
final class ConsumeWorkload implements WorkloadDriver, ResponseListener {
    private static final long PULL_EXPIRY = 5 * SECOND;
    private static final long NO_RESPONDERS_BACKOFF = 2 * SECOND;

    private final RunContext context;
    private final WorkloadSpec.Consume spec;
    private boolean running;
    private boolean everStarted;
    private final ReconnectingClient connection;
    private long requestId;
    private long pullCount;
    private int receivedInBatch;
    private long receivedCount;
    private long redeliveredCount;

    ConsumeWorkload(RunContext context, WorkloadSpec.Consume spec) {
        this.context = context;
        this.spec = spec;
        this.connection = new ReconnectingClient(context, spec.common(), "consumer", 0, client -> pull());
    }

    @Override
    public WorkloadSpec.Consume spec() {
        return spec;
    }

    @Override
    public void start() {
        if (!running) {
            running = true;
            everStarted = true;
            connection.open();
        }
    }

    @Override
    public void stop() {
        running = false;
        connection.close();
    }

    @Override
    public boolean isDone() {
        return everStarted && !running;
    }

    long receivedCount() {
        return receivedCount;
    }

    long redeliveredCount() {
        return redeliveredCount;
    }

    private void pull() {
        SimClient client = connection.currentOrNull();
        if (!running || client == null) {
            return;
        }
        client.cancelRequest(requestId);
        receivedInBatch = 0;
        long pullNumber = ++pullCount;
        ApiRequest.Next next = new ApiRequest.Next(spec.batch(), PULL_EXPIRY * NANOS_PER_MICRO, false, 0, 0);
        requestId = client.request(
                "$JS.API.CONSUMER.MSG.NEXT." + spec.stream() + "." + spec.consumer(),
                Headers.NONE,
                RequestWriter.write(next),
                this);
        context.cluster().loop().at(context.cluster().now() + PULL_EXPIRY + SECOND, () -> {
            if (pullNumber == pullCount) {
                pull();
            }
        });
    }

    @Override
    public void onResponse(Headers headers, Payload payload) {
        pull();
    }

    @Override
    public void onNoResponders() {
        long pullNumber = pullCount;
        context.cluster().loop().at(context.cluster().now() + NO_RESPONDERS_BACKOFF, () -> {
            if (pullNumber == pullCount) {
                pull();
            }
        });
    }

    @Override
    public void onDelivery(Delivery delivery) {
        if (delivery.isStatus()) {
            pull();
            return;
        }
        receivedCount++;
        redeliveredCount += delivery.delivered() > 1 ? 1 : 0;
        acknowledge(delivery);
        if (++receivedInBatch == spec.batch()) {
            pull();
        }
    }

    private void acknowledge(Delivery delivery) {
        SimClient client = connection.currentOrNull();
        double draw =
                context.cluster().random().uniformDouble(RandomStream.CLIENT, delivery.streamSeq(), receivedCount, 0);
        if (client != null && draw < spec.ackFraction()) {
            client.publish(delivery.reply(), Headers.NONE, Payload.of("+ACK"));
        }
    }
}
