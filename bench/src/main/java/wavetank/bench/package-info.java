/**
 * What the engine costs, measured by JMH, one class a question. {@link wavetank.bench.Report} asks all of them and prints the answers beside
 * those of peers and beside the targets; {@link wavetank.bench.BenchmarkTarget} is the list.
 *
 * <ul>
 *   <li>{@link wavetank.bench.raft.ElectionBench}, {@link wavetank.bench.raft.LeaderLossBench}, {@link wavetank.bench.raft.StepDownBench}, {@link wavetank.bench.raft.ReplicationBench}, {@link
 *       wavetank.bench.raft.CatchupBench}, {@link wavetank.bench.raft.SnapshotBench}, {@link wavetank.bench.raft.IdleBench}, {@link wavetank.bench.raft.IdleHourBench}, {@link wavetank.bench.raft.LoadBench} drive {@link
 *       wavetank.sim.cluster.RaftSimulation}, that is, the loop, links, disks and RAFT nodes of every simulation.
 *   <li>{@link wavetank.bench.jetstream.PublishBench} drives a whole cluster from a client to its PubAck.
 *   <li>{@link wavetank.bench.jetstream.PlacementBench}, {@link wavetank.bench.jetstream.MetaStateBench}: decisions of the meta group; {@link wavetank.bench.jetstream.ServerRemovalBench}, {@link
 *       wavetank.bench.jetstream.DeliveryBench}: whole clusters again. {@link wavetank.bench.jetstream.SuperclusterLoad} is a command, a thousand streams on nine servers.
 *   <li>{@link wavetank.bench.queue.EventQueueBench}: the queue alone, beside {@link java.util.PriorityQueue}.
 *   <li>{@link wavetank.bench.StartupTimer}: the launcher's processes, by the wall clock.
 *   <li>{@link wavetank.bench.microraft.MicroRaftElectionBench}, {@link wavetank.bench.microraft.MicroRaftLeaderLossBench}, {@link wavetank.bench.microraft.MicroRaftStepDownBench}, {@link
 *       wavetank.bench.microraft.MicroRaftReplicationBench}: the same work by MicroRaft. {@code OpenSearchTaskQueueBench}, in {@code src/peers}, is
 *       part of the build with the profile {@code peers} alone.
 * </ul>
 *
 * <p>Kafka's simulation of its RAFT is no peer here. Its classes are published, but private to one test: only whole scenarios can be called, with
 * Mockito in them, which needs an agent that rewrites classes as they run. What one of them costs is not what an election or an entry costs.
 */
@NullMarked
package wavetank.bench;

import org.jspecify.annotations.NullMarked;
