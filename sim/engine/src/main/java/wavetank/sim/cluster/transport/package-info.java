/**
 * Carries non-Raft messages between servers, over the same links and subject to the same faults as Raft messages.
 */
@NullMarked
package wavetank.sim.cluster.transport;

import org.jspecify.annotations.NullMarked;
