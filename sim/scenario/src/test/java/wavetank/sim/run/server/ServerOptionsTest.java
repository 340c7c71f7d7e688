package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.run.ClusterFixture;

/** Tests the effect of server configuration options. */
final class ServerOptionsTest {
    /**
     * As captured: JetStream stops after 1 s, the grace period lasts 10 s, 20 clients are closed within 11 s, and the
     * server exits.
     */
    @Test
    void lameDuckServerClosesClientsGradually() {
        ClusterFixture fixture = ClusterFixture.start(
                ClusterFixture.FIVE_SERVERS + "meta leader: n4-c1\nconfig: {lame_duck_duration: 30s}\n", 1);
        SimServer server = fixture.server("n4-c1");
        List<SimClient> clients = IntStream.range(0, 20)
                .mapToObj(i -> fixture.run().cluster().connect(server, "APP", "app"))
                .toList();
        fixture.run().cluster().enterLameDuckMode(server);
        fixture.advance(10 * SECOND);
        assertThat(clients).allMatch(SimClient::isConnected);
        List<Long> connectedCounts = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            fixture.advance(SECOND);
            connectedCounts.add(clients.stream().filter(SimClient::isConnected).count());
        }
        assertThat(connectedCounts.get(0)).isBetween(18L, 20L);
        assertThat(connectedCounts.get(5)).isBetween(8L, 14L);
        fixture.await("server shutdown", 5 * SECOND, () -> !server.isRunning());
        assertThat(clients).noneMatch(SimClient::isConnected);
    }

    @Test
    void lameDuckServerWithoutClientsStopsImmediately() {
        ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS + "meta leader: n4-c1\n", 1);
        SimServer server = fixture.server("n4-c1");
        fixture.run().cluster().enterLameDuckMode(server);
        assertThat(fixture.await("server shutdown", 2 * SECOND, () -> !server.isRunning()))
                .isBetween(SECOND, SECOND * 11 / 10);
    }

    /** Two minutes include at least one tick of the meta log compaction timer. */
    @ParameterizedTest
    @CsvSource({"0, true", "3, true", "1000, false"})
    void theMetaLogIsCompactedAboveItsThreshold(int entries, boolean compacted) {
        ClusterFixture fixture = ClusterFixture.start(
                ClusterFixture.FIVE_SERVERS + "config: {meta_compact: " + entries + "}\n"
                        + "streams: [{name: A}, {name: B}, {name: C}, {name: D}]\n",
                1);
        fixture.advance(2 * MINUTE);
        String response =
                fixture.request(fixture.leaderOf(ClusterFixture.META), "admin", "$SYS.REQ.SERVER.PING.JSZ", "{}");
        assertThat(response.contains("\"pending_entries\":0")).as(response).isEqualTo(compacted);
    }
}
