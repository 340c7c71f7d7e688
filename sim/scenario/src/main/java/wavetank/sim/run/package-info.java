/**
 * Runs scenarios. {@link wavetank.sim.run.ScenarioRun} is the entry point: it sets up the cluster, executes the
 * timeline and computes the result for one seed. The sub-packages provide the faults, workloads, commands, checks and
 * output that it combines.
 */
@NullMarked
package wavetank.sim.run;

import org.jspecify.annotations.NullMarked;
