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
            "Environment: WAVETANK_STYLE, WAVETANK_SEED (flags win), NO_COLOR.",
            "Exit status: 0 all holds, 1 something does not, 2 inconclusive, 3 bad input; see help exit-codes."
        })
public final class WavetankCommand implements Callable<Integer> {
    private final CliConsole console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Show where in the program a failure arose.")
    private boolean debug;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show help and do nothing.")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    public WavetankCommand(CliConsole console) {
        this.console = console;
    }

    public boolean isDebug() {
        return debug;
    }

    @Override
    public Integer call() {
        console.out().accept(spec.commandLine().getUsageMessage());
        return ExitCodes.OK;
    }
}
