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
 * What surrounds the program: where its text goes and what the environment says.
 *
 * @param out stdout
 * @param err stderr
 * @param environment the environment
 * @param terminal which of stdin, stdout and stderr are a terminal: letters {@code i}, {@code o}, {@code e}
 * @param columns of the terminal on stdout, as the launcher saw it; 0 when it is none or does not tell
 * @param rows of that terminal, 0 when it does not tell
 * @param in stdin
 * @param stdoutClosed whether whoever read stdout has gone
 */
public record CliConsole(
        Consumer<String> out,
        Consumer<String> err,
        SortedMap<String, String> environment,
        String terminal,
        int columns,
        int rows,
        InputStream in,
        BooleanSupplier stdoutClosed) {
    private static final int MAX_DIMENSION = 99_999;

    public CliConsole {
        environment = new TreeMap<>(environment);
    }

    /** Without a terminal. */
    public static CliConsole piped(Consumer<String> out, Consumer<String> err, SortedMap<String, String> environment) {
        return new CliConsole(out, err, environment, "", 0, 0, InputStream.nullInputStream(), () -> false);
    }

    /** The same with that on stdin. */
    public CliConsole withStdin(InputStream stdin) {
        return new CliConsole(out, err, environment, terminal, columns, rows, stdin, stdoutClosed);
    }

    /** For those who only print, and have still much to do: ends that when nobody reads it any more. */
    public void checkStdoutOpen() {
        if (stdoutClosed.getAsBoolean()) {
            throw new CancellationException("nobody reads stdout");
        }
    }

    /** Whether text for people may be coloured. */
    public boolean hasColour() {
        return terminal.contains("o") && !environment.containsKey("NO_COLOR");
    }

    /** Whether somebody sits there to be asked: stdin and stdout are a terminal. */
    public boolean isInteractive() {
        return terminal.contains("i") && terminal.contains("o");
    }

    /** Whether somebody watches stderr, and wants to see that something goes on. */
    public boolean showsProgress() {
        return terminal.contains("e") && !getenv("CI").equals("true");
    }

    /** Columns of the terminal, 0 when stdout is none; of one that does not tell, what {@code COLUMNS} says. */
    public int width() {
        if (!terminal.contains("o")) {
            return 0;
        }
        return columns > 0 ? columns : parseDimension(getenv("COLUMNS"));
    }

    /** A variable's value, empty when unset. */
    public String getenv(String name) {
        return environment.getOrDefault(name, "");
    }

    /** The next line of stdin with its end; empty when there is none. */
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

    /** 0 for what is no number of columns. */
    public static int parseDimension(String text) {
        Integer number = Ints.tryParse(text);
        return number != null && number > 0 && number <= MAX_DIMENSION ? number : 0;
    }
}
