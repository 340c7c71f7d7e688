/**
 * Emulation of the parts of Go's standard library that shape NATS output and error messages: {@code encoding/json},
 * {@code strconv} and {@code time}.
 *
 * <p>{@code GoJsonWriter} and {@code JsonObject} write and read JSON field by field, {@code GoJsonMapper} binds records
 * with Jackson databind, and {@code GoDecoder} validates request bodies with Go's error messages.
 */
@NullMarked
package wavetank.sim.gocompat;

import org.jspecify.annotations.NullMarked;
