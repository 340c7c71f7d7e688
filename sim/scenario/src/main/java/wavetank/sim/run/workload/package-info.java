/** Simulated clients that publish, consume, get, delete and purge messages during a run. */
@NullMarked
package wavetank.sim.run.workload;

import org.jspecify.annotations.NullMarked;
