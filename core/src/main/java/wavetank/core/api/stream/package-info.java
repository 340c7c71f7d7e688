/** API models of streams: configuration, policies, state and info. */
@NullMarked
package wavetank.core.api.stream;

import org.jspecify.annotations.NullMarked;
