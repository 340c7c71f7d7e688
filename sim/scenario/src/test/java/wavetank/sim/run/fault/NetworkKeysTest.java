package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that a setting that has no effect on a kind of link is rejected with its location. */
final class NetworkKeysTest {
    private static final String SCENARIO_HEADER = "scenario: network keys\nservers: 3\n";

    private static void check(String line) {
        ScenarioRun.requireSupported(ScenarioReader.read("invalid.yaml", SCENARIO_HEADER + line + "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"duplicate", "reorder"})
    void clientLinksRejectDatagramOnlyKeys(String key) {
        assertThatThrownBy(() -> check("network: {client: {" + key + ": 0.1}, transport: datagram}"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("invalid.yaml:3:")
                .hasMessageEndingWith(
                        "clients: " + key + " applies only to links between servers; clients always use tcp");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network: {transport: tcp, client: {loss: 0.1, latency: 1ms, bandwidth: 1MB/s, capacity: 10}}",
                "network: {route: {loss: 0.1, bandwidth: 1MB/s}, n1 <-> n2: {loss: 0}}",
                "network: {transport: datagram, gateway: {duplicate: 0.1, reorder: 0.1, capacity: 10}}",
                "accounts: [{name: A, limits: {max_streams: 3, max_consumers: 1, max_memory: 1MiB, max_file: 1MiB}}]",
                "disk: {budget: recoverable, write: 10us, read: 1ms}"
            })
    void allOtherKeysAreSupported(String line) {
        assertThatCode(() -> check(line)).doesNotThrowAnyException();
    }
}
