package wavetank.sim.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of sizes, numbers, spelling suggestions and shell quoting. */
final class TextUtilitiesTest {
    @ParameterizedTest
    @CsvSource({"256B, 256", "256, 256", "4KiB, 4096", "1MB, 1000000", "1.5KiB, 1536", "10GiB, 10737418240", "0, 0"})
    void readsSizes(String text, long bytes) {
        assertThat(SizeFormat.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "4kb", "4K", "-1", "1.3B", "many", "9999999TiB"})
    void rejectsInvalidSizes(String text) {
        assertThatThrownBy(() -> SizeFormat.parse(text)).isInstanceOf(SyntaxException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "512, 512 B",
        "1023, 1023 B",
        "1024, 1.0 KiB",
        "1536, 1.5 KiB",
        "10240, 10 KiB",
        "13631488, 13 MiB"
    })
    void roundsSizesLikeTheNatsCli(long bytes, String text) {
        assertThat(SizeFormat.formatRounded(bytes)).isEqualTo(text);
    }

    @Test
    void bandwidthIsPerSecond() {
        assertThat(SizeFormat.parseBandwidth("1MB/s")).isEqualTo(1_000_000);
        assertThatThrownBy(() -> SizeFormat.parseBandwidth("1MB")).hasMessageContaining("such as 1MB/s");
    }

    @Test
    void numbersMayBeGrouped() {
        assertThat(Numbers.parse("10,000")).isEqualTo(10_000);
        assertThat(Numbers.formatGrouped(1_204_331)).isEqualTo("1,204,331");
        assertThatThrownBy(() -> Numbers.parse("1,00")).isInstanceOf(SyntaxException.class);
    }

    @Test
    void suggestsOnlyCloseMatches() {
        List<String> keys = List.of("replicas", "retention", "leader");
        assertThat(SpellingSuggester.nearest("replica", keys)).contains("replicas");
        assertThat(SpellingSuggester.nearest("Leader", keys)).contains("leader");
        assertThat(SpellingSuggester.nearest("laeder", keys)).contains("leader");
        assertThat(SpellingSuggester.nearest("storage", keys)).isEmpty();
        assertThat(SpellingSuggester.nearest("n9", List.of("n1", "n2"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"first/01-leader.yaml", "ünï/my file.yaml", "it's.yaml", "a\\b\"$c&d;e.yaml", "'", "*"})
    void quotedWordSurvivesSplitting(String name) {
        assertThat(ShellWords.split("run " + ShellWords.quote(name))).containsExactly("run", name);
    }

    @Test
    void splitsAsAShellDoes() {
        assertThat(ShellWords.split("nats stream  info 'MY STREAM' \"a \\\"b\\\"\" c\\ d ''"))
                .containsExactly("nats", "stream", "info", "MY STREAM", "a \"b\"", "c d", "");
        assertThat(ShellWords.split("x --preferred=${one follower of ORDERS} \"${a b}c\""))
                .containsExactly("x", "--preferred=${one follower of ORDERS}", "${a b}c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a 'b", "a \"b", "a ${b"})
    void rejectsUnterminatedQuotes(String line) {
        assertThatThrownBy(() -> ShellWords.split(line))
                .isInstanceOfSatisfying(
                        SyntaxException.class, e -> assertThat(e.offset()).isEqualTo(2));
    }
}
