/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.output;

import org.jspecify.annotations.NullMarked;
