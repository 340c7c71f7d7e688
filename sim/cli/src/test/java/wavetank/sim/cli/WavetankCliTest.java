package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;

final class WavetankCliTest {
    private static final String SMALL_SCENARIO =
            """
            scenario: Three servers
            servers: 3
            expect: [meta has a leader]
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String writeFile(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    @Test
    void helpListsEveryCommand() {
        CliResult help = CliResult.run("help");
        assertThat(help.status()).isEqualTo(ExitCodes.OK);
        CliConsole silentConsole = CliConsole.piped(text -> {}, text -> {}, new TreeMap<>());
        for (String command :
                WavetankCli.createCommandLine(silentConsole).getSubcommands().keySet()) {
            assertThat(help.out()).contains("\n  " + command + " ");
            String page = CliResult.run("help", command).out();
            assertThat(page).startsWith("Usage: wavetank " + command);
            assertThat(page.lines()).as("lines that fit a terminal").allMatch(line -> line.length() <= 80);
        }
    }

    @Test
    void helpExplainsTheExitCodes() {
        assertThat(CliResult.run("help", "exit-codes").out())
                .contains("0  success", "1  failure", "2  inconclusive", "3  bad");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rum x.yaml | unknown command 'rum' (did you mean 'run'?)",
                "run --sed 1 x.yaml | unknown flag --sed for run (did you mean '--seed'?)",
                "run | missing required parameter: 'PATH'",
                "run nosuch.yaml | nosuch.yaml: no such file",
                "check sim/testdata | sim/testdata: is a directory; expected a file such as sim/testdata/*.yaml",
                "replay nosuch | nosuch: no such file",
                "replay sim | sim: is a directory; expected a file such as sim/record.ndjson",
                "run --seeds 9..1 x.yaml | invalid seed range '9..1': the smaller seed must come first, as in 1..9",
                "sweep --seeds 1..99999999999 x.yaml | invalid seed range '1..99999999999': must not exceed one million seeds",
                "run --style moden x.yaml | unknown style 'moden' (did you mean 'modern'?); expected one of docs, classic, classic-utf8, modern",
                "nats --topology C1:65 server list | too many servers: 65 (the maximum is 64)",
                "nats --topology C1 server list | invalid topology 'C1': expected NAME:SERVERS, such as C1:5 or c1:3,c2:3",
                "nats --seed 1..3 server list | invalid seed '1..3': this command takes a single seed",
                "help chek | unknown help topic 'chek' (did you mean 'check'?)",
                "version now | unexpected argument 'now' for version",
            })
    void usageErrorPrintsOneLineAndExitsWithStatusThree(String line, String message) {
        CliResult result = CliResult.run(line.split(" ", -1));
        assertThat(result.err()).isEqualTo("wavetank: " + message + "\n");
        assertThat(result.out()).isEmpty();
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
    }

    @Test
    void outputOfDirectoryRunIsIndependentOfJobCount() throws IOException {
        writeFile("a.yaml", SMALL_SCENARIO + "run for: 5s\n");
        writeFile("b.yaml", SMALL_SCENARIO.replace("a leader", "no leader"));
        writeFile("c.yaml", SMALL_SCENARIO + "seed: 1..3\n");
        CliResult singleJob = CliResult.run("run", directory.toString(), "--jobs", "1");
        assertThat(singleJob.out()).contains("a.yaml", "b.yaml", "c.yaml", "3 scenarios: ");
        assertThat(CliResult.run("run", directory.toString(), "--jobs", "3")).isEqualTo(singleJob);
    }

    /** Overlapping subjects are detected only when the streams are created, not when the file is parsed. */
    @Test
    void setupFailureDoesNotStopOtherScenarios() throws IOException {
        writeFile("a.yaml", SMALL_SCENARIO + "streams: [{name: A, subjects: [s]}, {name: B, subjects: [s]}]\n");
        writeFile("b.yaml", SMALL_SCENARIO.replace("Three servers", "Another"));
        CliResult run = CliResult.run("run", directory.toString());
        assertThat(run.err()).contains("a.yaml:4:37: ", "subjects overlap").hasLineCount(1);
        assertThat(run.out()).contains("b.yaml", "1 scenarios: 1 passed");
        assertThat(run.status()).isEqualTo(ExitCodes.BAD_INPUT);
        CliResult sweep = CliResult.run("sweep", directory.toString(), "--seeds", "1..2");
        assertThat(sweep.out()).contains("Another");
        assertThat(sweep.status()).isEqualTo(ExitCodes.BAD_INPUT);
    }

    @Test
    void sweepOfDirectoryPrintsMessageLossPerScenario() throws IOException {
        String load = "streams: [{name: S, subjects: [s], replicas: 3}]\nworkload: [{publish: {to: s, rate: 10/s}}]\n";
        writeFile("a.yaml", SMALL_SCENARIO + load + "run for: 5s\n");
        writeFile(
                "b.yaml",
                SMALL_SCENARIO.replace("[meta has a leader]", "['lost: 0']").replace("Three servers", "Power failure")
                        + load
                        + "allow: [S4, S5, M1]\ntimeline: [{at: 5s, power off: all}, {after: 1s, start: all}]\n");
        CliResult sweep = CliResult.run("sweep", directory.toString(), "--seeds", "1..2");
        assertThat(sweep.status()).isEqualTo(ExitCodes.FAILED);
        assertThat(sweep.out().lines().toList().get(2)).matches("Three servers +2\\.14\\.5 +2 +\\d+ +0 +0 +0 +0");
        assertThat(sweep.out().lines().toList().get(3)).matches("Power failure +2\\.14\\.5 +2 +\\d+ +2 +\\d+ +\\d +2");
        assertThat(sweep.out()).contains("b.yaml --seed 2\nUNMET lost: 0");
    }

    @Test
    void parallelSweepPrintsTheSameAsRun() throws IOException {
        String file = writeFile("small.yaml", SMALL_SCENARIO + "run for: 5s\n");
        CliResult run = CliResult.run("run", file, "--seeds", "1..6", "--quiet");
        assertThat(run.status()).isEqualTo(ExitCodes.OK);
        assertThat(CliResult.run("sweep", file, "--seeds", "1..6", "--jobs", "3"))
                .isEqualTo(run);
    }

    @Test
    void shardsPartitionTheSeeds() throws IOException {
        String file = writeFile("small.yaml", SMALL_SCENARIO);
        assertThat(CliResult.run("sweep", file, "--seeds", "1..3", "--shard", "1/2")
                        .out())
                .contains("seed=1 ", "seed=3 ", "2 passed")
                .doesNotContain("seed=2 ");
        assertThat(CliResult.run("sweep", file, "--seeds", "1..3", "--shard", "2/2")
                        .out())
                .contains("seed=2 ", "1 passed");
        assertThat(CliResult.run("sweep", file, "--seeds", "1..3", "--shard", "3/2")
                        .status())
                .isEqualTo(ExitCodes.BAD_INPUT);
    }

    @Test
    void reportsScenarioErrorWithItsLocation() throws IOException {
        String file = writeFile("wrong.yaml", "scenario: Wrong\nserverz: 3\n");
        CliResult result = CliResult.run("run", file);
        assertThat(result.err())
                .startsWith("wavetank: " + file + ":2:1: unknown key 'serverz'")
                .contains("did you mean");
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(CliResult.run("check", file)).isEqualTo(result);
    }

    @Test
    void checkAcceptsAValidFile() throws IOException {
        String file = writeFile("right.yaml", SMALL_SCENARIO);
        assertThat(CliResult.run("check", file)).isEqualTo(new CliResult(ExitCodes.OK, file + ": ok\n", ""));
    }

    @Test
    void theSameCommandLinePrintsTheSameBytes() throws IOException {
        String file = writeFile("small.yaml", SMALL_SCENARIO);
        CliResult first = CliResult.run("run", file, "--seed", "7");
        assertThat(first.status()).isEqualTo(ExitCodes.OK);
        assertThat(first.out()).contains("seed 7", "PASS seed=7");
        assertThat(CliResult.run("run", file, "--seed", "7")).isEqualTo(first);
    }

    @Test
    void flagsOverrideEnvironmentWhichOverridesDefaults() throws IOException {
        String file = writeFile("small.yaml", SMALL_SCENARIO);
        TreeMap<String, String> variables = new TreeMap<>(Map.of("WAVETANK_SEED", "5", "WAVETANK_STYLE", "classic"));
        assertThat(CliResult.run("run", file).out()).contains("seed 1 ", "style modern");
        assertThat(CliResult.runWithEnvironment(variables, "run", file).out()).contains("seed 5 ", "style classic");
        assertThat(CliResult.runWithEnvironment(variables, "run", file, "--seed", "6", "--style", "docs")
                        .out())
                .contains("seed 6 ", "style docs");
    }

    @Test
    void unmetExpectationExitsWithStatusOneAndIsReported() throws IOException {
        String file = writeFile("unmet.yaml", SMALL_SCENARIO.replace("meta has a leader", "meta leader is n1"));
        List<Integer> statuses = List.of(
                CliResult.run("run", "--quiet", "--seed", "1", file).status(),
                CliResult.run("run", "--quiet", "--seed", "2", file).status(),
                CliResult.run("run", "--quiet", "--seed", "3", file).status(),
                CliResult.run("run", "--quiet", "--seed", "4", file).status(),
                CliResult.run("run", "--quiet", "--seed", "5", file).status());
        assertThat(statuses).contains(ExitCodes.OK, ExitCodes.FAILED);
        String report = directory.resolve("junit.xml").toString();
        CliResult all = CliResult.run("run", "--quiet", "--seeds", "1..5", "--junit", report, file);
        assertThat(all.status()).isEqualTo(ExitCodes.FAILED);
        assertThat(all.out()).contains("seeds 1..5: ");
        assertThat(Files.readString(Path.of(report)))
                .contains("<testsuite name=\"" + file + " seed 5\"", "<failure message=\"meta leader is n1: ");
    }

    @Test
    void unwritableReportFailsBeforeTheRun() throws IOException {
        String unwritable = directory.resolve("nosuch/junit.xml").toString();
        CliResult result = CliResult.run("run", "--junit", unwritable, writeFile("small.yaml", SMALL_SCENARIO));
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .isEqualTo("wavetank: --junit " + unwritable + ": cannot be written: No such file or directory\n");
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
    }

    /** An empty argument, typically an unset shell variable, must not be taken as the working directory. */
    @Test
    void rejectsEmptyPath() {
        assertThat(CliResult.run("run", ""))
                .isEqualTo(new CliResult(ExitCodes.BAD_INPUT, "", "wavetank: the file name is empty\n"));
    }

    @Test
    void danglingLinkIsNotSuggestedAsSpellingCorrection() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link.yaml"), directory.resolve("gone"));
        assertThat(CliResult.run("check", link.toString()).err()).isEqualTo("wavetank: " + link + ": no such file\n");
    }

    @Test
    void jsonOutputHasOneObjectPerLine() throws IOException {
        CliResult result = CliResult.run("run", "--json", writeFile("small.yaml", SMALL_SCENARIO));
        List<String> lines = result.out().lines().toList();
        assertThat(lines.get(0)).startsWith("{\"type\":\"start\",\"schema\":1,");
        assertThat(lines).allMatch(line -> line.startsWith("{\"type\":\"") && line.endsWith("}"));
        assertThat(lines.get(lines.size() - 1)).startsWith("{\"type\":\"result\",\"result\":\"pass\",");
    }

    @Test
    void tracingDoesNotChangeTheRun() throws IOException {
        String file = writeFile("small.yaml", SMALL_SCENARIO);
        Path trace = directory.resolve("trace.txt");
        assertThat(CliResult.run("run", file, "--trace", trace.toString())).isEqualTo(CliResult.run("run", file));
        assertThat(Files.readString(trace))
                .startsWith("# " + file + " seed 1\n")
                .contains("VoteRequest");
    }

    @Test
    void runsAllScenariosInADirectory() throws IOException {
        writeFile("b.yaml", SMALL_SCENARIO);
        writeFile("a.yaml", SMALL_SCENARIO);
        writeFile("notes.txt", "not a scenario");
        CliResult result = CliResult.run("run", directory.toString());
        assertThat(result.out()).containsSubsequence("a.yaml", "b.yaml");
        assertThat(result.status()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void passesRemainingArgumentsToTheNatsCli() {
        CliResult servers = CliResult.run(
                "nats", "--topology", "c1:3", "server", "list", "--user", "admin", "--password", "s3cr3t!");
        assertThat(servers.out()).contains("n1-c1", "n2-c1", "n3-c1");
        assertThat(servers.status()).isEqualTo(ExitCodes.OK);
        CliResult flagFirst = CliResult.run(
                "nats", "--topology", "c1:3", "--user", "admin", "--password", "s3cr3t!", "server", "list");
        assertThat(flagFirst).isEqualTo(servers);
    }

    @Test
    void failingNatsCommandExitsWithStatusOne() {
        CliResult result = CliResult.run("nats", "--topology", "c1:3", "stream", "info", "NONE");
        assertThat(result.err()).startsWith("nats: error: ");
        assertThat(result.status()).isEqualTo(ExitCodes.FAILED);
    }

    @Test
    void atOptionRunsTheTimelineFirst() throws IOException {
        String file = writeFile(
                "late.yaml",
                """
            scenario: A stream is created by the timeline
            servers: 3
            timeline:
              - {at: 10s, run: nats stream add LATE --subjects late.> --defaults}
            """);
        assertThat(CliResult.run("nats", "-f", file, "stream", "ls", "--names").out())
                .isEqualTo("");
        assertThat(CliResult.run("nats", "-f", file, "--at", "20s", "stream", "ls", "--names")
                        .out())
                .contains("LATE");
        assertThat(CliResult.run("nats", "-f", file, "--at", "end", "stream", "ls", "--names")
                        .out())
                .contains("LATE");
        assertThat(CliResult.run("nats", "-f", file, "--at", "5s", "events", "--js-advisory", "--short")
                        .out())
                .as("a subscribing command receives the events of the rest of the timeline")
                .contains("[Stream Create] LATE");
    }

    @Test
    void completionListsCommandsAndOptions() {
        assertThat(CliResult.run("completion", "bash").out()).contains("run", "--topology", "completion");
        assertThat(CliResult.run("completion", "zsh").out()).startsWith("#compdef wavetank\n");
    }

    @Test
    void theSchemaIsJson() {
        assertThat(CliResult.run("schema").out())
                .startsWith("{")
                .contains("\"scenario\"", "\"timeline\"")
                .endsWith("}\n");
    }

    @Test
    void versionOptionPrintsTheSameAsTheCommand() {
        assertThat(CliResult.run("--version")).isEqualTo(CliResult.run("version"));
    }

    @Test
    void versionListsSimulatedVersions() {
        assertThat(CliResult.run("version").out()).matches("wavetank [0-9].*\nnats-server 2.14.5\nnats v0.4.0\n");
    }

    @Test
    void conformanceComparesWithRealTimings() {
        CliResult result = CliResult.run("conformance", "c-T3", "--seeds", "40");
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines()).hasSize(3).last().asString().startsWith("c-T3 ");
        assertThat(result.status()).isEqualTo(result.out().endsWith(" ok\n") ? ExitCodes.OK : ExitCodes.FAILED);
        assertThat(CliResult.run("conformance", "c-T3", "--seeds", "40")).isEqualTo(result);
        assertThat(CliResult.run("conformance", "c-T3", "--seeds", "2", "--json")
                        .out())
                .startsWith("{\"type\":\"conformance\",\"name\":\"c-T3\",");
    }

    @Test
    void conformanceRejectsUnknownMeasurement() {
        CliResult result = CliResult.run("conformance", "c-T4");
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(result.err()).contains("unknown measurement 'c-T4'", "c-T3");
    }
}
