/** Makes a scenario that fails smaller, as long as it fails in the same way. */
@NullMarked
package wavetank.sim.shrink;

import org.jspecify.annotations.NullMarked;
