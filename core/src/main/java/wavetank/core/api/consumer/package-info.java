/** API models of consumers: configuration, policies, info and delivered messages. */
@NullMarked
package wavetank.core.api.consumer;

import org.jspecify.annotations.NullMarked;
