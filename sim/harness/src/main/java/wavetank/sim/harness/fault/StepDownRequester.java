package wavetank.sim.harness.fault;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.GroupRef;

/** Sends the same leader step-down request as the {@code nats} CLI, without waiting for the response. */
public final class StepDownRequester {
    private static final long RESPONSE_TIMEOUT = 5 * SECOND;

    private final RunContext context;

    StepDownRequester(RunContext context) {
        this.context = context;
    }

    Optional<SimServer> leader(GroupRef group) {
        return context.inspector().leader(group);
    }

    /** Sends the request through the first reachable server. Does nothing if there is none. */
    void requestStepDown(GroupRef group) {
        context.cluster().firstReachable().ifPresent(server -> requestStepDown(server, group));
    }

    private void requestStepDown(SimServer server, GroupRef group) {
        SimClient client = context.cluster().connect(server, context.inspector().account(group), "nemesis");
        client.request(subject(group), Headers.NONE, Payload.of(""), ResponseListener.IGNORE);
        context.cluster().loop().at(context.cluster().now() + RESPONSE_TIMEOUT, client::close);
    }

    /** Returns the subject of the step-down request for a group. */
    public static String subject(GroupRef group) {
        if (group instanceof GroupRef.Stream stream) {
            return "$JS.API.STREAM.LEADER.STEPDOWN." + GroupRef.streamName(stream.name());
        }
        return group instanceof GroupRef.Consumer consumer
                ? "$JS.API.CONSUMER.LEADER.STEPDOWN." + GroupRef.streamName(consumer.stream()) + "." + consumer.name()
                : "$JS.API.META.LEADER.STEPDOWN";
    }
}
