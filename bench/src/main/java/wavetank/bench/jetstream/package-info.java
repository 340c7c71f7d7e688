/** Benchmarks and load tests of the JetStream layer, from single components to whole clusters. */
@NullMarked
package wavetank.bench.jetstream;

import org.jspecify.annotations.NullMarked;
