/** The {@code nats stream} commands: their definitions, actions and renderers. */
@NullMarked
package wavetank.sim.natscli.stream;

import org.jspecify.annotations.NullMarked;
