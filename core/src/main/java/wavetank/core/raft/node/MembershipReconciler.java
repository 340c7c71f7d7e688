package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftEffects;

/**
 * Moves a {@code textbook} group to the desired peer set through the log. {@link MembershipHandler} adds each new peer
 * once it has caught up; this class then removes the surplus peers one at a time. A leader never removes itself.
 */
final class MembershipReconciler {
    private MembershipReconciler() {}

    static boolean isReconciling(RaftState node) {
        return node.admission.hasDesiredPeers() && node.admission.desiredPeers() != node.peers();
    }

    /** Removes one surplus peer, or transfers leadership if the leader is the only one left to remove. */
    static void onHeartbeat(RaftState node, long now, RaftEffects out) {
        if (!isReconciling(node)) {
            return;
        }
        long desired = node.admission.desiredPeers();
        boolean allAdded = (desired & ~node.peers()) == 0;
        if (!node.isLeader() || !allAdded || node.hasPendingChange()) {
            return;
        }
        long surplus = node.peers() & ~desired & ~PeerSets.of(node.self());
        if (surplus != 0) {
            MembershipHandler.proposeRemove(node, now, Long.numberOfTrailingZeros(surplus), out);
        } else {
            node.setOnlinePeers(desired);
            LeadershipTransfer.stepDown(node, now, NO_PEER, TransitionReason.STEP_DOWN_REQUESTED, out);
        }
    }
}
