package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftEffects;

/** Applies membership changes to a node's peer set. The {@link MembershipProtocol} decides when they apply. */
final class PeerSetUpdater {
    private PeerSetUpdater() {}

    /** Adds or removes the peer. Returns whether the cluster size decreased. */
    static boolean apply(RaftState node, long now, int peer, boolean removal) {
        if (removal) {
            node.members.remove(peer);
        } else {
            node.members.add(peer);
        }
        return adjustClusterSize(node, now, !removal);
    }

    /** Marks a removed peer so that it is not re-added automatically, or clears the mark on addition. */
    static void updateRemovalMark(RaftState node, long now, int peer, boolean removal) {
        if (removal) {
            node.admission.markRemoved(PeerSets.of(peer), now);
        } else {
            node.admission.clearRemoved(PeerSets.of(peer));
        }
    }

    /** Reverts the pending change after its entry was truncated. */
    static void revertPendingChange(RaftState node, long now, RaftEffects out) {
        int previousCount = node.members.size();
        int restoredPeer = node.members.undoChange();
        if (restoredPeer != NO_PEER) {
            node.admission.clearRemoved(PeerSets.of(restoredPeer));
        }
        adjustClusterSize(node, now, node.members.size() > previousCount);
        node.persistPeers(out);
    }

    /** Replaces and persists the whole peer set (NATS {@code processPeerState}). */
    static void replace(RaftState node, long now, long peers, int clusterSize, RaftEffects out) {
        long dropped = node.peers() & ~peers;
        node.members.replace(peers, clusterSize);
        node.admission.clearRemoved(peers);
        if (dropped != 0) {
            node.admission.markRemoved(dropped, now);
        }
        node.persistPeers(out);
    }

    /** Recomputes the cluster size and returns whether it decreased (NATS {@code adjustClusterSizeAndQuorum}). */
    private static boolean adjustClusterSize(RaftState node, long now, boolean isAddition) {
        int previousSize = node.clusterSize();
        int size = node.protocol.clusterSize(previousSize, node.members.size(), isAddition);
        node.members.setClusterSize(size);
        if (size > previousSize) {
            node.members.recordGrowth(now);
        }
        return size < previousSize;
    }
}
