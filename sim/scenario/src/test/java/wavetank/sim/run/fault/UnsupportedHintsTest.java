package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that the alternative suggested for an unsupported action is itself supported. */
final class UnsupportedHintsTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: unsupported actions
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
            """;

    private static void check(String line) {
        ScenarioRun.requireSupported(ScenarioReader.read("unsupported.yaml", SCENARIO_HEADER + line + "\n"));
    }

    private static String suggestionFor(String line) {
        ScenarioException error = catchThrowableOfType(ScenarioException.class, () -> check(line));
        String problem = error.problem();
        return problem.substring(
                problem.indexOf("(supported alternative: ") + "(supported alternative: ".length(),
                problem.length() - 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "upgrade: {target: n1, to: textbook}",
                "clock: {target: [n1, n2], drift: 2000}",
                "stale chunks: {servers: n1, file: stream meta}",
                "misdirect: {servers: [n1, n2], file: consumer state}",
                "stale chunks: {servers: minority, file: stream index}",
                "misdirect: {servers: n1, file: vote file}",
                "lose fsync: {servers: n1, file: meta snapshot}",
                "io error: {servers: n1, file: message blocks, op: write}",
                "io error: {servers: n1, file: message blocks, op: read}",
                "io error: {servers: n1, file: peers file, op: sync}"
            })
    void suggestedActionIsSupported(String action) {
        String suggestion = suggestionFor("timeline: [{" + action + "}]");
        assertThatCode(() -> check("timeline: [{" + suggestion + "}]"))
                .as(suggestion)
                .doesNotThrowAnyException();
    }
}
