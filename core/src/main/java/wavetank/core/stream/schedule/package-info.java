/** TODO: describe the package. */
@NullMarked
package wavetank.core.stream.schedule;

import org.jspecify.annotations.NullMarked;
