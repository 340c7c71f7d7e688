package wavetank.sim.natscli.expr;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import wavetank.sim.testdata.GoldenFiles;

/** Compares the result or error of each expression in {@code expressions.tsv} with that of the Go library expr 1.17. */
class FilterExpressionTest {
    private static final Instant NOW = Instant.parse("2026-11-23T06:48:00Z");

    private static final Map<String, Object> VALUES = Map.of(
            "config",
            Map.of(
                    "name",
                    "ORDERS",
                    "subjects",
                    List.of("orders.>", "old"),
                    "replicas",
                    3L,
                    "sealed",
                    false,
                    "metadata",
                    Map.of("team", "a"),
                    "max_age",
                    "1h0m0s"),
            "state",
            Map.of("messages", 12L, "ratio", 0.5, "first_ts", Instant.parse("2026-01-01T00:00:00Z")),
            "info",
            Map.of(),
            "Info",
            new StructValue(
                    "*main.State", Map.of("Msgs", 12L, "Age", Duration.ofHours(1), "Ratio", 0.5, "Last", Nil.NIL)));

    private static String evaluate(String expression) {
        try {
            return String.valueOf(
                    FilterExpression.parse(expression, VALUES.keySet()).test(VALUES, NOW));
        } catch (ExpressionException e) {
            return String.valueOf(e.getMessage()).replace("\n", "\\n");
        }
    }

    @Test
    void matchesTheGoExprLibrary() {
        List<String> expected = new ArrayList<>();
        List<String> actual = new ArrayList<>();
        for (String line :
                GoldenFiles.read("natscli/expr/expressions.tsv").lines().toList()) {
            String expression = line.split("\t", 2)[0];
            expected.add(line);
            actual.add(expression + "\t" + evaluate(expression));
        }
        assertThat(actual).hasSizeGreaterThan(100).containsExactlyElementsOf(expected);
    }
}
