/** TODO: describe the package. */
@NullMarked
package wavetank.core.stream.store;

import org.jspecify.annotations.NullMarked;
