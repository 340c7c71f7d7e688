/**
 * The infrastructure that a scenario declares: clusters and servers, server options and versions, accounts, network
 * links and disks. All types are immutable values.
 */
@NullMarked
package wavetank.sim.model.topology;

import org.jspecify.annotations.NullMarked;
