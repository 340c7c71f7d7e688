/**
 * Runs Raft groups on simulated hosts. {@link wavetank.sim.cluster.raft.MultiRaftRuntime} steps the nodes,
 * {@code RaftEffectHandler} sends their messages and accounts for disk latency, and
 * {@link wavetank.sim.cluster.raft.QuiescenceManager} skips the heartbeats of idle groups.
 *
 * <p>This is the simulator's hot path: it does not allocate in steady state.
 */
@NullMarked
package wavetank.sim.cluster.raft;

import org.jspecify.annotations.NullMarked;
