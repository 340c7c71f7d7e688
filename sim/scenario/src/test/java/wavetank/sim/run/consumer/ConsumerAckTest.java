package wavetank.sim.run.consumer;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.command.SimConnection;

/**
 * Replays acknowledgment sequences captured from a three-server nats-server 2.14.5 cluster and compares the consumer
 * state.
 *
 * <p>Each line of a capture is one step: an operation, a consumer name or message index (-1 for the last), an argument
 * and the expected result. Request durations were not captured, so the pauses between steps are estimates.
 */
final class ConsumerAckTest {
    private static final Set<String> STATE_FIELDS =
            Set.of("delivered", "ack_floor", "num_ack_pending", "num_redelivered", "num_waiting", "num_pending");

    private final ClusterFixture fixture =
            ClusterFixture.start("scenario: acks\nclusters: [{name: C1, servers: 3}]\n", 4);
    private final SimClient client = fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app");

    /** All messages delivered so far. */
    private final List<Delivery> messages = new ArrayList<>();

    private final List<String> responsesInStep = new ArrayList<>();

    private final class RecordingListener implements ResponseListener {
        @Override
        public void onResponse(Headers headers, Payload payload) {
            responsesInStep.add("<" + payload.text() + ">");
        }

        @Override
        public void onNoResponders() {
            responsesInStep.add("no responders");
        }

        @Override
        public void onDelivery(Delivery delivery) {
            if (delivery.isStatus()) {
                responsesInStep.add(delivery.headers().get("Status") + " "
                        + delivery.headers().get("Description"));
            } else {
                messages.add(delivery);
                String pending = delivery.reply().substring(delivery.reply().lastIndexOf('.') + 1);
                String size = delivery.headers().get("Nats-Msg-Size");
                responsesInStep.add(
                        delivery.payload().text() + " " + delivery.consumer() + "." + delivery.delivered() + "."
                                + delivery.streamSeq() + " +" + pending
                                + (size.isEmpty() ? "" : " {\"Nats-Msg-Size\":\"" + size + "\"}"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"acks", "purges", "single-purges"})
    void everyStepMatchesRealServer(String capture) {
        request("$JS.API.STREAM.CREATE.O", "{\"name\":\"O\",\"subjects\":[\"o.*\"],\"num_replicas\":3}");
        for (int i = 1; i <= 20; i++) {
            request("o." + (i % 2 == 0 ? "a" : "b"), "m" + i);
        }
        SoftAssertions softly = new SoftAssertions();
        List<String> lines =
                RunResources.resource("captured/" + capture + ".tsv").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String[] parts = lines.get(i).split("\t", -1);
            softly.assertThat(runStep(parts[0], parts[1], parts[2]))
                    .as(i + 1 + ": " + lines.get(i))
                    .isEqualTo(parts[3]);
        }
        softly.assertAll();
    }

    private String runStep(String operation, String target, String argument) {
        responsesInStep.clear();
        switch (operation) {
            case "create" -> {
                String response = request("$JS.API.CONSUMER.CREATE.O." + target, argument);
                fixture.advance(50 * MILLISECOND);
                return response.contains("\"error\"") ? "error" : "ok";
            }
            case "next" -> {
                sendRequest("$JS.API.CONSUMER.MSG.NEXT.O." + target, "{\"batch\":" + argument + ",\"no_wait\":true}");
                fixture.advance(200 * MILLISECOND);
                return String.join(" ; ", responsesInStep);
            }
            case "ack" -> {
                Delivery message = messages.get(Math.floorMod(Integer.parseInt(target), messages.size()));
                sendRequest(message.reply(), argument);
                fixture.advance(10 * MILLISECOND);
                if (argument.equals("+NXT")) {
                    messages.remove(messages.size() - 1);
                    return "next";
                }
                return responsesInStep.stream()
                        .filter(text -> text.startsWith("<"))
                        .findFirst()
                        .orElse("none");
            }
            case "info" -> {
                JsonNode info = CapturedJson.parse(request("$JS.API.CONSUMER.INFO.O." + target, ""));
                ((ObjectNode) info.path("delivered")).remove("last_active");
                ((ObjectNode) info.path("ack_floor")).remove("last_active");
                return ((ObjectNode) info).retain(STATE_FIELDS).toString();
            }
            case "pub" -> {
                String response = request(target, argument);
                fixture.advance(10 * MILLISECOND);
                return response;
            }
            default -> {
                fixture.advance(Long.parseLong(target) * MILLISECOND);
                return "";
            }
        }
    }

    private void sendRequest(String subject, String body) {
        client.request(subject, Headers.NONE, Payload.of(body), new RecordingListener());
    }

    private String request(String subject, String body) {
        SimConnection connection = new SimConnection(fixture.run().cluster(), client);
        return ((CliConnection.RequestResult.Success)
                        connection.request(subject, Headers.NONE, Payload.of(body), 5 * SECOND))
                .message()
                .payload()
                .text();
    }
}
