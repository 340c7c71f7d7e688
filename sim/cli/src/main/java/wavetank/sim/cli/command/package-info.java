/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cli.command;

import org.jspecify.annotations.NullMarked;
