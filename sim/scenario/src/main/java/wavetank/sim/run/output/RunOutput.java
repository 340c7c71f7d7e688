package wavetank.sim.run.output;

import wavetank.sim.explain.Explanation;
import wavetank.sim.harness.context.RunListener;
import wavetank.sim.harness.invariant.Anomaly;

/** A listener for the events of a run. All times are virtual µs since the start of the timeline. */
public interface RunOutput extends RunListener {
    /** Called before the cluster is set up. */
    void onRunStarted(long seed);

    /** Called with each piece of a command's stdout and stderr, in the order written. */
    void onCommandOutput(String text);

    /**
     * Called with the output of a command that continues to receive messages in the background after it has returned.
     */
    default void onBackgroundOutput(long time, String line, String text) {
        onCommandOutput(text);
    }

    /** Called when a command returns. */
    void onCommandFinished(long time, String line, int exit, String stdout, String stderr);

    /** Called with the result of an {@code explain} entry. */
    default void onExplanation(long time, Explanation explanation) {
        onCommandOutput(explanation.text());
    }

    /** Called when an invariant violation ends the run. */
    void onViolation(ViolationReport report);

    /**
     * Called at the end of the run, once for each invariant whose violations were waived, that is, counted as anomalies
     * instead of ending the run.
     */
    void onAnomaly(Anomaly anomaly);

    /** Called when an expectation fails or cannot be evaluated. */
    void onExpectationFailed(long time, RunResult.Outcome outcome);

    /** Called last, with the result of the run. */
    void onRunFinished(RunResult result);
}
