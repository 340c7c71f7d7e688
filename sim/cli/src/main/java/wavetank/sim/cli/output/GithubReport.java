package wavetank.sim.cli.output;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import wavetank.sim.cli.output.RunFindings.Finding;
import wavetank.sim.cli.output.RunFindings.Kind;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.IoErrors;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.ShellWords;

/**
 * Reporter for GitHub Actions. It prints {@code ::error} annotations and appends a job summary to the file named by
 * {@code GITHUB_STEP_SUMMARY}.
 */
public final class GithubReport {
    private static final String NAME = "github";

    /** GitHub shows at most this many error annotations per step. */
    private static final int MAX_ANNOTATIONS = 10;

    /** The GitHub runner truncates messages at 4,096 characters. */
    private static final int MAX_MESSAGE_LENGTH = 4_000;

    private static final int MAX_TITLE_LENGTH = 200;
    private static final int MAX_LISTED_SEEDS = 10;

    /**
     * A finding (a violation, an unmet expectation or another failure) as first reported, together with the other seeds
     * that produced the same finding.
     */
    record Problem(Finding first, List<Long> otherSeeds) {
        /** Returns the annotation message. */
        String text() {
            String seeds = otherSeeds.stream()
                    .limit(MAX_LISTED_SEEDS)
                    .map(String::valueOf)
                    .collect(Collectors.joining(", "));
            int unlistedSeeds = otherSeeds.size() - MAX_LISTED_SEEDS;
            String otherSeedsLine = otherSeeds.isEmpty()
                    ? ""
                    : "\nalso: seeds " + seeds + (unlistedSeeds > 0 ? " and " + unlistedSeeds + " more" : "");
            return Ascii.truncate(first.text(), MAX_MESSAGE_LENGTH - otherSeedsLine.length(), "…") + otherSeedsLine;
        }
    }

    private final String reproduceFlags;
    private final Consumer<String> out;
    private final String workspace;
    private final String summaryFile;
    private final List<RunFindings> runs = new ArrayList<>();
    private final List<Finding> scenarioFindings = new ArrayList<>();

    /**
     * Creates an empty report.
     *
     * @param name the value of {@code --report}; only {@code github} is supported
     * @param reproduceFlags extra arguments needed to reproduce a run
     * @param out the stream that receives the annotations
     */
    public GithubReport(String name, CliConsole console, String reproduceFlags, Consumer<String> out) {
        if (!name.equals(NAME)) {
            throw new UsageException("unknown report '" + name + "': expected " + NAME);
        }
        this.reproduceFlags = reproduceFlags;
        this.out = out;
        this.workspace = console.getenv("GITHUB_WORKSPACE");
        this.summaryFile = console.getenv("GITHUB_STEP_SUMMARY");
        append(""); // fail before the runs if the summary is not writable
    }

    /** Returns the output that collects a run's findings. Must be called before the run starts. */
    public RunFindings track(Scenario scenario, RunInputs run) {
        RunFindings findings = new RunFindings(scenario, run, run.reproduceCommand() + reproduceFlags);
        runs.add(findings);
        return findings;
    }

    /** Runs a task. If it throws a scenario error, records the error as a finding and rethrows it. */
    public int callAndRecordErrors(Callable<Integer> work) throws Exception {
        try {
            return work.call();
        } catch (ScenarioException e) {
            scenarioFindings.add(new Finding(Kind.ERROR, e.file(), e.location(), Kind.ERROR.name(), e.problem()));
            throw e;
        }
    }

    /** Records an expectation whose pass rate across the seeds was below the required minimum. */
    public void addUnmetPassRate(Scenario scenario, SeedTally.UnmetPassRate unmet) {
        String text = "actual: " + unmet.actual() + "\nreproduce: ./wavetank run " + ShellWords.quote(scenario.file())
                + " --seeds " + scenario.seeds().text() + reproduceFlags;
        scenarioFindings.add(
                new Finding(Kind.UNMET, scenario.file(), unmet.location(), "UNMET " + unmet.expectation(), text));
    }

    /** Prints the annotations and writes the job summary. */
    public void write() {
        List<Problem> problems = problems();
        problems.stream().limit(MAX_ANNOTATIONS).forEach(problem -> out.accept(annotation(problem)));
        if (!summaryFile.isEmpty() && !(runs.isEmpty() && problems.isEmpty())) {
            append(new GithubSummary(summarySize()).render(problems, runs));
        }
    }

    /**
     * Groups the findings by problem and orders them by severity, interleaved across files so that one file cannot use
     * up all annotations.
     */
    private List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        scenarioFindings.forEach(finding -> problems.add(new Problem(finding, new ArrayList<>())));
        for (RunFindings run : runs) {
            run.findings().forEach(finding -> add(problems, finding, run.seed()));
        }
        problems.sort(Comparator.comparing(problem -> problem.first().kind()));
        Map<String, Integer> problemCountByFile = new HashMap<>();
        SortedMap<Integer, List<Problem>> byPositionWithinFile = new TreeMap<>();
        for (Problem problem : problems) {
            int positionWithinFile = problemCountByFile.merge(problem.first().file(), 1, Integer::sum);
            byPositionWithinFile
                    .computeIfAbsent(positionWithinFile, r -> new ArrayList<>())
                    .add(problem);
        }
        return byPositionWithinFile.values().stream().flatMap(List::stream).toList();
    }

    private static void add(List<Problem> problems, Finding finding, long seed) {
        for (Problem problem : problems) {
            if (problem.first().isSameProblem(finding)) {
                problem.otherSeeds().add(seed);
                return;
            }
        }
        problems.add(new Problem(finding, new ArrayList<>()));
    }

    // Annotations

    private String annotation(Problem problem) {
        Finding finding = problem.first();
        SourceLocation location = finding.location();
        String line =
                location.equals(SourceLocation.UNKNOWN) ? "" : ",line=" + location.line() + ",col=" + location.column();
        String title = Ascii.truncate(finding.title(), MAX_TITLE_LENGTH, "…");
        return "::error file=" + escapeProperty(repositoryPath(finding.file())) + line + ",title="
                + escapeProperty(title) + "::" + escapeData(problem.text()) + "\n";
    }

    /**
     * Returns the path relative to the repository root, as GitHub requires regardless of the step's working directory.
     */
    private String repositoryPath(String file) {
        Path root = Path.of(workspace).toAbsolutePath().normalize();
        Path path = Path.of(file).toAbsolutePath().normalize();
        return workspace.isEmpty() || !path.startsWith(root)
                ? file
                : root.relativize(path).toString();
    }

    static String escapeData(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    static String escapeProperty(String text) {
        return escapeData(text).replace(":", "%3A").replace(",", "%2C");
    }

    // Job summary

    /** Returns the current size of the summary file in bytes. Existing content counts toward GitHub's size limit. */
    private long summarySize() {
        try {
            return Files.size(Path.of(summaryFile));
        } catch (IOException e) {
            throw writeError(e);
        }
    }

    private void append(String text) {
        if (summaryFile.isEmpty()) {
            return;
        }
        try {
            Files.writeString(Path.of(summaryFile), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException | InvalidPathException e) {
            throw writeError(e);
        }
    }

    private UsageException writeError(Exception e) {
        return new UsageException(
                "GITHUB_STEP_SUMMARY " + summaryFile + ": cannot be written: " + IoErrors.describe(e));
    }
}
