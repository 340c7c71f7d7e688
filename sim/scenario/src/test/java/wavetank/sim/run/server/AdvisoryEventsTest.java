package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientSubscription;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.RoutedMessage;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;

/** Compares advisories and system events with those that nats-server 2.14.5 published after the same actions. */
final class AdvisoryEventsTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String PREFIX = "$JS.EVENT.ADVISORY.";
    private static final GroupRef STREAM = new GroupRef.Stream("ADV");

    /** An event and the account that received it. */
    private record ReceivedEvent(String account, String subject, JsonNode event) {
        /** Returns the account, the subject without the common prefix and, for an audit event, the API subject. */
        String summary() {
            String apiSubject = event.path("subject").asString("");
            return account + " " + subject.replace(PREFIX, "") + (apiSubject.isEmpty() ? "" : " " + apiSubject);
        }
    }

    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS, 1);
    private final List<ReceivedEvent> received = new ArrayList<>();

    private void subscribe() {
        for (String account : List.of("APP", "$SYS")) {
            subscribe(fixture.server("n1-c1"), account, PREFIX + ">", received);
        }
        fixture.advance(SECOND);
    }

    private void subscribe(SimServer server, String account, String subject, List<ReceivedEvent> events) {
        ProtocolClient.Receiver receiver = new ProtocolClient.Receiver() {
            @Override
            public void onMessage(ClientSubscription subscription, RoutedMessage message) {
                events.add(new ReceivedEvent(account, message.subject(), JSON.readTree(message.body())));
            }

            @Override
            public void onNoResponders(ClientSubscription subscription, String reply, String requestSubject) {}
        };
        fixture.run()
                .cluster()
                .connectProtocolClient(
                        fixture.run().cluster().nextConnectionId(),
                        server,
                        account,
                        "listener",
                        ClientLibrary.NONE,
                        receiver,
                        true,
                        false)
                .subscribe(subject, "", "1");
    }

    private void createStream() {
        fixture.request(
                fixture.server("n1-c1"),
                "$JS.API.STREAM.CREATE.ADV",
                "{\"name\":\"ADV\",\"subjects\":[\"adv.>\"],\"num_replicas\":3}");
        fixture.advance(3 * SECOND);
    }

    private void createConsumer() {
        fixture.request(
                fixture.server("n1-c1"),
                "$JS.API.CONSUMER.DURABLE.CREATE.ADV.CON",
                "{\"stream_name\":\"ADV\",\"config\":{\"durable_name\":\"CON\",\"ack_policy\":\"explicit\"}}");
        fixture.advance(3 * SECOND);
    }

    private List<String> summaries() {
        return received.stream().map(ReceivedEvent::summary).toList();
    }

    private JsonNode event(String summary) {
        return received.stream()
                .filter(event -> event.summary().equals(summary))
                .findFirst()
                .orElseThrow(() -> new AssertionError(summary + " not among " + summaries()))
                .event();
    }

    private static Set<String> fieldNames(JsonNode event) {
        return new TreeSet<>(event.propertyNames());
    }

    @Test
    void streamCreationAdvisoriesFollowRealServerOrder() {
        subscribe();
        createStream();
        assertThat(summaries())
                .containsExactly(
                        "$SYS STREAM.LEADER_ELECTED.ADV",
                        "APP STREAM.LEADER_ELECTED.ADV",
                        "APP API $JS.API.STREAM.CREATE.ADV",
                        "APP STREAM.CREATED.ADV");
        JsonNode elected = event("APP STREAM.LEADER_ELECTED.ADV");
        assertThat(elected.propertyNames()).containsExactly("type", "id", "timestamp", "stream", "leader", "replicas");
        assertThat(elected.path("leader").asString())
                .isEqualTo(fixture.leaderOf(STREAM).name());
        assertThat(elected.path("replicas").size()).as("includes the leader").isEqualTo(3);
        JsonNode systemCopy = event("$SYS STREAM.LEADER_ELECTED.ADV");
        assertThat(systemCopy.path("account").asString()).isEqualTo("APP");
        assertThat(systemCopy.path("id")).isEqualTo(elected.path("id"));
        JsonNode action = event("APP STREAM.CREATED.ADV");
        assertThat(action.propertyNames()).containsExactly("type", "id", "timestamp", "stream", "action");
        assertThat(action.path("action").asString()).isEqualTo("create");
    }

    @Test
    void auditAdvisoryContainsClientRequestAndResponse() {
        subscribe();
        createStream();
        JsonNode audit = event("APP API $JS.API.STREAM.CREATE.ADV");
        assertThat(audit.propertyNames())
                .containsExactly("type", "id", "timestamp", "server", "client", "subject", "response");
        assertThat(fieldNames(audit.path("client")))
                .contains("start", "host", "id", "acc", "user", "rtt", "server", "cluster", "kind", "client_type");
        assertThat(audit.path("client").path("server").asString()).isEqualTo("n1-c1");
        JsonNode response = JSON.readTree(audit.path("response").asString());
        assertThat(response.path("did_create").asBoolean()).isTrue();

        received.clear();
        fixture.request(fixture.server("n2-c1"), "admin", "$JS.API.META.LEADER.STEPDOWN", "{}");
        fixture.advance(3 * SECOND);
        JsonNode systemAudit = event("$SYS API $JS.API.META.LEADER.STEPDOWN");
        assertThat(systemAudit.path("client").isEmpty())
                .as("a system account request carries no client info")
                .isTrue();
        assertThat(systemAudit.path("request").asString()).isEqualTo("{}");
        JsonNode leaderElected = event("$SYS DOMAIN.LEADER_ELECTED");
        assertThat(leaderElected.path("leader").asString()).as("a peer id").hasSize(8);
        assertThat(leaderElected.path("replicas").size()).isEqualTo(5);
        assertThat(leaderElected.path("cluster").asString()).isEqualTo("C1");
    }

    @Test
    void streamAndConsumerLifecycleAdvisoriesMatchRealServer() {
        createStream();
        subscribe();
        createConsumer();
        assertThat(summaries())
                .containsExactly(
                        "$SYS CONSUMER.LEADER_ELECTED.ADV.CON",
                        "APP CONSUMER.LEADER_ELECTED.ADV.CON",
                        "APP API $JS.API.CONSUMER.DURABLE.CREATE.ADV.CON",
                        "APP CONSUMER.CREATED.ADV.CON");
        requestAndCollectEvents("$JS.API.CONSUMER.PAUSE.ADV.CON", "{\"pause_until\":\"2030-01-01T00:00:00Z\"}");
        assertThat(summaries())
                .as("the consumer leader repeats the create response")
                .containsExactlyInAnyOrder(
                        "APP API $JS.API.CONSUMER.PAUSE.ADV.CON",
                        "APP API $JS.API.CONSUMER.DURABLE.CREATE.ADV.CON",
                        "APP CONSUMER.PAUSE.ADV.CON");
        requestAndCollectEvents("$JS.API.STREAM.LEADER.STEPDOWN.ADV", "");
        assertThat(summaries())
                .containsExactly(
                        "APP API $JS.API.STREAM.LEADER.STEPDOWN.ADV",
                        "$SYS STREAM.LEADER_ELECTED.ADV",
                        "APP STREAM.LEADER_ELECTED.ADV");
        requestAndCollectEvents(
                "$JS.API.STREAM.UPDATE.ADV", "{\"name\":\"ADV\",\"subjects\":[\"adv.>\"],\"num_replicas\":5}");
        assertThat(summaries())
                .contains("APP STREAM.UPDATED.ADV", "APP API $JS.API.STREAM.UPDATE.ADV")
                .doesNotContain("APP STREAM.LEADER_ELECTED.ADV");
        assertThat(summaries().indexOf("APP STREAM.UPDATED.ADV"))
                .isLessThan(summaries().indexOf("APP API $JS.API.STREAM.UPDATE.ADV"));
        requestAndCollectEvents("$JS.API.CONSUMER.DELETE.ADV.CON", "");
        assertThat(summaries())
                .containsExactly("APP CONSUMER.DELETED.ADV.CON", "APP API $JS.API.CONSUMER.DELETE.ADV.CON");
        requestAndCollectEvents("$JS.API.STREAM.DELETE.ADV", "");
        assertThat(summaries()).containsExactly("APP STREAM.DELETED.ADV", "APP API $JS.API.STREAM.DELETE.ADV");
    }

    private void requestAndCollectEvents(String subject, String body) {
        received.clear();
        fixture.request(fixture.server("n1-c1"), subject, body);
        fixture.advance(4 * SECOND);
    }

    /**
     * When an acknowledged message is removed from a work queue, a replicated stream publishes an API audit advisory
     * although no client requested the removal. A single-replica stream does not. Real servers behave the same way.
     */
    @Test
    void workQueueRemovalIsAudited() {
        consumeFromWorkQueue("THREE", 3);
        assertThat(summaries()).contains("APP API");
        JsonNode audit = event("APP API");
        assertThat(audit.propertyNames())
                .containsExactly("type", "id", "timestamp", "server", "client", "subject", "response");
        assertThat(audit.path("client").isNull()).isTrue();
        assertThat(audit.path("response").asString())
                .isEqualTo("{\"type\":\"io.nats.jetstream.api.v1.stream_msg_delete_response\",\"success\":true}");
        consumeFromWorkQueue("ONE", 1);
        assertThat(summaries()).doesNotContain("APP API");
    }

    /** Creates a work queue with one message, then consumes and acknowledges it. */
    private void consumeFromWorkQueue(String stream, int replicas) {
        fixture.nats("stream add " + stream + " --subjects " + stream + " --retention work --defaults --replicas "
                + replicas);
        fixture.nats("consumer add " + stream + " C --pull --defaults");
        fixture.nats("pub " + stream + " hello");
        subscribe();
        received.clear();
        long callsBefore = apiCallCount();
        fixture.nats("consumer next " + stream + " C");
        fixture.advance(SECOND);
        assertThat(apiCallCount() - callsBefore)
                .as("includes the INFO request that reads the count")
                .isEqualTo(replicas > 1 ? 3 : 2);
    }

    private long apiCallCount() {
        JsonNode info = JSON.readTree(fixture.request(fixture.server("n1-c1"), "$JS.API.INFO", ""));
        return info.path("api").path("total").asLong();
    }

    @Test
    void quorumLossIsPublishedAfterTenToTwentySeconds() {
        createStream();
        createConsumer();
        SimServer survivor = fixture.leaderOf(STREAM);
        subscribe(survivor, "APP", PREFIX + "STREAM.>", received);
        fixture.advance(SECOND);
        fixture.kill(fixture.followers(STREAM).toArray(SimServer[]::new));
        fixture.advance(5 * SECOND);
        assertThat(received).isEmpty();
        fixture.advance(18 * SECOND);
        assertThat(summaries()).startsWith("APP STREAM.QUORUM_LOST.ADV");
        JsonNode quorumLost = received.get(0).event();
        assertThat(quorumLost.propertyNames()).containsExactly("type", "id", "timestamp", "stream", "replicas");
        for (JsonNode replica : quorumLost.path("replicas")) {
            boolean isSurvivor = replica.path("name").asString().equals(survivor.name());
            assertThat(replica.path("current").asBoolean())
                    .as(replica.toString())
                    .isEqualTo(isSurvivor);
        }
    }

    /** The fields match those of an advisory recorded from a real server whose file system was full. */
    @Test
    void outOfStorageAdvisoryNamesTheStream() {
        fixture.nats("stream add ORDERS --subjects orders.> --replicas 5 --defaults");
        subscribe();
        SimServer fullDiskServer = fixture.followers(ClusterFixture.ORDERS).get(0);
        fixture.run().cluster().setDiskFull(fullDiskServer, true);
        fixture.request(fixture.leaderOf(ClusterFixture.ORDERS), "orders.new", "hello");
        fixture.advance(SECOND);
        JsonNode advisory = event("$SYS SERVER.OUT_OF_STORAGE");
        assertThat(advisory.propertyNames())
                .containsExactly("type", "id", "timestamp", "server", "server_id", "stream", "cluster");
        assertThat(advisory.path("server").asString()).isEqualTo(fullDiskServer.name());
        assertThat(advisory.path("stream").asString()).isEqualTo("ORDERS");
    }

    @Test
    void serverRemovedAdvisoryGoesToSystemAccountOnly() {
        subscribe();
        SimServer removed = fixture.run().cluster().servers().stream()
                .filter(s -> !s.name().equals("n1-c1") && s != fixture.leaderOf(ClusterFixture.META))
                .findFirst()
                .orElseThrow();
        fixture.request(
                fixture.server("n1-c1"), "admin", "$JS.API.SERVER.REMOVE", "{\"peer\":\"" + removed.name() + "\"}");
        fixture.advance(3 * SECOND);
        assertThat(summaries()).contains("$SYS SERVER.REMOVED").doesNotContain("APP SERVER.REMOVED");
        JsonNode advisory = event("$SYS SERVER.REMOVED");
        assertThat(advisory.propertyNames())
                .containsExactly("type", "id", "timestamp", "server", "server_id", "cluster");
        assertThat(advisory.path("server").asString()).isEqualTo(removed.name());
        JsonNode audit = event("$SYS API $JS.API.SERVER.REMOVE");
        assertThat(audit.path("request").asString()).contains(removed.name());
    }

    @Test
    void advisoriesAreIsolatedByAccount() {
        subscribe();
        createStream();
        assertThat(summaries()).doesNotContain("$SYS STREAM.CREATED.ADV", "$SYS API $JS.API.STREAM.CREATE.ADV");
    }

    @Test
    void connectionEventsGoToSystemAccount() {
        List<ReceivedEvent> events = new ArrayList<>();
        subscribe(fixture.server("n3-c1"), "$SYS", "$SYS.ACCOUNT.*.*", events);
        fixture.advance(SECOND);
        SimClient client = fixture.run().cluster().connect(fixture.server("n2-c1"), "APP", "app");
        fixture.advance(SECOND);
        client.close();
        fixture.advance(SECOND);
        assertThat(events).hasSize(2);
        JsonNode connect = events.get(0).event();
        JsonNode disconnect = events.get(1).event();
        assertThat(connect.path("type").asString()).isEqualTo("io.nats.server.advisory.v1.client_connect");
        assertThat(connect.path("server").path("name").asString()).isEqualTo("n2-c1");
        assertThat(connect.path("client").path("name_tag").asString()).isEqualTo("APP");
        assertThat(disconnect.propertyNames())
                .containsExactly("type", "id", "timestamp", "server", "client", "sent", "received", "reason");
        assertThat(disconnect.path("reason").asString()).isEqualTo("Client Closed");
    }

    @Test
    void connectionCountIsPublishedOnChangeAndPeriodically() {
        List<ReceivedEvent> events = new ArrayList<>();
        subscribe(fixture.server("n3-c1"), "$SYS", "$SYS.ACCOUNT.APP.SERVER.CONNS", events);
        fixture.advance(SECOND);
        SimClient client = fixture.run().cluster().connect(fixture.server("n2-c1"), "APP", "app");
        fixture.advance(31 * SECOND);
        client.close();
        fixture.advance(60 * SECOND);
        assertThat(events)
                .extracting(received -> received.event().path("conns").asInt())
                .containsExactly(1, 1, 0);
        assertThat(events.get(0).event().propertyNames())
                .startsWith("type", "id", "timestamp", "server", "acc", "name", "conns", "leafnodes", "total_conns");
    }

    @Test
    void lameDuckServerPublishesNoDisconnectEvents() {
        List<ReceivedEvent> events = new ArrayList<>();
        subscribe(fixture.server("n3-c1"), "$SYS", "$SYS.ACCOUNT.*.DISCONNECT", events);
        fixture.run().cluster().connect(fixture.server("n2-c1"), "APP", "app");
        fixture.advance(SECOND);
        fixture.run().cluster().enterLameDuckMode(fixture.server("n2-c1"));
        fixture.await(
                "server shutdown", 300 * SECOND, () -> !fixture.server("n2-c1").isRunning());
        fixture.advance(SECOND);
        assertThat(events).isEmpty();
    }

    /** The previous leader already responded to the update, so a leader elected later must not respond to it again. */
    @Test
    void newLeaderDoesNotRepeatConsumerUpdateAdvisory() {
        createStream();
        fixture.nats("consumer add ADV C --pull --defaults");
        fixture.advance(SECOND);
        fixture.nats("consumer edit ADV C --description changed --force");
        fixture.advance(SECOND);
        subscribe();
        fixture.nats("consumer cluster step-down ADV C --force");
        fixture.advance(3 * SECOND);
        assertThat(received.stream().map(ReceivedEvent::summary).filter(text -> text.startsWith("APP")))
                .contains("APP CONSUMER.LEADER_ELECTED.ADV.C")
                .doesNotContain("APP CONSUMER.CREATED.ADV.C", "APP API $JS.API.CONSUMER.CREATE.ADV.C");
    }
}
