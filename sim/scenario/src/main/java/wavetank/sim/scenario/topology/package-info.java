/** TODO: describe the package. */
@NullMarked
package wavetank.sim.scenario.topology;

import org.jspecify.annotations.NullMarked;
