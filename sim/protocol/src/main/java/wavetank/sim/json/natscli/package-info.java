/**
 * JSON documents that only the {@code nats} CLI reads or writes: report output, backup and object store metadata, and
 * received events.
 */
@NullMarked
package wavetank.sim.json.natscli;

import org.jspecify.annotations.NullMarked;
