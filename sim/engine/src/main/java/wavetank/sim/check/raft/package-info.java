/** TODO: describe the package. */
@NullMarked
package wavetank.sim.check.raft;

import org.jspecify.annotations.NullMarked;
