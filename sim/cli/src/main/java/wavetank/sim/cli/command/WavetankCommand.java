package wavetank.sim.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;

/** The top-level command. Without a subcommand it prints the usage help. */
@Command(
        name = "wavetank",
        header = "A deterministic simulator of a NATS JetStream cluster.",
        commandListHeading = "%nCommands:%n",
        footer = {
            "",
            "Environment:",
            "  WAVETANK_SEED       default for --seed",
            "  WAVETANK_STYLE      default for --style",
            "  WAVETANK_JAVA_OPTS  additional JVM options",
            "  NO_COLOR            disables colored output",
            "",
            "Exit status: 0 success, 1 failure, 2 inconclusive, 3 bad input.",
            "Run 'wavetank help exit-codes' or 'wavetank help COMMAND' for details."
        })
public final class WavetankCommand implements Callable<Integer> {
    private final CliConsole console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Print stack traces for errors.")
    private boolean debug;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    @Option(names = "--version", description = "Show the version and exit.")
    private boolean version;

    public WavetankCommand(CliConsole console) {
        this.console = console;
    }

    public boolean isDebug() {
        return debug;
    }

    @Override
    public Integer call() {
        if (version) {
            return new VersionCommand(console).call();
        }
        console.out().accept(spec.commandLine().getUsageMessage());
        return ExitCodes.OK;
    }
}
