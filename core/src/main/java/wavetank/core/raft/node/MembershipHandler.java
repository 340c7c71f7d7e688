package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.MINUTE;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.state.Membership;

/**
 * Handles requests to add and remove peers, delegating to the profile's {@link MembershipProtocol}, and discovers new peers
 * from their responses.
 */
final class MembershipHandler {
    /** NATS {@code peerRemoveTimeout}. */
    private static final long PEER_REMOVE_TIMEOUT = 5 * MINUTE;

    /** NATS {@code AdjustClusterSize}: the minimum cluster size. */
    static final int MIN_CLUSTER_SIZE = 2;

    private MembershipHandler() {}

    // ---- proposing

    /** Proposes an addition (NATS {@code ProposeAddPeer}). Adding an existing member is not an error. */
    static MembershipResult proposeAdd(RaftNode node, long now, int peer, RaftEffects out) {
        return node.role == Role.LEADER ? propose(node, now, peer, false, out) : MembershipResult.NOT_LEADER;
    }

    /**
     * Requests an addition. In {@code textbook} this only clears the peer's removal mark; the peer is added once it has
     * caught up (Raft dissertation §4.2.1), because members whose votes do not count yet could block elections.
     */
    static MembershipResult requestAdd(RaftNode node, long now, int peer, RaftEffects out) {
        if (node.role != Role.LEADER || !node.profile.guardsAgainstLogLoss() || node.members.contains(peer)) {
            return proposeAdd(node, now, peer, out);
        }
        node.rare.clearRemoved(Membership.bit(peer));
        return MembershipResult.PROPOSED;
    }

    /** Proposes a removal, or forwards it to the leader (NATS {@code ProposeRemovePeer}). */
    static MembershipResult proposeRemove(RaftNode node, long now, int peer, RaftEffects out) {
        if (node.role == Role.CLOSED) {
            return MembershipResult.NOT_LEADER;
        }
        if (node.role != Role.LEADER) {
            out.forwardRemovePeer(peer);
            return MembershipResult.FORWARDED;
        }
        return propose(node, now, peer, true, out);
    }

    private static MembershipResult propose(RaftNode node, long now, int peer, boolean removal, RaftEffects out) {
        MembershipResult result = node.profile.membershipProtocol.validate(node, peer, removal);
        if (result == MembershipResult.PROPOSED) {
            node.profile.membershipProtocol.propose(node, now, peer, removal, out);
        }
        return result;
    }

    /**
     * Handles a removal forwarded by a follower (NATS {@code handleForwardedRemovePeerProposal}). Errors are not
     * reported.
     */
    static void onRemovePeer(RaftNode node, long now, Message message, RaftEffects out) {
        if (node.announced) {
            proposeRemove(node, now, (int) message.index, out);
        }
    }

    // ---- updating the peer set

    /** Adds or removes the peer. Returns whether the cluster size decreased. */
    static boolean apply(RaftNode node, long now, int peer, boolean removal) {
        if (removal) {
            node.members.remove(peer);
        } else {
            node.members.add(peer);
        }
        return adjustClusterSize(node, now, !removal);
    }

    /**
     * Marks a removed peer so that it is not re-added automatically, or clears the mark on addition (NATS
     * {@code removed}).
     */
    static void recordRemoval(RaftNode node, long now, int peer, boolean removal) {
        if (removal) {
            node.ownRare().markRemoved(Membership.bit(peer), now);
        } else {
            node.rare.clearRemoved(Membership.bit(peer));
        }
    }

    /** Recomputes the cluster size and returns whether it decreased (NATS {@code adjustClusterSizeAndQuorum}). */
    static boolean adjustClusterSize(RaftNode node, long now, boolean grown) {
        int before = node.members.clusterSize;
        int size = node.profile.membershipProtocol.clusterSize(before, node.members.size(), grown);
        node.members.setClusterSize(size);
        if (size > before) {
            node.ownRare().grownAt = now;
        }
        return size < before;
    }

    /** Sends a heartbeat immediately if this node is the leader and the cluster shrank. */
    static void heartbeatIf(boolean shrunk, RaftNode node, long now, RaftEffects out) {
        if (shrunk && node.role == Role.LEADER) {
            LeaderHandler.sendHeartbeat(node, now, out);
        }
    }

    /** Reverts the pending change after its entry was truncated. */
    static void undo(RaftNode node, long now, RaftEffects out) {
        int before = node.members.size();
        int restored = node.members.undoChange();
        if (restored != RaftView.NO_PEER) {
            node.rare.clearRemoved(Membership.bit(restored));
        }
        adjustClusterSize(node, now, node.members.size() > before);
        node.persistPeers(out);
    }

    /** Replaces and persists the whole peer set (NATS {@code processPeerState}). */
    static void adoptPeerState(RaftNode node, long now, long peers, int clusterSize, RaftEffects out) {
        long dropped = node.members.peers & ~peers;
        node.members.replace(peers, clusterSize);
        node.rare.clearRemoved(peers);
        if (dropped != 0) {
            node.ownRare().markRemoved(dropped, now);
        }
        node.persistPeers(out);
    }

    // ---- discovery

    /**
     * Records a response from a peer (NATS {@code trackPeer}). Returns whether the sender is a non-member that the
     * leader should add.
     */
    static boolean trackPeer(RaftNode node, long now, Message message) {
        int peer = message.from;
        if (node.members.contains(peer)) {
            node.members.recordContact(peer, now);
            return false;
        }
        return shouldAdd(node, now, message);
    }

    private static boolean shouldAdd(RaftNode node, long now, Message message) {
        if (node.rare.desiredPeers != 0) {
            return MembershipReconciler.wants(node, message);
        }
        boolean hasTrustedLog = !node.profile.guardsAgainstLogLoss() || (message.success && message.index > 0);
        return hasTrustedLog && !node.rare.wasRemovedWithin(message.from, now, PEER_REMOVE_TIMEOUT);
    }
}
