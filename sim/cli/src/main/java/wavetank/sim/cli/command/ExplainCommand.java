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
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;

/** The {@code explain} command, which reports the reasons behind placements, elections, lag and quorum. */
@Command(
        description = "Explain a placement, election, replica lag or quorum.",
        sortOptions = false,
        customSynopsis = {
            "wavetank explain [-f FILE] [--topology SPEC | --config CONF...] [--at T]",
            "                        [--seed N] [--json] QUERY..."
        },
        footer = {
            "",
            "Queries (GROUP is a stream, 'STREAM > CONSUMER' or meta):",
            "  placement STREAM           why each server was chosen or rejected",
            "  placement --replicas N [--cluster C] [--tag T]... [--max-bytes B]",
            "                             where a new stream would be placed",
            "  leader GROUP               the last election: candidates, votes and reasons",
            "  lag GROUP SERVER           why a replica is not current",
            "  quorum [GROUP]             which groups have quorum, and how to restore it",
            "  peer-remove SERVER         dry run of removing a server from the cluster",
            "  peer-remove stream STREAM SERVER",
            "                             dry run of removing one replica of a stream",
            "  step N                     simulation step N and what caused it",
            "  violation                  the invariant violation and its causes",
            "",
            "Example: wavetank explain -f scenario.yaml --at 45s leader ORDERS"
        })
public final class ExplainCommand implements Callable<Integer> {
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
            description = "Run the timeline up to this time first, such as 45s or end (default: end).")
    private String at = "";

    @Option(names = "--seed", paramLabel = "N", description = "Override the scenario's seed.")
    private String seed = "";

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    @Parameters(paramLabel = "QUERY", arity = "1..*", description = "One of the queries listed below.")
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
                                    ? JsonLine.format(line -> JsonTreeWriter.writeFields(line, explanation.facts()))
                                    : explanation.text());
            return ExitCodes.OK;
        } catch (InvalidQuestionException e) {
            throw new UsageException("explain: " + e.getMessage());
        }
    }
}
