/**
 * What must never happen, looked for after every event. {@link wavetank.sim.check.raft.RaftChecker} holds the rules of RAFT against each member of a group that has
 * moved; its cost goes with what has changed. {@link wavetank.sim.check.jetstream.JetStreamChecker} holds what clients see, what replicas apply and what is assigned against
 * each other, as it happens and once more at rest. Checkers look through read-only views and change nothing.
 */
@NullMarked
package wavetank.sim.check;

import org.jspecify.annotations.NullMarked;
