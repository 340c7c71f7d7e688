/** Value types and helpers shared by all API models: errors, headers, payloads, timestamps and cluster info. */
@NullMarked
package wavetank.core.api.common;

import org.jspecify.annotations.NullMarked;
