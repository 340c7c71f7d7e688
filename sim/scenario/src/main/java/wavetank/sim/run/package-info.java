/**
 * A scenario made to happen: {@link wavetank.sim.run.ScenarioRun} is one run with one seed. {@link wavetank.sim.run.context.RunContext} is what stands on the stage: the
 * cluster and the clock of the run; {@link wavetank.sim.run.ClusterSetup} puts it there, {@link wavetank.sim.run.TimelineExecutor} moves it, {@link wavetank.sim.run.context.ClusterInspector} looks at it.
 */
@NullMarked
package wavetank.sim.run;

import org.jspecify.annotations.NullMarked;
