package wavetank.sim.run.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/** Tests {@code nats kv} commands against simulated servers, including server failures. */
final class KeyValueCommandsIntegrationTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: a bucket
            servers: 3
            streams: [{name: KV_CFG, subjects: [$KV.CFG.>], replicas: 3, leader: n1, max_msgs_per_subject: 3, allow_direct: true}]
            timeline:
            """;

    @Test
    void bucketKeepsKeyHistory() {
        ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);
        fixture.nats("kv add CFG --replicas 3 --history 5");
        assertThat(fixture.nats("kv create CFG port 4222").text()).isEqualTo("4222\n");
        assertThat(fixture.nats("kv create CFG port 4223").text()).contains("wrong last sequence: 1: key exists\n");
        assertThat(fixture.nats("kv update CFG port 4223 1").text()).isEqualTo("4223\n");
        assertThat(fixture.nats("kv update CFG port 4224 1").text()).contains("wrong last sequence: 2\n");
        fixture.nats("kv del CFG port --force");
        assertThat(fixture.nats("kv get CFG port").text()).isEqualTo("nats: error: nats: key not found\n");
        assertThat(fixture.nats("kv revert CFG port 1 --force").text().replaceAll("\\d{4}-\\S+ \\S+", "<created>"))
                .contains(
                        "│ port │        2 │ PUT    │ <created> │ 4      │ 4223  │\n",
                        "│ port │        3 │ DELETE │ <created> │ 0      │       │\n",
                        "│ port │        4 │ PUT    │ <created> │ 4      │ 4222  │\n");
        fixture.nats("kv purge CFG port --force");
        assertThat(fixture.nats("kv ls CFG").text()).isEqualTo("No keys found in bucket\n");
    }

    @Test
    void putWithoutValueReadsStdin() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats kv put CFG text, answers: [one, two]}
                  - {run: nats kv get CFG text --raw, expect: ['output of last command contains: two']}
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void compactRemovesKeysDeletedLongAgo() {
        ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);
        fixture.nats("kv add CFG --history 5");
        fixture.nats("kv put CFG old 1");
        fixture.nats("kv del CFG old -f");
        fixture.advance(31 * 60 * 1_000_000L);
        fixture.nats("kv put CFG young 1");
        fixture.nats("kv del CFG young -f");
        fixture.nats("kv compact CFG -f");
        assertThat(fixture.nats("kv history CFG old").text()).contains("key not found");
        assertThat(fixture.nats("kv history CFG young").text())
                .contains("│ DELETE │")
                .doesNotContain("│ PUT ");
    }

    @Test
    void watchMissesNothingWhenItsServersAreKilled() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - run: nats kv put CFG port 1
                  - {run: nats kv watch CFG, via: n1, expect: ['output of last command contains: PUT CFG > port']}
                  - {kill: n1}
                  - {when: KV_CFG has a leader, within: 20s}
                  - run: nats kv put CFG port 2
                  - {after: 30s, start: n1}
                  - {after: 20s, kill: leader of KV_CFG}
                  - {when: KV_CFG has a leader, within: 20s}
                  - {after: 20s, run: nats kv put CFG port 3}
                  - {wait: 60s}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput()
                        .lines()
                        .filter(line -> line.contains(" PUT "))
                        .map(line -> line.substring(22)))
                .containsExactly("PUT CFG > port: 2", "PUT CFG > port: 3");
    }
}
