/** TODO: describe the package. */
@NullMarked
package wavetank.core.server.monitor;

import org.jspecify.annotations.NullMarked;
