package wavetank.sim.run.stream;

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
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.model.GroupRef;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.captured.CapturedResponseChecker;
import wavetank.sim.run.command.SimConnection;

/**
 * Tests stream settings by replaying requests captured from three nats-server 2.14.5 servers and comparing the
 * responses.
 */
final class StreamSettingsTest {
    private final ClusterFixture fixture =
            ClusterFixture.start("scenario: settings\nclusters: [{name: C1, servers: 3}]\n", 4);
    private final CapturedResponseChecker checker = new CapturedResponseChecker(fixture);

    /** {@code sim/conformance/api/capture.py} describes the capture format. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "stream-settings",
                "interest-retention",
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
                "rejected-requests",
                "multiple-errors",
                "consumer-positions",
                "limits",
                "random-requests"
            })
    void settingsBehaveAsOnRealServer(String capture) {
        checker.assertMatches(capture);
    }

    /** Sends each group of messages without waiting for responses. In the capture, blank lines separate the groups. */
    @Test
    void publishValidationAccountsForInFlightMessages() {
        SoftAssertions softly = new SoftAssertions();
        for (String group :
                RunResources.resource("captured/concurrent-publishes.tsv").split("\n\n")) {
            List<String> lines = group.lines().toList();
            List<String> actual = new ArrayList<>(Collections.nCopies(lines.size(), "none"));
            SimClient publisher = fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app");
            for (int i = 0; i < lines.size(); i++) {
                String[] parts = lines.get(i).split("\t", -1);
                int index = i;
                publisher.request(
                        parts[0],
                        CapturedResponseChecker.parseHeaders(parts[1]),
                        Payload.of(parts[2]),
                        new ResponseListener() {
                            @Override
                            public void onResponse(Headers headers, Payload payload) {
                                actual.set(index, CapturedResponseChecker.normalize(payload.text()));
                            }

                            @Override
                            public void onNoResponders() {
                                actual.set(index, "no responders");
                            }
                        });
                if (parts[0].startsWith("$JS")) {
                    fixture.advance(SECOND);
                }
            }
            fixture.advance(SECOND);
            for (int i = 0; i < lines.size(); i++) {
                String expected = lines.get(i).split("\t", -1)[3];
                softly.assertThat(actual.get(i))
                        .as(lines.get(i))
                        .isEqualTo(CapturedJson.parse(expected).toString());
            }
        }
        softly.assertAll();
    }

    /** Matches what subscribers received from a real server. */
    @Test
    void abandonedBatchPublishesAdvisory() {
        List<String> received = new ArrayList<>();
        TestSubscriber.subscribe(
                fixture,
                "APP",
                "$JS.EVENT.ADVISORY.STREAM.BATCH_ABANDONED.>",
                (subject, body) -> received.add(((ObjectNode) CapturedJson.parse(body))
                        .without(List.of("id", "timestamp"))
                        .toString()));
        checker.request(
                "$JS.API.STREAM.CREATE.B", Headers.NONE, "{\"name\":\"B\",\"num_replicas\":3,\"allow_atomic\":true}");
        checker.request("B", CapturedResponseChecker.parseHeaders("Nats-Batch-Id: gap|Nats-Batch-Sequence: 1"), "");
        checker.request("B", CapturedResponseChecker.parseHeaders("Nats-Batch-Id: gap|Nats-Batch-Sequence: 3"), "");
        checker.request("B", CapturedResponseChecker.parseHeaders("Nats-Batch-Id: late|Nats-Batch-Sequence: 1"), "");
        fixture.advance(9 * SECOND);
        checker.request("B", CapturedResponseChecker.parseHeaders("Nats-Batch-Id: late|Nats-Batch-Sequence: 2"), "");
        fixture.advance(9 * SECOND);
        assertThat(received).hasSize(1);
        fixture.advance(2 * SECOND);
        String advisoryPrefix =
                "{\"type\":\"io.nats.jetstream.advisory.v1.stream_batch_abandoned\",\"stream\":\"B\",\"batch\":";
        assertThat(received)
                .containsExactly(
                        advisoryPrefix + "\"gap\",\"reason\":\"incomplete\"}",
                        advisoryPrefix + "\"late\",\"reason\":\"timeout\"}");
    }

    /** All twenty concurrent increments are applied, and the next leader continues from their sum. */
    @Test
    void counterSurvivesLeaderFailure() {
        checker.request(
                "$JS.API.STREAM.CREATE.H",
                Headers.NONE,
                "{\"name\":\"H\",\"subjects\":[\"h.*\"],\"num_replicas\":3,\"allow_msg_counter\":true}");
        SimClient client = fixture.run().cluster().connect(fixture.server("n2-c1"), "APP", "app");
        for (int i = 0; i < 20; i++) {
            client.publish("h.a", Headers.of("Nats-Incr", "1"), Payload.EMPTY);
        }
        fixture.advance(SECOND);
        fixture.kill(fixture.leaderOf(new GroupRef.Stream("H")));
        fixture.advance(15 * SECOND);
        SimServer newLeader = fixture.leaderOf(new GroupRef.Stream("H"));
        SimConnection connection = new SimConnection(
                fixture.run().cluster(), fixture.run().cluster().connect(newLeader, "APP", "app"));
        CliConnection.RequestResult response =
                connection.request("h.a", Headers.of("Nats-Incr", "-5"), Payload.EMPTY, 5 * SECOND);
        assertThat(((CliConnection.RequestResult.Success) response)
                        .message()
                        .payload()
                        .text())
                .isEqualTo("{\"stream\":\"H\",\"seq\":21,\"val\":\"15\"}");
    }

