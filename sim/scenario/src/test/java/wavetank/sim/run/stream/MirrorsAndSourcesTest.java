package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.captured.CapturedJson;

/**
 * Tests the client-visible behavior of mirrors and sources, as observed on three real servers with the same requests.
 */
final class MirrorsAndSourcesTest {
    private static final GroupRef ORIGIN = new GroupRef.Stream("O");

    private final ClusterFixture fixture = ClusterFixture.start(
            """
            scenario: origin stream
            clusters: [{name: C1, servers: 3}]
            streams: [{name: O, subjects: [o.*], replicas: 3}]
            """,
            5);

    private JsonNode request(String subject, String body) {
        SimServer server = fixture.run().cluster().servers().stream()
                .filter(SimServer::isRunning)
                .findFirst()
                .orElseThrow();
        return CapturedJson.parse(fixture.request(server, subject, body));
    }

    private JsonNode createStream(String name, String extraFields) {
        return request("$JS.API.STREAM.CREATE." + name, "{\"name\":\"" + name + "\"," + extraFields + "}");
    }

    private JsonNode info(String stream) {
        return request("$JS.API.STREAM.INFO." + stream, "{\"deleted_details\":true}");
    }

    private void publish(String... subjects) {
        for (String subject : subjects) {
            assertThat(request(subject, subject).has("seq")).as(subject).isTrue();
        }
    }

