package wavetank.sim.cli;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import wavetank.sim.cli.command.CheckCommand;
import wavetank.sim.cli.command.CompletionCommand;
import wavetank.sim.cli.command.ConformanceCommand;
import wavetank.sim.cli.command.CtlCommand;
import wavetank.sim.cli.command.DeterminismCommand;
import wavetank.sim.cli.command.ExplainCommand;
import wavetank.sim.cli.command.HelpCommand;
import wavetank.sim.cli.command.ImportCommand;
import wavetank.sim.cli.command.NatsCommand;
import wavetank.sim.cli.command.ReplayCommand;
import wavetank.sim.cli.command.RunCommand;
import wavetank.sim.cli.command.SchemaCommand;
import wavetank.sim.cli.command.ServeCommand;
import wavetank.sim.cli.command.ShellCommand;
import wavetank.sim.cli.command.ShrinkCommand;
import wavetank.sim.cli.command.SweepCommand;
import wavetank.sim.cli.command.VersionCommand;
import wavetank.sim.cli.command.WavetankCommand;
import wavetank.sim.cli.support.CliConsole;

/** The command-line interface, independent of the process so that tests can call it. */
public final class WavetankCli {
    /** Commands that describe the other commands and therefore need all of them registered. */
    private static final Set<String> COMMANDS_THAT_LIST_OTHERS = Set.of("completion", "help");

    /** Commands that stop option parsing at the first unrecognized argument and pass the rest on. */
    private static final Set<String> PASS_THROUGH_COMMANDS = Set.of("nats", "explain", "ctl");

    private WavetankCli() {}

    /** Returns the factory of each command, in help order. */
    private static Map<String, Function<CliConsole, Object>> commandFactories() {
        Map<String, Function<CliConsole, Object>> factories = new LinkedHashMap<>();
        factories.put("run", RunCommand::new);
        factories.put("sweep", SweepCommand::new);
        factories.put("nats", NatsCommand::new);
        factories.put("shell", ShellCommand::new);
        factories.put("explain", ExplainCommand::new);
        factories.put("serve", ServeCommand::new);
        factories.put("ctl", CtlCommand::new);
        factories.put("replay", ReplayCommand::new);
        factories.put("shrink", ShrinkCommand::new);
        factories.put("determinism", console -> new DeterminismCommand(console, Main.class));
        factories.put("check", CheckCommand::new);
        factories.put("import", ImportCommand::new);
        factories.put("conformance", ConformanceCommand::new);
        factories.put("schema", SchemaCommand::new);
        factories.put("completion", CompletionCommand::new);
        factories.put("version", VersionCommand::new);
        factories.put("help", HelpCommand::new);
        return factories;
    }

    /** Runs a command line and returns its exit status. Errors are printed to stderr rather than thrown. */
    public static int run(List<String> args, CliConsole console) {
        if (isRunWithoutOptions(args)) {
            return new ErrorHandler(console, () -> false)
                    .execute(() -> new RunCommand(console).run(args.subList(1, args.size())));
        }
        CommandLine commandLine = createCommandLine(console, requiredCommands(args));
        WavetankCommand root = commandLine.getCommand();
        ErrorHandler errorHandler = new ErrorHandler(console, root::isDebug);
        commandLine.setParameterExceptionHandler(errorHandler);
        commandLine.setExecutionExceptionHandler(errorHandler);
        return errorHandler.execute(() -> commandLine.execute(args.toArray(new String[0])));
    }

    /**
     * Returns whether the command is {@code run} without options. That case bypasses picocli, whose initialization
     * would add about 10% to the duration of a short run.
     */
    private static boolean isRunWithoutOptions(List<String> args) {
        return args.size() > 1
                && args.get(0).equals("run")
                && args.stream().noneMatch(arg -> arg.startsWith("-") || arg.startsWith("@"));
    }

    /** Creates a parser with all commands registered. */
    static CommandLine createCommandLine(CliConsole console) {
        return createCommandLine(console, commandFactories().keySet());
    }

    /**
     * Returns the names of the commands to register. Picocli inspects each command by reflection, which is slow, so
     * only the requested command is registered if possible.
     */
    private static Collection<String> requiredCommands(List<String> args) {
        Set<String> all = commandFactories().keySet();
        boolean isSingleCommand =
                !args.isEmpty() && all.contains(args.get(0)) && !COMMANDS_THAT_LIST_OTHERS.contains(args.get(0));
        return isSingleCommand ? args.subList(0, 1) : all;
    }

    private static CommandLine createCommandLine(CliConsole console, Collection<String> names) {
        Map<String, Function<CliConsole, Object>> factories = commandFactories();
        CommandLine commandLine = new CommandLine(new WavetankCommand(console));
        for (String name : names) {
            CommandLine command =
                    new CommandLine(Objects.requireNonNull(factories.get(name)).apply(console));
            boolean passesThrough = PASS_THROUGH_COMMANDS.contains(name);
            command.setStopAtPositional(passesThrough).setUnmatchedOptionsArePositionalParams(passesThrough);
            commandLine.addSubcommand(name, command);
        }
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(console.hasColor() ? Ansi.ON : Ansi.OFF));
        commandLine.setOut(stdoutWriter(console));
        return commandLine;
    }

    private static PrintWriter stdoutWriter(CliConsole console) {
        return new PrintWriter(new SinkWriter(console.out()), true);
    }
}
