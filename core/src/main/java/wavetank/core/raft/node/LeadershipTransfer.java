package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.kernel.PeerSets;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/** Makes a leader step down and transfer its leadership to another peer (NATS {@code StepDown}). */
final class LeadershipTransfer {
    /** A peer is healthy if it was in contact within this many heartbeat intervals. */
    private static final int MAX_HEARTBEATS_WITHOUT_CONTACT = 3;

    private LeadershipTransfer() {}

    /**
     * Instructs a healthy peer to campaign, if there is one, and becomes a follower.
     *
     * @param preferred the preferred successor, or {@link RaftView#NO_PEER}
     * @return false if this node is not the leader
     */
    static boolean stepDown(RaftState node, long now, int preferred, TransitionReason reason, RaftEffects out) {
        if (node.role() != Role.LEADER) {
            return false;
        }
        int target = selectTarget(node, now, preferred);
        if (target != NO_PEER) {
            Replicator.append(node, now, EntryBatch.of(new Entry.LeaderTransfer(target)), out);
        }
        if (node.role() == Role.LEADER) {
            node.becomeFollower(now, NO_PEER, reason, out);
        }
        return true;
    }

    /** Returns the preferred peer if it is healthy, otherwise a random healthy peer. Log length is not considered. */
    private static int selectTarget(RaftState node, long now, int preferred) {
        long candidates = node.onlinePeers() & ~PeerSets.of(node.self());
        long healthy = node.members.peersInContact(
                candidates, now, MAX_HEARTBEATS_WITHOUT_CONTACT * node.timings().heartbeat());
        if (healthy == 0) {
            return NO_PEER;
        }
        if (preferred != NO_PEER && PeerSets.contains(healthy, preferred)) {
            return preferred;
        }
        long peersToSkip = node.randomBelow(Long.bitCount(healthy), RandomStream.STEP_DOWN_TARGET, now);
        for (long i = 0; i < peersToSkip; i++) {
            healthy &= healthy - 1;
        }
        return Long.numberOfTrailingZeros(healthy);
    }
}
