/** TODO: describe the package. */
@NullMarked
package wavetank.sim.json.capture;

import org.jspecify.annotations.NullMarked;
