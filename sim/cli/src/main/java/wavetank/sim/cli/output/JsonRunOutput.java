package wavetank.sim.cli.output;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import wavetank.sim.cli.support.Version;
import wavetank.sim.explain.Explanation;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;

/**
 * Run output as newline-delimited JSON. Within one schema version, fields may be added but never removed or changed.
 */
public final class JsonRunOutput implements RunOutput {
    private static final int SCHEMA_VERSION = 1;

    private final Scenario scenario;
    private final CliStyle style;
    private final Consumer<String> out;

    public JsonRunOutput(Scenario scenario, CliStyle style, Consumer<String> out) {
        this.scenario = scenario;
        this.style = style;
        this.out = out;
    }

    private void writeLine(String type, Consumer<JsonGenerator> fieldWriter) {
        out.accept(JsonLine.format(line -> {
            line.writeStringProperty("type", type);
            fieldWriter.accept(line);
        }));
    }

    @Override
    public void onRunStarted(long seed) {
        writeLine("start", line -> {
            line.writeNumberProperty("schema", SCHEMA_VERSION);
            line.writeStringProperty("wavetank", Version.text());
            line.writeStringProperty("file", scenario.file());
            line.writeNumberProperty("seed", seed);
            line.writeStringProperty("server", scenario.profile().keyword());
            line.writeStringProperty("timing", scenario.timing().keyword());
            line.writeStringProperty("style", style.optionName());
        });
    }

    @Override
    public void onEntry(long time, String text) {
        writeLine("entry", line -> {
            line.writeNumberProperty("at_us", time);
            line.writeStringProperty("text", text);
        });
    }

    /** Does nothing: the text is included in the {@code command} event. */
    @Override
    public void onCommandOutput(String text) {}

    @Override
    public void onCommandFinished(long time, String command, int exit, String stdout, String stderr) {
        writeLine("command", line -> {
            line.writeNumberProperty("at_us", time);
            line.writeStringProperty("line", command);
            line.writeNumberProperty("exit", exit);
            line.writeStringProperty("stdout", stdout);
            line.writeStringProperty("stderr", stderr);
        });
    }

    /**
     * Writes the output of a command that runs in the background, such as {@code nats events}. The JSON event type is
     * {@code "heard"}.
     */
    @Override
    public void onBackgroundOutput(long time, String command, String text) {
        writeLine("heard", line -> {
            line.writeNumberProperty("at_us", time);
            line.writeStringProperty("line", command);
            line.writeStringProperty("text", text);
        });
    }

    @Override
    public void onExplanation(long time, Explanation explanation) {
        writeLine("explain", line -> JsonTreeWriter.writeFields(line, explanation.facts()));
    }

    /** Writes a change in the cluster, such as a leader election. The JSON event type is {@code "story"}. */
    @Override
    public void onClusterEvent(long time, String text) {
        writeLine("story", line -> {
            line.writeNumberProperty("at_us", time);
            line.writeStringProperty("text", text);
        });
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        writeLine("fault", line -> {
            line.writeStringProperty("id", id);
            line.writeNumberProperty("at_us", time);
            line.writeStringProperty("kind", kind);
            writeStrings(line, "servers", servers);
            if (undone) {
                line.writeBooleanProperty("undone", true);
            }
        });
    }

    @Override
    public void onViolation(ViolationReport report) {
        writeLine("violation", line -> {
            line.writeStringProperty("id", report.invariant().name());
            line.writeStringProperty("title", report.invariant().title());
            line.writeNumberProperty("at_us", report.at());
            line.writeNumberProperty("step", report.step());
            line.writeNumberProperty("seed", report.seed());
            line.writeStringProperty("group", report.group());
            writeStrings(line, "servers", report.servers());
            line.writeStringProperty("expected", report.expected());
            line.writeStringProperty("actual", report.actual());
            writeStrings(line, "faults", report.faults());
            line.writeStringProperty("repeat", report.reproduceCommand());
            line.writeStringProperty("reduce", report.shrinkCommand());
        });
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        writeLine("anomaly", line -> {
            line.writeStringProperty("id", anomaly.invariant().name());
            line.writeStringProperty("title", anomaly.invariant().title());
            line.writeNumberProperty("at_us", anomaly.firstAt());
            line.writeNumberProperty("count", anomaly.count());
            line.writeBooleanProperty("allowed", anomaly.allowed());
        });
    }

    private static void writeStrings(JsonGenerator line, String name, List<String> values) {
        line.writeArrayPropertyStart(name);
        values.forEach(line::writeString);
        line.writeEndArray();
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        writeLine("unmet", line -> {
            line.writeNumberProperty("at_us", time);
            line.writeStringProperty("text", outcome.text());
            line.writeStringProperty("actual", outcome.actual());
        });
    }

    @Override
    public void onRunFinished(RunResult result) {
        writeLine("result", line -> {
            line.writeStringProperty("result", result.verdict().name().toLowerCase(Locale.ROOT));
            line.writeNumberProperty("seed", result.seed());
            line.writeNumberProperty("virtual_us", result.virtualMicros());
            line.writeNumberProperty("steps", result.steps());
            line.writeNumberProperty("faults", result.faults());
            line.writeNumberProperty("acked", result.acked());
            line.writeNumberProperty("lost", result.lost());
            line.writeNumberProperty("unexpected", result.unexpected());
            line.writeStringProperty("digest", String.format(Locale.ROOT, "%016x", result.digest()));
            line.writeObjectPropertyStart("anomalies");
            result.anomalies()
                    .forEach(a -> line.writeNumberProperty(a.invariant().name(), a.count()));
            line.writeEndObject();
            line.writeArrayPropertyStart("expectations");
            result.expectations().forEach(outcome -> writeExpectation(line, outcome));
            line.writeEndArray();
        });
    }

    private static void writeExpectation(JsonGenerator line, RunResult.Outcome outcome) {
        line.writeStartObject();
        line.writeStringProperty("text", outcome.text());
        line.writeBooleanProperty("met", outcome.met());
        line.writeStringProperty("actual", outcome.actual());
        line.writeEndObject();
    }
}
