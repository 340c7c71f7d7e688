/**
 * Conversion between API records and JSON. No other package knows the field names and field order that NATS uses. The
 * entry points are:
 * <ul>
 *   <li>{@link wavetank.sim.json.RequestReader} and {@link wavetank.sim.json.ResponseWriter} for the server side;
 *   <li>{@link wavetank.sim.json.RequestWriter} and {@link wavetank.sim.json.ResponseReader} for the client side;
 *   <li>{@link wavetank.sim.json.NatsCliJson} for the {@code -j} output of the {@code nats} CLI.
 * </ul>
 *
 * <p>They map most records with Jackson databind, through {@link wavetank.sim.json.ApiJson}. ADR 9 lists the
 * hand-written exceptions. The emulation of Go's {@code encoding/json} is in {@code wavetank.sim.gocompat}.
 */
@NullMarked
package wavetank.sim.json;

import org.jspecify.annotations.NullMarked;
