package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;

/** Tests the monitoring endpoints of healthy and unhealthy servers. */
final class MonitoringEndpointsTest {
    private static final String SYSTEM_USER_FLAGS = " --user admin --password s3cr3t!";

    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);

    private String nats(String line) {
        return fixture.nats(line + SYSTEM_USER_FLAGS).text();
    }

    private String request(SimServer server, String service, String body) {
        return fixture.request(server, "admin", "$SYS.REQ.SERVER.PING." + service, body);
    }

    @Test
    void healthyServersReportOk() {
        assertThat(nats("server request jetstream-health --name n1-c1"))
                .endsWith("\"data\":{\"status\":\"ok\",\"status_code\":200}}\n");
        assertThat(nats("server report health"))
                .contains("│ n5-c1  │ C1      │        │ ok (200)       │      │       │", "ok: 5 / err: 0");
    }

    @Test
    void noServerIsHealthyWithoutMetaQuorum() {
        fixture.kill(fixture.server("n1-c1"), fixture.server("n2-c1"), fixture.server("n3-c1"));
        fixture.advance(20 * SECOND);
        String expectedError = "JetStream has not established contact with a meta leader";
        assertThat(request(fixture.server("n4-c1"), "HEALTHZ", "{\"details\":true}"))
                .contains("\"data\":{\"status\":\"error\",\"status_code\":503,\"errors\":[{\"type\":\"JETSTREAM\","
                        + "\"error\":\"" + expectedError + "\"}]}");
        assertThat(request(fixture.server("n4-c1"), "HEALTHZ", "{\"js-enabled-only\":true}"))
                .contains("\"status\":\"ok\"");
    }

    @Test
    void eachServerHasOneGatewayConnectionToEachOtherCluster() {
        ClusterFixture supercluster = ClusterFixture.start(
                "scenario: two clusters\nclusters: [{name: A, servers: 3}, {name: B, servers: 3}]\n", 1);
        int inbound = 0;
        for (SimServer server : supercluster.run().cluster().servers()) {
            String filter = "{\"server_name\":\"" + server.name() + "\",\"exact_match\":true}";
            String response = supercluster.request(server, "admin", "$SYS.REQ.SERVER.PING.GATEWAYZ", filter);
            String[] sections = response.split("\"inbound_gateways\"", 2);
            assertThat(sections[0].split("\"connection\"", -1)).as(sections[0]).hasSize(2);
            inbound += sections[1].split("\"connection\"", -1).length - 1;
        }
        assertThat(inbound)
                .as("every outbound gateway is inbound on another server")
                .isEqualTo(6);
    }

    @Test
    void healthCheckOfUnknownStreamReturnsNotFound() {
        SimServer replica = fixture.leaderOf(ClusterFixture.ORDERS);
        String filter = "\"server_name\":\"" + replica.name() + "\",\"exact_match\":true,";
        assertThat(request(replica, "HEALTHZ", "{" + filter + "\"account\":\"APP\",\"stream\":\"NOPE\"}"))
                .contains("{\"status\":\"unavailable\",\"status_code\":404,"
                        + "\"error\":\"JetStream stream \\\"NOPE\\\" not found on account \\\"APP\\\"\"}");
        assertThat(request(replica, "HEALTHZ", "{" + filter + "\"stream\":\"ORDERS\"}"))
                .contains("{\"status\":\"error\",\"status_code\":400,"
                        + "\"error\":\"\\\"account\\\" must not be empty when checking stream health\"}");
    }

    @Test
    void malformedRequestGetsErrorResponse() {
        assertThat(request(fixture.server("n1-c1"), "HEALTHZ", "{\"account\":5}"))
                .contains(
                        "\"error\":{\"code\":400,\"description\":\"json: cannot unmarshal number into Go struct field "
                                + "HealthzEventOptions.HealthzOptions.account of type string\"}");
        assertThat(request(fixture.server("n1-c1"), "ACCOUNTZ", "{\"account\":\"NO\"}"))
                .contains("\"data\":null,\"error\":{\"code\":500,\"description\":\"Account NO does not exist\"}");
    }

    @Test
    void raftzReportsGroupState() {
        SimServer leader = fixture.leaderOf(ClusterFixture.ORDERS);
        String body = "{\"server_name\":\"" + leader.name() + "\",\"exact_match\":true,\"account\":\"APP\"}";
        assertThat(request(leader, "RAFTZ", body))
                .containsPattern("\"S-R3F-[0-9A-Za-z]{8}\":\\{\"id\":\"[0-9A-Za-z]{8}\","
                        + "\"state\":\"LEADER\",\"size\":3,\"quorum_needed\":2,\"committed\":")
                .contains("\"ever_had_leader\":true,\"term\":1,", "\"known\":true,\"last_replicated_index\":");
        assertThat(request(leader, "RAFTZ", body.replace("APP", "NO"))).endsWith("\"data\":{}}");
    }

    @Test
    void serverInfoShowsVarz() {
        assertThat(nats("server info n2-c1"))
                .startsWith("Server information for n2-c1 (N")
                .contains("Version: 2.14.5\n", "Client URLs: n2-c1:4222\n", "Active Accounts: 1\n", "Name: C1\n")
                .contains("Maximum File Storage: 10 GiB\n", "TLS Timeout: 2.00s\n", "Write sync Frequency: 2m0s\n");
        assertThat(nats("server info nope"))
                .isEqualTo("nats: error: no results received, ensure the account used has system privileges and "
                        + "appropriate permissions\n");
    }

    @Test
    void connectionReportIncludesCliConnection() {
        assertThat(nats("server report connections"))
                .contains("Top 1 Connections out of 1 by subs", "│ NATS CLI Version 0.4.0 │", "│ $SYS    │");
        assertThat(nats("server report routes")).contains("Cluster Report", "│ rid:16 │");
        assertThat(nats("server request kick 999999 " + serverId("n1-c1")))
                .contains("\"code\": 500,\n    \"description\": \"no such client or leafnode id\"");
    }

    private String serverId(String server) {
        return nats("server request variables --name " + server).replaceAll("(?s).*\"server_id\":\"([^\"]*)\".*", "$1");
    }

    @Test
    void connzIncludesAccountOnlyOnRequest() {
        String subject = "$SYS.REQ.ACCOUNT.$SYS.CONNZ";
        assertThat(fixture.request(fixture.server("n1-c1"), "admin", subject, "{}"))
                .contains("\"num_connections\":1")
                .doesNotContain("authorized_user", "name_tag", "\"account\"");
        assertThat(fixture.request(fixture.server("n1-c1"), "admin", subject, "{\"auth\":true}"))
                .contains("\"authorized_user\":\"admin\",\"account\":\"$SYS\"", "\"name_tag\":\"$SYS\"");
    }

    @Test
    void serverReportsConnectionCountOnlyForAccountsWithConnections() {
        assertThat(fixture.request(fixture.server("n2-c1"), "admin", "$SYS.REQ.ACCOUNT.$SYS.CONNS", ""))
                .startsWith("{\"type\":\"io.nats.server.advisory.v1.account_connections\",\"id\":")
                .contains("\"server\":{\"name\":\"n2-c1\"", "\"acc\":\"$SYS\",\"name\":\"$SYS\",\"conns\":1,");
        assertThat(fixture.request(fixture.server("n2-c1"), "admin", "$SYS.REQ.ACCOUNT.APP.CONNS", ""))
                .doesNotContain("conns", "NoResponders");
    }

    /** Returns the account's JetStream usage as reported by one server. */
    private String usage(SimServer server) {
        String filter = "{\"server_name\":\"" + server.name() + "\",\"exact_match\":true}";
        return fixture.request(server, "admin", "$SYS.REQ.ACCOUNT.APP.JSZ", filter)
                .replaceAll("(?s).*\"data\":", "");
    }

    @Test
    void everyServerReportsClusterWideAccountUsage() {
        fixture.nats("pub --jetstream --count 10 orders.new hello");
        SimServer replica = fixture.followers(ClusterFixture.ORDERS).get(0);
        SimServer nonMember = fixture.run().cluster().servers().stream()
                .filter(server ->
                        !fixture.run().inspector().peers(ClusterFixture.ORDERS).contains(server))
                .findFirst()
                .orElseThrow();
        fixture.advance(2 * SECOND);
        String leaderUsage = usage(fixture.leaderOf(ClusterFixture.ORDERS));
        assertThat(usage(nonMember)).isEqualTo(leaderUsage);
        assertThat(leaderUsage).doesNotContain("\"storage\":0", "\"total\":0").contains("\"storage\":");
        assertThat(usage(replica)).isEqualTo(leaderUsage);
        fixture.kill(replica);
        fixture.run().cluster().start(replica);
        fixture.advance(10 * SECOND);
        assertThat(usage(replica)).isEqualTo(usage(fixture.leaderOf(ClusterFixture.ORDERS)));
    }

    @Test
    void serverStartedWithoutPeersReportsLocalUsage() {
        fixture.nats("pub --jetstream --count 10 orders.new hello");
        SimServer replica = fixture.followers(ClusterFixture.ORDERS).get(0);
        fixture.advance(2 * SECOND);
        fixture.kill(fixture.run().cluster().servers().toArray(new SimServer[0]));
        fixture.run().cluster().start(replica);
        fixture.advance(5 * SECOND);
        assertThat(request(replica, "JSZ", ""))
                .contains("\"streams\":1,\"consumers\":1,\"messages\":10,")
                .doesNotContain("\"storage\":0");
        assertThat(usage(replica)).doesNotContain("\"storage\":0");
        assertThat(request(replica, "RAFTZ", "")).contains("\"ever_had_leader\":false", "\"ipq_apply_len\":0,");
    }

    @Test
    void accountEndpointsAcceptOptionsAndServerFilter() {
        SimServer leader = fixture.leaderOf(ClusterFixture.ORDERS);
        String subject = "$SYS.REQ.ACCOUNT.APP.";
        String filter = "\"server_name\":\"" + leader.name() + "\"}";
        assertThat(fixture.request(leader, "admin", subject + "JSZ", "{\"streams\":true," + filter))
                .contains("\"stream_detail\":[{\"name\":\"ORDERS\"");
        assertThat(fixture.request(leader, "admin", subject + "SUBSZ", "{" + filter))
                .contains("\"subject\":\"orders.");
        for (String service : List.of("JSZ", "INFO", "CONNZ", "SUBSZ", "LEAFZ")) {
            assertThat(fixture.request(leader, "admin", subject + service, "{\"server_name\":\"nope\"}"))
                    .as(service)
                    .doesNotContain("data");
        }
    }

    @Test
    void unknownAccountHasNoSubscriptions() {
        SimServer metaLeader = fixture.leaderOf(ClusterFixture.META);
        assertThat(fixture.request(metaLeader, "admin", "$SYS.REQ.ACCOUNT.NONE.SUBSZ", ""))
                .contains("\"num_subscriptions\":0,", "\"total\":0,")
                .doesNotContain("subscriptions_list");
    }

    /** A real server also ignores the body of an IDZ request. */
    @ParameterizedTest
    @ValueSource(strings = {"{", "{\"server_name\":\"unknown\"}"})
    void idzIgnoresRequestBody(String body) {
        assertThat(fixture.request(fixture.leaderOf(ClusterFixture.META), "admin", "$SYS.REQ.SERVER.PING.IDZ", body))
                .contains("\"name\":");
    }

    /**
     * The expected counts were observed on real servers with the same streams and consumers. The requester's inbox adds
     * one subscription to the system account.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 5 | 190",
                "{name: A, subjects: [a]} | 6 | 191",
                "{name: A, subjects: [a], allow_direct: true} | 8 | 191",
                "{name: A, subjects: [a], consumers: [{name: C}]} | 10 | 192",
                "{name: A, subjects: [a], replicas: 3} | 6 | 208",
                "{name: A, subjects: [a], replicas: 3, consumers: [{name: C}]} | 10 | 223"
            })
    void subscriptionCountsMatchRealServers(String stream, int accountSubscriptions, int systemSubscriptions) {
        ClusterFixture threeServers = ClusterFixture.start(
                "scenario: three\nclusters: [{name: C1, servers: 3}]\nstreams: [" + stream + "]\n", 1);
        String subject = "$SYS.REQ.SERVER.PING.SUBSZ";
        SimServer metaLeader = threeServers.leaderOf(ClusterFixture.META);
        assertThat(threeServers.request(metaLeader, "admin", subject, "{\"account\":\"APP\"}"))
                .contains("\"num_subscriptions\":" + accountSubscriptions + ",");
        assertThat(threeServers.request(metaLeader, "admin", subject, "{\"account\":\"$SYS\"}"))
                .contains("\"num_subscriptions\":" + (systemSubscriptions + 1) + ",");
    }

    @Test
    void restartedServerIsTemporarilyCountedTwice() {
        SimServer server = fixture.followers(ClusterFixture.META).get(0);
        fixture.kill(server);
        fixture.run().cluster().start(server);
        fixture.advance(20 * SECOND);
        assertThat(fixture.request(fixture.leaderOf(ClusterFixture.META), "admin", "$SYS.REQ.SERVER.PING", ""))
                .contains("\"active_servers\":6");
        fixture.advance(300 * SECOND);
        assertThat(fixture.request(fixture.leaderOf(ClusterFixture.META), "admin", "$SYS.REQ.SERVER.PING", ""))
                .contains("\"active_servers\":5");
    }

    @Test
    void unknownServiceHasNoResponders() {
        assertThat(nats("request $SYS.REQ.SERVER.PING.NOPE ''")).contains("No responders are available");
    }
}
