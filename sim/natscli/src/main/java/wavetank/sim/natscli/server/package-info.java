/**
 * The {@code nats server} commands for monitoring and for administering the meta group: their definitions, actions and
 * renderers.
 */
@NullMarked
package wavetank.sim.natscli.server;

import org.jspecify.annotations.NullMarked;
