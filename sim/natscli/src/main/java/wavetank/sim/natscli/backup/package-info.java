/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.backup;

import org.jspecify.annotations.NullMarked;
