package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.ScenarioException;

/**
 * Golden test of the parser's error messages. Each case in {@code errors.txt} consists of a snippet, {@code ----}, the
 * message and a blank line. A snippet is appended to a minimal header unless it contains {@code scenario:} or starts
 * with the marker {@code %}. {@code -Dgolden.rewrite=true} regenerates the messages.
 */
final class ScenarioErrorsTest {
    private static final String HEADER = "scenario: A test\nservers: 3\n";
    private static final String ORDERS = "streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]\n";

    private record Case(String comment, String yaml, String expected) {}

    @Test
    void reportsEveryErrorWithLocationAndHint() throws IOException {
        List<Case> cases = cases(ScenarioResources.text("errors.txt"));
        StringBuilder actual = new StringBuilder();
        for (Case testCase : cases) {
            actual.append(testCase.comment())
                    .append(testCase.yaml())
                    .append("----\n")
                    .append(message(testCase.yaml()))
                    .append("\n\n");
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(ScenarioResources.path("errors.txt"), actual);
        }
        assertThat(cases).hasSizeGreaterThan(100);
        assertThat(actual.toString()).isEqualTo(ScenarioResources.text("errors.txt"));
        assertThat(actual.toString()).doesNotContain("\nno error");
    }

    private static String message(String yaml) {
        try {
            ScenarioReader.read("test.yaml", toScenario(yaml));
            return "no error";
        } catch (ScenarioException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String toScenario(String yaml) {
        if (yaml.contains("scenario:") || yaml.startsWith("%")) {
            return yaml.startsWith("%") ? yaml.substring(2) : yaml;
        }
        return HEADER + (yaml.contains("streams:") ? "\n" : ORDERS) + yaml;
    }

    private static List<Case> cases(String text) {
        List<Case> cases = new ArrayList<>();
        StringBuilder comment = new StringBuilder();
        StringBuilder yaml = new StringBuilder();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.equals("----")) {
                cases.add(new Case(comment.toString(), yaml.toString(), lines.get(i + 1)));
                comment.setLength(0);
                yaml.setLength(0);
                i += 2;
            } else if (line.startsWith("##") || (line.isEmpty() && yaml.isEmpty())) {
                comment.append(line).append('\n');
            } else {
                yaml.append(line).append('\n');
            }
        }
        return cases;
    }
}
