/** The message store of a stream replica, with its limits and its behavior under crashes and corruption. */
@NullMarked
package wavetank.core.stream.store;

import org.jspecify.annotations.NullMarked;
