/** TODO: describe the package. */
@NullMarked
package wavetank.bench.jetstream;

import org.jspecify.annotations.NullMarked;
