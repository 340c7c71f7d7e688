/** Text traces of a run. {@link wavetank.sim.trace.TraceWriter} writes one line per event. */
@NullMarked
package wavetank.sim.trace;

import org.jspecify.annotations.NullMarked;
