/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.workload;

import org.jspecify.annotations.NullMarked;
