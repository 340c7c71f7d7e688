/**
 * The wire format of the NATS client protocol, independent of sockets and servers.
 * {@link wavetank.sim.wire.ClientOperationParser} parses client input, {@link wavetank.sim.wire.OutboundBuffer}
 * serializes server output, and {@link wavetank.sim.wire.HeaderBlock} reads and writes message headers.
 */
@NullMarked
package wavetank.sim.wire;

import org.jspecify.annotations.NullMarked;
