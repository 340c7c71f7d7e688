/**
 * Command-line reports that run the JMH benchmarks of the subpackages. {@link wavetank.bench.Report} compares them with
 * their baselines and targets, and {@link wavetank.bench.ScalingReport} shows how their costs scale. See
 * {@code docs/design/performance.md}.
 */
@NullMarked
package wavetank.bench;

import org.jspecify.annotations.NullMarked;
