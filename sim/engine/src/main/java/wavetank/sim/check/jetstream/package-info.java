/**
 * Checkers of the stream, consumer and assignment invariants. The entry point is
 * {@link wavetank.sim.check.jetstream.JetStreamChecker}.
 */
@NullMarked
package wavetank.sim.check.jetstream;

import org.jspecify.annotations.NullMarked;
