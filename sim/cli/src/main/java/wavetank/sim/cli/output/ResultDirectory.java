package wavetank.sim.cli.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import wavetank.sim.cli.support.IoErrors;
import wavetank.sim.cli.support.TextFileWriter;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.cli.support.Version;
import wavetank.sim.export.HtmlReportExporter;
import wavetank.sim.export.PerfettoExporter;
import wavetank.sim.export.RunExporter;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.CompositeOutput;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.TextOutput;

/**
 * The directory {@code DIR/<scenario>-<seed>} with all artifacts of one run: {@code scenario.yaml}, {@code result.txt}
 * (the text output), {@code result.json}, {@code record.ndjson}, {@code trace.txt}, {@code trace.json} (for Perfetto),
 * {@code junit.xml} and {@code run.html}. Names contain no timestamps, so two directories can be diffed.
 */
public final class ResultDirectory implements AutoCloseable {
    public static final String RECORDING_FILE_NAME = "record.ndjson";

    private final Scenario scenario;
    private final CliStyle style;
    private final Path path;
    private final TextFileWriter record;
    private final TextFileWriter text;
    private final TextFileWriter trace;
    private final RunOutput output;

    ResultDirectory(String directory, Scenario scenario, RunInputs run) {
        this.scenario = scenario;
        this.style = run.style();
        try {
            this.path = Files.createDirectories(Path.of(directory).resolve(directoryName(scenario, run.seed())));
        } catch (IOException | InvalidPathException e) {
            throw new UsageException("--out " + directory + ": cannot be written: " + IoErrors.describe(e));
        }
        write("scenario.yaml", run.text());
        this.record = new TextFileWriter(path.resolve(RECORDING_FILE_NAME).toString());
        this.text = new TextFileWriter(path.resolve("result.txt").toString());
        this.trace = new TextFileWriter(path.resolve("trace.txt").toString());
        this.output = new CompositeOutput(List.of(
                run.startRecording(scenario, record::writeLine),
                new TextOutput(scenario, Version.text(), run.style(), false, text::append),
                new NoOpOutput() {
                    @Override
                    public void onRunFinished(RunResult result) {
                        finish(result);
                    }
                }));
    }

    private static String directoryName(Scenario scenario, long seed) {
        return Path.of(scenario.file()).getFileName().toString().replaceFirst("\\.ya?ml$", "") + "-" + seed;
    }

    /** Rejects scenarios with the same file name, whose result directories would overwrite each other. */
    public static void checkDistinctNames(String directory, List<Scenario> scenarios) {
        Map<String, String> files = new HashMap<>();
        for (Scenario scenario : scenarios) {
            String other = files.put(directoryName(scenario, 0), scenario.file());
            if (other != null) {
                throw new UsageException("--out " + directory + ": " + other + " and " + scenario.file()
                        + " would overwrite each other's results; use a separate --out directory for each");
            }
        }
    }

    /** Points the {@code latest} symlink at a run's directory, if the file system supports symlinks. */
    public static void linkLatest(String directory, Scenario scenario, long seed) {
        Path link = Path.of(directory).resolve("latest");
        try {
            if (Files.isSymbolicLink(link)) {
                Files.delete(link);
            }
            Files.createSymbolicLink(link, Path.of(directoryName(scenario, seed)));
        } catch (IOException | UnsupportedOperationException e) {
            return; // Symlinks need a privilege on Windows. The link is only a convenience.
        }
    }

    RunOutput output() {
        return output;
    }

    Consumer<String> trace() {
        return trace::append;
    }

    /** Returns the exporters for {@code run.html} and {@code trace.json}. */
    List<RunExporter> exporters() {
        HtmlReportExporter report = new HtmlReportExporter(page -> write("run.html", page));
        return List.of(report, new PerfettoExporter(report, perfettoJson -> write("trace.json", perfettoJson)));
    }

    private void finish(RunResult result) {
        JsonRunOutput json = new JsonRunOutput(scenario, style, line -> write("result.json", line));
        json.onRunFinished(result);
        JUnitReport report = new JUnitReport();
        report.add(scenario, result);
        write("junit.xml", report.toXml());
    }

    private void write(String name, String content) {
        try {
            Files.writeString(path.resolve(name), content);
        } catch (IOException e) {
            throw new UsageException(path.resolve(name) + ": cannot be written: " + IoErrors.describe(e));
        }
    }

    @Override
    public void close() {
        record.close();
        text.close();
        trace.close();
    }
}
