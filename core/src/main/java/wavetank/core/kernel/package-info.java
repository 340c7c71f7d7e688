/**
 * Deterministic primitives for time, randomness and ids. Time is passed as a {@code long} of virtual microseconds,
 * random numbers come from the stateless {@link wavetank.core.kernel.RandomSource}, and scheduled work is an
 * {@link wavetank.core.kernel.Event}. This package depends on no other wavetank package.
 */
@NullMarked
package wavetank.core.kernel;

import org.jspecify.annotations.NullMarked;
