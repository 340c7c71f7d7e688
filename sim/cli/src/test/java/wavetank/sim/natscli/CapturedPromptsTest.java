package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.sim.shell.TerminalPrompter;

/** Replays captured terminal sessions key by key, and compares the screen at each prompt and the colors. */
class CapturedPromptsTest {
    private static final Pattern COLORED_TEXT = Pattern.compile("\u001b\\[[0-9;]+m[^\u001b]*\u001b\\[0m");

    private static final int SESSION_COUNT = 27;

    static Stream<PromptCapture> sessions() {
        return PromptCapture.all().stream();
    }

    /** Input stream that supplies the keys and records the screen before the first key of each answer. */
    private static final class KeyFeeder extends InputStream {
        private final List<String> keystrokes;
        private final ByteArrayOutputStream output;
        private final List<String> screens = new ArrayList<>();
        private int index;
        private int position;

        KeyFeeder(List<String> keystrokes, ByteArrayOutputStream output) {
            this.keystrokes = keystrokes;
            this.output = output;
        }

        @Override
        public int read() {
            if (index == keystrokes.size()) {
                return -1;
            }
            if (position == 0) {
                screens.add(ScreenEmulator.render(output.toString(StandardCharsets.UTF_8)));
            }
            char key = keystrokes.get(index).charAt(position++);
            if (position == keystrokes.get(index).length()) {
                index++;
                position = 0;
            }
            return key;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            int key = read();
            if (key < 0) {
                return -1;
            }
            buffer[offset] = (byte) key;
            return 1;
        }
    }

    /** The screens at each prompt and at the end, and the raw terminal output. */
    private record Replay(List<String> screens, String rawOutput) {}

    private static Replay replay(PromptCapture session) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        KeyFeeder keyFeeder = new KeyFeeder(session.keys(), output);
        try (DumbTerminal terminal = new DumbTerminal(keyFeeder, output)) {
            session.replay(new TerminalPrompter(terminal, true), text -> write(output, text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String rawOutput = output.toString(StandardCharsets.UTF_8);
        List<String> screens = new ArrayList<>(keyFeeder.screens);
        screens.add(ScreenEmulator.render(rawOutput));
        return new Replay(screens, rawOutput);
    }

    private static void write(ByteArrayOutputStream output, String text) {
        output.writeBytes(text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @MethodSource("sessions")
    void showsTheCapturedScreenBeforeEachInput(PromptCapture session) {
        assertThat(session.normalize(replay(session).screens())).isEqualTo(session.normalize(session.screens()));
    }

    @ParameterizedTest
    @MethodSource("sessions")
    void usesTheSameColorsInPrompts(PromptCapture session) {
        assertThat(coloredFragments(replay(session).rawOutput()))
                .containsExactlyElementsOf(coloredFragments(session.rawOutput()));
    }

    /** Returns the distinct colored fragments, in order of appearance. */
    private static Set<String> coloredFragments(String output) {
        Set<String> fragments = new LinkedHashSet<>();
        Matcher fragment = COLORED_TEXT.matcher(output);
        while (fragment.find()) {
            fragments.add(fragment.group());
        }
        return fragments;
    }

    @Test
    void screenEmulatorReproducesCapturedFinalScreens() {
        assertThat(sessions()).hasSize(SESSION_COUNT).allSatisfy(session -> assertThat(
                        ScreenEmulator.render(session.rawOutput()))
                .isEqualTo(session.screens().get(session.screens().size() - 1)));
    }
}
