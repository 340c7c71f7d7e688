/** TODO: describe the package. */
@NullMarked
package wavetank.core.api.monitor;

import org.jspecify.annotations.NullMarked;
