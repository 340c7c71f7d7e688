package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientSubscription;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.RoutedMessage;
import wavetank.sim.cluster.client.SimClient;

/** Smoke test of the JetStream API on a simulated cluster. */
class SimClusterTest {
    private static SimCluster fiveServerCluster(long seed) {
        List<ClusterSpec.Server> servers = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            servers.add(ClusterSpec.server("n" + i + "-c1", "C1"));
        }
        return new SimCluster(ClusterSpec.of(seed, servers));
    }

    private static String request(SimCluster cluster, SimClient client, String subject, String body) {
        List<String> responses = new ArrayList<>();
        long request = client.request(subject, Headers.NONE, Payload.of(body), new ResponseListener() {
            @Override
            public void onResponse(Headers headers, Payload payload) {
                responses.add(payload.text());
            }

            @Override
            public void onNoResponders() {
                responses.add("no responders");
            }
        });
        cluster.loop().runUntil(cluster.now() + 5 * SECOND, () -> !responses.isEmpty());
        client.cancelRequest(request);
        return responses.isEmpty() ? "timeout" : responses.get(0);
    }

    @Test
    void electsAMetaLeaderAndPlacesAStream() {
        SimCluster cluster = fiveServerCluster(42);
        cluster.startAll();
        cluster.loop().runUntil(15 * SECOND);
        SimClient client = cluster.connect(cluster.servers().get(0), "APP", "app");
        String created = request(
                cluster,
                client,
                "$JS.API.STREAM.CREATE.ORDERS",
                "{\"name\":\"ORDERS\",\"subjects\":[\"orders.>\"],\"num_replicas\":3,\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}");
        assertThat(created).contains("\"did_create\":true").contains("\"leader\":");
        assertThat(request(cluster, client, "orders.new", "hello")).isEqualTo("{\"stream\":\"ORDERS\",\"seq\":1}");
        cluster.loop().runUntil(cluster.now() + 2 * SECOND);
        assertThat(request(cluster, client, "$JS.API.STREAM.INFO.ORDERS", "")).contains("\"messages\":1,\"bytes\":45");
        assertThat(
                        request(
                                cluster,
                                client,
                                "$JS.API.CONSUMER.CREATE.ORDERS.NEW",
                                "{\"stream_name\":\"ORDERS\",\"config\":{\"durable_name\":\"NEW\",\"name\":\"NEW\",\"ack_policy\":\"explicit\",\"deliver_policy\":\"all\",\"replay_policy\":\"instant\"},\"action\":\"create\"}"))
                .contains("\"num_pending\":1");
        assertThat(request(cluster, client, "$JS.API.STREAM.LEADER.STEPDOWN.ORDERS", ""))
                .doesNotContain("error");
        cluster.loop().runUntil(cluster.now() + SECOND);
        assertThat(request(cluster, client, "$JS.API.STREAM.LIST", "{\"offset\":0}"))
                .doesNotContain("error");
    }

    @Test
    void wildcardSubscriberSeesApiRequestsOfSocketAndSimulatedClients() {
        SimCluster cluster = fiveServerCluster(42);
        cluster.startAll();
        cluster.loop().runUntil(15 * SECOND);
        SimServer server = cluster.servers().get(0);
        List<String> subjects = new ArrayList<>();
        ProtocolClient.Receiver receiver = new ProtocolClient.Receiver() {
            @Override
            public void onMessage(ClientSubscription subscription, RoutedMessage message) {
                subjects.add(message.subject());
            }

            @Override
            public void onNoResponders(ClientSubscription subscription, String reply, String subject) {}
        };
        ProtocolClient socketClient = cluster.connectProtocolClient(
                cluster.nextConnectionId(), server, "APP", "app", ClientLibrary.NONE, receiver, true, false);
        socketClient.subscribe("$JS.API.>", "", "1");

        socketClient.publish("$JS.API.STREAM.NAMES", "inbox", new byte[0], new byte[0]);
        request(cluster, cluster.connect(server, "APP", "app"), "$JS.API.INFO", "");

        assertThat(subjects).containsExactly("$JS.API.STREAM.NAMES", "$JS.API.INFO");
    }
}
