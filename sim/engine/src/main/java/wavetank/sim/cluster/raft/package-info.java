/** TODO: describe the package. */
@NullMarked
package wavetank.sim.cluster.raft;

import org.jspecify.annotations.NullMarked;
