package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import wavetank.core.api.Headers;
import wavetank.core.api.Payload;
import wavetank.sim.cluster.ClientListener;
import wavetank.sim.cluster.SimClient;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.nats.Connection;
import wavetank.sim.scenario.Group;

/** What the settings of a stream do: the same requests in the same order as to three servers of nats-server 2.14.5, and the same answers. */
final class StreamSettingsTest {
    private final Lab lab = Lab.of("scenario: settings\nclusters: [{name: C1, servers: 3}]\n", 4);
    private final CapturedAnswers answers = new CapturedAnswers(lab);

    /** Lines are as {@code sim/conformance/answers/capture.py} says. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "stream-settings",
                "interest-begins",
                "full-mirrors",
                "counters",
                "pedantic",
                "publishes",
                "batches",
                "configs",
                "consumers",
                "schedules",
                "reads",
                "lists",
                "fast-batches",
                "resets",
                "lifetimes",
                "refusals",
                "several-mistakes",
                "news",
                "limits",
                "chance"
            })
    void everySettingDoesWhatItDoesOnTheRealServer(String capture) {
        answers.compare(capture);
    }

    /** Messages that come while others are under way; those of a group, which a blank line ends, all at once. */
    @Test
    void whatIsUnderWayCounts() {
        SoftAssertions all = new SoftAssertions();
        for (String group : Files.resource("captured/at-once.tsv").split("\n\n")) {
            List<String> lines = group.lines().toList();
            List<String> got = new ArrayList<>(Collections.nCopies(lines.size(), "none"));
            SimClient publisher = lab.run().cluster().connect(lab.server("n1-c1"), "APP", "app");
            for (int i = 0; i < lines.size(); i++) {
                String[] parts = lines.get(i).split("\t", -1);
                int place = i;
                publisher.request(
                        parts[0], CapturedAnswers.headers(parts[1]), Payload.of(parts[2]), new ClientListener() {
                            @Override
                            public void answered(Headers headers, Payload payload) {
                                got.set(place, CapturedAnswers.essence(payload.text()));
                            }

                            @Override
                            public void noResponders() {
                                got.set(place, "nobody");
                            }
                        });
                if (parts[0].startsWith("$JS")) {
                    lab.pass(SECOND);
                }
            }
            lab.pass(SECOND);
            for (int i = 0; i < lines.size(); i++) {
                String expected = lines.get(i).split("\t", -1)[3];
                all.assertThat(got.get(i))
                        .as(lines.get(i))
                        .isEqualTo(CapturedJson.tree(expected).toString());
            }
        }
        all.assertAll();
    }

    /** As subscribers of a real server heard it. */
    @Test
    void whoGivesUpABatchIsHeard() {
        List<String> heard = new ArrayList<>();
        ListeningClient.to(
                lab,
                "APP",
                "$JS.EVENT.ADVISORY.STREAM.BATCH_ABANDONED.>",
                (subject, body) -> heard.add(((ObjectNode) CapturedJson.tree(body))
                        .without(List.of("id", "timestamp"))
                        .toString()));
        answers.ask(
                "$JS.API.STREAM.CREATE.B", Headers.NONE, "{\"name\":\"B\",\"num_replicas\":3,\"allow_atomic\":true}");
        answers.ask("B", CapturedAnswers.headers("Nats-Batch-Id: gap|Nats-Batch-Sequence: 1"), "");
        answers.ask("B", CapturedAnswers.headers("Nats-Batch-Id: gap|Nats-Batch-Sequence: 3"), "");
        answers.ask("B", CapturedAnswers.headers("Nats-Batch-Id: late|Nats-Batch-Sequence: 1"), "");
        lab.pass(9 * SECOND);
        answers.ask("B", CapturedAnswers.headers("Nats-Batch-Id: late|Nats-Batch-Sequence: 2"), "");
        lab.pass(9 * SECOND);
        assertThat(heard).hasSize(1);
        lab.pass(2 * SECOND);
        String type = "{\"type\":\"io.nats.jetstream.advisory.v1.stream_batch_abandoned\",\"stream\":\"B\",\"batch\":";
        assertThat(heard)
                .containsExactly(
                        type + "\"gap\",\"reason\":\"incomplete\"}", type + "\"late\",\"reason\":\"timeout\"}");
    }

    /** Twenty at once do not lose each other's, and the next leader goes on from their sum. */
    @Test
    void aCounterSurvivesItsLeader() {
        answers.ask(
                "$JS.API.STREAM.CREATE.H",
                Headers.NONE,
                "{\"name\":\"H\",\"subjects\":[\"h.*\"],\"num_replicas\":3,\"allow_msg_counter\":true}");
        SimClient crowd = lab.run().cluster().connect(lab.server("n2-c1"), "APP", "app");
        for (int i = 0; i < 20; i++) {
            crowd.publish("h.a", Headers.of("Nats-Incr", "1"), Payload.EMPTY);
        }
        lab.pass(SECOND);
        lab.kill(lab.leaderOf(new Group.Stream("H")));
        lab.pass(15 * SECOND);
        SimServer next = lab.leaderOf(new Group.Stream("H"));
        SimConnection late =
                new SimConnection(lab.run().cluster(), lab.run().cluster().connect(next, "APP", "app"));
        Connection.Answer answer = late.request("h.a", Headers.of("Nats-Incr", "-5"), Payload.EMPTY, 5 * SECOND);
        assertThat(((Connection.Answer.Got) answer).reply().payload().text())
                .isEqualTo("{\"stream\":\"H\",\"seq\":21,\"val\":\"15\"}");
    }

