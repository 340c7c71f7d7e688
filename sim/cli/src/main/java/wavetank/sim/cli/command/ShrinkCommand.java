package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.output.RunInputs;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.TextFileWriter;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.shrink.RunFailure;
import wavetank.sim.shrink.ScenarioShrinker;

/** The {@code shrink} command, which reduces a failing scenario to a smaller one that fails in the same way. */
@Command(
        description = "Reduce a failing scenario to a smaller one that fails in the same way.",
        sortOptions = false,
        footer = {
            "",
            "Random faults from the 'nemesis' key become explicit entries under 'faults'. The reduced scenario"
                    + " includes the failing seed."
        })
public final class ShrinkCommand implements Callable<Integer> {
    private final CliConsole console;

    @Parameters(paramLabel = "FILE", description = "A failing scenario, or a recording of a failed run.")
    private String file = "";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The failing seed (default: the first of the scenario's seeds that fails).")
    private String seed = "";

    @Option(
            names = "-o",
            paramLabel = "FILE",
            description = "Write the reduced scenario to this file (default: stdout).")
    private String outputFile = "";

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Option(names = "--runs", paramLabel = "N", description = "Maximum number of runs (default: 2000).")
    private int maxRuns = 2_000;

    @Option(names = "--jobs", paramLabel = "N", description = "Number of parallel runs (default: one per processor).")
    private int jobs = Runtime.getRuntime().availableProcessors();

    private int trialsStarted;

    public ShrinkCommand(CliConsole console) {
        this.console = console;
    }

    /** A failure and the seed that produces it. */
    private record FailingSeed(long seed, RunFailure failure) {}

    @Override
    public Integer call() throws Exception {
        String text = ScenarioFiles.readText(file);
        if (RunInputs.isHeader(text)) {
            RunInputs run = findFailingRun(text);
            return shrink(run.scenario(), run.text(), Seeds.of(run.seed(), run.seed()));
        }
        Scenario scenario = ScenarioFiles.load(file, config.read(console), console);
        return shrink(
                scenario,
                ScenarioFiles.selfContainedText(scenario, config.isPresent()),
                OptionValues.seed(seed, console).orElse(scenario.seeds()));
    }

    /** Returns the first failing run in a recording, restricted to {@code --seed} if that is given. */
    private RunInputs findFailingRun(String record) {
        Optional<Seeds> requestedSeed = OptionValues.seed(seed, console);
        return record.lines()
                .filter(RunInputs::isHeader)
                .map(RunInputs::parse)
                .filter(run -> requestedSeed.isEmpty() || requestedSeed.get().equals(Seeds.of(run.seed(), run.seed())))
                .filter(run -> RunFailure.find(run.scenario(), run.seed()).isPresent())
                .findFirst()
                .orElseThrow(
                        () -> new UsageException(file + ": no matching run in the recording fails; nothing to shrink"));
    }

    private int shrink(Scenario scenario, String text, Seeds seeds) {
        try (RunExecutor executor = new RunExecutor(jobs)) {
            FailingSeed failing = seeds.stream()
                    .boxed()
                    .flatMap(candidateSeed ->
                            RunFailure.find(scenario, candidateSeed)
                                    .map(f -> new FailingSeed(candidateSeed, f))
                                    .stream())
                    .findFirst()
                    .orElseThrow(() -> new UsageException(
                            file + " does not fail with seed " + seeds.text() + "; nothing to shrink"));
            ScenarioShrinker shrinker = new ScenarioShrinker(
                    file, failing.seed(), failing.failure(), trials -> findFirstReproducing(trials, executor), maxRuns);
            String reduced = "# " + failing.failure().summary() + "\n" + shrinker.shrink(text);
            if (outputFile.isEmpty()) {
                console.out().accept(reduced);
            } else {
                try (TextFileWriter writer = new TextFileWriter(outputFile)) {
                    writer.writeLine(reduced.stripTrailing());
                }
            }
            console.err().accept(console.showsProgress() ? "\r" : "");
            console.printError(failing.failure().summary() + ": " + countLines(text) + " lines reduced to "
                    + countLines(reduced) + " in "
                    + shrinker.trialCount() + " runs"
                    + (outputFile.isEmpty() ? "" : "; ./wavetank run " + ShellWords.quote(outputFile)));
        }
        return ExitCodes.OK;
    }

    private static long countLines(String text) {
        return text.lines().filter(line -> !line.isBlank()).count();
    }

    /**
     * Returns the index of the first trial that reproduces the failure. Trials run in parallel batches, and the result
     * does not depend on the batch size.
     */
    private OptionalInt findFirstReproducing(List<BooleanSupplier> trials, RunExecutor executor) {
        for (int from = 0; from < trials.size(); from += jobs) {
            trialsStarted += Math.min(jobs, trials.size() - from);
            if (console.showsProgress()) {
                console.err().accept("\r" + trialsStarted + " runs");
            }
            List<Callable<Boolean>> results = new ArrayList<>();
            for (BooleanSupplier trial : trials.subList(from, Math.min(from + jobs, trials.size()))) {
                results.add(executor.submit(trial::getAsBoolean));
            }
            for (int i = 0; i < results.size(); i++) {
                if (await(results.get(i))) {
                    return OptionalInt.of(from + i);
                }
            }
        }
        return OptionalInt.empty();
    }

    private static boolean await(Callable<Boolean> trial) {
        try {
            return trial.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
