/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.fault;

import org.jspecify.annotations.NullMarked;
