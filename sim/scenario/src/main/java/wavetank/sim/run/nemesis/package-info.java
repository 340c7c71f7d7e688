/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.nemesis;

import org.jspecify.annotations.NullMarked;
