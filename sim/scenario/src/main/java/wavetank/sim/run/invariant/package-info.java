/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.invariant;

import org.jspecify.annotations.NullMarked;
