package wavetank.sim.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.cli.CliResult;
import wavetank.sim.cli.support.ExitCodes;

/** Tests of the files that runs write and of the commands that read them. */
final class OutputFilesTest {
    private static final String KILL_SCENARIO =
            """
            scenario: The leader is killed
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
            timeline: [{at: 1s, kill: leader of ORDERS}]
            run for: 12s
            expect: ['ORDERS leader changed: 1']
            """;

    private static final String PATH_IN_USE_ERROR =
            ": cannot be written: already used as an input or output of this command\n";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String scenario = "";

    @BeforeEach
    void setUp() throws IOException {
        scenario =
                Files.writeString(directory.resolve("kill.yaml"), KILL_SCENARIO).toString();
    }

    private String pathOf(String name) {
        return directory.resolve(name).toString();
    }

    @Test
    void recordingIsSelfContained() throws IOException {
        CliResult.run("run", scenario, "--seeds", "1..2", "--record", pathOf("record"));
        Files.delete(Path.of(scenario));
        assertThat(CliResult.run("replay", pathOf("record")))
                .isEqualTo(new CliResult(
                        ExitCodes.OK,
                        scenario + " seed 1: matches the recording\n" + scenario + " seed 2: matches the recording\n",
                        ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--trace", "--record", "--html", "--metrics", "--junit"})
    void neverOverwritesTheScenario(String flag) throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of(scenario));
        for (String name : List.of(scenario, pathOf("nowhere/../kill.yaml"), link.toString())) {
            CliResult result = CliResult.run("run", scenario, flag, name);
            assertThat(result)
                    .isEqualTo(new CliResult(ExitCodes.BAD_INPUT, "", "wavetank: " + name + PATH_IN_USE_ERROR));
            assertThat(Files.readString(Path.of(scenario))).isEqualTo(KILL_SCENARIO);
        }
    }

    @Test
    void aScenarioFromAPipeCannotBeRecorded() throws IOException, InterruptedException {
        Path pipe = directory.resolve("pipe");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        CompletableFuture<Void> written = CompletableFuture.runAsync(() -> {
            try {
                Files.writeString(pipe, KILL_SCENARIO);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(CliResult.run("run", pipe.toString(), "--record", pathOf("record")))
                .isEqualTo(
                        new CliResult(
                                ExitCodes.BAD_INPUT,
                                "",
                                "wavetank: " + pipe
                                        + ": not a regular file; this command reads the scenario twice, so save it to a file first\n"));
        written.join();
    }

    @Test
    void outputPathsMustBeDistinct() {
        assertThat(CliResult.run("run", scenario, "--trace", pathOf("out"), "--html", pathOf("out"))
                        .err())
                .isEqualTo("wavetank: " + pathOf("out") + PATH_IN_USE_ERROR);
        assertThat(CliResult.run("run", scenario, "--quiet", "--trace", "/dev/null", "--html", "/dev/null")
                        .err())
                .isEmpty();
    }

    @Test
    void replayNeverOverwritesItsRecording() throws IOException {
        CliResult.run("run", scenario, "--record", pathOf("record"));
        String record = Files.readString(Path.of(pathOf("record")));
        assertThat(CliResult.run("replay", pathOf("record"), "--trace", pathOf("record"))
                        .err())
                .isEqualTo("wavetank: " + pathOf("record") + PATH_IN_USE_ERROR);
        assertThat(Files.readString(Path.of(pathOf("record")))).isEqualTo(record);
    }

    @Test
    void rejectsScenariosThatShareAResultDirectory() throws IOException {
        Path other = Files.createDirectory(directory.resolve("other")).resolve("kill.yaml");
        Files.writeString(other, KILL_SCENARIO);
        for (String command : List.of("run", "sweep")) {
            CliResult result =
                    CliResult.run(command, scenario, other.toString(), "--seeds", "1..2", "--out", pathOf("results"));
            assertThat(result)
                    .isEqualTo(
                            new CliResult(
                                    ExitCodes.BAD_INPUT,
                                    "",
                                    "wavetank: --out " + pathOf("results") + ": " + scenario + " and " + other
                                            + " would overwrite each other's results; use a separate --out directory for each\n"));
        }
    }

    @Test
    void replayReportsTheFirstDivergence() throws IOException {
        CliResult.run("run", scenario, "--record", pathOf("record"));
        Path record = Path.of(pathOf("record"));
        Files.writeString(record, Files.readString(record).replace("\"at_us\":1000000,", "\"at_us\":1000001,"));
        CliResult replay = CliResult.run("replay", pathOf("record"));
        assertThat(replay.status()).isEqualTo(ExitCodes.FAILED);
        assertThat(replay.out())
                .startsWith(
                        scenario
                                + " seed 1: differs from the recording at line 3\n  recorded: {\"type\":\"entry\",\"at_us\":1000001,")
                .contains("\n  replayed: {\"type\":\"entry\",\"at_us\":1000000,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"type\":\"run\",",
                "{\"type\":\"run\",\"seed\":1}",
                "{\"type\":\"run\",\"file\":\"x\",\"scenario\":\"y\",\"seed\":\"z\"}"
            })
    void corruptRecordingIsBadInput(String header) throws IOException {
        Files.writeString(Path.of(pathOf("record")), header + "\n");
        for (String command : List.of("replay", "shrink")) {
            CliResult result = CliResult.run(command, pathOf("record"));
            assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
            assertThat(result.err())
                    .startsWith("wavetank: ")
                    .contains("the recording is corrupt")
                    .doesNotContain("[Source: ")
                    .hasLineCount(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--trace", "--record", "--html", "--metrics", "--out"})
    void unwritableOutputFailsBeforeTheRun(String flag) {
        String unwritable = scenario + "/file";
        CliResult run = CliResult.run("run", scenario, flag, unwritable);
        assertThat(run.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains(unwritable + ": cannot be written: ").hasLineCount(1);
    }

    @Test
    void identicalRunsWriteIdenticalDirectories() throws IOException {
        assertThat(CliResult.run("run", scenario, "--out", pathOf("a"), "--seeds", "1..2")
                        .status())
                .isZero();
        CliResult printed = CliResult.run("run", scenario, "--out", pathOf("b"));
        Path run = Path.of(pathOf("b")).resolve("kill-1");
        assertThat(run.resolve("result.txt")).hasContent(printed.out());
        assertThat(run.resolve("scenario.yaml")).hasContent(KILL_SCENARIO);
        assertThat(run.resolve("result.json")).content().startsWith("{\"type\":\"result\",\"result\":\"pass\"");
        try (Stream<Path> files = Files.list(run)) {
            assertThat(files).hasSize(8).allSatisfy(file -> assertThat(file)
                    .hasSameBinaryContentAs(
                            Path.of(pathOf("a")).resolve("kill-1").resolve(file.getFileName())));
        }
        assertThat(Path.of(pathOf("a")).resolve("latest").toRealPath())
                .isEqualTo(Path.of(pathOf("a")).resolve("kill-2").toRealPath())
                .isNotEmptyDirectory();
    }

    @Test
    void sweepSavesOnlyRunsThatDoNotPass() throws IOException {
        String seedDependent = KILL_SCENARIO
                .replace("leader changed: 1", "leader is n1")
                .replace("kill: leader of ORDERS", "kill: n2");
        Files.writeString(Path.of(scenario), seedDependent);
        String lines = CliResult.run("sweep", scenario, "--seeds", "1..6", "--out", pathOf("kept"))
                .out();
        List<String> failed = lines.lines()
                .filter(line -> line.startsWith("FAIL "))
                .map(line -> "kill-" + line.replaceAll("FAIL seed=(\\d+) .*", "$1"))
                .collect(Collectors.toCollection(ArrayList::new));
        assertThat(Path.of(pathOf("kept")).resolve("latest").toRealPath())
                .endsWithRaw(Path.of(failed.get(failed.size() - 1)));
        failed.add("latest");
        assertThat(failed).hasSizeGreaterThan(1).hasSizeLessThan(7);
        try (Stream<Path> directories = Files.list(Path.of(pathOf("kept")))) {
            assertThat(directories.map(entry -> entry.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(failed);
        }
    }

    @Test
    void secondJvmProducesTheSameTrace() {
        assertThat(CliResult.run("determinism", scenario, "--seed", "5"))
                .isEqualTo(new CliResult(ExitCodes.OK, scenario + " seed 5: identical\n", ""));
    }

    @Test
    void theFirstDifferenceOfTwoTracesIsShown() throws IOException {
        Path first = Files.writeString(directory.resolve("first"), "a\nb\nc\n");
        Path second = Files.writeString(directory.resolve("second"), "a\nx\nc\n");
        Path third = Files.writeString(directory.resolve("third"), "a\n");
        assertThat(DeterminismCommand.firstDifference(first, second)).isEqualTo("traces differ at line 2\n  b\n  x");
        assertThat(DeterminismCommand.firstDifference(first, third)).endsWith("line 2\n  b\n  (end of trace)");
        assertThat(DeterminismCommand.firstDifference(first, first)).isEmpty();
    }
}
