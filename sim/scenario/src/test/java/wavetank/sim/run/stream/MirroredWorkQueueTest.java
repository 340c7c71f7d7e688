package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.captured.CapturedJson;

/**
 * Tests mirrors and sources of work queue and interest streams. As observed on three real servers, the origin stream
 * removes a message once the mirror or sourcing stream has stored it.
 */
final class MirroredWorkQueueTest {
    private final ClusterFixture fixture = ClusterFixture.start(
            """
            scenario: origin streams
            clusters: [{name: C1, servers: 3}]
            streams:
              - {name: WQ, subjects: [w.*], replicas: 3, retention: workqueue}
              - {name: IN, subjects: [i.*], replicas: 3, retention: interest}
            """,
            5);

    private int publishedCount;

    private JsonNode request(String subject, String body) {
        SimServer server = fixture.run().cluster().servers().stream()
                .filter(SimServer::isRunning)
                .findFirst()
                .orElseThrow();
        return CapturedJson.parse(fixture.request(server, subject, body));
    }

    @BeforeEach
    void createMirrorAndSource() {
        request("$JS.API.STREAM.CREATE.M", "{\"name\":\"M\",\"mirror\":{\"name\":\"WQ\"},\"num_replicas\":3}");
        request("$JS.API.STREAM.CREATE.S", "{\"name\":\"S\",\"sources\":[{\"name\":\"IN\"}],\"num_replicas\":3}");
        fixture.advance(SECOND);
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            publishedCount++;
            assertThat(request("w." + publishedCount, "").has("seq")).isTrue();
            assertThat(request("i." + publishedCount, "").has("seq")).isTrue();
        }
    }

    private JsonNode state(String stream) {
        return request("$JS.API.STREAM.INFO." + stream, "").path("state");
    }

    private List<String> subjects(String stream) {
        List<String> subjects = new ArrayList<>();
        for (long seq = 1; seq <= state(stream).path("last_seq").asLong(); seq++) {
            subjects.add(request("$JS.API.STREAM.MSG.GET." + stream, "{\"seq\":" + seq + "}")
                    .path("message")
                    .path("subject")
                    .asString(""));
        }
        return subjects;
    }

    private void assertCopiedOnceAndRemovedFromOrigin() {
        List<String> queueSubjects = new ArrayList<>();
        List<String> interestSubjects = new ArrayList<>();
        for (int i = 1; i <= publishedCount; i++) {
            queueSubjects.add("w." + i);
            interestSubjects.add("i." + i);
        }
        assertThat(subjects("M")).isEqualTo(queueSubjects);
        assertThat(subjects("S")).isEqualTo(interestSubjects);
        assertThat(state("WQ").path("messages").asInt()).as("left in WQ").isZero();
        assertThat(state("IN").path("messages").asInt()).as("left in IN").isZero();
    }

    @Test
    void originRemovesMessagesAfterTheyAreCopied() {
        publish(5);
        assertThat(state("WQ").path("messages").asInt())
                .as("acknowledged with the next heartbeat")
                .isPositive();
        fixture.advance(2 * SECOND);
        assertCopiedOnceAndRemovedFromOrigin();
        JsonNode consumer =
                request("$JS.API.CONSUMER.LIST.WQ", "").path("consumers").path(0);
        assertThat(consumer.path("name").asString()).startsWith("JS_MIRROR_");
        assertThat(consumer.path("config").path("ack_policy").asString()).isEqualTo("flow_control");
        assertThat(consumer.path("config").path("sourcing").asBoolean()).isTrue();
        assertThat(consumer.path("ack_floor").path("stream_seq").asInt()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"WQ", "IN", "M", "S"})
    void nothingIsLostOrDuplicatedWhenLeaderDies(String stream) {
        publish(3);
        SimServer leader = fixture.leaderOf(new GroupRef.Stream(stream));
        fixture.kill(leader);
        fixture.advance(30 * SECOND);
        publish(3);
        fixture.advance(MINUTE);
        publish(3);
        fixture.advance(4 * MINUTE);
        assertCopiedOnceAndRemovedFromOrigin();
    }

    @Test
    void newMirrorLeaderReusesConsumer() {
        publish(2);
        JsonNode before = request("$JS.API.CONSUMER.NAMES.WQ", "").path("consumers");
        request("$JS.API.STREAM.LEADER.STEPDOWN.M", "");
        request("$JS.API.STREAM.LEADER.STEPDOWN.S", "");
        publish(2);
        fixture.advance(4 * MINUTE);
        assertCopiedOnceAndRemovedFromOrigin();
        assertThat(before).hasSize(1);
        assertThat(request("$JS.API.CONSUMER.NAMES.WQ", "").path("consumers")).isEqualTo(before);
    }

    @Test
    void originRemovesMessagesAfterFullRestart() {
        SimServer[] servers = fixture.run().cluster().servers().toArray(new SimServer[0]);
        fixture.kill(servers);
        for (SimServer server : servers) {
            fixture.run().cluster().start(server);
        }
        fixture.advance(60 * SECOND);
        publish(2);
        fixture.advance(10 * SECOND);
        assertCopiedOnceAndRemovedFromOrigin();
    }

    @Test
    void workQueueRemovesMessagesStoredByBothMirrorAndSource() {
        request(
                "$JS.API.STREAM.CREATE.TWO",
                "{\"name\":\"TWO\",\"subjects\":[\"two\"],\"retention\":\"workqueue\",\"num_replicas\":3}");
        request("two", "1");
        request("two", "2");
        request("$JS.API.STREAM.CREATE.C1", "{\"name\":\"C1\",\"mirror\":{\"name\":\"TWO\"},\"num_replicas\":3}");
        request("$JS.API.STREAM.CREATE.C2", "{\"name\":\"C2\",\"sources\":[{\"name\":\"TWO\"}],\"num_replicas\":3}");
        fixture.advance(10 * SECOND);
        assertThat(state("C1").path("messages").asInt()).isEqualTo(2);
        assertThat(state("C2").path("messages").asInt()).isEqualTo(2);
        assertThat(state("TWO").path("messages").asInt()).isZero();
    }

    @Test
    void deletingMirrorOrSourceRemovesItsConsumer() {
        request("$JS.API.STREAM.DELETE.M", "");
        request("$JS.API.STREAM.DELETE.S", "");
        fixture.advance(SECOND);
        assertThat(request("$JS.API.CONSUMER.NAMES.WQ", "").path("consumers")).isEmpty();
        assertThat(request("$JS.API.CONSUMER.NAMES.IN", "").path("consumers")).isEmpty();
    }

    /** Messages stored before the source was created are delivered once and then removed. */
    @Test
    void sourceReceivesExistingMessagesOnce() {
        List<String> received = new ArrayList<>();
        TestSubscriber.subscribe(fixture, "APP", ">", (subject, body) -> received.add(subject + " " + body));
        request(
                "$JS.API.STREAM.CREATE.W3",
                "{\"name\":\"W3\",\"subjects\":[\"v.*\"],\"retention\":\"workqueue\",\"num_replicas\":3}");
        for (int i = 1; i <= 3; i++) {
            request("v." + i, "m");
        }
        received.clear();
        request("$JS.API.STREAM.CREATE.S3", "{\"name\":\"S3\",\"sources\":[{\"name\":\"W3\"}],\"num_replicas\":3}");
        fixture.advance(3 * SECOND);
        assertThat(received.stream().filter(line -> line.startsWith("v."))).containsExactly("v.1 m", "v.2 m", "v.3 m");
        assertThat(state("W3").path("messages").asInt()).isZero();
    }

    /**
     * Observed on real servers: the consumer that the sourcing stream creates on the work queue keeps its original
     * start time when the sourcing stream changes leader.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void sourcingStreamThatRemovedItsFirstMessageSkipsOlderQueueMessages(int replicas) {
        String streamJson = "{\"name\":\"C\",\"subjects\":[\"c\"],\"max_msgs_per_subject\":1,\"num_replicas\":3";
        request("$JS.API.STREAM.CREATE.C", streamJson + "}");
        request(
                "$JS.API.STREAM.CREATE.Q",
                "{\"name\":\"Q\",\"subjects\":[\"q.*\"],\"retention\":\"workqueue\",\"num_replicas\":" + replicas
                        + "}");
        for (String subject : List.of("c", "q.1", "c")) {
            request(subject, "");
        }
        request("$JS.API.STREAM.UPDATE.C", streamJson + ",\"sources\":[{\"name\":\"Q\"}]}");
        fixture.advance(2 * SECOND);
        request("$JS.API.STREAM.LEADER.STEPDOWN.C", "");
        fixture.advance(2 * SECOND);
        request("q.2", "");
        fixture.advance(2 * SECOND);
        assertThat(subjects("C")).containsExactly("", "c", "q.2");
        assertThat(subjects("Q")).containsExactly("q.1", "");
        JsonNode config =
                request("$JS.API.CONSUMER.LIST.Q", "").path("consumers").path(0).path("config");
        assertThat(config.path("deliver_policy").asString()).isEqualTo("by_start_time");
    }
}
