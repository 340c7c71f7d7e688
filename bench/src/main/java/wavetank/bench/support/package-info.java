/** JMH defaults and simulation helpers that the benchmarks share. */
@NullMarked
package wavetank.bench.support;

import org.jspecify.annotations.NullMarked;
