/**
 * Configuration files of real servers as a topology. {@link wavetank.sim.scenario.conf.ClusterConfReader} reads them all and joins them; {@code ConfParser} knows the
 * language, {@code ConfSection} what may stand in a block, {@code ConfSchema} what becomes of each key: it is simulated, it has no effect that a simulation could
 * show, or it is named in a warning.
 */
@NullMarked
package wavetank.sim.scenario.conf;

import org.jspecify.annotations.NullMarked;
