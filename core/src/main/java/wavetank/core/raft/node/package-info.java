/**
 * The Raft algorithm as nats-server implements it, including its known defects.
 *
 * <p>{@link wavetank.core.raft.node.RaftNode} dispatches each input to a stateless handler, which updates the node's
 * {@link wavetank.core.raft.node.RaftState} and reports effects. {@link wavetank.core.raft.node.HostedNode} replaces an
 * idle node with a compact form. See {@code docs/design/raft.md}.
 */
@NullMarked
package wavetank.core.raft.node;

import org.jspecify.annotations.NullMarked;
