/**
 * The components of a node's volatile state, such as its election timer, vote tally, leader state and view of the
 * membership. Each class owns its fields and produces no effects. They are public only for
 * {@code wavetank.core.raft.node}.
 */
@NullMarked
package wavetank.core.raft.state;

import org.jspecify.annotations.NullMarked;
