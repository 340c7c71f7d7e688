package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.command.SimConnection;

/** Tests account limits, the per-server limit on Raft nodes, and the API level that a client can require. */
final class AccountLimitsTest {
    private static String scenario(String limits, String extraYaml) {
        return "scenario: limits\nclusters: [{name: C1, servers: 3}]\n" + extraYaml
                + "accounts: [{name: APP, users: [{user: app, password: app}], limits: {" + limits + "}}]\n";
    }

    private static String createStream(ClusterFixture fixture, String name, String extraFields) {
        return fixture.request(
                fixture.server("n1-c1"),
                "$JS.API.STREAM.CREATE." + name,
                "{\"name\":\"" + name + "\",\"subjects\":[\"" + name + ".>\"]" + extraFields + "}");
    }

    /** The first account is the default for streams, for conditions, and for commands that name no user. */
    @Test
    void commandsWithoutUserRunInFirstAccount() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: custom account
                servers: 3
                accounts: [{name: SHOP, users: [{user: clerk, password: c}]}]
                streams: [{name: ORDERS, replicas: 3}]
                run for: 1s
                timeline:
                  - run: nats stream add RETURNS --subjects returns --replicas 3 --defaults
                  - {when: RETURNS has a leader, within: 1s}
                  - run: nats stream ls --names
                  - api: {subject: $JS.API.STREAM.NAMES}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output("nats stream ls --names")).isEqualTo("ORDERS\nRETURNS\n");
        assertThat(outcome.output("api $JS.API.STREAM.NAMES")).contains("ORDERS", "RETURNS");
    }

    @Test
    void electionsInOtherAccountsAreLoggedWithVoteCounts() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: two accounts
                servers: 3
                accounts: [SHOP, BILLING]
                run for: 1s
                timeline: [{run: nats stream add A --subjects a --replicas 3 --defaults --user billing --password billing}]
                """);
        assertThat(outcome.clusterEvents())
                .singleElement()
                .asString()
                .matches("A: n[123] elected leader, term 1 \\(2 of 3 votes\\)");
    }

    @Test
    void streamReservationsCountTowardAccountLimit() {
        ClusterFixture fixture = ClusterFixture.start(scenario("max_file: 1MiB, max_memory: 64KiB", ""), 1);
        assertThat(createStream(fixture, "A", ",\"max_bytes\":262144,\"num_replicas\":3"))
                .contains("did_create");
        assertThat(createStream(fixture, "B", ",\"max_bytes\":262145"))
                .contains("insufficient storage resources available")
                .contains("10047");
        assertThat(createStream(fixture, "C", ",\"max_bytes\":65537,\"storage\":\"memory\""))
                .contains("10028");
        assertThat(createStream(fixture, "B", ",\"max_bytes\":262144")).contains("did_create");
    }

    @Test
    void messageExceedingAccountLimitIsRejected() {
        ClusterFixture fixture = ClusterFixture.start(scenario("max_memory: 1KiB", ""), 1);
        assertThat(createStream(fixture, "M", ",\"storage\":\"memory\"")).contains("did_create");
        assertThat(fixture.request(fixture.server("n1-c1"), "M.x", "x".repeat(600)))
                .contains("\"seq\":1");
        fixture.advance(SECOND);
        assertThat(fixture.request(fixture.server("n1-c1"), "M.x", "x".repeat(600)))
                .contains("resource limits exceeded for account")
                .contains("10002");
    }

    /** Two 40 kB messages, each stored on three replicas, exceed the account's limit of 200 kB. */
    @Test
    void everyReplicaCountsTowardAccountLimit() {
        ClusterFixture fixture = ClusterFixture.start(scenario("max_file: 200KB", ""), 1);
        assertThat(createStream(fixture, "R", ",\"num_replicas\":3")).contains("did_create");
        assertThat(fixture.request(fixture.server("n1-c1"), "R.x", "x".repeat(40_000)))
                .contains("\"seq\":1");
        fixture.advance(SECOND);
        assertThat(fixture.request(fixture.server("n1-c1"), "R.x", "x".repeat(40_000)))
                .contains("10002");
    }

    /**
     * The meta leader checks its own server's capacity, regardless of where the stream is placed (NATS
     * {@code configUpdateCheck}).
     */
    @Test
    void streamUpdateIsLimitedByServerCapacity() {
        // Each server has 10 GiB of file storage and 1 GiB of memory.
        ClusterFixture fixture =
                ClusterFixture.start("scenario: server capacity\nclusters: [{name: C1, servers: 3}]\n", 1);
        String updateSubjectPrefix = "$JS.API.STREAM.UPDATE.";
        String bigConfigPrefix = "{\"name\":\"BIG\",\"num_replicas\":3,\"max_bytes\":";
        assertThat(createStream(fixture, "BIG", ",\"num_replicas\":3,\"max_bytes\":6000000000"))
                .contains("did_create");
        assertThat(fixture.request(
                        fixture.server("n1-c1"), updateSubjectPrefix + "BIG", bigConfigPrefix + "11000000000}"))
                .contains("10047");
        assertThat(fixture.request(
                        fixture.server("n1-c1"), updateSubjectPrefix + "BIG", bigConfigPrefix + "10000000000}"))
                .doesNotContain("error");
        assertThat(createStream(fixture, "MEM", ",\"storage\":\"memory\",\"max_bytes\":1000"))
                .contains("did_create");
        assertThat(fixture.request(
                        fixture.server("n1-c1"),
                        updateSubjectPrefix + "MEM",
                        "{\"name\":\"MEM\",\"storage\":\"memory\",\"max_bytes\":2000000000}"))
                .contains("10028");
    }

    /** Real servers released the reservation after 0.1 to 0.8 s (NATS {@code releaseStreamResources}). */
    @Test
    void deletingStreamReleasesItsReservationPromptly() {
        ClusterFixture fixture =
                ClusterFixture.start("scenario: server capacity\nclusters: [{name: C1, servers: 3}]\n", 1);
        assertThat(createStream(fixture, "A", ",\"num_replicas\":3,\"max_bytes\":6000000000"))
                .contains("did_create");
        fixture.advance(2 * SECOND);
        assertThat(createStream(fixture, "B", ",\"num_replicas\":3,\"max_bytes\":6000000000"))
                .contains("10005");
        assertThat(fixture.request(fixture.server("n1-c1"), "$JS.API.STREAM.DELETE.A", ""))
                .contains("success");
        fixture.advance(1_100 * MILLISECOND);
        assertThat(createStream(fixture, "B", ",\"num_replicas\":3,\"max_bytes\":6000000000"))
                .contains("did_create");
    }

    /** The limit applies although no message of the batch is stored yet. */
    @Test
    void batchMessageThatExceedsAccountLimitIsRejected() {
        ClusterFixture fixture = ClusterFixture.start(scenario("max_memory: 1KiB", ""), 1);
        assertThat(createStream(fixture, "M", ",\"storage\":\"memory\",\"allow_atomic\":true"))
                .contains("did_create");
        SimConnection connection = new SimConnection(
                fixture.run().cluster(), fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app"));
        Headers firstBatchHeaders = Headers.of("Nats-Batch-Id", "b").with("Nats-Batch-Sequence", "1");
        CliConnection.RequestResult response =
                connection.request("M.x", firstBatchHeaders, Payload.of("x".repeat(2_000)), SECOND);
        assertThat(((CliConnection.RequestResult.Success) response)
                        .message()
                        .payload()
                        .text())
                .contains("10002");
    }

    @Test
    void accountLimitCapsConsumerCount() {
        ClusterFixture fixture = ClusterFixture.start(scenario("max_consumers: 1", ""), 1);
        assertThat(createStream(fixture, "A", ",\"max_consumers\":2")).contains("10026");
        assertThat(createStream(fixture, "A", "")).contains("did_create");
        String body = "{\"stream_name\":\"A\",\"config\":{\"durable_name\":\"%s\",\"ack_policy\":\"explicit\"}}";
        assertThat(fixture.request(fixture.server("n1-c1"), "$JS.API.CONSUMER.CREATE.A.X", body.formatted("X")))
                .doesNotContain("error");
        assertThat(fixture.request(fixture.server("n1-c1"), "$JS.API.CONSUMER.CREATE.A.Y", body.formatted("Y")))
                .contains("maximum consumers limit reached")
                .contains("10026");
    }

    @Test
    void accountLimitCapsMaxAckPending() {
        ClusterFixture fixture = ClusterFixture.start(scenario("max_ack_pending: 100", ""), 1);
        assertThat(createStream(fixture, "A", "")).contains("did_create");
        String body = "{\"stream_name\":\"A\",\"config\":{\"durable_name\":\"X\",\"ack_policy\":\"explicit\"%s}}";
        assertThat(fixture.request(
                        fixture.server("n1-c1"),
                        "$JS.API.CONSUMER.CREATE.A.X",
                        body.formatted(",\"max_ack_pending\":200")))
                .contains("consumer max ack pending exceeds system limit of 100")
                .contains("10121");
        assertThat(fixture.request(fixture.server("n1-c1"), "$JS.API.CONSUMER.CREATE.A.X", body.formatted("")))
                .contains("\"max_ack_pending\":100,");
    }

    @Test
    void consumerExceedingMaxHaAssetsIsRejected() {
        ClusterFixture fixture = ClusterFixture.start(scenario("", "config: {max_ha_assets: 2}\n"), 1);
        assertThat(createStream(fixture, "A", ",\"num_replicas\":3")).contains("did_create");
        assertThat(createStream(fixture, "B", ",\"num_replicas\":3")).contains("did_create");
        fixture.advance(15 * SECOND);
        String body = "{\"stream_name\":\"A\",\"config\":{\"durable_name\":\"X\",\"ack_policy\":\"explicit\"%s}}";
        assertThat(fixture.request(fixture.server("n1-c1"), "$JS.API.CONSUMER.CREATE.A.X", body.formatted("")))
                .contains("insufficient resources")
                .contains("10023");
        assertThat(fixture.request(
                        fixture.server("n1-c1"), "$JS.API.CONSUMER.CREATE.A.X", body.formatted(",\"num_replicas\":1")))
                .doesNotContain("error");
    }

    @Test
    void streamExceedingMaxHaAssetsIsRejectedAndRemoved() {
        ClusterFixture fixture = ClusterFixture.start(scenario("", "config: {max_ha_assets: 1}\n"), 1);
        assertThat(createStream(fixture, "A", ",\"num_replicas\":3")).contains("did_create");
        assertThat(createStream(fixture, "B", ",\"num_replicas\":3"))
                .contains("system limit reached")
                .contains("10049");
        fixture.advance(SECOND);
        assertThat(fixture.request(fixture.server("n1-c1"), "$JS.API.STREAM.NAMES", ""))
                .contains("[\"A\"]");
    }

    @Test
    void rejectsUnsupportedRequiredApiLevel() {
        ClusterFixture fixture = ClusterFixture.start(scenario("", ""), 1);
        assertThat(requestWithApiLevel(fixture, "4")).contains("api").doesNotContain("error\"");
        for (String requiredLevel : new String[] {"5", "new"}) {
            assertThat(requestWithApiLevel(fixture, requiredLevel))
                    .contains("JetStream minimum api level required")
                    .contains("10185");
        }
    }

    private static String requestWithApiLevel(ClusterFixture fixture, String requiredLevel) {
        SimConnection connection = new SimConnection(
                fixture.run().cluster(), fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app"));
        CliConnection.RequestResult response = connection.request(
                "$JS.API.INFO", Headers.of("Nats-Required-Api-Level", requiredLevel), Payload.EMPTY, 5 * SECOND);
        return response instanceof CliConnection.RequestResult.Success received
                ? received.message().payload().text()
                : response.toString();
    }
}
