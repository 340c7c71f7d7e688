/**
 * The state that all parts of a run share: the cluster, the run clock, and read-only queries that resolve leaders,
 * replicas and server selectors.
 */
@NullMarked
package wavetank.sim.harness.context;

import org.jspecify.annotations.NullMarked;
