/** TODO: describe the package. */
@NullMarked
package wavetank.sim.check.jetstream;

import org.jspecify.annotations.NullMarked;
