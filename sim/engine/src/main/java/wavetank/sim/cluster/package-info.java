/**
 * The simulated cluster: {@link wavetank.sim.cluster.SimCluster} joins the servers of {@code wavetank.core.server} to the loop, the links and their disks. {@link
 * wavetank.sim.cluster.raft.SimGroup} is a RAFT group with its members and a {@link wavetank.sim.cluster.raft.PeerChannel} from each to each,
 * {@link wavetank.sim.cluster.raft.RaftEffectHandler} makes its effects happen, {@link wavetank.sim.cluster.raft.QuiescenceManager} skips the heartbeats of those at rest, {@link wavetank.sim.cluster.SimServer} is a machine,
 * {@link wavetank.sim.cluster.client.SimClient} somebody connected to one.
 */
@NullMarked
package wavetank.sim.cluster;

import org.jspecify.annotations.NullMarked;
