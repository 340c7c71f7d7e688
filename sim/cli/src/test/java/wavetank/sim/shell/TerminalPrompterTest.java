package wavetank.sim.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import wavetank.sim.natscli.ScreenEmulator;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColorScheme;
import wavetank.sim.natscli.prompt.PromptTheme;
import wavetank.sim.natscli.prompt.Prompter;

/** Tests the terminal prompter's key handling and final lines. */
class TerminalPrompterTest {
    private static final Prompter.Select PEERS =
            new Prompter.Select("Select a Peer", List.of("n4-c1", "n1-c1", "n2-c1"), "", "");

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private TerminalPrompter prompterWithKeys(String keys) throws IOException {
        return new TerminalPrompter(
                new DumbTerminal(new ByteArrayInputStream(keys.getBytes(StandardCharsets.UTF_8)), screen), false);
    }

    /** Returns the last prompt line, without escape sequences. */
    private String finalLine() {
        String text = screen.toString(StandardCharsets.UTF_8)
                .replaceAll("\u001b\\[[0-9;]*[A-Za-z]", "")
                .replace("\r", "");
        return text.stripTrailing().substring(text.stripTrailing().lastIndexOf("? "));
    }

    @Test
    void enterAcceptsTheDefault() throws Exception {
        assertThat(prompterWithKeys("\r").input(new Prompter.Input("Replication", "help", "1", true)))
                .isEqualTo("1");
        assertThat(finalLine()).isEqualTo("? Replication 1");
    }

    @Test
    void typedTextCanBeCorrected() throws Exception {
        assertThat(prompterWithKeys("ab\u007fc\r").input(new Prompter.Input("Subjects", "", "", true)))
                .isEqualTo("ac");
    }

    @Test
    void promptsAgainForARequiredValue() throws Exception {
        assertThat(prompterWithKeys("\rX\r").input(new Prompter.Input("Stream Name", "", "", true)))
                .isEqualTo("X");
        assertThat(screen.toString(StandardCharsets.UTF_8))
                .contains("X Sorry, your reply was invalid: Value is required");
    }

    @Test
    void arrowsMoveThroughTheOptions() throws Exception {
        assertThat(prompterWithKeys("\u001b[B\u001b[B\u001b[A\r").select(PEERS)).isEqualTo("n1-c1");
        assertThat(finalLine()).isEqualTo("? Select a Peer n1-c1");
    }

    @Test
    void typingFiltersTheOptions() throws Exception {
        assertThat(prompterWithKeys("n2\r").select(PEERS)).isEqualTo("n2-c1");
    }

    @Test
    void questionMarkShowsHelpInSelectPrompt() throws Exception {
        Prompter.Select storage =
                new Prompter.Select("Storage", List.of("file", "memory"), "", "Where messages are stored");
        assertThat(prompterWithKeys("?\u001b[B\r").select(storage)).isEqualTo("memory");
        assertThat(ScreenEmulator.render(screen.toString(StandardCharsets.UTF_8)))
                .isEqualTo("? Where messages are stored\n? Storage memory");
    }

    /** Observed with natscli v0.4.0 and {@code --colors yellow}. */
    @Test
    void colorSchemeAppliesToIconAndFocusedOption() throws Exception {
        TerminalPrompter prompter = new TerminalPrompter(
                new DumbTerminal(new ByteArrayInputStream("\r".getBytes(StandardCharsets.UTF_8)), screen), true);
        prompter.setTheme(PromptTheme.of(CliStyle.MODERN, ColorScheme.YELLOW, "lab"));
        prompter.select(PEERS);
        assertThat(screen.toString(StandardCharsets.UTF_8))
                .contains(
                        "\u001b[0;1;93m[lab] ? \u001b[0m\u001b[0;1;99mSelect a Peer\u001b[0m",
                        "\u001b[0;1;93m> n4-c1\u001b[0m",
                        "\u001b[0;39m  n1-c1\u001b[0m");
    }

    @Test
    void confirmationAcceptsYesNoOrTheDefault() throws Exception {
        assertThat(prompterWithKeys("y\r").confirm(new Prompter.Confirm("Really", false)))
                .isTrue();
        assertThat(prompterWithKeys("\r").confirm(new Prompter.Confirm("Really", false)))
                .isFalse();
        assertThat(prompterWithKeys("maybe\rn\r").confirm(new Prompter.Confirm("Really", true)))
                .isFalse();
    }

    @Test
    void controlCInterrupts() {
        assertThatThrownBy(() -> prompterWithKeys("\u0003").select(PEERS))
                .isInstanceOf(Prompter.AbortedException.class)
                .hasMessage("interrupt");
    }
}
