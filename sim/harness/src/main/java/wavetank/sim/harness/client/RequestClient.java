package wavetank.sim.harness.client;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.DigitParser;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.text.DurationFormat;

/** Sends requests as a client library does, and runs the simulation until each has a result or times out. */
final class RequestClient {
    private static final String USER = "client";

    /** Collects the responses to one request. */
    static class Responses implements ResponseListener {
        private final String subject;
        private @Nullable ActionOutcome outcome;

        Responses(String subject) {
            this.subject = subject;
        }

        final void complete(ActionOutcome result) {
            if (outcome == null) {
                outcome = result;
            }
        }

        final boolean isComplete() {
            return outcome != null;
        }

        @Override
        public void onResponse(Headers headers, Payload payload) {
            complete(new ActionOutcome.Responded(payload));
        }

        @Override
        public void onNoResponders() {
            complete(new ActionOutcome.NoResponders(subject));
        }

        @Override
        public void onDelivery(Delivery delivery) {
            int status = statusCode(delivery);
            complete(
                    status < 400
                            ? new ActionOutcome.Responded(delivery.payload())
                            : new ActionOutcome.Rejected(
                                    new ApiError(status, 0, delivery.headers().get("Description"))));
        }

        /** Returns the code of a status message, or 0 for any other message. */
        static int statusCode(Delivery delivery) {
            return delivery.isStatus()
                    ? (int) DigitParser.parse(delivery.headers().get("Status"), 3, 0)
                    : 0;
        }
    }

    private final RunContext context;
    private final SimCluster cluster;

    /** Connections by account and server. */
    private final Map<String, SimClient> connections = new TreeMap<>();

    RequestClient(RunContext context) {
        this.context = context;
        this.cluster = context.cluster();
    }

    /** Sends a request and returns its first response. An API error in the response makes it a failure. */
    ActionOutcome request(ClientAction.Request request) {
        ActionOutcome outcome = send(request, new Responses(request.subject()));
        ApiError error = outcome instanceof ActionOutcome.Responded response ? readError(response.body()) : null;
        return error == null ? outcome : new ActionOutcome.Rejected(error);
    }

    private static @Nullable ApiError readError(Payload body) {
        try {
            return ResponseReader.readError(body);
        } catch (JsonException e) {
            return null; // The body is a stored message, not an API response.
        }
    }

    /** Sends a request and waits until {@code responses} is complete. The timeout includes the time to connect. */
    ActionOutcome send(ClientAction.Request request, Responses responses) {
        long deadline = cluster.now() + request.timeoutMicros();
        if (!context.awaitChange(() -> chooseServer(request.via()).isPresent(), request.timeoutMicros())) {
            return timedOut(request, "could not connect to " + request.via().orElse("any server"));
        }
        SimServer server = chooseServer(request.via()).orElseThrow();
        SimClient client = connection(request.account(), server);
        long id = client.request(request.subject(), request.headers(), request.payload(), responses);
        context.awaitChange(responses::isComplete, deadline - cluster.now());
        client.cancelRequest(id);
        ActionOutcome outcome = responses.outcome;
        return outcome == null ? timedOut(request, "no response through " + server.name()) : outcome;
    }

    private static ActionOutcome timedOut(ClientAction.Request request, String problem) {
        return new ActionOutcome.TimedOut(problem + " within " + DurationFormat.format(request.timeoutMicros()));
    }

    /** Returns the requested server or, by default, the first reachable one among those that reach the most servers. */
    private Optional<SimServer> chooseServer(Optional<String> via) {
        if (via.isPresent()) {
            return via.map(cluster::server).filter(cluster::isReachable);
        }
        SimServer best = null;
        int bestPeers = -1;
        for (SimServer server : cluster.servers()) {
            int peers = cluster.isReachable(server) ? context.inspector().reachablePeerCount(server) : -1;
            if (peers > bestPeers) {
                best = server;
                bestPeers = peers;
            }
            if (bestPeers == cluster.servers().size() - 1) {
                break;
            }
        }
        return Optional.ofNullable(best);
    }

    private SimClient connection(String account, SimServer server) {
        return connections.compute(
                account + "@" + server.name(),
                (key, open) -> open != null && open.isConnected() ? open : cluster.connect(server, account, USER));
    }
}
