package wavetank.sim.run;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import wavetank.core.api.Headers;
import wavetank.core.api.Payload;
import wavetank.sim.cluster.ServedClient;
import wavetank.sim.nats.Connection;
import wavetank.sim.wire.HeaderBlock;

/** Asks a cluster what real servers were asked, and compares the answers; see {@code sim/conformance/answers/capture.py}. */
final class CapturedAnswers {
    /** What stands for an answer that is long, or did not come. */
    private static final Set<String> WORDS = Set.of("fine", "nobody", "silence");

    private final Lab lab;
    private final SimConnection client;
    private final List<String> flow = new ArrayList<>();
    private final ServedClient flowing;

    CapturedAnswers(Lab lab) {
        this.lab = lab;
        this.client =
                new SimConnection(lab.run().cluster(), lab.run().cluster().connect(lab.server("n1-c1"), "APP", "app"));
        this.flowing = ListeningClient.to(lab, "APP", "_INBOX.flow.>", (subject, heard) -> flow.add(heard));
    }

    /** Asks what the lines of a capture ask, and compares each answer. */
    void compare(String capture) {
        SoftAssertions all = new SoftAssertions();
        for (String line :
                Files.resource("captured/" + capture + ".tsv").lines().toList()) {
            String[] parts = line.split("\t", -1);
            if (parts[0].equals("pass")) {
                lab.pass(Long.parseLong(parts[1]) * MILLISECOND);
            } else if (parts[0].contains("@")) {
                all.assertThat(flow(parts[0], headers(parts[1]), parts[2]))
                        .as(parts[0] + " " + parts[1])
                        .isEqualTo(parts[3]);
            } else {
                all.assertThat(essence(ask(parts[0], headers(parts[1]), parts[2])))
                        .as(parts[0] + " " + parts[1] + " " + parts[2])
                        .isEqualTo(
                                WORDS.contains(parts[3])
                                        ? parts[3]
                                        : CapturedJson.tree(parts[3]).toString());
                if (parts[0].matches("\\$JS.API.STREAM.(CREATE|UPDATE).*")) {
                    lab.pass(300 * MILLISECOND);
                }
            }
        }
        all.assertAll();
    }

    /** Sends a message of a fast batch, and gives all that its client has heard since the one before. */
    private String flow(String message, Headers headers, String body) {
        String[] parts = message.split("@");
        flowing.publish(
                parts[0],
                "_INBOX.flow." + parts[1] + ".$FI",
                headers.isEmpty() ? new byte[0] : HeaderBlock.write(headers),
                body.getBytes(StandardCharsets.UTF_8));
        lab.pass(300 * MILLISECOND);
        String heard = String.join(" ", flow);
        flow.clear();
        return heard;
    }

    static Headers headers(String text) {
        Headers headers = Headers.NONE;
        for (String field : text.isEmpty() ? new String[0] : text.split("\\|")) {
            headers = headers.with(field.split(": ", 2)[0], field.split(": ", 2)[1]);
        }
        return headers;
    }

    String ask(String subject, Headers headers, String body) {
        return ask(client, subject, headers, body);
    }

    static String ask(SimConnection from, String subject, Headers headers, String body) {
        Connection.Answer answer = from.request(subject, headers, Payload.of(body), 5 * SECOND);
        if (answer instanceof Connection.Answer.Got got) {
            return got.reply().payload().text();
        }
        return answer instanceof Connection.Answer.NoResponders ? "nobody" : "silence";
    }

    private static String timeless(String json) {
        return json.replaceAll("\"\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z\"", "\"T\"");
    }

    /** What does not depend on who leads and when. */
    static String essence(String answer) {
        if (WORDS.contains(answer)) {
            return answer;
        }
        JsonNode tree = CapturedJson.tree(answer);
        String type = tree.path("type").asString("");
        if (tree.has("error")) {
            return tree.path("error").toString();
        } else if (type.endsWith("consumer_create_response")) {
            return "fine";
        } else if (type.endsWith("stream_info_response")) {
            return timeless(tree.path("state").toString());
        } else if (type.matches(".*consumer_(reset|info)_response")) {
            return timeless(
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
