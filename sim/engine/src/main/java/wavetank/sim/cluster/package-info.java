/**
 * The simulated cluster. {@link wavetank.sim.cluster.SimCluster} is the entry point: it runs the servers of
 * {@code wavetank.core.server} on simulated machines ({@link wavetank.sim.cluster.SimServer}), connects clients and
 * injects faults. {@link wavetank.sim.cluster.RaftSimulation} runs Raft groups on the same engine without JetStream.
 *
 * <p>The sub-packages, lowest first, are {@code host}, {@code raft}, {@code transport} and {@code client}. None of them
 * depends on this package.
 */
@NullMarked
package wavetank.sim.cluster;

import org.jspecify.annotations.NullMarked;
