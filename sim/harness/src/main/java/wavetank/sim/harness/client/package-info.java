/** Executes the actions of a NATS client: stream and consumer management, publishes, fetches and acknowledgments. */
@NullMarked
package wavetank.sim.harness.client;

import org.jspecify.annotations.NullMarked;
