/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.context;

import org.jspecify.annotations.NullMarked;
