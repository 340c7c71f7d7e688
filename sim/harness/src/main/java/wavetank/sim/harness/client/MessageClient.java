package wavetank.sim.harness.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.Micros;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;

/** Publishes, fetches and acknowledges messages. */
final class MessageClient {
    /** Time for which a client waits for the end of a pull request after the request has expired. */
    private static final long PULL_GRACE_PERIOD = Micros.SECOND;

    private static final int STATUS_NO_MESSAGES = 404;
    private static final int STATUS_REQUEST_TIMEOUT = 408;

    private final ClusterInspector inspector;
    private final RequestClient client;

    /** The acknowledgment subjects of fetched messages, by {@link #key}. */
    private final Map<String, String> ackSubjects = new TreeMap<>();

    MessageClient(RunContext context, RequestClient client) {
        this.inspector = context.inspector();
        this.client = client;
    }

    ActionOutcome publish(ClientAction.Publish publish) {
        ActionOutcome outcome = client.request(new ClientAction.Request(
                publish.account(),
                publish.subject(),
                publish.headers(),
                publish.payload(),
                publish.via(),
                publish.timeoutMicros()));
        if (outcome instanceof ActionOutcome.Responded response) {
            try {
                if (ResponseReader.read(response.body()) instanceof ApiResponse.PubAck ack) {
                    return new ActionOutcome.Published(ack);
                }
            } catch (JsonException e) {
                return outcome; // For example, the empty response to a message of an uncommitted batch.
            }
        }
        return outcome;
    }

    ActionOutcome fetch(ClientAction.Fetch fetch) {
        String subject = "$JS.API.CONSUMER.MSG.NEXT." + GroupRef.streamName(fetch.stream()) + "." + fetch.consumer();
        boolean noWait = fetch.waitMicros() == 0;
        ApiRequest next = new ApiRequest.Next(fetch.batch(), fetch.waitMicros() * Micros.NANOS_PER_MICRO, noWait, 0, 0);
        List<Delivery> messages = new ArrayList<>();
        RequestClient.Responses responses = new RequestClient.Responses(subject) {
            @Override
            public void onDelivery(Delivery delivery) {
                int status = statusCode(delivery);
                if (!delivery.isStatus()) {
                    messages.add(delivery);
                }
                if (messages.size() == fetch.batch()
                        || status == STATUS_NO_MESSAGES
                        || status == STATUS_REQUEST_TIMEOUT) {
                    complete(new ActionOutcome.Fetched(messages));
                } else if (delivery.isStatus()) {
                    super.onDelivery(delivery);
                }
            }
        };
        long timeout = noWait ? ClientAction.DEFAULT_TIMEOUT_MICROS : fetch.waitMicros() + PULL_GRACE_PERIOD;
        ActionOutcome outcome = client.send(request(fetch, subject, RequestWriter.write(next), timeout), responses);
        for (Delivery message : messages) {
            ackSubjects.put(key(fetch, message.streamSeq(), message.delivered()), message.reply());
            ackSubjects.put(key(fetch, message.streamSeq(), 0), message.reply());
        }
        return messages.isEmpty() ? outcome : new ActionOutcome.Fetched(messages);
    }

    ActionOutcome acknowledge(ClientAction.Ack ack) throws FaultInjector.NotApplicableException {
        String subject = ackSubjects.get(key(ack, ack.sequence(), ack.delivery()));
        if (subject == null) {
            throw new FaultInjector.NotApplicableException("cannot " + ack.text() + ": no fetch has received it");
        }
        String body =
                switch (ack.type()) {
                    case ACK -> "+ACK";
                    case NAK ->
                        ack.delayMicros() == 0
                                ? "-NAK"
                                : "-NAK {\"delay\":" + ack.delayMicros() * Micros.NANOS_PER_MICRO + "}";
                    case TERM -> "+TERM";
                    case IN_PROGRESS -> "+WPI";
                };
        ActionOutcome outcome =
                client.request(request(ack, subject, Payload.of(body), ClientAction.DEFAULT_TIMEOUT_MICROS));
        return outcome instanceof ActionOutcome.Failure ? outcome : ActionOutcome.DONE;
    }

    private ClientAction.Request request(ClientAction.OnConsumer action, String subject, Payload body, long timeout) {
        return new ClientAction.Request(
                inspector.account(action.stream()), subject, Headers.NONE, body, Optional.empty(), timeout);
    }

    private static String key(ClientAction.OnConsumer action, long sequence, int delivery) {
        return action.group().text() + " " + sequence + " " + delivery;
    }
}
