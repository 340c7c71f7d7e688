package wavetank.sim.cli;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import wavetank.sim.cli.support.CliConsole;

/** The process entry point. Output is always UTF-8, regardless of the locale. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        PrintStream out = stream(FileDescriptor.out);
        PrintStream err = stream(FileDescriptor.err);
        CliConsole console = new CliConsole(
                writer(out),
                writer(err),
                new TreeMap<>(System.getenv()),
                System.getProperty("wavetank.terminal", ""),
                CliConsole.parseDimension(System.getProperty("wavetank.columns", "")),
                CliConsole.parseDimension(System.getProperty("wavetank.rows", "")),
                new FileInputStream(FileDescriptor.in),
                out::checkError);
        int status = WavetankCli.run(List.of(args), console);
        out.flush();
        err.flush();
        System.exit(status);
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), false, StandardCharsets.UTF_8);
    }

    /** Returns a sink that flushes after every write, which keeps stdout and stderr in order. */
    private static Consumer<String> writer(PrintStream stream) {
        return text -> {
            stream.print(text);
            stream.flush();
        };
    }
}
