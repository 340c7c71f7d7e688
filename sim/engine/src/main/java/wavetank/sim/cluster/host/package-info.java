/**
 * The lowest layer of the simulated cluster: a machine's process state and backlog
 * ({@link wavetank.sim.cluster.host.Host}), crash injection, and fixed service times.
 */
@NullMarked
package wavetank.sim.cluster.host;

import org.jspecify.annotations.NullMarked;
