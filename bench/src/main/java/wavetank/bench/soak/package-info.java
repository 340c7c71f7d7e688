/** TODO: describe the package. */
@NullMarked
package wavetank.bench.soak;

import org.jspecify.annotations.NullMarked;
