/** TODO: describe the package. */
@NullMarked
package wavetank.sim.run.command;

import org.jspecify.annotations.NullMarked;
