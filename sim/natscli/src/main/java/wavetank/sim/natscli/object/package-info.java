/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.object;

import org.jspecify.annotations.NullMarked;
