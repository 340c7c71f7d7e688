/**
 * Comparison of simulated timings with those of a real cluster. A {@link wavetank.sim.conformance.TimingMeasurement}
 * defines one timing, such as the time to elect a new stream leader after a kill. It is repeated with many seeds, each
 * on a fresh {@link wavetank.sim.conformance.TimingFixture}. {@link wavetank.sim.conformance.RealSamples} holds the
 * timings of nats-server v2.14.5, and {@link wavetank.sim.conformance.TimingComparison} checks the tolerances.
 */
@NullMarked
package wavetank.sim.conformance;

import org.jspecify.annotations.NullMarked;
