/** TODO: describe the package. */
@NullMarked
package wavetank.core.api.common;

import org.jspecify.annotations.NullMarked;
