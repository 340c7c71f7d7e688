package wavetank.sim.serve.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import wavetank.sim.serve.ServedCluster;

/** Uses the annotation as an application's test would. */
@WavetankCluster(servers = 3)
@SuppressWarnings("try") // Connection.close() may throw InterruptedException
final class WavetankClusterTest {
    @Test
    void injectsRunningCluster(ServedCluster cluster) throws Exception {
        Options options = new Options.Builder()
                .server(cluster.url("n2-c1"))
                .userInfo("app", "app")
                .connectionTimeout(Duration.ofMinutes(1)) // the machine may be busy
                .ignoreDiscoveredServers()
                .build();
        try (Connection connection = Nats.connect(options)) {
            assertThat(connection.getServerInfo().getServerName()).isEqualTo("n2-c1");
            assertThat(cluster.execute("status").text()).contains("n1-c1=up");
        }
    }
}
