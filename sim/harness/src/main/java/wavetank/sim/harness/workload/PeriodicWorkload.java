package wavetank.sim.harness.workload;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.Rate;
import wavetank.sim.model.WorkloadSpec;

/** A workload whose clients take turns executing an operation at a fixed rate. A disconnected client skips its turn. */
final class PeriodicWorkload implements WorkloadDriver {
    /** The operation to execute. {@code number} counts the executions across all clients, from 1. */
    interface Operation {
        void execute(SimClient client, long number);
    }

    private final RunContext context;
    private final WorkloadSpec spec;
    private final Rate rate;
    private final Operation operation;
    private final List<ReconnectingClient> clients = new ArrayList<>();
    private boolean running;
    private boolean everStarted;
    private long startedAt;
    private long operationCount;

    /** Incremented at each start, so that timers from before the last stop are ignored. */
    private int generation;

    PeriodicWorkload(RunContext context, WorkloadSpec spec, Rate rate, int clients, String user, Operation operation) {
        this.context = context;
        this.spec = spec;
        this.rate = rate;
        this.operation = operation;
        for (int i = 0; i < clients; i++) {
            this.clients.add(new ReconnectingClient(context, spec.common(), user, i, client -> {}));
        }
    }

    @Override
    public WorkloadSpec spec() {
        return spec;
    }

    @Override
    public void start() {
        if (!running) {
            running = true;
            everStarted = true;
            generation++;
            startedAt = context.cluster().now() - rate.dueMicros(operationCount);
            clients.forEach(ReconnectingClient::open);
            scheduleNext();
        }
    }

    private void scheduleNext() {
        int scheduledGeneration = generation;
        context.cluster().loop().at(startedAt + rate.dueMicros(operationCount + 1), () -> {
            if (running && scheduledGeneration == generation) {
                operationCount++;
                @Nullable
                SimClient client =
                        clients.get((int) (operationCount % clients.size())).currentOrNull();
                if (client != null) {
                    operation.execute(client, operationCount);
                }
                scheduleNext();
            }
        });
    }

    @Override
    public void stop() {
        running = false;
        clients.forEach(ReconnectingClient::close);
    }

    @Override
    public boolean isDone() {
        return everStarted && !running;
    }
}
