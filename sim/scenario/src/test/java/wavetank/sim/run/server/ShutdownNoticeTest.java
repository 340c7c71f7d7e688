package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.run.CompletedRun;

/** Checks that a server's shutdown event reaches other clusters even over slow gateways. */
final class ShutdownNoticeTest {
    private static final String REPORT_COMMAND = "nats server report jetstream";

    /** Index, from 1, of the "Online" column in the meta group table. */
    private static final int ONLINE_COLUMN = 5;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void stoppedClusterIsOfflineEverywhereAtOnce(long seed) {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: one of three clusters stops
                clusters: [{name: c1, servers: 3}, {name: c2, servers: 3}, {name: c3, servers: 3}]
                meta leader: n1-c1
                network: {gateway: {latency: 300ms}}
                streams: [{name: S, subjects: [s], replicas: 3, placed on: [n1-c2, n2-c2, n3-c2], consumers: [{name: D}]}]
                settle: no
                timeline:
                  - {at: 1s, stop: cluster c2}
                  - {after: 15s, show: nats server report jetstream}
                """,
                seed);
        List<String> online = outcome.lines(REPORT_COMMAND, "-c2").stream()
                .map(row -> row.split("│")[ONLINE_COLUMN].strip())
                .toList();
        assertThat(online).as(outcome.output(REPORT_COMMAND)).containsExactly("false", "false", "false");
    }
}
