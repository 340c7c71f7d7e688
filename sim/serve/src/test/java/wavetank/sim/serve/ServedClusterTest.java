package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;

/** Tests routing between clients of different servers, faults, monitoring, control commands and replay. */
final class ServedClusterTest {
    private static final String LOGIN = ProtocolHarness.APP_CONNECT;

    @Test
    void deliversToAllSubscribersAndOneQueueGroupMember() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 2);
        long local = harness.login(0, LOGIN);
        long remote = harness.login(1, LOGIN);
        long other = harness.login(2, ProtocolHarness.ADMIN_CONNECT);
        harness.send(remote, "SUB a.* 7\r\nSUB a.> q 8\r\n");
        harness.send(local, "SUB a.> q 9\r\n");
        harness.send(other, "SUB a.> 1\r\n");
        harness.runFor(10_000);
        harness.send(local, "PUB a.b r 2\r\nhi\r\n");
        harness.runFor(10_000);
        assertThat(harness.receive(remote)).isEqualTo("MSG a.b 7 r 2\r\nhi\r\n");
        assertThat(harness.receive(local)).isEqualTo("MSG a.b 9 r 2\r\nhi\r\n");
        assertThat(harness.receive(other)).as("another account").isEmpty();
    }

    /** For comparison, real servers delivered 13 of 30 messages to the queue group member on the other server. */
    @Test
    void balancesQueueGroupAcrossServers() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 1);
        long local = harness.login(0, LOGIN);
        long remote = harness.login(1, LOGIN);
        harness.send(local, "SUB work team 1\r\n");
        harness.send(remote, "SUB work team 1\r\n");
        harness.runFor(20_000);
        long publisher = harness.login(0, LOGIN);
        for (int i = 0; i < 30; i++) {
            harness.send(publisher, "PUB work 1\r\nx\r\n");
        }
        harness.runFor(20_000);
        int receivedLocally = harness.receive(local).split("MSG work").length - 1;
        int receivedRemotely = harness.receive(remote).split("MSG work").length - 1;
        assertThat(receivedLocally + receivedRemotely).isEqualTo(30);
        assertThat(receivedRemotely).isBetween(8, 22);
    }

    @Test
    void deliversToRemoteQueueMembersWhenNoneIsLocal() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 2);
        long local = harness.login(0, LOGIN);
        long remote = harness.login(1, LOGIN);
        harness.send(remote, "SUB work pool 1\r\nSUB work pool 2\r\n");
        harness.runFor(10_000);
        for (int i = 0; i < 40; i++) {
            harness.send(local, "PUB work 1\r\n.\r\n");
        }
        harness.runFor(10_000);
        String received = harness.receive(remote);
        long first = received.lines().filter("MSG work 1 1"::equals).count();
        long second = received.lines().filter("MSG work 2 1"::equals).count();
        assertThat(first + second).isEqualTo(40);
        assertThat(first).isBetween(5L, 35L);
    }

    @Test
    void isolatedServerReceivesNoMessagesUntilHealed() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 3);
        long local = harness.login(0, LOGIN);
        long remote = harness.login(2, LOGIN);
        harness.send(remote, "SUB news 1\r\n");
        harness.runFor(10_000);
        assertThat(harness.execute("isolate n3-c1").isOk()).isTrue();
        harness.send(local, "PUB news 1\r\n1\r\n");
        harness.runFor(1_000_000);
        assertThat(harness.receive(remote)).doesNotContain("MSG");
        assertThat(harness.execute("heal all").isOk()).isTrue();
        harness.send(local, "PUB news 1\r\n2\r\n");
        assertThat(harness.waitFor(remote, "MSG news 1 1\r\n2")).isNotEmpty();
    }

    @Test
    void killedServerClosesConnectionsAndPeersSendUpdatedInfo() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 4);
        long onKilledServer = harness.login(1, LOGIN);
        long onLiveServer = harness.login(0, LOGIN);
        ControlResponse response = harness.execute("kill n2-c1");
        assertThat(response.isOk()).isTrue();
        assertThat(harness.isClosed(onKilledServer)).isTrue();
        assertThat(harness.listenerEvents()).containsExactly("n2-c1 closes", "n2-c1 stops monitoring");
        harness.runFor(20_000);
        assertThat(harness.receive(onLiveServer))
                .contains("\"connect_urls\":[\"127.0.0.1:25001\",\"127.0.0.1:25003\"]")
                .doesNotContain("connect_info");
        harness.execute("start n2-c1");
        assertThat(harness.waitFor(onLiveServer, "25002")).contains("INFO {");
        assertThat(harness.listenerEvents())
                .containsExactly("n2-c1 closes", "n2-c1 stops monitoring", "n2-c1 opens", "n2-c1 starts monitoring");
    }

    /** The response may come from another server, which must already know of the new inbox subscription. */
    @Test
    void requestImmediatelyAfterSubscribeGetsResponse() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 1);
        for (int i = 0; i < 150; i++) {
            long creator = harness.login(i % 3, LOGIN);
            harness.send(
                    creator,
                    "SUB in 1\r\nPUB $JS.API.STREAM.CREATE.S in 29\r\n{\"name\":\"S\",\"num_replicas\":3}\r\n");
            harness.runFor(300_000);
            long client = harness.login(i % 3, LOGIN);
            harness.send(client, "SUB of" + i + " 1\r\nPUB $JS.API.STREAM.DELETE.S of" + i + " 0\r\n\r\n");
            harness.runFor(300_000);
            assertThat(harness.receive(client)).as("attempt %d", i).contains("\"success\":true");
        }
    }

    @Test
    void clientsReceiveInfoWhenServerJoins() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 4);
        long client = harness.login(0, LOGIN);
        assertThat(harness.execute("add server n4-c1").isOk()).isTrue();
        assertThat(harness.waitFor(client, "25004")).contains("INFO {");
        assertThat(harness.receive(harness.connect(3))).contains("\"server_name\":\"n4-c1\"", "\"port\":25004");
        harness.execute("kill n4-c1");
        assertThat(harness.listenerEvents()).containsExactly("n4-c1 closes", "n4-c1 stops monitoring");
    }

    @Test
    void pausedServerRespondsOnlyAfterResume() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 5);
        long client = harness.login(0, LOGIN);
        harness.execute("pause n1-c1");
        harness.send(client, "PING\r\n");
        harness.runFor(500_000);
        assertThat(harness.receive(client)).isEmpty();
        harness.execute("resume n1-c1");
        harness.runFor(10_000);
        assertThat(harness.receive(client)).isEqualTo("PONG\r\n");
    }

    @Test
    void clientsOfIsolatedServerReceiveNothingUntilHealed() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 5);
        long client = harness.login(0, LOGIN);
        harness.execute("isolate n1-c1");
        harness.send(client, "PING\r\n");
        long unauthenticated = harness.connect(0);
        harness.handle(new ExternalInput.AuthTimeout(unauthenticated));
        harness.runFor(500_000);
        assertThat(harness.receive(client)).isEmpty();
        assertThat(harness.receive(unauthenticated)).isEmpty();
        harness.execute("heal all");
        assertThat(harness.waitFor(client, "PONG")).startsWith("PONG\r\n");
        assertThat(harness.waitFor(unauthenticated, "INFO")).startsWith("INFO {");
        assertThat(harness.isClosed(unauthenticated)).isFalse();
        harness.handle(new ExternalInput.PingTimer(unauthenticated));
        assertThat(harness.receive(unauthenticated)).isEqualTo("-ERR 'Authentication Timeout'\r\n");
    }

    @Test
    void clientThatIsolatesItsOwnServerStillGetsResponse() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 5);
        long admin = harness.login(0, ProtocolHarness.ADMIN_CONNECT);
        harness.send(admin, "SUB in 1\r\nPUB $WAVETANK.CTL.ISOLATE in 5\r\nn1-c1\r\n");
        assertThat(harness.receive(admin)).contains("isolate n1-c1 (F1)");
        harness.send(admin, "PING\r\n");
        assertThat(harness.receive(admin)).isEmpty();
    }

    @Test
    void isolationInResetModeClosesClientConnections() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 5);
        long client = harness.login(0, LOGIN);
        harness.execute("isolate n1-c1 --mode reset");
        assertThat(harness.isClosed(client)).isTrue();
    }

    @Test
    void kickedClientLosesItsConnection() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 5);
        String id = clientId(harness.receive(harness.connect(0)));
        long client = harness.login(0, LOGIN);
        long admin = harness.login(0, ProtocolHarness.ADMIN_CONNECT);
        String server =
                harness.run().cluster().servers().get(0).serverOrNull().spec().id();
        String kick = "{\"cid\":" + (Long.parseLong(id) + 1) + "}";
        harness.send(
                admin,
                "SUB in 1\r\nPUB $SYS.REQ.SERVER." + server + ".KICK in " + kick.length() + "\r\n" + kick + "\r\n");
        harness.await("the connection to close", () -> harness.isClosed(client));
        assertThat(harness.httpGet(0, "/connz?state=closed&subs=true").body())
                .contains("\"num_connections\": 1", "\"reason\": \"Kicked\"", "\"stop\": ");
    }

    @Test
    void onlySystemAccountCanSendControlCommands() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 6);
        long admin = harness.login(0, ProtocolHarness.ADMIN_CONNECT);
        harness.send(admin, "SUB in 1\r\nPUB $WAVETANK.CTL.KILL in 5\r\nn3-c1\r\n");
        assertThat(harness.receive(admin)).contains("{\"ok\":").contains("kill n3-c1");
        harness.send(admin, "PUB $WAVETANK.CTL.KILL in 5\r\nn3-c1\r\n");
        assertThat(harness.receive(admin)).contains("{\"error\":\"").contains("n3-c1 is killed");
        harness.send(admin, "PUB $WAVETANK.CTL.STATUS in 0\r\n\r\n");
        assertThat(harness.receive(admin)).contains("n1-c1=up n2-c1=up n3-c1=killed");
        long app = harness.login(0, LOGIN);
        harness.send(app, "SUB in 1\r\nPUB $WAVETANK.CTL.STATUS in 0\r\n\r\n");
        assertThat(harness.receive(app)).contains("NATS/1.0 503");
    }

    @Test
    void clientsReceiveLameDuckInfo() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 7);
        long client = harness.login(0, LOGIN);
        assertThat(harness.execute("lame duck n1-c1").isOk()).isTrue();
        assertThat(harness.receive(client))
                .contains("\"ldm\":true")
                .contains("\"connect_urls\":[\"127.0.0.1:25002\",\"127.0.0.1:25003\"]");
        assertThat(harness.listenerEvents()).containsExactly("n1-c1 closes");
        assertThat(harness.httpGet(0, "/healthz").body())
                .contains("failed to be ready for connections after 1ms: server");
        harness.await("the connection to close", () -> harness.isClosed(client));
    }

    @Test
    void monitoringServesSystemServiceData() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 10);
        MonitoringEndpoint.Response response = harness.httpGet(0, "/jsz?accounts=true");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).startsWith("{\n  \"memory\": 0,").contains("\"account_details\": [");
        assertThat(harness.httpGet(1, "/nothing"))
                .isEqualTo(new MonitoringEndpoint.Response(404, "text/plain; charset=utf-8", "404 page not found\n"));
    }

    @Test
    void monitoringRejectsInvalidQuery() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 10);
        Map<String, String> errors = Map.of(
                "/healthz?details=yes", "boolean for 'details': strconv.ParseBool: parsing \"yes\": invalid syntax",
                "/connz?limit=ten", "int for 'limit': strconv.Atoi: parsing \"ten\": invalid syntax",
                "/connz?cid=-1", "uint64 for 'cid': strconv.ParseUint: parsing \"-1\": invalid syntax",
                "/connz?state=half", "state for half");
        errors.forEach((target, error) -> assertThat(harness.httpGet(0, target))
                .isEqualTo(
                        new MonitoringEndpoint.Response(400, "text/plain; charset=utf-8", "Error decoding " + error)));
    }

    @Test
    void standaloneServerReportsNoRaftGroups() {
        ProtocolHarness harness = ProtocolHarness.of("C1:1", 10);
        assertThat(harness.httpGet(0, "/raftz"))
                .isEqualTo(
                        new MonitoringEndpoint.Response(404, "text/plain; charset=utf-8", "No Raft nodes registered"));
        long client = harness.login(0, LOGIN);
        String stream = "{\"name\":\"S\",\"subjects\":[\"s\"]}";
        harness.send(
                client, "SUB in 1\r\nPUB $JS.API.STREAM.CREATE.S in " + stream.length() + "\r\n" + stream + "\r\n");
        harness.waitFor(client, "did_create");
        assertThat(harness.httpGet(0, "/jsz?streams=1&raft=1").body())
                .contains("\"leader\": \"n1-c1\"")
                .doesNotContain("raft_group");
    }

    @Test
    void followersRejectLeaderOnlyRequest() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 10);
        List<Integer> statuses = new ArrayList<>();
        for (int server = 0; server < 3; server++) {
            MonitoringEndpoint.Response response = harness.httpGet(server, "/jsz?leader-only=1");
            statuses.add(response.status());
            assertThat(response.body()).containsAnyOf("\"meta_cluster\"", "filtered response: not leader");
        }
        assertThat(statuses).containsExactlyInAnyOrder(200, 400, 400);
    }

    @Test
    void accstatzListsUnusedAccountsOnlyOnRequest() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 10);
        assertThat(harness.httpGet(0, "/accstatz").body()).contains("\"account_statz\": []");
        harness.login(0, LOGIN);
        assertThat(harness.httpGet(0, "/accstatz").body())
                .contains("\"acc\": \"APP\"")
                .doesNotContain("$SYS");
        assertThat(harness.httpGet(0, "/accstatz?unused=1").body()).contains("\"$G\"", "\"$SYS\"", "\"APP\"");
    }

    @Test
    void connzReportsClientMetadataAndSubscriptions() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 12);
        long client =
                harness.login(0, LOGIN.replace("{", "{\"name\":\"shop\",\"lang\":\"python3\",\"version\":\"2.1\","));
        harness.send(client, "SUB news 1\r\nSUB in.* shops 2\r\nPUB news 5\r\nhello\r\n");
        harness.runFor(10_000);
        assertThat(harness.httpGet(0, "/connz?subs=detail").body())
                .contains("\"num_connections\": 1", "\"qgroup\": \"shops\"", "\"sid\": \"1\"", "\"msgs\": 1");
        assertThat(harness.httpGet(0, "/connz?subs=true").body())
                .contains("\"name\": \"shop\"", "\"lang\": \"python3\"", "\"version\": \"2.1\"")
                .contains("\"subscriptions\": 2", "\"out_msgs\": 1", "\"out_bytes\": 5");
    }

    @Test
    void subscriptionsOfClosedConnectionsAreListedWithTheirAccount() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 12);
        long client = harness.login(0, LOGIN);
        harness.send(client, "SUB news 1\r\n");
        String account = "\"account\": \"APP\",";
        assertThat(harness.httpGet(0, "/connz?subs=detail").body())
                .contains("\"news\"")
                .doesNotContain(account);
        harness.disconnect(client);
        assertThat(harness.httpGet(0, "/connz?subs=detail&state=closed").body())
                .containsSubsequence(account, "\"account_tag\": \"APP\",", "\"subject\": \"news\"");
    }

    /** The expected counts come from a real server given the same commands. */
    @Test
    void headerBytesAreCountedInBothDirections() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 12);
        long client = harness.login(0, LOGIN);
        harness.send(client, "SUB a 1\r\nSUB in 2\r\nHPUB a 25 27\r\nNATS/1.0  204  x\r\nA:b\r\n\r\nhi\r\n");
        harness.runFor(10_000);
        assertThat(harness.httpGet(0, "/connz").body()).contains(trafficCountersJson(1, 27, 1, 27));
        request(harness, client, "STREAM.CREATE.S", "{\"name\":\"S\",\"subjects\":[\"s\"],\"allow_direct\":true}");
        String before = harness.httpGet(0, "/connz").body();
        request(harness, client, "DIRECT.GET.S", "{\"seq\":1}");
        String after = harness.httpGet(0, "/connz").body();
        int statusHeaderLength = "NATS/1.0 404 Message Not Found\r\n\r\n".length();
        assertThat(outBytes(after) - outBytes(before)).isEqualTo(statusHeaderLength);
    }

    private static void request(ProtocolHarness harness, long client, String apiSubject, String body) {
        harness.receive(client);
        harness.send(client, "PUB $JS.API." + apiSubject + " in " + body.length() + "\r\n" + body + "\r\n");
        harness.waitFor(client, "MSG in 2 ");
    }

    private static String trafficCountersJson(int inMessages, int inBytes, int outMessages, int outBytes) {
        return "\"in_msgs\": %d,\n      \"out_msgs\": %d,\n      \"in_bytes\": %d,\n      \"out_bytes\": %d"
                .formatted(inMessages, outMessages, inBytes, outBytes);
    }

    private static int outBytes(String response) {
        return Integer.parseInt(response.replaceFirst("(?s).*\"out_bytes\": (\\d+).*", "$1"));
    }

    @Test
    void noRespondersStatusDoesNotCountTowardAutoUnsubscribe() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 12);
        long client = harness.login(0, LOGIN);
        harness.send(client, "SUB in 1\r\nUNSUB 1 1\r\nPUB nobody in 0\r\n\r\nPUB in 2\r\nhi\r\nPUB in 2\r\nho\r\n");
        harness.runFor(10_000);
        assertThat(harness.receive(client)).startsWith("HMSG in 1 38 38\r\n").endsWith("\r\nMSG in 1 2\r\nhi\r\n");
    }

    @Test
    void unroutableMessagesAreCounted() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 12);
        long client = harness.login(0, LOGIN);
        harness.send(client, "SUB in 1\r\nPUB a..b in 3\r\nabc\r\nPUB $SYS.REQ.USER.INFO 2\r\nhi\r\n");
        harness.runFor(10_000);
        assertThat(harness.receive(client)).contains("NATS/1.0 503");
        assertThat(harness.httpGet(0, "/connz").body()).contains(trafficCountersJson(2, 5, 0, 0));
    }

    @Test
    void headersAreStrippedForClientWithoutHeaderSupport() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 12);
        long withoutHeaders =
                harness.login(0, "CONNECT {\"user\":\"app\",\"pass\":\"app\",\"protocol\":1,\"verbose\":false}\r\n");
        long other = harness.login(1, LOGIN);
        harness.send(withoutHeaders, "SUB a 1\r\n");
        harness.runFor(10_000);
        harness.send(other, "HPUB a 18 20\r\nNATS/1.0\r\nA: b\r\n\r\nhi\r\n");
        harness.runFor(10_000);
        assertThat(harness.receive(withoutHeaders)).isEqualTo("MSG a 1 2\r\nhi\r\n");
        assertThat(harness.httpGet(0, "/connz").body()).contains(trafficCountersJson(0, 0, 1, 2));
    }

    @Test
    void connzUsesClientIdFromInfo() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 13);
        long firstClient = harness.connect(0);
        String first = clientId(harness.receive(firstClient));
        String second = clientId(harness.receive(harness.connect(0)));
        assertThat(second).isNotEqualTo(first);
        harness.send(firstClient, LOGIN + "PING\r\n");
        assertThat(clientId(harness.receive(firstClient))).isEqualTo(first);
        assertThat(harness.httpGet(0, "/connz?cid=" + first).body())
                .contains("\"cid\": " + first + ",", "\"num_connections\": 1");
    }

    /** {@code nats audit gather} fails if the response has no subscription list. */
    @Test
    void subszListsClientAndInternalSubscriptions() {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 14);
        long client = harness.login(0, LOGIN);
        harness.send(client, "SUB a.* q 7\r\n");
        harness.runFor(10_000);
        assertThat(harness.httpGet(0, "/subsz?subs=1&test=a.b").body())
                .contains("\"total\": 1,", "\"account\": \"APP\"", "\"subject\": \"a.*\"", "\"sid\": \"7\"");
        assertThat(harness.httpGet(0, "/subsz?subs=1").body())
                .contains("\"subject\": \"a.*\"", "\"subject\": \"$SYS.REQ.SERVER.PING.SUBSZ\"");
        assertThat(harness.httpGet(0, "/subsz?subs=1&offset=2&limit=1").body()).containsOnlyOnce("\"subject\"");
        assertThat(harness.httpGet(0, "/subsz").body()).doesNotContain("\"subject\"");
    }

    private static String clientId(String info) {
        return info.replaceFirst("(?s).*?\"client_id\":(\\d+).*", "$1");
    }

    /**
     * The source sets an epoch (the wall-clock time at virtual time 0) one minute in the past, so the cluster simulates
     * that minute before it handles the first input.
     */
    @Test
    void recordedSessionReplaysWithSameTrace()
            throws SessionRecording.InvalidRecordingException, IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        StringBuilder original = new StringBuilder();
        Instant aMinuteAgo = Instant.now().minusSeconds(60);
        ServedCluster.Settings settings = new ServedCluster.Settings(
                new SessionRecording.Source("C1:3", "", Optional.of(aMinuteAgo)),
                8,
                List.of(),
                List.of(),
                "max",
                Optional.of(lines::add),
                Optional.of(original::append));
        try (ServedCluster cluster = ServedCluster.start(settings)) {
            String url = cluster.url(0);
            assertThat(cluster.execute("nats stream add S --subjects s --replicas 3 --defaults")
                            .text())
                    .contains("Stream S was created");
            assertThat(exchange(url, LOGIN + "SUB in 1\r\nPUB s in 5\r\nhello\r\n", "}"))
                    .contains("\"seq\":1");
            assertThat(sendControlCommand(url, "status")).contains("n2-c1=up");
            cluster.execute("kill n2-c1");
            cluster.execute("nats pub --jetstream s hello");
            assertThat(sendControlCommand(url, "status")).contains("n2-c1=killed");
            cluster.execute("start n2-c1");
            CountDownLatch joined = new CountDownLatch(1);
            cluster.onServerJoined(server -> joined.countDown());
            cluster.execute("add server n4-c1");
            assertThat(joined.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(exchange(cluster.url("n4-c1"), LOGIN + "PING\r\n", "PONG"))
                    .isNotNull();
        }
        assertThat(Long.parseLong(lines.get(4).split(" ")[0])).isGreaterThanOrEqualTo(60_000_000);
        StringBuilder replayed = new StringBuilder();
        SessionRecording.ReplayResult outcome = SessionRecording.replay(lines, Optional.of(replayed::append));
        assertThat(outcome.matches()).isTrue();
        assertThat(outcome.inputs()).isGreaterThan(10);
        assertThat(replayed.length()).isGreaterThan(10_000);
        assertThat(replayed.toString()).isEqualTo(original.toString());
    }

    /** The scenario's workloads must not have started when the first client can connect. */
    @Test
    void timelineStartsAtWallClockTimeWhenServingBegins() {
        String text =
                """
                scenario: served
                servers: 3
                streams: [{name: O, subjects: [o], replicas: 3}]
                workload: [{publish: {to: o, rate: 10/s}}]
                """;
        Instant servedAt = Instant.parse("2026-12-24T12:00:00Z");
        SessionRecording.Source source = new SessionRecording.Source(
                "o.yaml", text, Optional.of(servedAt.minus(SessionRecording.Source.STARTUP_TIME)));
        ScenarioRun run = new ScenarioRun(source.scenario(), 1, CliStyle.MODERN, new ControlOutput(), false);
        source.advanceToTimelineStart(run);
        assertThat(run.time()).isZero();
        assertThat(source.scenario().epoch().plusNanos(run.cluster().now() * 1_000))
                .isEqualTo(servedAt);
    }

    @Test
    void controlCommandsWorkWhileServersAreDown() {
        try (ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 12, "max"))) {
            String url = cluster.url(0);
            for (String server : cluster.servers()) {
                assertThat(sendControlCommand(url, "kill " + server)).contains("kill " + server);
            }
            assertThat(sendControlCommand(url, "status")).endsWith(" n1-c1=killed n2-c1=killed n3-c1=killed");
            assertThat(sendControlCommand(cluster.url(2), "start n1-c1")).contains("start n1-c1");
            assertThat(sendControlCommand(url, "status")).contains("n1-c1=up");
            assertThat(sendControlCommand(url, "pause n1-c1")).contains("pause n1-c1");
            assertThat(sendControlCommand(url, "resume n1-c1")).contains("resume n1-c1");
        }
    }

    /** When a real server is killed, the kernel closes its connections cleanly. */
    @Test
    void clientsOfKilledServerReadEndOfStream() throws IOException {
        try (ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 13, "max"));
                Socket client = new Socket(
                        InetAddress.getLoopbackAddress(),
                        URI.create(cluster.url(0)).getPort())) {
            client.setSoTimeout(30_000);
            client.getOutputStream().write((LOGIN + "PING\r\n").getBytes(StandardCharsets.US_ASCII));
            byte[] received = new byte[4_096];
            String handshake = "";
            while (!handshake.contains("PONG")) {
                handshake += new String(received, 0, client.getInputStream().read(received), StandardCharsets.US_ASCII);
            }
            cluster.execute("kill n1-c1");
            int read = client.getInputStream().read(received);
            while (read > 0) {
                read = client.getInputStream().read(received);
            }
            assertThat(read).isEqualTo(-1);
        }
    }

    /** Ctrl-C in a terminal closes the cluster in the same way. */
    @Test
    @Timeout(30)
    void closeInterruptsLongControlCommand() throws InterruptedException {
        ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 11, "1x"));
        CompletableFuture<ControlResponse> command =
                CompletableFuture.supplyAsync(() -> cluster.execute("advance 50000h"));
        TimeUnit.MILLISECONDS.sleep(500);
        cluster.close();
        assertThat(command.join().isOk()).isFalse();
        assertThat(cluster.failure()).isNull();
    }

    @Test
    void rejectsControlCommandAfterClose() {
        ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 11, "max"));
        cluster.close();
        assertThat(cluster.execute("status")).isEqualTo(new ControlResponse(false, "the cluster has been shut down"));
    }

    /** Sends commands as a client and returns the output after the INFO line, up to {@code end}. */
    private static String exchange(String url, String commands, String end) throws IOException {
        try (Socket client =
                new Socket(InetAddress.getLoopbackAddress(), URI.create(url).getPort())) {
            client.setSoTimeout(30_000);
            client.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));
            Scanner received = new Scanner(client.getInputStream(), StandardCharsets.US_ASCII);
            received.nextLine();
            return received.findWithinHorizon("(?s).*?" + Pattern.quote(end), 0);
        }
    }

    private static String sendControlCommand(String url, String line) {
        try {
            return ControlClient.send(url, line).text();
        } catch (ControlClient.UnreachableException e) {
            throw new AssertionError(e);
        }
    }
}
