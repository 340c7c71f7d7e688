/** The cron evaluator that simulated servers use for message schedules. */
@NullMarked
package wavetank.sim.cluster.cron;

import org.jspecify.annotations.NullMarked;
