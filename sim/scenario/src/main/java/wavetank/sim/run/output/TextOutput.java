package wavetank.sim.run.output;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.natscli.format.CliStyle;

/** Writes a run as human-readable text. In quiet mode it writes only failures and the result line. */
public final class TextOutput implements RunOutput {
    private final Scenario scenario;
    private final String version;
    private final CliStyle style;
    private final boolean quiet;
    private final Consumer<String> out;
    private boolean hasUnterminatedLine;

    public TextOutput(Scenario scenario, String version, CliStyle style, boolean quiet, Consumer<String> out) {
        this.scenario = scenario;
        this.version = version;
        this.style = style;
        this.quiet = quiet;
        this.out = out;
    }

    @Override
    public void onRunStarted(long seed) {
        if (!quiet) {
            printLine("wavetank " + version + " · " + scenario.file() + " · seed " + seed + " · server "
                    + scenario.profile().keyword() + " · timing "
                    + scenario.timing().keyword() + " · style " + style.optionName());
        }
    }

    @Override
    public void onEntry(long time, String line) {
        if (!quiet) {
            printLine("── " + DurationFormat.format(time) + " " + line);
        }
    }

    @Override
    public void onCommandOutput(String text) {
        if (!quiet && !text.isEmpty()) {
            out.accept(text);
            hasUnterminatedLine = !text.endsWith("\n");
        }
    }

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {}

    @Override
    public void onClusterEvent(long time, String line) {
        if (!quiet && style != CliStyle.DOCS) {
            printLine("·· " + DurationFormat.formatMillis(time) + " " + line);
        }
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        if (!quiet && undone) {
            printLine("── " + DurationFormat.format(time) + " " + kind + " undone (" + id + ")");
        }
    }

    @Override
    public void onViolation(ViolationReport report) {
        report.lines().forEach(this::printLine);
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        if (!quiet || !anomaly.allowed()) {
            printLine("ANOMALY " + anomaly.invariant() + " "
                    + anomaly.invariant().title() + ": "
                    + Numbers.formatGrouped(anomaly.count()) + ", first at " + DurationFormat.format(anomaly.firstAt())
                    + (anomaly.allowed() ? ", allowed" : ", not allowed"));
        }
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        printLine("UNMET " + outcome.text() + " at " + DurationFormat.format(time) + ": "
                + outcome.description().stripTrailing());
    }

    @Override
    public void onRunFinished(RunResult result) {
        printLine(String.format(
                Locale.ROOT,
                "%s seed=%d virtual=%s steps=%s faults=%s acked=%s lost=%s unexpected=%s digest=%016x",
                result.verdict(),
                result.seed(),
                DurationFormat.format(result.virtualMicros()),
                Numbers.formatGrouped(result.steps()),
                Numbers.formatGrouped(result.faults()),
                Numbers.formatGrouped(result.acked()),
                Numbers.formatGrouped(result.lost()),
                Numbers.formatGrouped(result.unexpected()),
                result.digest()));
    }

    private void printLine(String text) {
        out.accept((hasUnterminatedLine ? "\n" : "") + text + "\n");
        hasUnterminatedLine = false;
    }
}
