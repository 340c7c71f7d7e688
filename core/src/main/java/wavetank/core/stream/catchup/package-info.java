/** TODO: describe the package. */
@NullMarked
package wavetank.core.stream.catchup;

import org.jspecify.annotations.NullMarked;
