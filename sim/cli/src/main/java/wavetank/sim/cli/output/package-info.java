/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cli.output;

import org.jspecify.annotations.NullMarked;
