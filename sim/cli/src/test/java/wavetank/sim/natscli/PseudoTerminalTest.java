package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import wavetank.sim.testdata.GoldenFiles;

/**
 * Runs the CLI in a pseudo-terminal, provided by util-linux {@code script}, and compares its prompts with the real
 * CLI's.
 */
@Tag("slow")
class PseudoTerminalTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script");
    private static final int SESSION_COUNT = 27;
    private static final int TIMEOUT_SECONDS = 100;
    private static final String CAPTURE = "01-docs-supercluster/004-stream-add-no-args-prompts";

    @BeforeAll
    static void requirePseudoTerminal() {
        boolean available = Files.isExecutable(SCRIPT) && isLinux();
        if (!available) {
            System.out.println("skipped: no pseudo-terminal is available");
        }
        Assumptions.assumeTrue(available);
    }

    /** Runs the whole program against a simulated cluster. */
    @Test
    @Timeout(120)
    void promptsMatchTheRealCli() throws IOException {
        CommandCapture capture = CommandCapture.all().stream()
                .filter(candidate -> candidate.name().equals(CAPTURE))
                .findFirst()
                .orElseThrow();
        String captured = GoldenFiles.read("natscli/oracle/" + CAPTURE + ".prompts.txt");
        List<String> expected = promptLines(captured.substring(captured.lastIndexOf("=====")));
        // The terminal echoes a key that arrives before the prompt enters raw mode, so a prompt line may appear twice.
        assertThat(promptLines(ScreenEmulator.render(runWithKeys(capture)))).containsSubsequence(expected);
    }

    /** Replays all captured sessions in one process, typing each input once the screen matches the capture. */
    @Test
    void everyCapturedSessionShowsItsScreens() throws IOException {
        List<PromptCapture> sessions = PromptCapture.all();
        Process process = startInPseudoTerminal(PromptReplayMain.class.getName());
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
        try (TerminalDriver driver = new TerminalDriver(process)) {
            assertThat(sessions).hasSize(SESSION_COUNT).allSatisfy(session -> assertThat(
                            session.normalize(driver.replay(session)))
                    .as(session.toString())
                    .isEqualTo(session.normalize(session.screens())));
        }
    }

    private static boolean isLinux() {
        return System.getProperty("os.name", "").startsWith("Linux");
    }

    private static List<String> promptLines(String screen) {
        return screen.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("? "))
                .toList();
    }

    /**
     * Starts a JVM in a pseudo-terminal.
     *
     * @param program main class and arguments
     */
    private static Process startInPseudoTerminal(String program) throws IOException {
        String command = "exec " + Path.of(System.getProperty("java.home", ""), "bin", "java")
                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dwavetank.terminal=ioe -Dwavetank.columns=200 -cp '"
                + System.getProperty("java.class.path") + "' " + program;
        ProcessBuilder script = new ProcessBuilder(SCRIPT.toString(), "-qec", command, "/dev/null");
        script.environment().put("TERM", "xterm");
        return script.redirectErrorStream(true).start();
    }

    /** Runs the captured command, typing each input after its prompt appears, and returns the terminal output. */
    private static String runWithKeys(CommandCapture capture) throws IOException {
        Process process = startInPseudoTerminal("wavetank.sim.cli.Main nats " + String.join(" ", capture.args()));
        StringBuilder output = new StringBuilder();
        try {
            InputStream stdout = process.getInputStream();
            for (String input : List.copyOf(capture.keys())) {
                readUntil(stdout, output, "? ");
                process.getOutputStream().write((input + "\r").getBytes(StandardCharsets.UTF_8));
                process.getOutputStream().flush();
                readUntil(stdout, output, "\n");
            }
            output.append(new String(stdout.readAllBytes(), StandardCharsets.UTF_8));
        } finally {
            process.destroyForcibly();
        }
        return output.toString();
    }

    private static void readUntil(InputStream stdout, StringBuilder output, String text) throws IOException {
        int start = output.length();
        while (output.indexOf(text, start) < 0) {
            int next = stdout.read();
            if (next < 0) {
                throw new AssertionError("the process exited after printing " + output);
            }
            output.append((char) next);
        }
    }

    /** Reads the screens of the process and, at each screen, types the captured input. */
    private static final class TerminalDriver implements AutoCloseable {
        private final Process process;
        private final InputStream stdout;

        TerminalDriver(Process process) {
            this.process = process;
            this.stdout = process.getInputStream();
        }

        /** Replays a session and returns its screens, stopping at the first one that differs from the capture. */
        List<String> replay(PromptCapture session) throws IOException {
            List<String> screens = new ArrayList<>();
            ByteArrayOutputStream output = new ByteArrayOutputStream();
            for (int i = 0; i < session.keys().size(); i++) {
                String expected = session.screens().get(i);
                if (PromptCapture.isAfterLastPrompt(expected)) {
                    continue;
                }
                String screen = awaitScreen(expected, output);
                screens.add(screen);
                if (!isSame(screen, expected)) {
                    return screens;
                }
                process.getOutputStream().write(session.keys().get(i).getBytes(StandardCharsets.UTF_8));
                process.getOutputStream().flush();
            }
            screens.add(awaitScreen("", output));
            return screens;
        }

        /** Reads until the expected screen appears or the session ends, and returns the screen. */
        private String awaitScreen(String expected, ByteArrayOutputStream output) throws IOException {
            while (true) {
                int next = stdout.read();
                if (next < 0 || next == PromptReplayMain.SESSION_END) {
                    return ScreenEmulator.render(output.toString(StandardCharsets.UTF_8));
                }
                output.write(next);
                if (stdout.available() == 0 && !expected.isEmpty()) {
                    String screen = ScreenEmulator.render(output.toString(StandardCharsets.UTF_8));
                    if (isSame(screen, expected)) {
                        return screen;
                    }
                }
            }
        }

        private static boolean isSame(String screen, String expected) {
            return PromptCapture.mask(screen).equals(PromptCapture.mask(expected));
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}
