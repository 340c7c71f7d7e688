/**
 * Checkers of the Raft invariants, and the waivers of each group. The entry point is
 * {@link wavetank.sim.check.raft.RaftChecker}.
 */
@NullMarked
package wavetank.sim.check.raft;

import org.jspecify.annotations.NullMarked;
