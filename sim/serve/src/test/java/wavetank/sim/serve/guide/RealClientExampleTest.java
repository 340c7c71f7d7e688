package wavetank.sim.serve.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import wavetank.sim.serve.ServedCluster;
import wavetank.sim.serve.junit.WavetankCluster;

@WavetankCluster(servers = 3) // virtual time runs at 10x by default
final class RealClientExampleTest {
    @Test
    @Timeout(120)
    void publisherSurvivesLeaderFailure(ServedCluster cluster) throws Exception {
        Connection connection = Nats.connect(new Options.Builder()
                .server(cluster.urls())
                .userInfo("app", "app")
                .connectionTimeout(Duration.ofSeconds(30))
                .reconnectWait(Duration.ofMillis(50))
                .build());
        try {
            JetStreamManagement streams = connection.jetStreamManagement();
            StreamInfo before = streams.addStream(StreamConfiguration.builder()
                    .name("ORDERS")
                    .subjects("orders.>")
                    .replicas(3)
                    .build());
            String leader = before.getClusterInfo().getLeader();
            assertEquals(1, publish(connection.jetStream(), "order-1"));

            assertTrue(cluster.execute("kill " + leader).isOk());

            assertEquals(2, publish(connection.jetStream(), "order-2"));
        } finally {
            connection.close();
        }
    }

    /** Publishes a message until the stream acknowledges it, and returns its sequence. */
    private static long publish(JetStream jetStream, String id) throws InterruptedException {
        PublishOptions options = PublishOptions.builder().messageId(id).build();
        while (true) {
            try {
                return jetStream.publish("orders.new", new byte[16], options).getSeqno();
            } catch (IOException | JetStreamApiException e) {
                Thread.sleep(100); // a real client waits on the wall clock
            }
        }
    }
}
