package wavetank.sim.run;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;

/** A {@link RunOutput} that records a run's events for assertions. */
public final class RecordingOutput implements RunOutput {
    /** A command with its interleaved stdout and stderr. */
    public record ExecutedCommand(long time, String line, int exit, String text) {}

    /** The injection or undoing of a fault. */
    public record Fault(String id, String kind, List<String> servers, boolean undone) {}

    private final List<Fault> faults = new ArrayList<>();
    private final List<ExecutedCommand> commands = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<String> clusterEvents = new ArrayList<>();
    private final StringBuilder currentCommandOutput = new StringBuilder();
    private final StringBuilder backgroundOutput = new StringBuilder();

    public List<ExecutedCommand> commands() {
        return commands;
    }

    /** Returns the failed expectations and the lines of any violation report. */
    public List<String> failures() {
        return failures;
    }

    public List<Fault> faults() {
        return faults;
    }

    public List<Anomaly> anomalies() {
        return anomalies;
    }

    /** Returns the output of the {@code n}-th execution of a command, counting from 1. */
    public String output(int n, String line) {
        List<ExecutedCommand> matching =
                commands.stream().filter(c -> c.line().equals(line)).toList();
        if (matching.size() < n) {
            throw new AssertionError("no execution " + n + " of <" + line + "> among " + commands);
        }
        return matching.get(n - 1).text();
    }

    @Override
    public void onRunStarted(long seed) {}

    @Override
    public void onEntry(long time, String line) {
        currentCommandOutput.setLength(0);
    }

    @Override
    public void onCommandOutput(String text) {
        currentCommandOutput.append(text);
    }

    @Override
    public void onBackgroundOutput(long time, String line, String text) {
        backgroundOutput.append(text);
    }

    /** Returns the logged elections and peer changes. */
    List<String> clusterEvents() {
        return clusterEvents;
    }

    /** Returns the output of background commands. */
    String backgroundOutput() {
        return backgroundOutput.toString();
    }

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {
        commands.add(new ExecutedCommand(time, line, exit, currentCommandOutput.toString()));
        currentCommandOutput.setLength(0);
    }

    @Override
    public void onClusterEvent(long time, String line) {
        clusterEvents.add(line);
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        faults.add(new Fault(id, kind, servers, undone));
    }

    @Override
    public void onViolation(ViolationReport report) {
        failures.addAll(report.lines());
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        anomalies.add(anomaly);
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        failures.add(outcome.text() + ": " + outcome.description());
    }

    @Override
    public void onRunFinished(RunResult result) {}
}
