/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.stream;

import org.jspecify.annotations.NullMarked;
