package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.captured.CapturedJson;

/** Tests the responses to stream create and update requests, as observed on real servers. */
final class StreamApiResponsesTest {
    private static final String CREATE_SUBJECT = "$JS.API.STREAM.CREATE.S";

    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS, 3);

    private JsonNode request(String subject, String body) {
        JsonNode response = CapturedJson.parse(fixture.request(fixture.server("n1-c1"), subject, body));
        fixture.advance(2 * SECOND);
        return response;
    }

    private static String config(int replicas) {
        return "{\"name\":\"S\",\"subjects\":[\"s\"],\"num_replicas\":" + replicas + "}";
    }

    private JsonNode update(int replicas) {
        return request("$JS.API.STREAM.UPDATE.S", config(replicas));
    }

    @Test
    void scaleDownToOneReplicaRespondsAsUpdate() {
        request(CREATE_SUBJECT, config(3));
        JsonNode response = update(1);
        assertThat(response.path("type").asString()).endsWith("stream_update_response");
        assertThat(response.has("did_create")).isFalse();
        assertThat(response.path("cluster").has("raft_group")).isFalse();
    }

    @Test
    void scaleUpRespondsBeforeNewGroupHasLeader() {
        request(CREATE_SUBJECT, config(1));
        JsonNode cluster = update(3).path("cluster");
        assertThat(cluster.path("raft_group").asString()).startsWith("S-R3F-");
        assertThat(cluster.has("leader")).isFalse();
        assertThat(cluster.path("replicas").size())
                .as("includes the responding server")
                .isEqualTo(3);
    }

    /** Two of the stream's three servers are killed in a five-server cluster. */
    @Test
    void leaderlessStreamIsDeletedWithoutResponse() {
        request(CREATE_SUBJECT, config(3));
        GroupRef stream = new GroupRef.Stream("S");
        fixture.kill(fixture.leaderOf(stream), fixture.followers(stream).get(0));
        fixture.advance(30 * SECOND);
        SimServer survivor = fixture.run().inspector().peers(stream).stream()
                .filter(SimServer::isRunning)
                .findFirst()
                .orElseThrow();
        assertThat(fixture.request(survivor, "$JS.API.STREAM.DELETE.S", "")).doesNotContain("success");
        assertThat(fixture.request(survivor, "$JS.API.STREAM.NAMES", "")).contains("\"total\":0");
    }

    @Test
    void leaderChangeAfterUpdateDoesNotRepeatCreateAdvisory() {
        request(CREATE_SUBJECT, config(3));
        request("$JS.API.STREAM.UPDATE.S", config(3).replace("{", "{\"max_msgs\":7,"));
        List<String> advisories = new ArrayList<>();
        TestSubscriber.subscribe(
                fixture, "APP", "$JS.EVENT.ADVISORY.STREAM.>", (subject, body) -> advisories.add(subject));
        request("$JS.API.STREAM.LEADER.STEPDOWN.S", "");
        assertThat(advisories).containsExactly("$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.S");
    }

    @Test
    void formerLeaderDoesNotRespondAfterStepDown() {
        request(CREATE_SUBJECT, config(3));
        request("$JS.API.STREAM.LEADER.STEPDOWN.S", "");
        List<String> audits = new ArrayList<>();
        TestSubscriber.subscribe(fixture, "APP", "$JS.EVENT.ADVISORY.API", (subject, body) -> audits.add(subject));
        request("$JS.API.STREAM.INFO.S", "");
        assertThat(audits).hasSize(1);
    }

    @Test
    void streamCanStoreAdvisories() {
        request("$JS.API.STREAM.CREATE.EVENTS", "{\"name\":\"EVENTS\",\"subjects\":[\"$JS.EVENT.ADVISORY.STREAM.>\"]}");
        request(CREATE_SUBJECT, config(3));
        JsonNode stored =
                request("$JS.API.STREAM.MSG.GET.EVENTS", "{\"last_by_subj\":\"$JS.EVENT.ADVISORY.STREAM.CREATED.S\"}");
        assertThat(stored.path("message").path("seq").asInt()).isPositive();
        assertThat(request("$JS.API.STREAM.CREATE.ALL", "{\"name\":\"ALL\",\"subjects\":[\"$JS.>\"]}")
                        .path("error")
                        .path("err_code")
                        .asInt())
                .isEqualTo(10_052);
    }

    @Test
    void clientGetsOneResponseWhenSeveralServersRespond() {
        request(CREATE_SUBJECT, config(3));
        SimClient client = fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app");
        List<Payload> responses = new ArrayList<>();
        client.request(CREATE_SUBJECT, Headers.NONE, Payload.of(config(3)), new ResponseListener() {
            @Override
            public void onResponse(Headers headers, Payload payload) {
                responses.add(payload);
            }

            @Override
            public void onNoResponders() {}
        });
        fixture.advance(SECOND);
        assertThat(responses)
                .as("all three replicas respond to the repeated create")
                .hasSize(1);
    }
}
