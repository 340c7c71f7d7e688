package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.output.JsonLine;
import wavetank.sim.cli.output.JsonTreeWriter;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.explain.Explanation;
import wavetank.sim.explain.InvalidQuestionException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.scenario.Scenario;

/** The {@code explain} command, which reports the reasons behind placements, elections, lag and quorum. */
@Command(
        description = "Say why: placement, leader, lag, quorum, peer-remove.",
        sortOptions = false,
        customSynopsis = {
            "wavetank explain [-f FILE] [--topology SPEC | --config CONF...] [--at T]",
            "                        [--seed N] [--json] WHAT..."
        },
        footer = {
            "",
            "What can be asked (GROUP is a stream, 'STREAM > CONSUMER' or meta):",
            "  placement STREAM           why these servers, and why not the others",
            "  placement --replicas N [--cluster C] [--tag T]... [--max-bytes B]",
            "                             the same of a stream that might be",
            "  leader GROUP               the last election: who stood, who voted how and why",
            "  lag GROUP SERVER           why a replica is not current",
            "  quorum [GROUP]             who has one, who would have to come back",
            "  peer-remove SERVER         what would move, shrink and be lost (a dry run)",
            "  peer-remove stream STREAM SERVER",
            "  step N                     what happened in the Nth event, and what led to it",
            "  violation                  what broke the rule, and what led to it",
            "",
            "Example: wavetank explain -f scenario.yaml --at 45s leader ORDERS"
        })
public final class ExplainCommand implements Callable<Integer> {
    private final CliConsole console;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The cluster of this scenario.")
    private String file = "";

    @Mixin
    private ClusterOptions clusterOptions = new ClusterOptions();

    @Option(
            names = "--at",
            paramLabel = "T",
            description = "Play the timeline up to T first: 45s, or end (default: end with a scenario, else 0s).")
    private String at = "";

    @Option(names = "--seed", paramLabel = "N", description = "The seed, in place of the scenario's.")
    private String seed = "";

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Parameters(paramLabel = "WHAT", arity = "1..*", description = "The question; see below.")
    private List<String> words = new ArrayList<>();

    public ExplainCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        List<String> query = new ArrayList<>(words);
        json |= query.remove("--json");
        Scenario scenario = clusterOptions.loadScenario(file, console);
        long runSeed = ClusterOptions.resolveSeed(seed, console, scenario);
        ScenarioRun run = ClusterOptions.runUntil(
                scenario,
                runSeed,
                CliStyle.MODERN,
                new NoOpOutput(),
                OptionValues.parseTime(at.isEmpty() ? "end" : at));
        try {
            Explanation explanation = run.explain(query);
            console.out()
                    .accept(
                            json
                                    ? JsonLine.of(line -> JsonTreeWriter.writeFields(line, explanation.facts()))
                                    : explanation.text());
            return ExitCodes.OK;
        } catch (InvalidQuestionException e) {
            throw new UsageException("explain: " + e.getMessage());
        }
    }
}
