/**
 * The invariants, their waivers and the checker configuration. {@code sim.check.raft} checks the Raft invariants
 * incrementally after every event. {@code sim.check.jetstream} compares client responses, applied entries and
 * assignments during the run and again in the final state. Checkers use read-only views and never change the
 * simulation.
 */
@NullMarked
package wavetank.sim.check;

import org.jspecify.annotations.NullMarked;
