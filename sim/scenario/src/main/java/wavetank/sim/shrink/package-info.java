/** Reduces a failing scenario to a smaller one that fails in the same way. */
@NullMarked
package wavetank.sim.shrink;

import org.jspecify.annotations.NullMarked;
