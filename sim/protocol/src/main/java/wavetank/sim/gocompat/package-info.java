/** TODO: describe the package. */
@NullMarked
package wavetank.sim.gocompat;

import org.jspecify.annotations.NullMarked;
