package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.MINUTE;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.state.Membership;

/**
 * Changes of the peer set: by add and remove, as the profile's {@link MembershipProtocol} have it; whole sets by peer state entries and by decree of
 * the layer above, with no such care.
 */
final class MembershipHandler {
    /** NATS {@code peerRemoveTimeout}. */
    private static final long PEER_REMOVE_TIMEOUT = 5 * MINUTE;

    /** NATS {@code AdjustClusterSize}: no cluster is expected to be smaller. */
    static final int MIN_CLUSTER_SIZE = 2;

    private MembershipHandler() {}

    // ---- proposing

    /** NATS {@code ProposeAddPeer}; a peer that is there already is no error. */
    static MembershipResult proposeAdd(RaftNode node, long now, int peer, RaftEffects out) {
        return node.role == Role.LEADER ? propose(node, now, peer, false, out) : MembershipResult.NOT_LEADER;
    }

    /**
     * Somebody wants that peer in. Where logs are distrusted, it is taken in when it has shown that it has the whole log (Raft dissertation, §4.2.1): members whose
     * votes do not count yet could keep all others from electing a leader. Until then it is only kept away no longer.
     */
    static MembershipResult requestAdd(RaftNode node, long now, int peer, RaftEffects out) {
        if (node.role != Role.LEADER || !node.profile.guardsAgainstLogLoss() || node.members.contains(peer)) {
            return proposeAdd(node, now, peer, out);
        }
        node.rare.clearRemoved(Membership.bit(peer));
        return MembershipResult.PROPOSED;
    }

    /** NATS {@code ProposeRemovePeer}. */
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

    /** A removal that a follower forwarded (NATS {@code handleForwardedRemovePeerProposal}): refused in silence. */
    static void onRemovePeer(RaftNode node, long now, Message message, RaftEffects out) {
        if (node.announced) {
            proposeRemove(node, now, (int) message.index, out);
        }
    }

    // ---- what changes of a set have in common

    /** The peer is in, or out; true if the cluster shrank. */
    static boolean apply(RaftNode node, long now, int peer, boolean removal) {
        if (removal) {
            node.members.remove(peer);
        } else {
            node.members.add(peer);
        }
        return adjustClusterSize(node, now, !removal);
    }

    /** Whether the peer may come back by itself (NATS {@code removed}). */
    static void recordRemoval(RaftNode node, long now, int peer, boolean removal) {
        if (removal) {
            node.ownRare().markRemoved(Membership.bit(peer), now);
        } else {
            node.rare.clearRemoved(Membership.bit(peer));
        }
    }

    /** NATS {@code adjustClusterSizeAndQuorum}; true if it shrank. */
    static boolean adjustClusterSize(RaftNode node, long now, boolean grown) {
        int before = node.members.clusterSize;
        int size = node.profile.membershipProtocol.clusterSize(before, node.members.size(), grown);
        node.members.setClusterSize(size);
        if (size > before) {
            node.ownRare().grownAt = now;
        }
        return size < before;
    }

    /** A leader whose cluster shrank has its peers know at once. */
    static void heartbeatIf(boolean shrunk, RaftNode node, long now, RaftEffects out) {
        if (shrunk && node.role == Role.LEADER) {
            LeaderHandler.sendHeartbeat(node, now, out);
        }
    }

    /** The entry of the change has been cut off. */
    static void undo(RaftNode node, long now, RaftEffects out) {
        int before = node.members.size();
        int restored = node.members.undoChange();
        if (restored != RaftView.NO_PEER) {
            node.rare.clearRemoved(Membership.bit(restored));
        }
        adjustClusterSize(node, now, node.members.size() > before);
        node.persistPeers(out);
    }

    /** NATS {@code processPeerState}: the whole set at once. */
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

    /** NATS {@code trackPeer}: an answer has come; true if a leader should take its sender in. */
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
