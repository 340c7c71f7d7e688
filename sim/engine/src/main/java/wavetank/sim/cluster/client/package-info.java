/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cluster.client;

import org.jspecify.annotations.NullMarked;
