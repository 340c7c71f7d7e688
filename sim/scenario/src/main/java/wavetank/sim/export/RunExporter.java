package wavetank.sim.export;

import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunOutput;

/** Who watches a run to tell of it when it is over: the run's output and its cluster. */
public interface RunExporter extends RunOutput {
    /** Follows that run, which has not begun. */
    void attach(ScenarioRun run);
}
