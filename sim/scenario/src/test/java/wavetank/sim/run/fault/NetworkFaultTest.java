package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/**
 * Tests the network faults available in scenario files. A {@code clog} fault holds a server's messages until the fault
 * ends; a {@code swizzle} fault does so for several servers, starting and ending at random times.
 */
final class NetworkFaultTest {
    private static final String HEAVY_LOAD_SCENARIO =
            """
            scenario: a network with faults
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
            workload: [{publish: {to: orders.new, rate: 200/s, size: 4KiB}}]
            """;

    /** A faster scenario for faults whose effect does not depend on the load. */
    private static final String LIGHT_LOAD_SCENARIO = HEAVY_LOAD_SCENARIO.replace("200/s", "10/s");

    private static void assertPasses(String yaml) {
        assertPasses(HEAVY_LOAD_SCENARIO, yaml);
    }

    private static void assertPasses(String baseScenario, String yaml) {
        assertThat(CompletedRun.run(baseScenario + yaml).failures()).isEmpty();
    }

    @Test
    void shortClogDelaysPublishesWithoutElection() {
        assertPasses(
                """
                timeline: [{at: 5s, clog: n1, for: 3s}]
                expect: ['ORDERS leader changed: 0', 'lost: 0', 'max publish latency: >= 2900ms', 'max publish latency: <= 3100ms']
                """);
    }

    @Test
    void longClogOfLeaderCausesElection() {
        assertPasses(
                """
                timeline: [{at: 5s, clog: n1, for: 30s}, {after: 29s, mark: still clogged, expect: [ORDERS leader changed: 1]}]
                expect: ['lost: 0', 'replicas of ORDERS: equal']
                """);
    }

    @Test
    void allServersRecoverAfterSwizzle() {
        assertPasses(
                """
                timeline: [{at: 5s, swizzle: {target: all, over: 10s}}, {after: 50s, mark: over, expect: [ORDERS is current]}]
                expect: ['lost: 0', 'replicas of ORDERS: equal', 'max publish latency: >= 1s']
                """);
    }

    @Test
    void lowBandwidthLinkDelaysOnlyOneFollower() {
        assertPasses(
                """
                timeline:
                  - {at: 5s, slow: {link: n1 -> n3, bandwidth: 400KB/s}, for: 30s}
                  - {when: replica n3 of ORDERS lags by at least 500, within: 30s}
                expect: ['p99 publish latency: <= 20ms', 'lost: 0', 'replicas of ORDERS: equal']
                """);
    }

    @Test
    void packetLossOverTcpOnlyAddsLatency() {
        assertPasses(
                """
                timeline: [{at: 5s, slow: {target: n1, loss: 0.02}, for: 30s}]
                expect: ['lost: 0', 'max publish latency: >= 200ms', 'replicas of ORDERS: equal']
                """);
    }

    @Test
    void leaderWhoseHeartbeatsAndEntriesAreDroppedIsReplaced() {
        assertPasses(
                """
                timeline: [{at: 5s, drop: {messages: [heartbeat, append-entries], from: n1}, for: 20s}]
                expect: ['ORDERS leader changed: >= 1', 'lost: 0', 'replicas of ORDERS: equal']
                """);
    }

    @Test
    void lostDuplicatedAndReorderedDatagramsAreHarmless() {
        assertPasses(
                """
                network: {transport: datagram, route: {loss: 0.05, duplicate: 0.1, reorder: 0.1}}
                expect: ['lost: 0', 'replicas of ORDERS: equal']
                """);
    }

    /**
     * The publisher is connected to n1, which also hosts the stream, so only a fault on the client connection can delay
     * publishes.
     */
    @Test
    void isolationCutsClientLinksUnlessKeepOptionIsSet() {
        String scenarioTemplate = HEAVY_LOAD_SCENARIO.replace("replicas: 3", "replicas: 1")
                + """
                run for: 12s
                timeline: [{at: 5s, isolate: {target: n1, %s}, for: 3s}]
                expect: ['lost: 0', 'publish errors: 0', 'max publish latency: %s']
                """;
        for (String option : List.of("direction: both", "direction: from", "direction: to")) {
            assertThat(CompletedRun.run(scenarioTemplate.formatted(option, ">= 2900ms"))
                            .failures())
                    .as(option)
                    .isEmpty();
        }
        assertThat(CompletedRun.run(scenarioTemplate.formatted("clients: keep", "<= 100ms"))
                        .failures())
                .isEmpty();
    }

    /**
     * The clients lose their connections and reconnect to another server after 2 s. When n1 rejoins with a higher term,
     * it forces an election, during which publishes can fail.
     */
    @Test
    void clientsOfResetServerReconnectElsewhere() {
        String scenario = HEAVY_LOAD_SCENARIO.replace("leader: n1", "leader: n2")
                + """
                run for: 20s
                timeline: [{at: 5s, isolate: {target: n1, mode: reset}, for: 14s}]
                expect: ['lost: 0', 'publish errors: <= 500', 'max publish latency: <= 6s']
                """;
        assertThat(CompletedRun.run(scenario).failures()).isEmpty();
    }

    @Test
    void newClientsSkipUnreachableServers() {
        assertPasses(
                """
                timeline:
                  - {at: 5s, isolate: n1, for: 20s}
                  - {after: 1s, run: nats stream info ORDERS, via: n1, expect: [command fails]}
                  - {run: nats stream info ORDERS}
                """);
    }

    @Test
    void packetLossOnClientLinksOnlyAddsLatency() {
        assertPasses(
                """
                network: {client: {loss: 0.002}}
                run for: 10s
                expect: ['lost: 0', 'publish errors: 0', 'max publish latency: >= 200ms']
                """);
    }

