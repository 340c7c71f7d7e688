/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cli.support;

import org.jspecify.annotations.NullMarked;
