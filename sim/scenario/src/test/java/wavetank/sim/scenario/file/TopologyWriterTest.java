package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.scenario.phrase.TopologySpecParser;

/** Checks that written topologies parse back unchanged. */
final class TopologyWriterTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "servers: 3",
                "clusters: [{name: east, servers: 2}, {name: '0x1', servers: [n, {name: m, tags: [az:a, 'b c']}]}]",
                "servers: [{name: n, port: 1, http: 2, max_memory: 3KB, max_file: 1GiB, config: {sync_interval: always}}]",
                "servers: [{name: n, config: {sync_interval: 1m30s, ping_interval: 5ms, max_ha_assets: 2, unique_tag: 'az:'}}]",
                "servers: [{name: n, config: {lame_duck_duration: 40s, lame_duck_grace_period: 2s, meta_compact: 1}}]",
                "accounts: [{name: A, users: [{user: \"é\\\"\", password: \"\\\\ x\\t\"}], jetstream: no}]\nservers: 1",
                "accounts: [{name: A, limits: {max_memory: 1, max_file: 2, max_streams: 0, max_consumers: 4, max_ack_pending: 3,"
                        + " memory_max_stream_bytes: 5, disk_max_stream_bytes: 6, max_bytes_required: yes}}]\nservers: 1",
                "accounts: [A, {name: $SYS, users: [{user: root, password: r}]}]\nuser: a\nservers: 1"
            })
    void roundTrips(String keys) {
        Scenario before = ScenarioReader.read("a.yaml", "scenario: 'It: #1'\n" + keys + "\n");
        Scenario after = ScenarioReader.read("a.yaml", ScenarioWriter.format(before));
        assertThat(after).isEqualTo(before);
    }

    @Test
    void writesDefaultServersAsACount() {
        Scenario scenario = Scenario.builder("c1:2,c2:3", TopologySpecParser.parse("c1:2,c2:3"))
                .build();
        String text = ScenarioWriter.format(scenario);
        assertThat(text)
                .isEqualTo(
                        "scenario: \"c1:2,c2:3\"\nclusters:\n  - name: c1\n    servers: 2\n  - name: c2\n    servers: 3\n");
        assertThat(ScenarioReader.read("a.yaml", text).topology()).isEqualTo(scenario.topology());
    }

    @Test
    void inlinesTopologyOnlyIfOverridden() {
        String original = "scenario: A\nservers: 3 # a comment\nstreams: [{name: S}]\n";
        Scenario scenario = ScenarioReader.read("a.yaml", original);
        assertThat(TopologyInliner.inline(original, scenario, false)).isEqualTo(original);
        assertThat(TopologyInliner.inline(original, scenario, true))
                .isEqualTo(
                        """
                        scenario: A
                        streams: [{name: S}]
                        servers: 3
                        """);
    }
}
