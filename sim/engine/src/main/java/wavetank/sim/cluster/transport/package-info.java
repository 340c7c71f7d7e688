/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cluster.transport;

import org.jspecify.annotations.NullMarked;
