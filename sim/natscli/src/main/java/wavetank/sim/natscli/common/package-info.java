/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.common;

import org.jspecify.annotations.NullMarked;
