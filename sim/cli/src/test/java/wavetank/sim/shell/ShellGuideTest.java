package wavetank.sim.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.TextOutput;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Enters the commands of the shell guide into one session and compares the transcript with the page.
 * {@code -Dgolden.rewrite=true} regenerates it.
 */
final class ShellGuideTest {
    private static final Path PAGE = Path.of("docs", "how-to", "use-the-shell.md");
    private static final Pattern SCENARIO = Pattern.compile("(?s)```yaml\n(.*?)```");
    private static final Pattern TRANSCRIPT = Pattern.compile("(?s)```text\n(.*?)```");
    private static final Pattern INPUT_LINE = Pattern.compile("(?m)^\\d\\S*> (.*)$");

    private final StringBuilder out = new StringBuilder();

    @Test
    void transcriptMatchesARealSession() throws IOException {
        String page = Files.readString(PAGE);
        ShellSession session =
                start(SCENARIO.matcher(page).results().findFirst().orElseThrow().group(1));
        String expected = TRANSCRIPT
                .matcher(page)
                .replaceAll(block ->
                        Matcher.quoteReplacement("```text\n" + replayTranscript(session, block.group(1)) + "\n```"));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE)).isEqualTo(expected);
        assertThat(session.status()).isEqualTo(ShellSession.Status.OK);
    }

    private ShellSession start(String yaml) {
        Scenario scenario = ScenarioReader.read("orders.yaml", yaml);
        TextOutput output = new TextOutput(scenario, "test", CliStyle.MODERN, false, out::append);
        ShellSession session =
                new ShellSession("shell", scenario, yaml, 1, CliStyle.MODERN, output, out::append, (file, text) -> {});
        session.setEcho(false);
        return session;
    }

    /** Executes the input lines of a transcript and returns the transcript that they actually produce. */
    private String replayTranscript(ShellSession session, String transcript) {
        out.setLength(0);
        INPUT_LINE.matcher(transcript).results().forEach(input -> {
            out.append(DurationFormat.format(session.time()))
                    .append("> ")
                    .append(input.group(1))
                    .append('\n');
            session.execute(input.group(1));
        });
        return out.toString().stripTrailing();
    }
}
