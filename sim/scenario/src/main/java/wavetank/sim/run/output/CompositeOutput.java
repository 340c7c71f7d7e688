package wavetank.sim.run.output;

import java.util.List;
import java.util.function.Consumer;
import wavetank.sim.explain.Explanation;
import wavetank.sim.harness.invariant.Anomaly;

/** A {@link RunOutput} that forwards each event to several outputs, in order. */
public final class CompositeOutput implements RunOutput {
    private final List<RunOutput> outputs;

    public CompositeOutput(List<RunOutput> outputs) {
        this.outputs = List.copyOf(outputs);
    }

    private void broadcast(Consumer<RunOutput> event) {
        outputs.forEach(event);
    }

    @Override
    public void onRunStarted(long seed) {
        broadcast(output -> output.onRunStarted(seed));
    }

    @Override
    public void onEntry(long time, String line) {
        broadcast(output -> output.onEntry(time, line));
    }

    @Override
    public void onCommandOutput(String text) {
        broadcast(output -> output.onCommandOutput(text));
    }

    @Override
    public void onBackgroundOutput(long time, String line, String text) {
        broadcast(output -> output.onBackgroundOutput(time, line, text));
    }

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {
        broadcast(output -> output.onCommandFinished(time, line, exit, stdout, stderr));
    }

    @Override
    public void onExplanation(long time, Explanation explanation) {
        broadcast(output -> output.onExplanation(time, explanation));
    }

    @Override
    public void onClusterEvent(long time, String line) {
        broadcast(output -> output.onClusterEvent(time, line));
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        broadcast(output -> output.onFault(time, id, kind, servers, undone));
    }

    @Override
    public void onViolation(ViolationReport report) {
        broadcast(output -> output.onViolation(report));
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        broadcast(output -> output.onAnomaly(anomaly));
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        broadcast(output -> output.onExpectationFailed(time, outcome));
    }

    @Override
    public void onRunFinished(RunResult result) {
        broadcast(output -> output.onRunFinished(result));
    }
}
