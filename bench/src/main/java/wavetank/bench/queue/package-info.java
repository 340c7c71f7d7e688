/** TODO: describe the package. */
@NullMarked
package wavetank.bench.queue;

import org.jspecify.annotations.NullMarked;
