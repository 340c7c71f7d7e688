/** The simulator around {@code wavetank.core}: virtual time, randomness, I/O and user interfaces. */
@NullMarked
package wavetank.sim;

import org.jspecify.annotations.NullMarked;
