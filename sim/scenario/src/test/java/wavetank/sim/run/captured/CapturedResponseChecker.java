package wavetank.sim.run.captured;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.command.SimConnection;
import wavetank.sim.wire.HeaderBlock;

/**
 * Replays requests captured from real servers and compares the responses. See {@code sim/conformance/api/capture.py}
 * for the format.
 */
public final class CapturedResponseChecker {
    /** Tokens that a capture has in place of a long success response, or of a response that never arrived. */
    private static final Set<String> PLACEHOLDERS = Set.of("ok", "no responders", "timeout");

    private final ClusterFixture fixture;
    private final SimConnection client;
    private final List<String> fastBatchResponses = new ArrayList<>();
    private final ProtocolClient fastBatchClient;

    public CapturedResponseChecker(ClusterFixture fixture) {
        this.fixture = fixture;
        this.client = new SimConnection(
                fixture.run().cluster(), fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app"));
        this.fastBatchClient = TestSubscriber.subscribe(
                fixture, "APP", "_INBOX.flow.>", (subject, received) -> fastBatchResponses.add(received));
    }

    /** Replays each line of a capture and asserts that the response matches. */
    public void assertMatches(String capture) {
        SoftAssertions softly = new SoftAssertions();
        for (String line :
                RunResources.resource("captured/" + capture + ".tsv").lines().toList()) {
            String[] parts = line.split("\t", -1);
            if (parts[0].equals("wait")) {
                fixture.advance(Long.parseLong(parts[1]) * MILLISECOND);
            } else if (parts[0].contains("@")) {
                softly.assertThat(sendFastBatchMessage(parts[0], parseHeaders(parts[1]), parts[2]))
                        .as(parts[0] + " " + parts[1])
                        .isEqualTo(parts[3]);
            } else {
                softly.assertThat(normalize(request(parts[0], parseHeaders(parts[1]), parts[2])))
                        .as(parts[0] + " " + parts[1] + " " + parts[2])
                        .isEqualTo(
                                PLACEHOLDERS.contains(parts[3])
                                        ? parts[3]
                                        : CapturedJson.parse(parts[3]).toString());
                if (parts[0].matches("\\$JS.API.STREAM.(CREATE|UPDATE).*")) {
                    fixture.advance(300 * MILLISECOND);
                }
            }
        }
        softly.assertAll();
    }

    /**
     * Sends one message of a fast batch publish and returns everything that the client has received since the previous
     * message.
     *
     * @param message the subject and the variable part of the reply subject, separated by an at sign
     */
    private String sendFastBatchMessage(String message, Headers headers, String body) {
        String[] parts = message.split("@");
        fastBatchClient.publish(
                parts[0],
                "_INBOX.flow." + parts[1] + ".$FI",
                headers.isEmpty() ? new byte[0] : HeaderBlock.write(headers),
                body.getBytes(StandardCharsets.UTF_8));
        fixture.advance(300 * MILLISECOND);
        String received = String.join(" ", fastBatchResponses);
        fastBatchResponses.clear();
        return received;
    }

    public static Headers parseHeaders(String text) {
        Headers headers = Headers.NONE;
        for (String field : text.isEmpty() ? new String[0] : text.split("\\|")) {
            headers = headers.with(field.split(": ", 2)[0], field.split(": ", 2)[1]);
        }
        return headers;
    }

    public String request(String subject, Headers headers, String body) {
        return request(client, subject, headers, body);
    }

    static String request(SimConnection connection, String subject, Headers headers, String body) {
        CliConnection.RequestResult response = connection.request(subject, headers, Payload.of(body), 5 * SECOND);
        if (response instanceof CliConnection.RequestResult.Success received) {
            return received.message().payload().text();
        }
        return response instanceof CliConnection.RequestResult.NoResponders ? "no responders" : "timeout";
    }

    private static String maskTimestamps(String json) {
        return json.replaceAll("\"\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z\"", "\"T\"");
    }

    /** Removes the parts of a response that depend on the leader or the time. */
    public static String normalize(String response) {
        if (PLACEHOLDERS.contains(response)) {
            return response;
        }
        JsonNode tree = CapturedJson.parse(response);
        String type = tree.path("type").asString("");
        if (tree.has("error")) {
            return tree.path("error").toString();
        } else if (type.endsWith("consumer_create_response")) {
            return "ok";
        } else if (type.endsWith("stream_info_response")) {
            return maskTimestamps(tree.path("state").toString());
        } else if (type.matches(".*consumer_(reset|info)_response")) {
            return maskTimestamps(
                    "[" + tree.path("delivered") + "," + tree.path("ack_floor") + "," + tree.path("num_pending") + "]");
        } else if (tree.has("message")) {
            return ((ObjectNode) tree.path("message")).without("time").toString();
        } else if (tree.has("config")) {
            ObjectNode config = (ObjectNode) tree.path("config");
            ((ObjectNode) config.path("metadata")).remove(Set.of("_nats.ver", "_nats.level"));
            return config.toString();
        }
        return tree.toString();
    }
}
