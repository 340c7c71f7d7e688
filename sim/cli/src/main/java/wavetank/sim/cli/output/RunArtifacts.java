package wavetank.sim.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import wavetank.sim.cli.support.TextFileWriter;
import wavetank.sim.export.HtmlReportExporter;
import wavetank.sim.export.OpenMetricsExporter;
import wavetank.sim.export.RunExporter;
import wavetank.sim.model.Scenario;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.CompositeOutput;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;

/**
 * The output files requested with {@code --trace}, {@code --record}, {@code --html}, {@code --metrics} and
 * {@code --out}.
 */
public final class RunArtifacts implements AutoCloseable {
    private final @Nullable TextFileWriter trace;
    private final @Nullable TextFileWriter record;
    private final @Nullable TextFileWriter html;
    private final @Nullable TextFileWriter metrics;
    private final String outDirectory;

    /** Opens the files. An empty name disables that output. */
    public RunArtifacts(String trace, String record, String html, String metrics, String outDirectory) {
        this.trace = trace.isEmpty() ? null : new TextFileWriter(trace);
        this.record = record.isEmpty() ? null : new TextFileWriter(record);
        this.html = html.isEmpty() ? null : new TextFileWriter(html);
        this.metrics = metrics.isEmpty() ? null : new TextFileWriter(metrics);
        this.outDirectory = outDirectory;
    }

    /** Returns whether all runs write to a common file and must therefore run sequentially. */
    public boolean hasSharedFile() {
        return trace != null || record != null || html != null || metrics != null;
    }

    /** Returns whether any output embeds the scenario's source text. */
    public boolean needsScenarioText() {
        return record != null || !outDirectory.isEmpty();
    }

    /** Runs a scenario, sending its events to {@code consoleOutput} and to the requested files. */
    public RunResult run(Scenario scenario, RunInputs run, RunOutput consoleOutput) {
        List<RunOutput> outputs = new ArrayList<>(List.of(consoleOutput));
        List<Consumer<String>> traces = new ArrayList<>();
        if (trace != null) {
            trace.append(run.traceHeader());
            traces.add(trace::append);
        }
        if (record != null) {
            outputs.add(run.startRecording(scenario, record::writeLine));
        }
        List<RunExporter> exporters = new ArrayList<>();
        if (html != null) {
            exporters.add(new HtmlReportExporter(html::append));
        }
        if (metrics != null) {
            exporters.add(new OpenMetricsExporter(metrics::append));
        }
        try (ResultDirectory directory =
                outDirectory.isEmpty() ? null : new ResultDirectory(outDirectory, scenario, run)) {
            if (directory != null) {
                outputs.add(directory.output());
                traces.add(directory.trace());
                exporters.addAll(directory.exporters());
            }
            outputs.addAll(exporters);
            ScenarioRun scenarioRun = new ScenarioRun(
                    scenario,
                    run.seed(),
                    run.style(),
                    outputs.size() == 1 ? consoleOutput : new CompositeOutput(outputs),
                    run.checkInvariants());
            if (!traces.isEmpty()) {
                scenarioRun.trace(text -> traces.forEach(sink -> sink.accept(text)));
            }
            exporters.forEach(exporter -> exporter.attach(scenarioRun));
            return scenarioRun.run(run.until());
        }
    }

    /**
     * Points the {@code latest} symbolic link in the {@code --out} directory, if one was given, at this run's results.
     * Must be called in run order.
     */
    public void onRunCompleted(Scenario scenario, long seed) {
        if (!outDirectory.isEmpty()) {
            ResultDirectory.linkLatest(outDirectory, scenario, seed);
        }
    }

    @Override
    public void close() {
        Stream.of(trace, record, html, metrics).filter(Objects::nonNull).forEach(TextFileWriter::close);
    }
}
