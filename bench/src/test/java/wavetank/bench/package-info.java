/** Tests of the benchmarks and their reports. */
@NullMarked
package wavetank.bench;

import org.jspecify.annotations.NullMarked;
