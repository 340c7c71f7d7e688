/**
 * The interfaces and value types of the Raft layer, which reproduces the NRG layer of nats-server.
 *
 * <p>A server starts members through a {@link wavetank.core.raft.RaftHost}. Each member drives a
 * {@link wavetank.core.raft.StateMachine}, which controls it through {@link wavetank.core.raft.RaftMember} and observes
 * it through {@link wavetank.core.raft.RaftView}. {@link wavetank.core.raft.RaftProfile} selects the server version,
 * including its known defects. The algorithm is in {@code wavetank.core.raft.node}; see {@code docs/design/raft.md}.
 *
 * <p>A <em>peer</em> is a server index from 0 to 63. A peer set is a {@code long} with one bit per peer.
 */
@NullMarked
package wavetank.core.raft;

import org.jspecify.annotations.NullMarked;
