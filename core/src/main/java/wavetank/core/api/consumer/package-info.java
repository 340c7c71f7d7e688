/** TODO: describe the package. */
@NullMarked
package wavetank.core.api.consumer;

import org.jspecify.annotations.NullMarked;
