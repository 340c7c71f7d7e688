/** The {@code nats consumer} commands: their definitions, actions and renderers. */
@NullMarked
package wavetank.sim.natscli.consumer;

import org.jspecify.annotations.NullMarked;
