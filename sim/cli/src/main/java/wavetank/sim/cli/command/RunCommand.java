package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.output.FailureOnlyOutput;
import wavetank.sim.cli.output.GithubReport;
import wavetank.sim.cli.output.JUnitReport;
import wavetank.sim.cli.output.JsonRunOutput;
import wavetank.sim.cli.output.ResultDirectory;
import wavetank.sim.cli.output.RunArtifacts;
import wavetank.sim.cli.output.RunInputs;
import wavetank.sim.cli.output.ScenarioTally;
import wavetank.sim.cli.output.SeedTally;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.OutputPaths;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.cli.support.Version;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.Seeds;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.CompositeOutput;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.TextOutput;

/** The {@code run} command, which runs scenario files. */
@Command(description = "Run scenario files.", sortOptions = false)
public final class RunCommand implements Callable<Integer> {
    /** The mutually exclusive options {@code --seed} and {@code --seeds}. */
    static final class SeedOptions {
        @Option(names = "--seed", paramLabel = "N", description = "Override the scenario's seed.")
        private String seed = "";

        @Option(names = "--seeds", paramLabel = "A..B", description = "Run once for each seed in this range.")
        private String seeds = "";

        String text() {
            return seed.isEmpty() ? seeds : seed;
        }
    }

    private final CliConsole console;

    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description = "Scenario files or directories. For a directory, one result line is printed per scenario.")
    private List<String> paths = new ArrayList<>();

    @Mixin
    private ConfigOption config = new ConfigOption();

    @ArgGroup(exclusive = true)
    private SeedOptions seedOptions = new SeedOptions();

    @Option(
            names = "--style",
            paramLabel = "S",
            description =
                    "Version of the nats CLI to imitate: modern (0.4.0, the default), classic-utf8 (0.0.35), classic"
                            + " (0.0.22) or docs (the samples in the NATS documentation).")
    private String style = "";

    @Option(names = "--until", paramLabel = "T", description = "Stop at this virtual time, such as 45s.")
    private String until = "";

    @Option(names = "--json", description = "Print events as JSON, one object per line.")
    private boolean json;

    @Option(names = "--trace", paramLabel = "FILE", description = "Write a trace of all messages and state changes.")
    private String trace = "";

    @Option(names = "--record", paramLabel = "FILE", description = "Write a recording for replay and shrink.")
    private String record = "";

    @Option(names = "--html", paramLabel = "FILE", description = "Write an HTML timeline of the run.")
    private String html = "";

    @Option(
            names = "--metrics",
            paramLabel = "FILE",
            description = "Write Prometheus metrics in OpenMetrics format, with virtual timestamps.")
    private String metrics = "";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Save the output, recording, traces and reports of each run in a subdirectory of DIR.")
    private String outDirectory = "";

    @Option(names = "--junit", paramLabel = "FILE", description = "Write the results as JUnit XML.")
    private String junit = "";

    @Option(
            names = "--report",
            paramLabel = "github",
            description = "Also report failures to GitHub Actions, as annotations and in the job summary.")
    private String report = "";

    /**
     * The GitHub Actions report, present only with {@code --report github}. It is never passed to a lambda, because
     * that would load the class, and slow down startup, even when the option is not used.
     */
    private Optional<GithubReport> githubReporter = Optional.empty();

    @Option(
            names = "--checks",
            paramLabel = "on|off",
            description = "Whether to check invariants (default: on). Expectations are evaluated either way.")
    private String checks = "on";

    @Option(names = "--quiet", description = "Print only results and failures.")
    private boolean quiet;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of parallel runs (default: one per processor). Does not affect the output.")
    private int jobs = Runtime.getRuntime().availableProcessors();

    public RunCommand(CliConsole console) {
        this.console = console;
    }

    /** Runs the files with default options. */
    public int run(List<String> scenarioPaths) throws Exception {
        paths = scenarioPaths;
        return call();
    }

    /**
     * A scenario's runs, one per seed, in seed order. Calling an element of {@code runs} blocks until that run has
     * finished.
     */
    private record ScheduledRuns(Scenario scenario, List<Callable<RunExecutor.CompletedRun>> runs) {}

    @Override
    public Integer call() throws Exception {
        if (report.isEmpty()) {
            return runAll();
        }
        GithubReport githubReport =
                new GithubReport(report, console, config.toArguments(), json ? console.err() : console.out());
        githubReporter = Optional.of(githubReport);
        try {
            return githubReport.callAndRecordErrors(this::runAll);
        } finally {
            githubReport.write();
        }
    }

    private Integer runAll() throws Exception {
        CliStyle outputStyle = OptionValues.style(style, console);
        Optional<Seeds> seeds = OptionValues.seeds(seedOptions.text(), console);
        OptionalLong end = until.isEmpty() ? OptionalLong.empty() : OptionalLong.of(OptionValues.parseTime(until));
        if (end.isPresent() && end.getAsLong() == Micros.NEVER) {
            end = OptionalLong.empty();
        }
        boolean checkInvariants = OptionValues.parseOnOff(checks);
        List<Scenario> scenarios = new ArrayList<>();
        for (Scenario scenario : ScenarioFiles.load(paths, config.read(console), console)) {
            scenarios.add(seeds.map(scenario::withSeeds).orElse(scenario));
        }
        if (!html.isEmpty() || !metrics.isEmpty()) {
            requireSingleRun(scenarios);
        }
        OutputPaths.checkDistinct(ScenarioFiles.fileNames(scenarios), trace, record, html, metrics, junit);
        if (!outDirectory.isEmpty()) {
            ResultDirectory.checkDistinctNames(outDirectory, scenarios);
        }
        JUnitReport junitReport = new JUnitReport();
        if (!junit.isEmpty()) {
            junitReport.write(junit); // fail before the runs if the report is not writable
        }
        ScenarioTally scenarioTally =
                !json && paths.stream().anyMatch(ScenarioFiles::isDirectory) ? new ScenarioTally() : null;
        int status = ExitCodes.OK;
        try (RunArtifacts artifacts = new RunArtifacts(trace, record, html, metrics, outDirectory);
                RunExecutor executor = new RunExecutor(jobs)) {
            List<ScheduledRuns> scheduledRuns = new ArrayList<>();
            for (Scenario scenario : scenarios) {
                scheduledRuns.add(new ScheduledRuns(
                        scenario,
                        scheduleRuns(
                                scenario,
                                outputStyle,
                                checkInvariants,
                                end,
                                artifacts,
                                scenarioTally != null,
                                executor)));
            }
            for (ScheduledRuns scheduled : scheduledRuns) {
                status = Math.max(
                        status,
                        RunExecutor.callAndPrintScenarioError(
                                () -> awaitAndReport(scheduled, artifacts, junitReport, scenarioTally), console));
            }
        }
        if (scenarioTally != null) {
            console.out().accept(scenarioTally.summary());
        }
        if (!junit.isEmpty()) {
            junitReport.write(junit);
        }
        return status;
    }

    private void requireSingleRun(List<Scenario> scenarios) {
        if (scenarios.stream().mapToLong(s -> s.seeds().count()).sum() > 1) {
            throw new UsageException(
                    html.isEmpty()
                            ? "--metrics requires a single run: choose one scenario and one --seed"
                            : "--html requires a single run; use --out to get a page for each run");
        }
    }

    /**
     * Schedules one run per seed. Normally the runs execute in parallel and their output is buffered. They instead
     * execute on the calling thread, when their {@code Callable} is called, and print directly if they share an output
     * file, if {@code --jobs} is 1, or if there is a single seed and {@code failuresOnly} is false.
     */
    private List<Callable<RunExecutor.CompletedRun>> scheduleRuns(
            Scenario scenario,
            CliStyle outputStyle,
            boolean checkInvariants,
            OptionalLong end,
            RunArtifacts artifacts,
            boolean failuresOnly,
            RunExecutor executor) {
        boolean sequential =
                artifacts.hasSharedFile() || jobs == 1 || (!scenario.seeds().isMultiple() && !failuresOnly);
        String text =
                artifacts.needsScenarioText() ? ScenarioFiles.selfContainedText(scenario, config.isPresent()) : "";
        List<Callable<RunExecutor.CompletedRun>> runs = new ArrayList<>();
        scenario.seeds().stream().forEach(seed -> {
            RunInputs run = new RunInputs(scenario.file(), text, seed, outputStyle, checkInvariants, end);
            RunOutput findings =
                    githubReporter.isEmpty() ? null : githubReporter.get().track(scenario, run);
            Function<Consumer<String>, RunResult> task = out -> {
                RunOutput output = failuresOnly
                        ? new FailureOnlyOutput(scenario, outputStyle, out)
                        : createOutput(scenario, outputStyle, out);
                return artifacts.run(
                        scenario, run, findings == null ? output : new CompositeOutput(List.of(output, findings)));
            };
            runs.add(
                    sequential
                            ? () -> new RunExecutor.CompletedRun("", task.apply(console.out()))
                            : executor.submitRun(task));
        });
        return runs;
    }

    private int awaitAndReport(
            ScheduledRuns scheduled,
            RunArtifacts artifacts,
            JUnitReport junitReport,
            @Nullable ScenarioTally scenarioTally)
            throws Exception {
        return githubReporter.isEmpty()
                ? collectResults(scheduled, artifacts, junitReport, scenarioTally)
                : githubReporter
                        .get()
                        .callAndRecordErrors(() -> collectResults(scheduled, artifacts, junitReport, scenarioTally));
    }

    private int collectResults(
            ScheduledRuns scheduled,
            RunArtifacts artifacts,
            JUnitReport junitReport,
            @Nullable ScenarioTally scenarioTally)
            throws Exception {
        Scenario scenario = scheduled.scenario();
        SeedTally tally = new SeedTally();
        List<RunResult> results = RunExecutor.awaitAll(scheduled.runs(), tally, completed -> {
            console.out().accept(completed.text());
            junitReport.add(scenario, completed.result());
            artifacts.onRunCompleted(scenario, completed.result().seed());
            if (writesOnlyToStdout()
                    && (scenarioTally != null || scenario.seeds().isMultiple())) {
                console.checkStdoutOpen();
            }
        });
        for (SeedTally.UnmetPassRate unmet : tally.unmetPassRates()) {
            console.out().accept(json ? SeedTally.toJson(unmet) : unmet.text());
            if (githubReporter.isPresent()) {
                githubReporter.get().addUnmetPassRate(scenario, unmet);
            }
        }
        if (scenarioTally != null) {
            console.out().accept(scenarioTally.add(scenario, tally, results.get(results.size() - 1)));
        } else if (scenario.seeds().isMultiple()) {
            String seedText = scenario.seeds().text();
            console.out().accept(json ? tally.toJson(scenario.file(), seedText) : tally.text(seedText));
        }
        return tally.status();
    }

    private boolean writesOnlyToStdout() {
        return String.join("", trace, record, html, metrics, outDirectory, junit, report)
                .isEmpty();
    }

    private RunOutput createOutput(Scenario scenario, CliStyle outputStyle, Consumer<String> out) {
        return json
                ? new JsonRunOutput(scenario, outputStyle, out)
                : new TextOutput(scenario, Version.text(), outputStyle, quiet, out);
    }
}
