package wavetank.sim.harness.invariant;

import wavetank.sim.check.Invariant;

/**
 * A waived invariant violation: one that the faults injected during the run can cause on real servers too.
 *
 * @param count number of occurrences
 * @param firstAt time of the first occurrence, in µs since time zero
 * @param allowed whether the scenario's {@code allow} list permits this many occurrences
 */
public record Anomaly(Invariant invariant, long count, long firstAt, boolean allowed) {}
