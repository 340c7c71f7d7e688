/**
 * Immutable models of the JetStream and system APIs. The entry points are {@link wavetank.core.api.ApiRequest} and
 * {@link wavetank.core.api.ApiResponse}.
 *
 * <p>As in Go, an absent field is represented by its zero value: an empty string, list or map, 0 or {@code false}. A
 * component is null only where documented. JSON encoding lives in {@code wavetank.sim.json}.
 */
@NullMarked
package wavetank.core.api;

import org.jspecify.annotations.NullMarked;
