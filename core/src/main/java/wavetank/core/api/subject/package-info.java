/** TODO: describe the package. */
@NullMarked
package wavetank.core.api.subject;

import org.jspecify.annotations.NullMarked;
