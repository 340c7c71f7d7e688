/** Benchmarks of the simulator's event queue. */
@NullMarked
package wavetank.bench.queue;

import org.jspecify.annotations.NullMarked;
