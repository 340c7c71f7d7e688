/**
 * Runs scenarios. {@link wavetank.sim.run.ScenarioRun} is the entry point: one run with one seed. It uses
 * {@link wavetank.sim.run.ClusterSetup} to bring the cluster to t0 and {@link wavetank.sim.run.TimelineExecutor} to execute the
 * timeline.
 */
@NullMarked
package wavetank.sim.run;

import org.jspecify.annotations.NullMarked;
