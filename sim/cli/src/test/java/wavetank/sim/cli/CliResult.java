package wavetank.sim.cli;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.cli.support.CliConsole;

/** The exit status and output of an in-process CLI invocation. */
public record CliResult(int status, String out, String err) {
    public static CliResult run(String... args) {
        return runWithEnvironment(new TreeMap<>(), args);
    }

    public static CliResult runWithEnvironment(SortedMap<String, String> environment, String... args) {
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        int status = WavetankCli.run(List.of(args), CliConsole.piped(out::append, err::append, environment));
        return new CliResult(status, out.toString(), err.toString());
    }
}
