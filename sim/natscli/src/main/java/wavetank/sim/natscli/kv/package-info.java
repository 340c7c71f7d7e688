/** The {@code nats kv} commands and a key-value bucket client. */
@NullMarked
package wavetank.sim.natscli.kv;

import org.jspecify.annotations.NullMarked;
