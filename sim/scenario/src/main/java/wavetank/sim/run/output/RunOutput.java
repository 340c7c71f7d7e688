package wavetank.sim.run.output;

import java.util.List;
import wavetank.sim.explain.Explanation;

/** Where a run tells what happens. Times are µs since t0. */
public interface RunOutput {
    /** The run begins. */
    void onRunStarted(long seed);

    /** An entry of the timeline, or a command of {@code show}, is about to happen: {@code kill leader of ORDERS → n1 (F1)}. */
    void onEntry(long time, String line);

    /** What a command printed, stdout and stderr as they came. */
    void onCommandOutput(String text);

    /** A command that goes on listening printed something after it was over. */
    default void onBackgroundOutput(long time, String line, String text) {
        onCommandOutput(text);
    }

    /** A command is over. */
    void onCommandFinished(long time, String line, int exit, String stdout, String stderr);

    /** A question was answered. */
    default void onExplanation(long time, Explanation explanation) {
        onCommandOutput(explanation.text());
    }

    /** Something happened in a group: {@code ORDERS: n4 leads, term 7}. */
    void onClusterEvent(long time, String line);

    /** A fault was applied, or undone. */
    void onFault(long time, String id, String kind, List<String> servers, boolean undone);

    /** A rule was broken that must not be: the run ends. */
    void onViolation(ViolationReport report);

    /** At the end of a run: a rule was broken as it may be. */
    void onAnomaly(Anomaly anomaly);

    /** An expectation was not met, or could not be looked at. */
    void onExpectationFailed(long time, RunResult.Outcome outcome);

    /** The run is over. */
    void onRunFinished(RunResult result);
}
