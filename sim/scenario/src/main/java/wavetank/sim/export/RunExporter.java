package wavetank.sim.export;

import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunOutput;

/** Observes a run and its cluster, and produces the contents of an export file when the run ends. */
public interface RunExporter extends RunOutput {
    /** Attaches this exporter to a run that has not started yet. */
    void attach(ScenarioRun run);
}
