package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.LazyTerminalPrompter;
import wavetank.sim.cli.support.SubprocessRunner;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.SettleSpec;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.natscli.NatsCli;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.command.SimDialer;
import wavetank.sim.run.output.NoOpOutput;

/** The {@code nats} command, which runs one {@code nats} CLI command against a simulated cluster. */
@Command(
        description = "Run a nats CLI command against a simulated cluster.",
        sortOptions = false,
        customSynopsis = {
            "wavetank nats [-f FILE] [--topology SPEC | --config CONF...] [--at T]",
            "                     [--style S] [--seed N] ARGS..."
        },
        footer = {
            "",
            "Put wavetank's options first. Everything from the first unrecognized argument on is passed to the"
                    + " nats CLI.",
            "",
            "Commands that subscribe, such as events, keep running for the rest of the timeline.",
            "",
            "Example: wavetank nats --topology c1:3,c2:3 server report jetstream"
        })
public final class NatsCommand implements Callable<Integer> {
    private final CliConsole console;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Use the cluster of this scenario file.")
    private String file = "";

    @Mixin
    private ClusterOptions clusterOptions = new ClusterOptions();

    @Option(
            names = "--at",
            paramLabel = "T",
            description = "Run the timeline up to this time first, such as 45s or end (default: 0s).")
    private String at = "0s";

    @Option(
            names = "--style",
            paramLabel = "S",
            description =
                    "Version of the nats CLI to imitate: modern (0.4.0, the default), classic-utf8 (0.0.35), classic"
                            + " (0.0.22) or docs (the samples in the NATS documentation).")
    private String style = "";

    @Option(names = "--seed", paramLabel = "N", description = "Override the scenario's seed.")
    private String seed = "";

    @Parameters(paramLabel = "ARGS", description = "Arguments for the nats CLI.")
    private List<String> args = new ArrayList<>();

    public NatsCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        CliStyle outputStyle = OptionValues.style(style, console);
        Scenario scenario = clusterOptions.loadScenario(file, console);
        long runSeed = ClusterOptions.resolveSeed(seed, console, scenario);
        ScenarioRun run = runUntil(scenario, runSeed, outputStyle, OptionValues.parseTime(at));
        SimDialer dialer = new SimDialer(run.cluster(), () -> run.cluster().firstReachable());
        AccountSpec.User credentials = scenario.defaultCredentials();
        CliEnvironment environment = CliEnvironment.of(outputStyle, scenario.zone(), console.environment(), dialer)
                .withDefaultUser(credentials.user(), credentials.password())
                .withContext(scenario.title())
                .withPrograms(new SubprocessRunner());
        try (LazyTerminalPrompter terminal = new LazyTerminalPrompter(console.hasColor())) {
            Prompter prompter = console.isInteractive() ? terminal : Prompter.piped(console::readLine);
            CommandIo io = new CommandIo(
                    console.out(), console.err(), prompter, console.width(), console.rows(), console.hasColor());
            int exitStatus = NatsCli.run(args, io, environment);
            if (dialer.finishCommand()) {
                run.runRemaining();
            }
            return exitStatus == 0 ? ExitCodes.OK : ExitCodes.FAILED;
        }
    }

    /** Runs the scenario up to the given time, discarding its output. */
    private static ScenarioRun runUntil(Scenario scenario, long seed, CliStyle style, long time) {
        if (time == Micros.NEVER) {
            ScenarioRun run = new ScenarioRun(withoutHealingOrExpectations(scenario), seed, style, new NoOpOutput());
            run.run(OptionalLong.empty());
            return run;
        }
        ScenarioRun run = new ScenarioRun(scenario, seed, style, new NoOpOutput());
        run.setUp();
        run.runTo(time);
        return run;
    }

    /**
     * Returns a copy that neither heals the faults at the end of the timeline nor checks expectations, so that the
     * command sees the faults that are still active.
     */
    private static Scenario withoutHealingOrExpectations(Scenario scenario) {
        return scenario.toBuilder()
                .settle(new SettleSpec(
                        false, scenario.settle().core(), scenario.settle().leaveDown()))
                .expect(List.of())
                .build();
    }
}
