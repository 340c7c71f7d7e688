/**
 * Serves a simulated cluster over the NATS protocol on loopback.
 *
 * <p>{@link wavetank.sim.serve.ServedCluster} is the entry point. It starts the sockets
 * ({@link wavetank.sim.serve.SocketServer}) and the simulator thread, which owns all simulation state and advances
 * virtual time with the wall clock ({@link wavetank.sim.serve.TimeScale}). Everything from outside is an
 * {@link wavetank.sim.serve.ExternalInput}. {@link wavetank.sim.serve.SimulationDriver} applies inputs at virtual times
 * and uses neither threads nor sockets, so a recording replays without them.
 */
@NullMarked
package wavetank.sim.serve;

import org.jspecify.annotations.NullMarked;
