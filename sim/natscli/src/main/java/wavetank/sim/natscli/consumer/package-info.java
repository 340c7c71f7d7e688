/** TODO: describe the package. */
@NullMarked
package wavetank.sim.natscli.consumer;

import org.jspecify.annotations.NullMarked;