    /** As seen: replicas do not count. */
    @Test
    void whatStreamsMayGrowToIsReserved() {
        answers.ask("$JS.API.STREAM.CREATE.A", Headers.NONE, "{\"name\":\"A\",\"max_bytes\":200,\"num_replicas\":3}");
        answers.ask("$JS.API.STREAM.CREATE.B", Headers.NONE, "{\"name\":\"B\",\"max_bytes\":100}");
        answers.ask(
                "$JS.API.STREAM.CREATE.C", Headers.NONE, "{\"name\":\"C\",\"max_bytes\":50,\"storage\":\"memory\"}");
        answers.ask("$JS.API.STREAM.CREATE.D", Headers.NONE, "{\"name\":\"D\"}");
        assertThat(answers.ask("$JS.API.INFO", Headers.NONE, ""))
                .contains("\"reserved_memory\":50,\"reserved_storage\":300");
    }

    @ParameterizedTest
    @ValueSource(strings = {"STREAM.LIST", "STREAM.NAMES", "CONSUMER.LIST.P", "CONSUMER.NAMES.P"})
    void aListThatIsRefusedHasNoPages(String list) {
        assertThat(answers.ask("$JS.API." + list, Headers.NONE, "{\"offset\":\"x\"}"))
                .contains("10025", "\"total\":0,\"offset\":0,\"limit\":0");
    }

    /** As subscribers of a real server got it: with word of where it is stored, and also into streams that capture it. */
    @Test
    void whatIsStoredIsPublishedAgain() {
        List<String> heard = new ArrayList<>();
        ListeningClient.to(lab, "APP", "out.>", (subject, body) -> heard.add(subject + " " + body));
        answers.ask("$JS.API.STREAM.CREATE.CAP", Headers.NONE, "{\"name\":\"CAP\",\"subjects\":[\"out.*\"]}");
        answers.ask(
                "$JS.API.STREAM.CREATE.R",
                Headers.NONE,
                "{\"name\":\"R\",\"subjects\":[\"r.*\"],\"num_replicas\":3,\"republish\":{\"src\":\"r.*\",\"dest\":\"out.$1\"}}");
        answers.ask("r.a", Headers.of("X", "y"), "1");
        answers.ask("r.a", Headers.NONE, "2");
        lab.pass(SECOND);
        assertThat(heard).containsExactly("out.a 1", "out.a 2");
        JsonNode state = CapturedJson.tree(answers.ask("$JS.API.STREAM.INFO.CAP", Headers.NONE, ""))
                .path("state");
        assertThat(state.path("messages").asInt()).isEqualTo(2);
        String headers = CapturedJson.tree(answers.ask("$JS.API.STREAM.MSG.GET.CAP", Headers.NONE, "{\"seq\":2}"))
                .path("message")
                .path("hdrs")
                .asString();
        assertThat(new String(Base64.getDecoder().decode(headers), StandardCharsets.UTF_8))
                .containsPattern("Nats-Stream: R\r\nNats-Subject: r.a\r\nNats-Sequence: 2\r\n"
                        + "Nats-Time-Stamp: .*\r\nNats-Last-Sequence: 1");
    }

    /** Seen: the last message of a subject gives place to a word on its end. */
    @Test
    void aSubjectMayEndWithAMarker() {
        answers.ask(
                "$JS.API.STREAM.CREATE.K",
                Headers.NONE,
                "{\"name\":\"K\",\"subjects\":[\"k.*\"],\"num_replicas\":3,\"max_msgs_per_subject\":1,\"subject_delete_marker_ttl\":60000000000}");
        answers.ask("k.a", Headers.of("Nats-TTL", "1"), "1");
        answers.ask("k.b", Headers.of("Nats-TTL", "1"), "1");
        answers.ask("k.b", Headers.NONE, "2");
        lab.pass(5 * SECOND);
        JsonNode state = CapturedJson.tree(
                        answers.ask("$JS.API.STREAM.INFO.K", Headers.NONE, "{\"deleted_details\":true}"))
                .path("state");
        assertThat(state.path("messages").asInt()).isEqualTo(2);
        assertThat(state.path("first_seq").asInt()).isEqualTo(3);
        JsonNode marker = CapturedJson.tree(answers.ask("$JS.API.STREAM.MSG.GET.K", Headers.NONE, "{\"seq\":4}"))
                .path("message");
        assertThat(marker.path("subject").asString()).isEqualTo("k.a");
        assertThat(new String(Base64.getDecoder().decode(marker.path("hdrs").asString()), StandardCharsets.UTF_8))
                .isEqualTo("NATS/1.0\r\nNats-Marker-Reason: MaxAge\r\nNats-TTL: 1m0s\r\nNats-Rollup: sub\r\n\r\n");
    }
}
