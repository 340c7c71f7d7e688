/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cluster.host;

import org.jspecify.annotations.NullMarked;
