/**
 * The events and the result of a run, and their text format. Implement {@link wavetank.sim.run.output.RunOutput} to
 * receive them.
 */
@NullMarked
package wavetank.sim.run.output;

import org.jspecify.annotations.NullMarked;
