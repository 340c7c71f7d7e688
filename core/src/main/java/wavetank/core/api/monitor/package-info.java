/** API models of the monitoring endpoints, such as VARZ, JSZ and RAFTZ, and of their request options. */
@NullMarked
package wavetank.core.api.monitor;

import org.jspecify.annotations.NullMarked;