    /** Observed on real servers: the reservation is not multiplied by the replica count. */
    @Test
    void maxBytesIsReserved() {
        checker.request(
                "$JS.API.STREAM.CREATE.A", Headers.NONE, "{\"name\":\"A\",\"max_bytes\":200,\"num_replicas\":3}");
        checker.request("$JS.API.STREAM.CREATE.B", Headers.NONE, "{\"name\":\"B\",\"max_bytes\":100}");
        checker.request(
                "$JS.API.STREAM.CREATE.C", Headers.NONE, "{\"name\":\"C\",\"max_bytes\":50,\"storage\":\"memory\"}");
        checker.request("$JS.API.STREAM.CREATE.D", Headers.NONE, "{\"name\":\"D\"}");
        assertThat(checker.request("$JS.API.INFO", Headers.NONE, ""))
                .contains("\"reserved_memory\":50,\"reserved_storage\":300");
    }

    @ParameterizedTest
    @ValueSource(strings = {"STREAM.LIST", "STREAM.NAMES", "CONSUMER.LIST.P", "CONSUMER.NAMES.P"})
    void rejectedListRequestReturnsZeroPagingFields(String list) {
        assertThat(checker.request("$JS.API." + list, Headers.NONE, "{\"offset\":\"x\"}"))
                .contains("10025", "\"total\":0,\"offset\":0,\"limit\":0");
    }

    /**
     * As on a real server, republished messages carry headers that identify the original message, and other streams can
     * store them.
     */
    @Test
    void storedMessagesAreRepublished() {
        List<String> received = new ArrayList<>();
        TestSubscriber.subscribe(fixture, "APP", "out.>", (subject, body) -> received.add(subject + " " + body));
        checker.request("$JS.API.STREAM.CREATE.CAP", Headers.NONE, "{\"name\":\"CAP\",\"subjects\":[\"out.*\"]}");
        checker.request(
                "$JS.API.STREAM.CREATE.R",
                Headers.NONE,
                "{\"name\":\"R\",\"subjects\":[\"r.*\"],\"num_replicas\":3,\"republish\":{\"src\":\"r.*\",\"dest\":\"out.$1\"}}");
        checker.request("r.a", Headers.of("X", "y"), "1");
        checker.request("r.a", Headers.NONE, "2");
        fixture.advance(SECOND);
        assertThat(received).containsExactly("out.a 1", "out.a 2");
        JsonNode state = CapturedJson.parse(checker.request("$JS.API.STREAM.INFO.CAP", Headers.NONE, ""))
                .path("state");
        assertThat(state.path("messages").asInt()).isEqualTo(2);
        String headers = CapturedJson.parse(checker.request("$JS.API.STREAM.MSG.GET.CAP", Headers.NONE, "{\"seq\":2}"))
                .path("message")
                .path("hdrs")
                .asString();
        assertThat(new String(Base64.getDecoder().decode(headers), StandardCharsets.UTF_8))
                .containsPattern("Nats-Stream: R\r\nNats-Subject: r.a\r\nNats-Sequence: 2\r\n"
                        + "Nats-Time-Stamp: .*\r\nNats-Last-Sequence: 1");
    }

    /** Observed on real servers: when the last message of a subject expires, a delete marker replaces it. */
    @Test
    void expiredSubjectLeavesDeleteMarker() {
        checker.request(
                "$JS.API.STREAM.CREATE.K",
                Headers.NONE,
                "{\"name\":\"K\",\"subjects\":[\"k.*\"],\"num_replicas\":3,\"max_msgs_per_subject\":1,\"subject_delete_marker_ttl\":60000000000}");
        checker.request("k.a", Headers.of("Nats-TTL", "1"), "1");
        checker.request("k.b", Headers.of("Nats-TTL", "1"), "1");
        checker.request("k.b", Headers.NONE, "2");
        fixture.advance(5 * SECOND);
        JsonNode state = CapturedJson.parse(
                        checker.request("$JS.API.STREAM.INFO.K", Headers.NONE, "{\"deleted_details\":true}"))
                .path("state");
        assertThat(state.path("messages").asInt()).isEqualTo(2);
        assertThat(state.path("first_seq").asInt()).isEqualTo(3);
        JsonNode marker = CapturedJson.parse(checker.request("$JS.API.STREAM.MSG.GET.K", Headers.NONE, "{\"seq\":4}"))
                .path("message");
        assertThat(marker.path("subject").asString()).isEqualTo("k.a");
        assertThat(new String(Base64.getDecoder().decode(marker.path("hdrs").asString()), StandardCharsets.UTF_8))
                .isEqualTo("NATS/1.0\r\nNats-Marker-Reason: MaxAge\r\nNats-TTL: 1m0s\r\nNats-Rollup: sub\r\n\r\n");
    }
}
