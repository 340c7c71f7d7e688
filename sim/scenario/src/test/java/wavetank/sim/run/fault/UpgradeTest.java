package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Tests mixed-version clusters and servers with a long recovery time. */
final class UpgradeTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: upgrade
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, messages: 100 x 100B}]
            """;

    private static long countServers(String version, CompletedRun outcome, int executionNumber) {
        return outcome.output(executionNumber, "nats server list")
                .lines()
                .filter(line -> line.contains(version))
                .count();
    }

    @Test
    void rollingUpgradeChangesReportedVersions() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                server: 2.12.1
                timeline:
                  - {at: 1s, run: nats server list}
                  - {after: 1s, upgrade: {target: n1, to: 2.14.5}}
                  - {after: 20s, run: nats server list}
                  - {after: 1s, upgrade: {target: n2, to: 2.14.5}}
                  - {after: 20s, upgrade: {target: n3, to: 2.14.5}}
                  - {after: 20s, run: nats server list}
                run for: 2m
                expect: [ORDERS is current, 'replicas of ORDERS: equal', 'lost: 0']
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(countServers("2.12.1", outcome, 1)).isEqualTo(3);
        assertThat(countServers("2.12.1", outcome, 2)).isEqualTo(2);
        assertThat(countServers("2.14.5", outcome, 3)).isEqualTo(3);
    }

    /**
     * Version 2.12.1 can start with a corrupt meta snapshot and 2.14.5 cannot, which shows that the version is set per
     * server.
     */
    @Test
    void serverBehavesAsItsOwnVersion() {
        String scenarioTemplate = SCENARIO_HEADER
                + """
                timeline:
                  - {at: 1s, %s}
                  - {after: 5s, stop: n2}
                  - {after: 1s, flip bits: {servers: n2, file: meta snapshot}}
                  - {after: 1s, start: n2}
                  - {after: 10s, run: nats server check meta --expect 3 --lag-critical 1000 --seen-critical 10s}
                run for: 30s
                allow: [D2, D5, M1, M2, S4, L1]
                """;
        assertThat(CompletedRun.run(scenarioTemplate.formatted("upgrade: {target: n2, to: 2.12.1}"))
                        .failures())
                .isEmpty();
        assertThat(CompletedRun.run(scenarioTemplate.formatted("restart: n2")).failures())
                .isNotEmpty();
    }

    @Test
    void textbookProfileCannotBeUpgraded() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER + "server: textbook\ntimeline: [{at: 1s, upgrade: {target: n1, to: 2.14.5}}]\n");
        assertThat(outcome.failures())
                .singleElement()
                .asString()
                .contains("the textbook profile is not a server version");
    }

    @Test
    void serverIsUnavailableDuringRecovery() {
        String scenarioTemplate = SCENARIO_HEADER
                + """
                timeline:
                  - {at: 1s, stop: n2}
                  - {after: 2s, start: {target: n2, recovery: 20s}}
                  - {after: %s, run: nats server list}
                run for: 1m
                """;
        assertThat(countServers("2.14.5", CompletedRun.run(scenarioTemplate.formatted("18s")), 1))
                .isEqualTo(2);
        assertThat(countServers("2.14.5", CompletedRun.run(scenarioTemplate.formatted("22s")), 1))
                .isEqualTo(3);
    }
}
