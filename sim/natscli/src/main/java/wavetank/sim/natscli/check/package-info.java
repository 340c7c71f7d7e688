/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.check;

import org.jspecify.annotations.NullMarked;
