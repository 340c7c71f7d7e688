/** The {@code nats server check} commands and their Nagios, Prometheus, JSON and text output. */
@NullMarked
package wavetank.sim.natscli.check;

import org.jspecify.annotations.NullMarked;
