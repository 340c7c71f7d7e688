/**
 * Raft and JetStream as deterministic state machines. They take the current time and an input, and report their outputs
 * through interfaces that the simulator implements.
 */
@NullMarked
package wavetank.core;

import org.jspecify.annotations.NullMarked;