    /** The publisher retries after 5 s. The stream recognizes the message ID and acknowledges it as a duplicate. */
    @Test
    void messageWhoseAcknowledgmentIsDroppedIsStoredOnce() {
        assertPasses(
                LIGHT_LOAD_SCENARIO,
                """
                run for: 20s
                timeline: [{at: 5s, drop: {messages: [puback], probability: 0.2}, for: 5s}]
                expect: ['lost: 0', 'publish errors: 0', 'max publish latency: >= 5s']
                """);
    }

    @Test
    void droppedRequestsTimeOut() {
        assertPasses(
                LIGHT_LOAD_SCENARIO,
                """
                run for: 25s
                timeline:
                  - {at: 1s, drop: [api-request]}
                  - {run: nats stream info ORDERS, expect: [command fails]}
                  - {heal: all}
                  - {drop: {messages: [publish], to: leader of ORDERS}, for: 3s}
                  - {run: nats stream info ORDERS}
                expect: ['lost: 0', 'max publish latency: >= 5s']
                """);
    }

    /** The meta leader gets no response about streams led by other servers. */
    @Test
    void droppedMetaRequestsMakeStreamsInaccessible() {
        String twoStreamScenario = HEAVY_LOAD_SCENARIO.replace(
                "leader: n1}", "leader: n1}, {name: BILLS, subjects: [bills], replicas: 3, leader: n2}");
        String timeline = "timeline: [{at: 1s, %s}, {run: nats stream report}]\nrun for: 10s\n";
        CompletedRun dropped = CompletedRun.run(twoStreamScenario + timeline.formatted("drop: [meta-request]"));
        assertThat(dropped.output("nats stream report")).contains("Inaccessib");
        CompletedRun healthy = CompletedRun.run(twoStreamScenario + timeline.formatted("mark: nothing"));
        assertThat(healthy.output("nats stream report"))
                .contains("ORDERS", "BILLS")
                .doesNotContain("Inaccessib");
    }

    /**
     * The {@code core} setting lists the servers whose faults are undone at the end of the run, so n1 stays partitioned
     * and its replica lags. The other servers must elect a leader and make progress.
     */
    @Test
    void serversNotListedInSettleCoreStayPartitioned() {
        String yaml =
                """
                timeline: [{at: 1s, partition: [[n1], [n2, n3]]}]
                run for: 20s
                settle: {core: [n2, n3]}
                expect: ['lost: 0', replica n1 of ORDERS lags by at least 10]
                """;
        assertPasses(LIGHT_LOAD_SCENARIO, yaml);
        assertThat(CompletedRun.run(LIGHT_LOAD_SCENARIO + yaml.replace("settle: {core: [n2, n3]}\n", ""))
                        .failures())
                .hasSize(1);
    }

    @Test
    void resetDisconnectsAtOnceButBlackholeOnlyAfterThreePings() {
        String partition = "partition [[n1], [n2, n3]] --mode ";
        assertThat(isConnectedAfter(partition + "reset", SECOND)).isFalse();
        assertThat(isConnectedAfter(partition + "blackhole", 59 * SECOND)).isTrue();
        assertThat(isConnectedAfter(partition + "blackhole", 91 * SECOND)).isFalse();
    }

    /** No other traffic is lost, so the servers reconnect at once and stay connected for three more ping intervals. */
    @Test
    void missingPongsCloseConnection() {
        for (String fault : List.of("drop ping", "drop pong")) {
            assertThat(isConnectedAfter(fault, 89 * SECOND)).as(fault).isTrue();
            assertThat(isConnectedAfter(fault, 90 * SECOND + SECOND / 2))
                    .as(fault)
                    .isFalse();
            assertThat(isConnectedAfter(fault, 92 * SECOND)).as(fault).isTrue();
        }
        assertThat(isConnectedAfter("drop ping --probability 0.1", 90 * SECOND + SECOND / 2))
                .isTrue();
    }

    @Test
    void healingServerUndoesEveryKindOfNetworkFault() {
        for (String fault : List.of("partition n1", "partition n2 n3", "isolate n1", "slow n1 -> n2 --latency 5s")) {
            ClusterFixture fixture = ClusterFixture.start(HEAVY_LOAD_SCENARIO, 1);
            fixture.run().execute(fixture.run().parseLine("test", 1, fault).entry());
            fixture.run().execute(fixture.run().parseLine("test", 2, "heal n1").entry());
            SimCluster cluster = fixture.run().cluster();
            SimServer n1 = fixture.server("n1");
            SimServer n2 = fixture.server("n2");
            assertThat(cluster.linkFaults().isCut(n1, n2)).as(fault).isFalse();
            assertThat(cluster.linkFaults().latency(n1, n2).max()).as(fault).isLessThan(SECOND);
        }
    }

    /**
     * Returns whether n1 is connected to n2 {@code micros} after the fault starts. Also asserts that they reconnect
     * after healing.
     */
    private static boolean isConnectedAfter(String fault, long micros) {
        ClusterFixture fixture = ClusterFixture.start(HEAVY_LOAD_SCENARIO, 1);
        fixture.run().execute(fixture.run().parseLine("test", 1, fault).entry());
        fixture.advance(micros);
        SimCluster cluster = fixture.run().cluster();
        SimServer n1 = fixture.server("n1");
        SimServer n2 = fixture.server("n2");
        boolean connected = cluster.isConnected(n1, n2);
        fixture.run().execute(fixture.run().parseLine("test", 2, "heal all").entry());
        fixture.advance(2 * SECOND);
        assertThat(cluster.isConnected(n1, n2)).isTrue();
        return connected;
    }
}
