package wavetank.sim.run.output;

import java.util.List;
import wavetank.sim.explain.Explanation;

/** A listener for the events of a run. All times are virtual µs since the start of the timeline. */
public interface RunOutput {
    /** Called before the cluster is set up. */
    void onRunStarted(long seed);

    /**
     * Called before a timeline entry or {@code show} command executes, with a line such as
     * {@code kill leader of ORDERS → n1 (F1)}, where {@code F1} is the ID of the injected fault.
     */
    void onEntry(long time, String line);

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

    /** Called for a notable cluster event, such as an election or a peer change. */
    void onClusterEvent(long time, String line);

    /** Called when a fault is injected or undone. */
    void onFault(long time, String id, String kind, List<String> servers, boolean undone);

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
