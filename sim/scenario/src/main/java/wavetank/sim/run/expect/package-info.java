/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.expect;

import org.jspecify.annotations.NullMarked;
