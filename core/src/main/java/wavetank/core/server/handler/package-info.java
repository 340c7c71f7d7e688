/** TODO: describe the package. */
@NullMarked
package wavetank.core.server.handler;

import org.jspecify.annotations.NullMarked;
