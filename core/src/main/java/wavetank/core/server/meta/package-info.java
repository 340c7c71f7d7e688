/** TODO: describe the package. */
@NullMarked
package wavetank.core.server.meta;

import org.jspecify.annotations.NullMarked;
