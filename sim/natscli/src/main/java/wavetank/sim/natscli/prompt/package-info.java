/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.prompt;

import org.jspecify.annotations.NullMarked;
