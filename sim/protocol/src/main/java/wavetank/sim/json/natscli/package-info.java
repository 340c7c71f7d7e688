/** TODO: describe the package. */
@NullMarked
package wavetank.sim.json.natscli;

import org.jspecify.annotations.NullMarked;
