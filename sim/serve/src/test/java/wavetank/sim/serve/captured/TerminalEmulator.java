package wavetank.sim.serve.captured;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.natscli.PromptCapture;
import wavetank.sim.natscli.ScreenEmulator;
import wavetank.sim.serve.ServedRun;

/**
 * Acts as the terminal of the real {@code nats} CLI running under the Unix {@code script} command, and responds to its
 * prompts with the keystrokes of a captured session.
 */
final class TerminalEmulator implements ServedRun.Interaction {
    private static final String CURSOR_POSITION_QUERY = "\u001b[6n";
    private static final Pattern MOVE_TO_BOTTOM_RIGHT = Pattern.compile("\u001b\\[999;999f\\z");
    private static final Pattern QUESTION = Pattern.compile("(?m)^\\? ([^\\[(\\n]*)");
    private static final long POLL_NANOS = 2_000_000;

    /**
     * Time without output before a key is typed. The CLI discards input that arrives before it has read the cursor
     * position.
     */
    private static final long IDLE_BEFORE_KEYSTROKE_NANOS = 40_000_000;

    private static final long TIMEOUT_NANOS = 8_000_000_000L;

    private final PromptCapture promptCapture;
    private final int columns;
    private volatile boolean lostKey;

    TerminalEmulator(PromptCapture promptCapture, int columns) {
        this.promptCapture = promptCapture;
        this.columns = columns;
    }

    @Override
    public String interact(Process script) throws IOException {
        InputStream stdout = script.getInputStream();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int keysSent = 0;
        int scanned = 0;
        long lastActivity = System.nanoTime();
        while (script.isAlive() || stdout.available() > 0) {
            long idleNanos = System.nanoTime() - lastActivity;
            if (stdout.available() > 0) {
                output.write(stdout.readNBytes(stdout.available()));
                scanned = respondToCursorQueries(script, output.toString(StandardCharsets.UTF_8), scanned);
                lastActivity = System.nanoTime();
            } else if (idleNanos > IDLE_BEFORE_KEYSTROKE_NANOS
                    && isPromptingFor(output, keysSent)
                    && isInRawMode(script)) {
                type(script, promptCapture.keys().get(keysSent++));
                lastActivity = System.nanoTime();
            } else if (idleNanos > TIMEOUT_NANOS
                    && (keysSent < promptCapture.keys().size() || isPromptingFor(output, keysSent - 1))) {
                lostKey = true;
                script.toHandle().destroyForcibly();
                return output.toString(StandardCharsets.UTF_8);
            } else {
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
        output.write(stdout.readAllBytes());
        return output.toString(StandardCharsets.UTF_8);
    }

    /** Returns whether a keystroke was lost, so that the CLI was killed while waiting for it. */
    boolean hasLostKey() {
        return lostKey;
    }

    /**
     * Responds to cursor position queries. If the CLI has just moved the cursor to the bottom right corner, the
     * response is the terminal size. Returns the offset at which to continue scanning.
     */
    private int respondToCursorQueries(Process script, String output, int from) throws IOException {
        int next = from;
        for (int queryStart = output.indexOf(CURSOR_POSITION_QUERY, next);
                queryStart >= 0;
                queryStart = output.indexOf(CURSOR_POSITION_QUERY, next)) {
            boolean isSizeQuery = MOVE_TO_BOTTOM_RIGHT
                    .matcher(output.substring(0, queryStart))
                    .find();
            type(script, isSizeQuery ? "\u001b[400;" + columns + "R" : "\u001b[1;1R");
            next = queryStart + CURSOR_POSITION_QUERY.length();
        }
        return next;
    }

    private static void type(Process script, String keys) throws IOException {
        script.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        script.getOutputStream().flush();
    }

    /** Returns whether the current prompt is the one at which this keystroke was captured. */
    private boolean isPromptingFor(ByteArrayOutputStream output, int keystrokeIndex) {
        if (keystrokeIndex < 0 || keystrokeIndex >= promptCapture.keys().size()) {
            return false;
        }
        String question = lastQuestion(promptCapture.screens().get(keystrokeIndex));
        return !question.isEmpty()
                && lastQuestion(ScreenEmulator.render(output.toString(StandardCharsets.UTF_8)))
                        .equals(question);
    }

    private static String lastQuestion(String screen) {
        String last = "";
        Matcher question = QUESTION.matcher(screen);
        while (question.find()) {
            last = question.group(1).strip();
        }
        return last;
    }

    /** Returns whether the CLI has put the terminal in raw mode. Earlier input would be echoed by the terminal. */
    private static boolean isInRawMode(Process script) throws IOException {
        ProcessHandle cli = script.children().findFirst().orElse(null);
        if (cli == null) {
            return false;
        }
        Path input = Path.of("/proc", Long.toString(cli.pid()), "fd", "0");
        try {
            Process stty = new ProcessBuilder("stty", "-F", input.toRealPath().toString(), "-a").start();
            return new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("-icanon");
        } catch (NoSuchFileException e) {
            return false; // the process has just exited
        }
    }
}
