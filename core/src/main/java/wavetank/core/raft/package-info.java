/**
 * RAFT as nats-server v2.14.5 does it (its NRG layer): one {@link wavetank.core.raft.node.RaftNode} per peer and group, a plain object with one
 * short method per rule. It takes (now, message) and puts consequences into a {@link wavetank.core.raft.RaftEffects}; it knows
 * neither network nor disk nor what its entries mean.
 *
 * <p>A <em>peer</em> is the index of its server, 0 to 63; a set of peers is a {@code long}, one bit a peer.
 *
 * <p>The map. State: {@code RaftNode} with {@code Membership} (peer set, quorum, what is known of each peer, the change in flight),
 * {@code AckTracker}, {@code ProposalQueue}, {@code CatchupState}, {@code CatchupHandler}; on disk {@code RaftStorage} with {@code RaftLog}. Rules,
 * static methods over a node, a chapter a class: {@code NodeRecovery} (start), {@code ElectionHandler}, {@code LeaderHandler} (proposals, heartbeats,
 * acknowledgements, step-down), {@code AppendEntryHandler} and {@code LogConflictResolver} (append entries), {@code LogTruncator} (cutting the log),
 * {@code CommitHandler} (to applied), {@code MembershipHandler} (peer set), {@code SnapshotHandler}, {@code RaftHealth} (what is reported), {@code Quiescence} (when heartbeats
 * may be skipped; a {@code HostedNode} then keeps a {@code QuiescedNode} of a {@code QuiescedGroup} in place of the node). What
 * differs between versions of the server is in {@code RaftProfile}, with {@code MembershipProtocol} for changes of the peer set and {@code LogLossRecovery}
 * for members that have lost their log. The module's README maps each section of the RAFT specification to
 * its classes and tests.
 *
 * <p>Where the real server is not safe, neither is this: see {@code SpeculativeMembershipProtocol}.
 */
@NullMarked
package wavetank.core.raft;

import org.jspecify.annotations.NullMarked;
