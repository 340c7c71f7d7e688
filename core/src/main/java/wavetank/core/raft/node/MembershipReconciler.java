package wavetank.core.raft.node;

import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.state.Membership;

/**
 * A leader brings its group to the peers that the layer above has decreed, in a profile where only the log says who is a member: whoever is new is taken in when
 * it has the whole log; then the others go, one by one, and never the leader itself.
 */
final class MembershipReconciler {
    private MembershipReconciler() {}

    static boolean isReconciling(RaftNode node) {
        return node.rare.desiredPeers != 0 && node.rare.desiredPeers != node.members.peers;
    }

    /** Whether that answer of a stranger shows that it may become a member. */
    static boolean wants(RaftNode node, Message message) {
        return message.success && message.index > 0 && (node.rare.desiredPeers & Membership.bit(message.from)) != 0;
    }

    /** Removes a peer too many; if only this leader is, it hands over. */
    static void onHeartbeat(RaftNode node, long now, RaftEffects out) {
        boolean allAdded = (node.rare.desiredPeers & ~node.members.peers) == 0;
        if (!node.announced || !isReconciling(node) || !allAdded || node.members.isChanging()) {
            return;
        }
        long surplus = node.members.peers & ~node.rare.desiredPeers & ~Membership.bit(node.self);
        if (surplus != 0) {
            MembershipHandler.proposeRemove(node, now, Long.numberOfTrailingZeros(surplus), out);
        } else {
            node.setOnline(node.rare.desiredPeers);
            LeaderHandler.stepDown(node, now, RaftView.NO_PEER, out);
        }
    }
}
