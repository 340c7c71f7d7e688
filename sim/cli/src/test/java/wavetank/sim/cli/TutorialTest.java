package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.text.ShellWords;

/**
 * Runs every command in the tutorial and compares its output with the page. Pipes into {@code head -N} and
 * {@code tail -N} are supported. {@code -Dgolden.rewrite=true} regenerates the output.
 */
final class TutorialTest {
    private static final Path PAGE = Path.of("docs", "tutorial.md");
    private static final Pattern BLOCK = Pattern.compile("(?s)```console\n\\$ \\./wavetank ([^\n]*)\n(.*?)```");
    private static final Pattern PIPE = Pattern.compile("(.*?) \\| (head|tail) -(\\d+)");

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws IOException {
        String page = Files.readString(PAGE);
        String regeneratedPage = BLOCK.matcher(page)
                .replaceAll(block -> Matcher.quoteReplacement(
                        "```console\n$ ./wavetank " + block.group(1) + "\n" + output(block) + "```"));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, regeneratedPage);
        }
        assertThat(page).isEqualTo(regeneratedPage);
        assertThat(BLOCK.matcher(page).results()).hasSizeGreaterThan(10);
        assertThat(page.lines().filter(line -> line.startsWith("## ") && Character.isDigit(line.charAt(3))))
                .hasSize(6);
    }

    private static String run(List<String> words) {
        CliResult result = CliResult.run(words.toArray(new String[0]));
        assertThat(result.err()).as("%s", words).isEmpty();
        return result.out();
    }

    /** Output by argument list. Some commands appear twice, piped into {@code head} and {@code tail}. */
    private final Map<List<String>, String> outputCache = new HashMap<>();

    private String output(MatchResult block) {
        Matcher pipe = PIPE.matcher(block.group(1));
        boolean piped = pipe.matches();
        List<String> words = ShellWords.split(piped ? pipe.group(1) : block.group(1));
        String out = outputCache.computeIfAbsent(words, TutorialTest::run);
        if (!piped) {
            return out;
        }
        List<String> lines = Splitter.on('\n').splitToList(out.substring(0, out.length() - 1));
        int count = Math.min(Integer.parseInt(pipe.group(3)), lines.size());
        boolean head = pipe.group(2).equals("head");
        return String.join("\n", head ? lines.subList(0, count) : lines.subList(lines.size() - count, lines.size()))
                + "\n";
    }
}
