/**
 * Builds a topology from nats-server configuration files. {@link wavetank.sim.scenario.conf.ClusterConfReader} is the
 * entry point. {@code ConfParser} parses the language, {@code ConfSection} validates a block, and {@code ConfSchema}
 * lists each key as simulated, ignored, or reported with a warning.
 */
@NullMarked
package wavetank.sim.scenario.conf;

import org.jspecify.annotations.NullMarked;
