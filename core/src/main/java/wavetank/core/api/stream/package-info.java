/** TODO: describe the package. */
@NullMarked
package wavetank.core.api.stream;

import org.jspecify.annotations.NullMarked;