    /** Returns the sequence, subject and headers of each message in a stream. */
    private List<String> messages(String stream) {
        List<String> messages = new ArrayList<>();
        JsonNode state = info(stream).path("state");
        for (long seq = state.path("first_seq").asLong();
                seq <= state.path("last_seq").asLong();
                seq++) {
            JsonNode message = request("$JS.API.STREAM.MSG.GET." + stream, "{\"seq\":" + seq + "}")
                    .path("message");
            if (!message.isMissingNode()) {
                String headers = new String(
                        Base64.getDecoder().decode(message.path("hdrs").asString("")), StandardCharsets.UTF_8);
                messages.add((seq + " " + message.path("subject").asString() + " "
                                + headers.replace("NATS/1.0", "").replace("\r\n", ""))
                        .trim());
            }
        }
        return messages;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void mirrorPreservesMessagesAndSequences(int replicas) {
        publish("o.1", "o.2", "o.3", "o.4");
        request("$JS.API.STREAM.MSG.DELETE.O", "{\"seq\":3}");
        request("$JS.API.STREAM.PURGE.O", "{\"seq\":2}");
        JsonNode created = createStream("M", "\"mirror\":{\"name\":\"O\"},\"num_replicas\":" + replicas);
        assertThat(created.path("mirror").toString()).isEqualTo("{\"name\":\"O\",\"lag\":0,\"active\":-1}");
        fixture.advance(SECOND);
        publish("o.5");
        fixture.advance(SECOND);
        assertThat(messages("M")).containsExactly("2 o.2", "4 o.4", "5 o.5");
        JsonNode mirror = info("M").path("mirror");
        assertThat(mirror.path("lag").asInt()).isZero();
        assertThat(mirror.path("active").asLong()).isBetween(0L, 1_000_000_000L);
        assertThat(info("M").path("state").path("first_ts"))
                .isEqualTo(info("O").path("state").path("first_ts"));
    }

    /** Matches the output of {@code nats sub '>'} on real servers. */
    @Test
    void wildcardSubscriberSeesMirrorTraffic() {
        publish("o.1");
        List<String> received = new ArrayList<>();
        TestSubscriber.subscribe(fixture, "APP", ">", (subject, body) -> received.add(subject + " " + body));
        createStream("M", "\"mirror\":{\"name\":\"O\"},\"num_replicas\":3");
        fixture.advance(3 * SECOND);
        List<String> mirrorTraffic = received.stream()
                .filter(line -> line.matches("(\\$JS\\.API\\.CONSUMER|\\$JS\\.M|o)\\..*"))
                .map(line -> line.replaceAll("(JS_MIRROR_|JS\\.M\\.)\\w{8}", "$1ID"))
                .toList();
        assertThat(mirrorTraffic)
                .startsWith(
                        "$JS.API.CONSUMER.CREATE.O {\"stream_name\":\"O\",\"config\":{\"name\":\"JS_MIRROR_ID\",\"deliver_policy\":\"all\","
                                + "\"ack_policy\":\"none\",\"ack_wait\":79200000000000,\"max_deliver\":1,\"replay_policy\":\"instant\","
                                + "\"flow_control\":true,\"deliver_subject\":\"$JS.M.ID\",\"idle_heartbeat\":1000000000,"
                                + "\"inactive_threshold\":10000000000,\"num_replicas\":0,\"direct\":true,\"sourcing\":true,"
                                + "\"metadata\":{\"_nats.mirror.acc\":\"APP\",\"_nats.mirror.stream\":\"M\"}},\"action\":\"\"}",
                        "o.1 o.1",
                        "$JS.M.ID ",
                        "$JS.M.ID ");
    }

    @Test
    void emptyMirrorAdoptsSequencesOfPurgedOrigin() {
        publish("o.1", "o.2");
        request("$JS.API.STREAM.PURGE.O", "");
        createStream("M", "\"mirror\":{\"name\":\"O\"}");
        fixture.advance(SECOND);
        JsonNode state = info("M").path("state");
        assertThat(state.path("first_seq").asInt()).isEqualTo(3);
        assertThat(state.path("last_seq").asInt()).isEqualTo(2);
    }

    @Test
    void sourcedMessagesCarryOriginHeader() {
        publish("o.1", "o.2", "o.3");
        createStream("S", "\"sources\":[{\"name\":\"O\",\"filter_subject\":\"o.3\"}]");
        createStream(
                "T",
                "\"sources\":[{\"name\":\"O\",\"subject_transforms\":[{\"src\":\"o.1\",\"dest\":\"x.one\"},"
                        + "{\"src\":\"o.2\",\"dest\":\"\"}]}]");
        createStream("U", "\"sources\":[{\"name\":\"T\",\"opt_start_seq\":2}]");
        fixture.advance(2 * SECOND);
        assertThat(messages("S")).containsExactly("1 o.3 Nats-Stream-Source: O 3 o.3 > o.3");
        assertThat(messages("T"))
                .containsExactly(
                        "1 x.one Nats-Stream-Source: O 1 o.1\fo.2 x.one\f> o.1",
                        "2 o.2 Nats-Stream-Source: O 2 o.1\fo.2 x.one\f> o.2");
        assertThat(messages("U")).containsExactly("1 o.2 Nats-Stream-Source: T 2 > > o.2");
    }

    @Test
    void multipleSourcesDeliverEachMessageOnce() {
        createStream("P", "\"subjects\":[\"p.*\"]");
        publish("o.1", "p.1");
        createStream("S", "\"sources\":[{\"name\":\"O\"},{\"name\":\"P\"}],\"num_replicas\":3");
        fixture.advance(2 * SECOND);
        request("$JS.API.STREAM.LEADER.STEPDOWN.S", "");
        fixture.advance(5 * SECOND);
        publish("p.2", "o.2");
        fixture.advance(SECOND);
        assertThat(messages("S"))
                .extracting(line -> line.substring(2))
                .containsExactlyInAnyOrder(
                        "o.1 Nats-Stream-Source: O 1 > > o.1",
                        "p.1 Nats-Stream-Source: P 1 > > p.1",
                        "o.2 Nats-Stream-Source: O 2 > > o.2",
                        "p.2 Nats-Stream-Source: P 2 > > p.2");
        for (JsonNode source : info("S").path("sources")) {
            assertThat(source.path("active").asLong()).isNotNegative();
        }
    }

    /**
     * Observed on real servers with streams and key-value buckets. If a source without start options is added to a
     * stream that has removed its own first message, the stream skips the origin's older messages. A stream that still
     * has its first message copies all of the origin's messages.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | {'name':'O'}                                            | 2 c, 3 o.2",
                "2 | {'name':'O'}                                            | 1 c, 2 c, 3 o.1, 4 o.2",
                "1 | {'name':'O','opt_start_seq':1}                          | 2 c, 3 o.1, 4 o.2",
                "2 | {'name':'O','opt_start_time':'2020-01-01T00:00:00Z'}    | 1 c, 2 c, 3 o.2",
            })
    void startOfNewSourceDependsOnFirstMessageAndStartOptions(int maxPerSubject, String source, String expected) {
        String settings = "\"subjects\":[\"c\"],\"max_msgs_per_subject\":" + maxPerSubject;
        createStream("C", settings);
        publish("c", "o.1", "c", "o.2");
        request(
                "$JS.API.STREAM.UPDATE.C",
                "{\"name\":\"C\"," + settings + ",\"sources\":[" + source.replace('\'', '"') + "]}");
        fixture.advance(SECOND);
        assertThat(messages("C"))
                .extracting(line -> line.replaceFirst(" Nats-.*", ""))
                .containsExactly(expected.split(", "));
    }

    /**
     * Observed on real servers: the sourcing stream has recorded the origin's next sequence and resumes from it with
     * the origin's new leader, even though the sourcing stream has stored a newer message of its own by then.
     */
    @Test
    void idleSourceLosesNothingWhenOriginLeaderDies() {
        String settings = "\"subjects\":[\"c\"],\"max_msgs_per_subject\":1,\"num_replicas\":3";
        createStream("C", settings);
        publish("o.1", "c", "c");
        request("$JS.API.STREAM.UPDATE.C", "{\"name\":\"C\"," + settings + ",\"sources\":[{\"name\":\"O\"}]}");
        SimServer originLeader = fixture.leaderOf(ORIGIN);
        assertThat(fixture.leaderOf(new GroupRef.Stream("C")))
                .as("precondition for this seed")
                .isNotSameAs(originLeader);
        fixture.advance(SECOND);
        fixture.kill(originLeader);
        fixture.await(
                "another leader", 10 * SECOND, () -> fixture.leader(ORIGIN).isPresent());
        publish("o.2", "c");
        fixture.advance(15 * SECOND);
        assertThat(messages("C"))
                .extracting(line -> line.substring(2))
                .containsExactly("c", "o.2 Nats-Stream-Source: O 2 > > o.2");
    }

    @Test
    void newLeaderDoesNotSourcePurgedMessagesAgain() {
        publish("o.1", "o.2");
        createStream("S", "\"sources\":[{\"name\":\"O\"}],\"num_replicas\":3");
        fixture.advance(SECOND);
        assertThat(messages("S")).hasSize(2);
        request("$JS.API.STREAM.PURGE.S", "");
        request("$JS.API.STREAM.LEADER.STEPDOWN.S", "");
        fixture.advance(SECOND);
        publish("o.3");
        fixture.advance(SECOND);
        assertThat(messages("S")).extracting(line -> line.substring(0, 5)).containsExactly("3 o.3");
    }

    @Test
    void newLeaderResumesAtPreviousPosition() {
        createStream("M", "\"mirror\":{\"name\":\"O\"},\"num_replicas\":3");
        createStream("S", "\"sources\":[{\"name\":\"O\"}],\"num_replicas\":3");
        fixture.advance(SECOND);
        publish("o.1", "o.2");
        fixture.advance(SECOND);
        request("$JS.API.STREAM.LEADER.STEPDOWN.M", "");
        request("$JS.API.STREAM.LEADER.STEPDOWN.S", "");
        publish("o.3");
        fixture.advance(2 * SECOND);
        assertThat(messages("M")).containsExactly("1 o.1", "2 o.2", "3 o.3");
        assertThat(messages("S")).extracting(line -> line.substring(0, 5)).containsExactly("1 o.1", "2 o.2", "3 o.3");
    }

    @Test
    void mirrorContinuesAfterOriginLeaderStepsDown() {
        createStream("M", "\"mirror\":{\"name\":\"O\"},\"num_replicas\":3");
        fixture.advance(SECOND);
        request("$JS.API.STREAM.LEADER.STEPDOWN.O", "");
        fixture.advance(SECOND);
        publish("o.1");
        fixture.advance(SECOND / 10);
        assertThat(messages("M")).hasSize(1);
    }

    /** Observed on real servers: a mirror checks every 10 s whether its origin has been silent for more than 10 s. */
    @Test
    void mirrorReconnectsAfterOriginLeaderDies() {
        createStream("M", "\"mirror\":{\"name\":\"O\"},\"num_replicas\":3");
        SimServer originLeader = fixture.leaderOf(ORIGIN);
        fixture.advance(SECOND);
        assertThat(fixture.leaderOf(new GroupRef.Stream("M")))
                .as("precondition for this seed")
                .isNotSameAs(originLeader);
        fixture.kill(originLeader);
        fixture.await(
                "another leader", 10 * SECOND, () -> fixture.leader(ORIGIN).isPresent());
        publish("o.1");
        fixture.advance(SECOND);
        assertThat(messages("M")).isEmpty();
        fixture.advance(15 * SECOND);
        assertThat(messages("M")).hasSize(1);
    }

    @Test
    void mirrorRetriesMissingOriginWithBackoff() {
        createStream("M", "\"mirror\":{\"name\":\"LATE\"}");
        fixture.advance(5 * SECOND);
        assertThat(info("M").path("mirror").path("active").asInt()).isEqualTo(-1);
        createStream("LATE", "\"subjects\":[\"late\"]");
        publish("late");
        fixture.advance(30 * SECOND);
        assertThat(messages("M")).isEmpty();
        fixture.advance(10 * SECOND);
        assertThat(messages("M")).containsExactly("1 late");
    }

    @Test
    void fullStreamResumesSourcingWhenSpaceIsFreed() {
        publish("o.1", "o.2", "o.3", "o.4", "o.5");
        createStream("S", "\"sources\":[{\"name\":\"O\"}],\"discard\":\"new\",\"max_msgs\":2");
        createStream(
                "M",
                "\"mirror\":{\"name\":\"O\"},\"num_replicas\":3,\"discard\":\"new\",\"max_msgs\":2,\"max_msg_size\":1");
        fixture.advance(SECOND);
        assertThat(messages("S")).hasSize(2);
        assertThat(info("S").path("sources").get(0).path("lag").asInt()).isEqualTo(1);
        assertThat(messages("M"))
                .as("a replicated mirror stores everything that the origin accepted")
                .hasSize(5);
        request("$JS.API.STREAM.PURGE.S", "");
        fixture.advance(3 * SECOND);
        assertThat(messages("S")).extracting(line -> line.substring(0, 5)).containsExactly("3 o.3", "4 o.4");
    }

    @Test
    void promotedMirrorCannotBecomeMirrorAgain() {
        createStream("M", "\"mirror\":{\"name\":\"O\"}");
        assertThat(fixture.nats("request M x").text()).contains("No responders");
        fixture.advance(SECOND);
        publish("o.1");
        fixture.advance(SECOND);
        request("$JS.API.STREAM.UPDATE.M", "{\"name\":\"M\"}");
        publish("M", "o.2");
        fixture.advance(SECOND);
        assertThat(messages("M")).containsExactly("1 o.1", "2 M");
        assertThat(request("$JS.API.STREAM.UPDATE.M", "{\"name\":\"M\",\"mirror\":{\"name\":\"O\"}}")
                        .path("error")
                        .path("err_code")
                        .asInt())
                .isEqualTo(10055);
    }

    @Test
    void originListsItsAlternates() {
        createStream("M", "\"mirror\":{\"name\":\"O\"}");
        assertThat(info("O").path("alternates").toString())
                .isEqualTo("[{\"name\":\"M\",\"cluster\":\"C1\"},{\"name\":\"O\",\"cluster\":\"C1\"}]");
        assertThat(info("M").has("alternates")).isFalse();
    }

    /** Sends several direct gets for sequence 2 and returns the concatenated responses. */
    private String directGets(String stream) {
        StringBuilder responses = new StringBuilder();
        for (int i = 0; i < 12; i++) {
            responses.append(fixture.nats("request $JS.API.DIRECT.GET." + stream + " '{\"seq\":2}'")
                    .text());
        }
        return responses.toString();
    }

    @Test
    void mirrorServesDirectGetsForItsOrigin() {
        createStream("D", "\"subjects\":[\"d\"],\"allow_direct\":true");
        publish("d", "d");
        JsonNode mirror = createStream("M", "\"mirror\":{\"name\":\"D\"},\"num_replicas\":3");
        assertThat(mirror.path("config").path("mirror_direct").asBoolean()).isTrue();
        assertThat(directGets("D"))
                .as("the mirror does not respond before it has caught up")
                .contains("Nats-Stream: D")
                .doesNotContain("404");
        fixture.advance(SECOND);
        assertThat(directGets("D")).contains("Nats-Stream: M").doesNotContain("404");
        assertThat(directGets("M"))
                .as("allow_direct is off for the mirror itself")
                .doesNotContain("Nats-Stream");
        request("$JS.API.STREAM.DELETE.D", "");
        assertThat(directGets("D")).contains("Nats-Stream: M").doesNotContain("Nats-Stream: D", "No responders");
    }

    @Test
    void mirrorServesNoDirectGetsIfOriginDisallowsThem() {
        publish("o.1", "o.2");
        JsonNode mirror = createStream("M", "\"mirror\":{\"name\":\"O\"},\"mirror_direct\":true");
        assertThat(mirror.path("config").path("mirror_direct").asBoolean()).isFalse();
        fixture.advance(5 * SECOND);
        assertThat(directGets("O")).contains("No responders").doesNotContain("Nats-Stream");
    }

    /** Real servers also had not connected to the origin after 50 s. */
    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"api\":\"\",\"deliver\":\"x.y\"}", "{\"api\":\"$JS.hub.API\"}"})
    void externalOriginIsNotResolvedLocally(String external) {
        publish("o.1");
        String origin = "{\"name\":\"O\",\"external\":" + external + "}";
        createStream("M", "\"mirror\":" + origin);
        createStream("S", "\"sources\":[" + origin + "]");
        fixture.advance(50 * SECOND);
        for (JsonNode mirror :
                List.of(info("M").path("mirror"), info("S").path("sources").path(0))) {
            assertThat(mirror.path("active").asInt()).isEqualTo(-1);
        }
        assertThat(messages("M")).isEmpty();
        assertThat(messages("S")).isEmpty();
    }

    @Test
    void reportShowsMirrorAndSourceStatus() {
        createStream("M", "\"mirror\":{\"name\":\"O\"}");
        createStream("T", "\"sources\":[{\"name\":\"O\",\"filter_subject\":\"o.3\"},{\"name\":\"NONE\"}]");
        fixture.advance(SECOND);
        assertThat(fixture.nats("stream report").text())
                .contains("Replication Report")
                .containsPattern("│ M      │ Mirror │ +│ O +│ +│ \\d+ms +│ 0 +│")
                .containsPattern("│ T      │ Source │ +│ O +│ o.3 untransformed +│ \\d+ms +│ 0 +│")
                .containsPattern("│ T      │ Source │ +│ NONE +│ +│ 0s +│ 0 +│");
    }

    /**
     * On real servers, the mirror resumed after 40 to 41 s in all 9 attempts. It sends its first consumer create
     * request before its server has a gateway connection, and the second after a 30 s timeout and a 10 s backoff.
     */
    @Test
    void singleReplicaMirrorInOtherClusterRetriesAfterRestart() {
        ClusterFixture supercluster = ClusterFixture.start(
                """
                scenario: a mirror in another cluster
                clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}]
                streams:
                  - {name: O, subjects: [o.*], replicas: 3, placement: {cluster: C1}}
                  - {name: M, mirror: O, placement: {cluster: C2}}
                  - {name: LATER, subjects: [later]}
                """,
                5);
        SimServer mirror = supercluster.leaderOf(new GroupRef.Stream("M"));
        supercluster.kill(mirror);
        SimServer originServer = supercluster.server("n1-c1");
        assertThat(supercluster.request(originServer, "o.1", "")).contains("\"seq\":1");
        supercluster.run().cluster().start(mirror);
        long start = supercluster.now();
        while (!supercluster.request(originServer, "$JS.API.STREAM.INFO.M", "").contains("\"messages\":1,")
                && supercluster.now() < start + 60 * SECOND) {
            supercluster.advance(SECOND / 10);
        }
        assertThat(supercluster.now() - start).isBetween(40 * SECOND, 42 * SECOND);
    }
}
