package wavetank.sim.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.check.Invariant;
import wavetank.sim.cli.CliGoldenFiles;
import wavetank.sim.cli.CliResult;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;
import wavetank.sim.scenario.file.ScenarioReader;

/** Tests of {@code run --report github}. */
final class GithubReportTest {
    private static final String KILL_SCENARIO =
            """
            scenario: The leader is killed
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
            timeline:
              - {at: 1s, kill: leader of ORDERS}
              - run: nats stream info NONE
            run for: 12s
            expect:
              - 'ORDERS leader changed: 2'
              - lost: 0
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private final SortedMap<String, String> environment = new TreeMap<>();

    @BeforeEach
    void setUp() throws IOException {
        Files.writeString(directory.resolve("kill.yaml"), KILL_SCENARIO);
        environment.put("GITHUB_WORKSPACE", directory.toString());
        environment.put("GITHUB_STEP_SUMMARY", summary().toString());
    }

    private Path summary() {
        return directory.resolve("summary.md");
    }

    private CliResult run(String file, String... extraArgs) {
        String[] words = new String[extraArgs.length + 4];
        System.arraycopy(extraArgs, 0, words, 4, extraArgs.length);
        words[0] = "run";
        words[1] = directory.resolve(file).toString();
        words[2] = "--report";
        words[3] = "github";
        return CliResult.runWithEnvironment(environment, words);
    }

    private static String annotations(String text) {
        return text.lines().filter(line -> line.startsWith("::")).reduce("", (all, line) -> all + line + "\n");
    }

    @Test
    void annotatesFailuresAndWritesSummary() throws IOException {
        CliResult first = run("kill.yaml", "--seeds", "1..3");
        String page = Files.readString(summary());
        assertThat(first.status()).isEqualTo(ExitCodes.FAILED);
        CliGoldenFiles.compare(
                "github.txt", (annotations(first.out()) + "\n" + page).replace(directory.toString(), "DIRECTORY"));
        assertThat(run("kill.yaml", "--seeds", "1..3", "--jobs", "1")).isEqualTo(first);
        assertThat(summary()).content().isEqualTo(page + page);
    }

    @Test
    void aRunThatPassesHasNoAnnotations() throws IOException {
        Files.writeString(directory.resolve("kill.yaml"), "scenario: All | is *well*\nservers: 3\n");
        assertThat(annotations(run("kill.yaml").out())).isEmpty();
        assertThat(summary())
                .content()
                .startsWith("### wavetank: 1 passed, 0 failed")
                .contains("\n| PASS | ");
    }

    @Test
    void annotationsGoToStderrWithJsonOutput() {
        CliResult run = run("kill.yaml", "--json");
        assertThat(run.out().lines()).allMatch(line -> line.startsWith("{"));
        assertThat(annotations(run.err())).hasLineCount(2);
    }

    @Test
    void annotatesScenarioErrorAtItsLocation() throws IOException {
        Files.writeString(directory.resolve("kill.yaml"), KILL_SCENARIO.replace("run for", "run, for"));
        CliResult run = run("kill.yaml");
        assertThat(run.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(run.out()).startsWith("::error file=kill.yaml,line=7,col=1,title=ERROR::unknown key 'run, for'");
    }

    @Test
    void fileWithManyFindingsDoesNotUseAllAnnotations() throws IOException {
        StringBuilder scenarioWithManyFailures = new StringBuilder(KILL_SCENARIO);
        for (int i = 3; i < 15; i++) {
            scenarioWithManyFailures
                    .append("  - 'ORDERS leader changed: ")
                    .append(i)
                    .append("'\n");
        }
        Files.writeString(directory.resolve("a.yaml"), scenarioWithManyFailures);
        String annotations = annotations(run("").out());
        assertThat(annotations.lines()).hasSize(10);
        assertThat(annotations.lines().limit(3).map(line -> line.replaceFirst(",line.*", "")))
                .containsExactly("::error file=a.yaml", "::error file=kill.yaml", "::error file=a.yaml");
        assertThat(summary()).content().contains("**UNMET ORDERS leader changed: 14** in ");
    }

    @Test
    void summaryStaysWithinTheSizeLimit() throws IOException {
        Files.writeString(summary(), "x".repeat(GithubSummary.MAX_BYTES - 1_300));
        run("kill.yaml", "--seeds", "1..20");
        assertThat(Files.size(summary())).isLessThanOrEqualTo(GithubSummary.MAX_BYTES);
        assertThat(summary())
                .content()
                .containsPattern("… and \\d more findings omitted to fit the size limit\n")
                .containsPattern("… and \\d+ more runs omitted to fit the size limit\n");
    }

    @Test
    void escapesWorkflowCommandsAndMarkdown() {
        assertThat(GithubReport.escapeData("100 %\r\na: b, c")).isEqualTo("100 %25%0D%0Aa: b, c");
        assertThat(GithubReport.escapeProperty("100 %\na: b, c")).isEqualTo("100 %25%0Aa%3A b%2C c");
        assertThat(GithubSummary.escapeMarkdown("a|b <i> *c* `d`\n#1")).isEqualTo("a\\|b \\<i\\> \\*c\\* \\`d\\` \\#1");
    }

    @Test
    void violationsComeFirst() {
        StringBuilder out = new StringBuilder();
        GithubReport report = new GithubReport(
                "github", CliConsole.piped(out::append, out::append, new TreeMap<>()), "", out::append);
        Scenario scenario = ScenarioReader.read("kill.yaml", KILL_SCENARIO);
        RunInputs run = new RunInputs("kill.yaml", KILL_SCENARIO, 7, CliStyle.MODERN, true, OptionalLong.of(9_000_000));
        RunFindings findings = report.track(scenario, run);
        findings.onExpectationFailed(
                5_000_000,
                new RunResult.Outcome(new SourceLocation(10, 5), "lost: 0", false, "3", "3", OptionalDouble.empty()));
        findings.onAnomaly(new Anomaly(Invariant.D2, 3, 4_000_000, false));
        findings.onViolation(new ViolationReport(
                Invariant.S1,
                6_000_000,
                1_234,
                7,
                "meta",
                List.of("n1", "n2"),
                "one leader",
                "two",
                List.of("F1 kill n1"),
                "./wavetank run kill.yaml --seed 7 --until 6s",
                "./wavetank shrink kill.yaml --seed 7"));
        report.write();
        assertThat(out.toString().lines())
                .containsExactly(
                        "::error file=kill.yaml,title=VIOLATION S1 election safety::VIOLATION S1 election safety at 6s step 1,234 seed 7%0Agroup: meta%0Aservers: n1, n2"
                                + "%0Aexpected: one leader%0Aactual: two%0Afaults: F1 kill n1%0Areproduce: ./wavetank run kill.yaml --seed 7 --until 6s"
                                + "%0Ashrink: ./wavetank shrink kill.yaml --seed 7",
                        "::error file=kill.yaml,title=ANOMALY D2 " + Invariant.D2.title()
                                + "%2C not allowed::seed 7, at 4s%0Aoccurrences: 3"
                                + "%0Areproduce: ./wavetank run kill.yaml --seed 7 --until 9s",
                        "::error file=kill.yaml,line=10,col=5,title=UNMET lost%3A 0::seed 7, at 5s%0Aactual: 3"
                                + "%0Areproduce: ./wavetank run kill.yaml --seed 7 --until 9s");
    }

    @Test
    void rejectsUnknownReportType() {
        assertThat(CliResult.run("run", directory.resolve("kill.yaml").toString(), "--report", "gitlab"))
                .isEqualTo(
                        new CliResult(ExitCodes.BAD_INPUT, "", "wavetank: unknown report 'gitlab': expected github\n"));
    }
}
