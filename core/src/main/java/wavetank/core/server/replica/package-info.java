/** TODO: describe the package. */
@NullMarked
package wavetank.core.server.replica;

import org.jspecify.annotations.NullMarked;
