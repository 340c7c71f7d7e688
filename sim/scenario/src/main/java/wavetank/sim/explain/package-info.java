/**
 * The {@code explain} command, which gives reasons that the {@code nats} CLI cannot.
 * {@link wavetank.sim.explain.Explainer} parses a question, and one class per topic builds the
 * {@link wavetank.sim.explain.Explanation}. They read the simulation through
 * {@link wavetank.sim.explain.ExplainContext} and try out changes only in a fork.
 * {@link wavetank.sim.explain.ElectionRecorder} records the election history.
 */
@NullMarked
package wavetank.sim.explain;

import org.jspecify.annotations.NullMarked;
