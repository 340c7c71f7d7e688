package wavetank.core.raft.node;

import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.state.Membership;

/**
 * Moves a {@code textbook} group to the desired peer set through the log. The leader first adds each new peer once it
 * has caught up, then removes the surplus peers one at a time. It never removes itself.
 */
final class MembershipReconciler {
    private MembershipReconciler() {}

    static boolean isReconciling(RaftNode node) {
        return node.rare.desiredPeers != 0 && node.rare.desiredPeers != node.members.peers;
    }

    /** Returns whether a non-member's response shows that it is desired and has caught up. */
    static boolean wants(RaftNode node, Message message) {
        return message.success && message.index > 0 && (node.rare.desiredPeers & Membership.bit(message.from)) != 0;
    }

    /** Removes one surplus peer, or transfers leadership if the leader is the only one left to remove. */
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
