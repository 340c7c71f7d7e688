/** TODO: describe the package. */
@NullMarked
package wavetank.bench.support;

import org.jspecify.annotations.NullMarked;
