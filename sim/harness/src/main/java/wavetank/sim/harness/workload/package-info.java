/** Simulated clients that publish, consume, get, delete and purge messages during a run. */
@NullMarked
package wavetank.sim.harness.workload;

import org.jspecify.annotations.NullMarked;
