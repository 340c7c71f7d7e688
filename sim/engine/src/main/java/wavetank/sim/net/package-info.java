/**
 * The network model: delay distributions ({@link wavetank.sim.net.Latency}) and the links between servers
 * ({@link wavetank.sim.net.LinkMatrix}). This package does not depend on message contents.
 */
@NullMarked
package wavetank.sim.net;

import org.jspecify.annotations.NullMarked;
