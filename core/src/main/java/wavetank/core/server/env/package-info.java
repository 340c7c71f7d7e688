/** TODO: describe the package. */
@NullMarked
package wavetank.core.server.env;

import org.jspecify.annotations.NullMarked;
