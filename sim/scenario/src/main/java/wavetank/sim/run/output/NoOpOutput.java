package wavetank.sim.run.output;

import java.util.List;
import wavetank.sim.harness.invariant.Anomaly;

/** A {@link RunOutput} that ignores all events. Extend it to handle only some of them. */
public class NoOpOutput implements RunOutput {
    @Override
    public void onRunStarted(long seed) {}

    @Override
    public void onEntry(long time, String line) {}

    @Override
    public void onCommandOutput(String text) {}

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {}

    @Override
    public void onClusterEvent(long time, String line) {}

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {}

    @Override
    public void onViolation(ViolationReport report) {}

    @Override
    public void onAnomaly(Anomaly anomaly) {}

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {}

    @Override
    public void onRunFinished(RunResult result) {}
}
