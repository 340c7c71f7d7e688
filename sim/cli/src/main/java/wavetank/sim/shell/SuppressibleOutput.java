package wavetank.sim.shell;

import java.util.List;
import wavetank.sim.explain.Explanation;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;

/** An output that forwards events unless it is muted, as it is while the history is replayed. */
final class SuppressibleOutput implements RunOutput {
    private final RunOutput delegate;
    private boolean muted;
    private String suppressedEcho = "";

    SuppressibleOutput(RunOutput delegate) {
        this.delegate = delegate;
    }

    void setMuted(boolean value) {
        muted = value;
    }

    private void forward(Runnable call) {
        if (!muted) {
            call.run();
        }
    }

    @Override
    public void onRunStarted(long seed) {
        forward(() -> delegate.onRunStarted(seed));
    }

    /** Suppresses the echo of a line that the user just typed. */
    void suppressEcho(String line) {
        suppressedEcho = line;
    }

    @Override
    public void onEntry(long time, String line) {
        if (!line.equals(suppressedEcho)) {
            forward(() -> delegate.onEntry(time, line));
        }
    }

    @Override
    public void onCommandOutput(String text) {
        forward(() -> delegate.onCommandOutput(text));
    }

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {
        forward(() -> delegate.onCommandFinished(time, line, exit, stdout, stderr));
    }

    @Override
    public void onExplanation(long time, Explanation explanation) {
        forward(() -> delegate.onExplanation(time, explanation));
    }

    @Override
    public void onClusterEvent(long time, String line) {
        forward(() -> delegate.onClusterEvent(time, line));
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        forward(() -> delegate.onFault(time, id, kind, servers, undone));
    }

    @Override
    public void onViolation(ViolationReport report) {
        forward(() -> delegate.onViolation(report));
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        forward(() -> delegate.onAnomaly(anomaly));
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        forward(() -> delegate.onExpectationFailed(time, outcome));
    }

    @Override
    public void onRunFinished(RunResult result) {
        forward(() -> delegate.onRunFinished(result));
    }
}
