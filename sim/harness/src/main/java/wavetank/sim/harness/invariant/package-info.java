/** Connects the invariant checkers to a run, decides whether a finding fails it, and checks liveness at the end. */
@NullMarked
package wavetank.sim.harness.invariant;

import org.jspecify.annotations.NullMarked;
