/**
 * One simulated nats-server. {@link wavetank.core.server.JetStreamServer} is the entry point, and wires together the
 * sub-packages. From the lowest layer up, these are {@code env} (configuration and runtime services), {@code replica}
 * (local streams and consumers), {@code meta} (the meta group), {@code monitor} (monitoring endpoints) and
 * {@code handler} (API requests).
 */
@NullMarked
package wavetank.core.server;

import org.jspecify.annotations.NullMarked;
