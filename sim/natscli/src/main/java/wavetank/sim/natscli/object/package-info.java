/** The {@code nats object} commands and an object store client. */
@NullMarked
package wavetank.sim.natscli.object;

import org.jspecify.annotations.NullMarked;
