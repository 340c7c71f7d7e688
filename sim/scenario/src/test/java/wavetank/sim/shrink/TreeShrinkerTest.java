package wavetank.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

final class TreeShrinkerTest {
    private int trials;

    /** Shrinks a YAML tree under the given failure predicate and returns the result as text. */
    private String shrink(String text, Predicate<String> fails, String... protectedKeys) {
        TreeShrinker shrinker = new TreeShrinker(trees -> firstFailing(trees, fails), Set.of(protectedKeys));
        return print(shrinker.shrink(YamlReader.read("test", text).orElseThrow()));
    }

    private OptionalInt firstFailing(List<YamlNode> trees, Predicate<String> fails) {
        trials += trees.size();
        return IntStream.range(0, trees.size())
                .filter(i -> fails.test(print(trees.get(i))))
                .findFirst();
    }

    private static String print(YamlNode tree) {
        return YamlWriter.write(tree, List.of(), Map.of());
    }

    @Test
    void keepsOnlyNodesNeededToReproduceTheFailure() {
        String text = "{a: [1, x, y, {b: z, c: [k, l]}, w], d: {e: f}, g: h}";
        assertThat(shrink(text, t -> t.contains("k") && t.contains("w"))).isEqualTo("a: [[k], w]\n");
    }

    @Test
    void isolatesTwoOfHundredElementsInFewTrials() {
        String text = "["
                + String.join(
                        ", ", IntStream.range(100, 200).mapToObj(i -> "i" + i).toList()) + "]";
        assertThat(shrink("{list: " + text + "}", t -> t.contains("i117") && t.contains("i180")))
                .isEqualTo("list: [i117, i180]\n");
        assertThat(trials).isLessThan(700);
    }

    @Test
    void protectedKeyIsRemovedOnlyWithItsParent() {
        String text = "{all: [{name: a, replicas: 3, more: x}, {name: b, replicas: 5}]}";
        assertThat(shrink(text, t -> t.contains("name: a"), "replicas")).isEqualTo("all: [{name: a, replicas: 3}]\n");
    }

    @Test
    void picksSmallestNumberThatStillFails() {
        assertThat(shrink(
                        "{a: 100}",
                        t -> t.matches("(?s)a: (\\d+)\n") && Integer.parseInt(t.replaceAll("\\D", "")) >= 20))
                .isEqualTo("a: 25\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "100/s | 1/s, 50/s",
                "5 | 1, 2, 4",
                "1 | ",
                "1385 x 9KiB | 1 x 9KiB, 692 x 9KiB",
                "1m24.345678s | 1s, 42s, 1m24s, 1m24.3s",
                "1s | ",
                "n1 | ",
                "2.14.5 | 1.14.5",
            })
    void proposesSimplerAmounts(String text, String simpler) {
        assertThat(String.join(", ", ScalarSimplifier.candidatesFor(text))).isEqualTo(simpler == null ? "" : simpler);
    }
}
