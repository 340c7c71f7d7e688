package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.output.FailureOnlyOutput;
import wavetank.sim.cli.output.JsonRunOutput;
import wavetank.sim.cli.output.ResultDirectory;
import wavetank.sim.cli.output.RunArtifacts;
import wavetank.sim.cli.output.RunInputs;
import wavetank.sim.cli.output.SeedTally;
import wavetank.sim.cli.output.SweepTable;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.cli.support.Version;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.TextOutput;

/** The {@code sweep} command, which runs scenarios with many seeds in parallel. */
@Command(
        description = "Run scenarios with many seeds in parallel.",
        sortOptions = false,
        customSynopsis = {
            "wavetank sweep --seeds A..B [--jobs N] [--shard I/N] [--out DIR]",
            "                      [--json] PATH..."
        },
        footer = {
            "",
            "For one scenario, prints the result and any failures of each seed, followed by a summary. For several"
                    + " scenarios or a directory, prints a table of acknowledged and lost messages per scenario."
        })
public final class SweepCommand implements Callable<Integer> {
    private static final Pattern SHARD = Pattern.compile("(\\d{1,6})/(\\d{1,6})");

    private final CliConsole console;

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Scenario files or directories.")
    private List<String> paths = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            required = true,
            description = "Run once for each seed in this range.")
    private String seeds = "";

    @Option(names = "--jobs", paramLabel = "N", description = "Number of parallel runs (default: one per processor).")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(names = "--shard", paramLabel = "I/N", description = "Split the seeds into N shards and run only shard I.")
    private String shard = "1/1";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Save the output, recording, traces and reports of each run that does not pass"
                    + " in a subdirectory of DIR.")
    private String outDirectory = "";

    @Option(names = "--json", description = "Print events as JSON, one object per line.")
    private boolean json;

    public SweepCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() throws Exception {
        List<Long> shardSeeds = selectShard(OptionValues.seeds(seeds, console).orElseThrow().stream()
                .boxed()
                .toList());
        List<Scenario> scenarios = ScenarioFiles.load(paths, Optional.empty(), console);
        if (!outDirectory.isEmpty()) {
            ResultDirectory.checkDistinctNames(outDirectory, scenarios);
        }
        boolean isTable = !json && (paths.size() > 1 || ScenarioFiles.isDirectory(paths.get(0)));
        try (RunExecutor executor = new RunExecutor(jobs)) {
            List<List<Callable<RunExecutor.CompletedRun>>> runsByScenario = new ArrayList<>();
            for (Scenario scenario : scenarios) {
                List<Callable<RunExecutor.CompletedRun>> runs = new ArrayList<>();
                shardSeeds.forEach(seed -> runs.add(executor.submitRun(out -> run(scenario, seed, isTable, out))));
                runsByScenario.add(runs);
            }
            return isTable ? printTable(scenarios, runsByScenario) : printResults(scenarios, runsByScenario);
        }
    }

    /** Selects every N-th seed, which balances the work across shards. */
    private List<Long> selectShard(List<Long> allSeeds) {
        Matcher matcher = SHARD.matcher(shard);
        int index = matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
        int shardCount = matcher.matches() ? Integer.parseInt(matcher.group(2)) : 0;
        if (index < 1 || index > shardCount) {
            throw new UsageException("invalid --shard '" + shard + "': expected I/N with I from 1 to N, such as 1/4");
        }
        List<Long> shardSeeds = new ArrayList<>();
        for (int i = index - 1; i < allSeeds.size(); i += shardCount) {
            shardSeeds.add(allSeeds.get(i));
        }
        return shardSeeds;
    }

    private RunResult run(Scenario scenario, long seed, boolean failuresOnly, Consumer<String> out) {
        RunOutput output;
        if (failuresOnly) {
            output = new FailureOnlyOutput(scenario, CliStyle.MODERN, out);
        } else if (json) {
            output = new JsonRunOutput(scenario, CliStyle.MODERN, out);
        } else {
            output = new TextOutput(scenario, Version.text(), CliStyle.MODERN, true, out);
        }
        RunResult result = new ScenarioRun(scenario, seed, CliStyle.MODERN, output).run(OptionalLong.empty());
        if (!outDirectory.isEmpty() && result.verdict() != RunResult.Verdict.PASS) {
            saveArtifacts(scenario, seed);
        }
        return result;
    }

    /**
     * Repeats a failed run to write its artifacts. Failures are rare, so this is cheaper than writing artifacts for
     * every run.
     */
    private void saveArtifacts(Scenario scenario, long seed) {
        String text = ScenarioFiles.selfContainedText(scenario, false);
        try (RunArtifacts files = new RunArtifacts("", "", "", "", outDirectory)) {
            files.run(
                    scenario,
                    new RunInputs(scenario.file(), text, seed, CliStyle.MODERN, true, OptionalLong.empty()),
                    new NoOpOutput());
        }
    }

    /**
     * Handles a completed run. With {@code --out}, points the {@code latest} symbolic link at the run if it did not
     * pass. Otherwise stops the sweep if stdout has been closed. Must be called in run order.
     */
    private void onRunCompleted(Scenario scenario, RunResult result) {
        if (outDirectory.isEmpty()) {
            console.checkStdoutOpen();
        } else if (result.verdict() != RunResult.Verdict.PASS) {
            ResultDirectory.linkLatest(outDirectory, scenario, result.seed());
        }
    }

    private int printResults(List<Scenario> scenarios, List<List<Callable<RunExecutor.CompletedRun>>> runsByScenario)
            throws Exception {
        int status = ExitCodes.OK;
        for (int i = 0; i < runsByScenario.size(); i++) {
            Scenario scenario = scenarios.get(i);
            List<Callable<RunExecutor.CompletedRun>> runs = runsByScenario.get(i);
            status = Math.max(
                    status, RunExecutor.callAndPrintScenarioError(() -> printResults(scenario, runs), console));
        }
        return status;
    }

    private int printResults(Scenario scenario, List<Callable<RunExecutor.CompletedRun>> runs) throws Exception {
        SeedTally tally = new SeedTally();
        RunExecutor.awaitAll(runs, tally, completed -> {
            console.out().accept(completed.text());
            onRunCompleted(scenario, completed.result());
        });
        tally.unmetPassRates().forEach(unmet -> console.out().accept(json ? SeedTally.toJson(unmet) : unmet.text()));
        console.out().accept(json ? tally.toJson(scenario.file(), seeds) : tally.text(seeds));
        return tally.status();
    }

    /** Prints the summary table, followed by the failures. */
    private int printTable(List<Scenario> scenarios, List<List<Callable<RunExecutor.CompletedRun>>> runsByScenario)
            throws Exception {
        SweepTable table = new SweepTable(scenarios);
        console.out().accept(table.header());
        StringBuilder failures = new StringBuilder();
        int status = ExitCodes.OK;
        for (int i = 0; i < runsByScenario.size(); i++) {
            Scenario scenario = scenarios.get(i);
            List<Callable<RunExecutor.CompletedRun>> runs = runsByScenario.get(i);
            status = Math.max(
                    status,
                    RunExecutor.callAndPrintScenarioError(() -> printRow(table, scenario, runs, failures), console));
        }
        console.out().accept(failures.isEmpty() ? "" : "\n" + failures);
        return status;
    }

    private int printRow(
            SweepTable table, Scenario scenario, List<Callable<RunExecutor.CompletedRun>> runs, StringBuilder failures)
            throws Exception {
        SeedTally tally = new SeedTally();
        List<RunResult> results = RunExecutor.awaitAll(runs, tally, completed -> {
            if (completed.result().verdict() != RunResult.Verdict.PASS) {
                failures.append(scenario.file())
                        .append(" --seed ")
                        .append(completed.result().seed())
                        .append('\n');
                failures.append(completed.text());
            }
            onRunCompleted(scenario, completed.result());
        });
        tally.unmetPassRates()
                .forEach(unmet -> failures.append(scenario.file()).append('\n').append(unmet.text()));
        console.out().accept(table.row(scenario, results));
        return tally.status();
    }
}
