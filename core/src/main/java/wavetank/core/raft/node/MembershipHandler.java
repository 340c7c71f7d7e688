package wavetank.core.raft.node;

import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;

/**
 * Handles requests to add and remove peers, delegating to the profile's {@link MembershipProtocol}, and discovers new
 * peers from their responses.
 */
final class MembershipHandler {
    private MembershipHandler() {}

    // ---- proposing

    /** Proposes an addition (NATS {@code ProposeAddPeer}). Adding an existing member is not an error. */
    static MembershipResult proposeAdd(RaftState node, long now, int peer, RaftEffects out) {
        return node.role() == Role.LEADER ? propose(node, now, peer, false, out) : MembershipResult.NOT_LEADER;
    }

    /**
     * Requests the addition of a peer. The NATS profiles propose it immediately. The {@code textbook} profile only
     * clears the record that the peer was recently removed, and adds the peer once it has caught up (Raft dissertation
     * §4.2.1), because members whose votes do not count yet could block elections.
     */
    static MembershipResult requestAdd(RaftState node, long now, int peer, RaftEffects out) {
        if (node.role() != Role.LEADER || !node.profile().guardsAgainstLogLoss() || node.members.contains(peer)) {
            return proposeAdd(node, now, peer, out);
        }
        node.admission.clearRemoved(PeerSets.of(peer));
        return MembershipResult.PROPOSED;
    }

    /** Proposes a removal, or forwards it to the leader (NATS {@code ProposeRemovePeer}). */
    static MembershipResult proposeRemove(RaftState node, long now, int peer, RaftEffects out) {
        if (node.role() == Role.CLOSED) {
            return MembershipResult.NOT_LEADER;
        }
        if (node.role() != Role.LEADER) {
            out.forwardRemovePeer(peer);
            return MembershipResult.FORWARDED;
        }
        return propose(node, now, peer, true, out);
    }

    private static MembershipResult propose(RaftState node, long now, int peer, boolean removal, RaftEffects out) {
        MembershipResult result = node.protocol.validate(node, peer, removal);
        if (result == MembershipResult.PROPOSED) {
            node.protocol.propose(node, now, peer, removal, out);
        }
        return result;
    }

    /**
     * Handles a removal forwarded by a follower (NATS {@code handleForwardedRemovePeerProposal}). Errors are not
     * reported.
     */
    static void onRemovePeer(RaftState node, long now, Message request, RaftEffects out) {
        if (node.isLeader()) {
            proposeRemove(node, now, (int) request.index, out);
        }
    }

    // ---- discovery

    /**
     * Records a response from a peer (NATS {@code trackPeer}). Returns whether the sender is a non-member that the
     * leader should add.
     */
    static boolean trackPeer(RaftState node, long now, Message response) {
        if (node.members.contains(response.from)) {
            node.members.recordContact(response.from, now);
            return false;
        }
        return shouldAdd(node, now, response);
    }

    private static boolean shouldAdd(RaftState node, long now, Message response) {
        boolean caughtUp = response.success && response.index > 0;
        if (node.admission.hasDesiredPeers()) {
            return caughtUp && PeerSets.contains(node.admission.desiredPeers(), response.from);
        }
        return (caughtUp || !node.profile().guardsAgainstLogLoss())
                && !node.admission.wasRecentlyRemoved(response.from, now);
    }
}
