package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;

/** Tests the {@code $JS.API.ACCOUNT} endpoints: moving a stream, cancelling a move and purging an account. */
final class AccountAdminApiTest {
    private static final String SCENARIO = ClusterFixture.FIVE_SERVERS
            + """
            meta leader: n5-c1
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], leader: n1-c1,
                 messages: 10 x 10B, consumers: [{name: W}, {name: ONE, replicas: 1, leader: n2-c1}]}
            """;
    private static final GroupRef ORDERS = new GroupRef.Stream("ORDERS");
    private static final String MOVE_SUBJECT = "$JS.API.ACCOUNT.STREAM.MOVE.APP.ORDERS";
    private static final String CANCEL_SUBJECT = "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.ORDERS";

    private final ClusterFixture fixture = ClusterFixture.start(SCENARIO, 1);

    private String request(String user, String subject, String body) {
        return fixture.request(fixture.server("n4-c1"), user, subject, body);
    }

    @Test
    void moveVacatesNamedServerWithoutLoss() {
        String response = request("admin", MOVE_SUBJECT, "{\"server\":\"n1-c1\"}");
        assertThat(response).contains("stream_update_response").contains("\"messages\":10");
        fixture.await(
                "the end of the move",
                60 * SECOND,
                () -> fixture.isFullyReplicated(ORDERS, 3)
                        && !fixture.run().inspector().peers(ORDERS).contains(fixture.server("n1-c1")));
        fixture.advance(5 * SECOND);
        String info = request("app", "$JS.API.STREAM.INFO.ORDERS", "");
        assertThat(info).contains("\"messages\":10").doesNotContain("n1-c1");
        String consumerInfo = request("app", "$JS.API.CONSUMER.INFO.ORDERS.ONE", "");
        assertThat(consumerInfo)
                .contains("\"name\":\"ONE\"")
                .doesNotContain("error")
                .doesNotContain("n1-c1");
    }

    @Test
    void cancelledMoveRestoresOriginalPeers() {
        request("admin", MOVE_SUBJECT, "{\"server\":\"n1-c1\"}");
        String cancelResponse = request("admin", CANCEL_SUBJECT, "");
        assertThat(cancelResponse).contains("stream_update_response").doesNotContain("error");
        fixture.advance(20 * SECOND);
        assertThat(fixture.run().inspector().peers(ORDERS))
                .containsExactlyInAnyOrder(fixture.server("n1-c1"), fixture.server("n2-c1"), fixture.server("n3-c1"));
        assertThat(request("app", "$JS.API.STREAM.INFO.ORDERS", "")).contains("\"messages\":10");
        assertThat(request("admin", CANCEL_SUBJECT, ""))
                .contains("stream move not in progress")
                .contains("10129");
    }

    @Test
    void invalidMoveIsRejectedWithErrorCode() {
        assertThat(request("admin", MOVE_SUBJECT, "{\"server\":\"n9-c1\"}")).contains("10044");
        assertThat(request("admin", MOVE_SUBJECT, "{\"server\":\"n4-c1\"}")).contains("10040");
        assertThat(request("admin", "$JS.API.ACCOUNT.STREAM.MOVE.APP.NONE", "{\"server\":\"n1-c1\"}"))
                .contains("10059");
        assertThat(request("admin", MOVE_SUBJECT, "{\"tags\":[\"moon\"]}"))
                .contains("10005")
                .contains("tags not matched ['moon']");
        assertThat(request("admin", CANCEL_SUBJECT, "")).contains("10129");
    }

    @Test
    void purgeRemovesAllStreamsAndRequiresSystemAccount() {
        assertThat(request("app", "$JS.API.ACCOUNT.PURGE.APP", "")).contains("TimedOut");
        assertThat(request("admin", "$JS.API.ACCOUNT.PURGE.APP", ""))
                .isEqualTo("{\"type\":\"io.nats.jetstream.api.v1.account_purge_response\",\"initiated\":true}");
        fixture.advance(SECOND);
        assertThat(request("app", "$JS.API.STREAM.NAMES", "")).contains("\"total\":0");
    }
}
