package wavetank.sim.cli.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.output.RunArtifacts;
import wavetank.sim.cli.output.RunInputs;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.NoOpOutput;

/** The {@code determinism} command, which runs scenarios in two differently configured JVMs and compares the traces. */
@Command(
        description = "Run each scenario in two differently configured JVMs and compare the traces.",
        sortOptions = false)
public final class DeterminismCommand implements Callable<Integer> {
    /** Options that give the second JVM different identity hash codes, locale, time zone and garbage collector. */
    private static final List<String> ALTERNATE_JVM_OPTIONS = List.of(
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=2",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Duser.timezone=Asia/Kolkata",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData");

    private final CliConsole console;
    private final Class<?> mainClass;

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Scenario files or directories.")
    private List<String> paths = new ArrayList<>();

    @Option(
            names = {"--seed", "--seeds"},
            paramLabel = "A..B",
            description = "Seed or seed range (default: the scenario's seeds).")
    private String seeds = "";

    /** Creates the command. {@code mainClass} is the entry point that the second JVM runs. */
    public DeterminismCommand(CliConsole console, Class<?> mainClass) {
        this.console = console;
        this.mainClass = mainClass;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        int status = ExitCodes.OK;
        for (Scenario scenario : ScenarioFiles.load(paths, Optional.empty(), console)) {
            List<Long> seedList = OptionValues.seeds(seeds, console).orElse(scenario.seeds()).stream()
                    .boxed()
                    .toList();
            for (long seed : seedList) {
                status = Math.max(status, runTwiceAndCompareTraces(scenario, seed));
            }
        }
        return status;
    }

    private int runTwiceAndCompareTraces(Scenario scenario, long seed) throws IOException, InterruptedException {
        Path tempDir = Files.createTempDirectory("wavetank");
        try {
            Path record = tempDir.resolve("record.ndjson");
            RunInputs run = new RunInputs(
                    scenario.file(),
                    ScenarioFiles.selfContainedText(scenario, false),
                    seed,
                    CliStyle.MODERN,
                    true,
                    OptionalLong.empty());
            try (RunArtifacts files =
                    new RunArtifacts(tempDir.resolve("first").toString(), record.toString(), "", "", "")) {
                files.run(scenario, run, new NoOpOutput());
            }
            replayInChildJvm(record, tempDir.resolve("second"));
            String difference = firstDifference(tempDir.resolve("first"), tempDir.resolve("second"));
            console.out()
                    .accept(scenario.file() + " seed " + seed + ": " + (difference.isEmpty() ? "identical" : difference)
                            + "\n");
            return difference.isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
        } finally {
            for (String name : List.of("first", "second", "record.ndjson")) {
                Files.deleteIfExists(tempDir.resolve(name));
            }
            Files.delete(tempDir);
        }
    }

    /** Replays a recording in a child JVM and writes its trace. */
    private void replayInChildJvm(Path record, Path trace) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ALTERNATE_JVM_OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
        command.addAll(List.of("replay", record.toString(), "--trace", trace.toString()));
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().close();
        if (process.waitFor() > ExitCodes.FAILED) {
            throw new UsageException("the run in the second JVM did not complete");
        }
    }

    /** Describes the first differing lines, or returns an empty string if the files are equal. */
    static String firstDifference(Path first, Path second) throws IOException {
        try (BufferedReader firstReader = Files.newBufferedReader(first);
                BufferedReader secondReader = Files.newBufferedReader(second)) {
            String firstLine = firstReader.readLine();
            String secondLine = secondReader.readLine();
            int lineNumber = 1;
            while (firstLine != null && firstLine.equals(secondLine)) {
                firstLine = firstReader.readLine();
                secondLine = secondReader.readLine();
                lineNumber++;
            }
            return firstLine == null && secondLine == null
                    ? ""
                    : "traces differ at line " + lineNumber + "\n  " + describeLine(firstLine) + "\n  "
                            + describeLine(secondLine);
        }
    }

    private static String describeLine(@Nullable String line) {
        return line == null ? "(end of trace)" : line;
    }
}
