/**
 * The simulated cluster behind the NATS protocol on loopback. {@link wavetank.sim.serve.ServedCluster} is the entry: it starts the simulator's thread, which owns everything and moves
 * virtual time with the wall clock ({@link wavetank.sim.serve.TimeScale}), and the sockets ({@link wavetank.sim.serve.SocketServer}). All that comes from outside is an {@link wavetank.sim.serve.ExternalInput}; {@link
 * wavetank.sim.serve.SimulationDriver} takes inputs at virtual times and knows neither threads nor sockets, so that a recording plays again without them.
 */
@NullMarked
package wavetank.sim.serve;

import org.jspecify.annotations.NullMarked;
