package wavetank.sim.cli.support;

import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The standard streams, environment and terminal properties of the process.
 *
 * @param out stdout
 * @param err stderr
 * @param environment the environment variables
 * @param terminalStreams contains {@code i}, {@code o} and {@code e} if stdin, stdout and stderr, respectively, are
 *     terminals
 * @param columns terminal width reported by the start script; 0 if unknown
 * @param rows terminal height; 0 if unknown
 * @param in stdin
 * @param stdoutClosed reports whether the reader of stdout has closed the pipe
 */
public record CliConsole(
        Consumer<String> out,
        Consumer<String> err,
        SortedMap<String, String> environment,
        String terminalStreams,
        int columns,
        int rows,
        InputStream in,
        BooleanSupplier stdoutClosed) {
    private static final int MAX_DIMENSION = 99_999;

    public CliConsole {
        environment = new TreeMap<>(environment);
    }

    /** Creates a console without a terminal and with empty stdin. */
    public static CliConsole piped(Consumer<String> out, Consumer<String> err, SortedMap<String, String> environment) {
        return new CliConsole(out, err, environment, "", 0, 0, InputStream.nullInputStream(), () -> false);
    }

    /** Returns a copy with a different stdin. */
    public CliConsole withStdin(InputStream stdin) {
        return new CliConsole(out, err, environment, terminalStreams, columns, rows, stdin, stdoutClosed);
    }

    /**
     * Aborts a long-running command whose output can no longer be read.
     *
     * @throws CancellationException if stdout is closed
     */
    public void checkStdoutOpen() {
        if (stdoutClosed.getAsBoolean()) {
            throw new CancellationException("stdout is closed");
        }
    }

    /** Returns whether output may use ANSI colors. */
    public boolean hasColor() {
        return terminalStreams.contains("o") && !environment.containsKey("NO_COLOR");
    }

    /** Returns whether both stdin and stdout are terminals. */
    public boolean isInteractive() {
        return terminalStreams.contains("i") && terminalStreams.contains("o");
    }

    /** Returns whether to show progress, which requires stderr to be a terminal outside CI. */
    public boolean showsProgress() {
        return terminalStreams.contains("e") && !getenv("CI").equals("true");
    }

    /**
     * Returns the terminal width in columns, falling back to {@code COLUMNS}. Returns 0 if the width is unknown or
     * stdout is not a terminal.
     */
    public int width() {
        if (!terminalStreams.contains("o")) {
            return 0;
        }
        return columns > 0 ? columns : parseDimension(getenv("COLUMNS"));
    }

    /** Returns an environment variable, or an empty string if it is not set. */
    public String getenv(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Reads a line from stdin, including its terminator. Returns an empty string at end of input. */
    public String readLine() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            int next = in.read();
            while (next >= 0) {
                line.write(next);
                next = next == '\n' ? -1 : in.read();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    public void printError(String text) {
        err.accept("wavetank: " + text + "\n");
    }

    /** Parses a terminal width or height. Returns 0 if the text is invalid. */
    public static int parseDimension(String text) {
        Integer number = Ints.tryParse(text);
        return number != null && number > 0 && number <= MAX_DIMENSION ? number : 0;
    }
}
