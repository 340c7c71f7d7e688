package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.placement.PlacementResult;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;

/**
 * Changes the servers of a stream or consumer as nats-server does. An assignment takes effect as soon as a server
 * applies it: a removed peer deletes its replica immediately, whether or not the remaining peers have the data.
 */
public final class NatsReassignmentPolicy implements ReassignmentPolicy {
    /**
     * Replaces the peer with another server of the same cluster. If there is none, the group shrinks, but only if it is
     * replicated and the meta leader itself runs one of its Raft nodes (NATS {@code remapStreamAssignment}).
     */
    @Override
    public PeerRemoval removePeer(ClusterView clusterView, StreamAssignment stream, int peer) {
        GroupAssignment group = stream.group();
        List<Integer> retained = new ArrayList<>(group.peers());
        retained.remove((Integer) peer);
        PlacementResult result = new GroupFactory(clusterView)
                .select(stream.config(), group.cluster(), group.peers().size(), retained, 0, List.of(peer));
        GroupAssignment remapped = group;
        if (result instanceof PlacementResult.Placed placed) {
            remapped = group.withPeers(placed.peers()).withPreferred(RaftView.NO_PEER);
        } else if (group.isReplicated() && clusterView.hostsRaftNode(stream.account(), stream.name())) {
            remapped = group.withPeers(swapRemove(group.peers(), peer));
        }
        return new PeerRemoval(remapped.withScaleUp(false), result instanceof PlacementResult.Placed);
    }

    /** Removes a peer by moving the last peer into its position. */
    private static List<Integer> swapRemove(List<Integer> peers, int peer) {
        List<Integer> result = new ArrayList<>(peers);
        int last = result.remove(result.size() - 1);
        int position = result.indexOf(peer);
        if (position >= 0) {
            result.set(position, last);
        }
        return result;
    }

    @Override
    public boolean drainsBeforeRemoval() {
        return false;
    }

    @Override
    public boolean allowsScalingDuringMove() {
        return true;
    }

    @Override
    public boolean mustDeferPlanning(RaftView metaLeader) {
        return false;
    }

    @Override
    public MetaEntry resolve(MetaState state, MetaEntry committed) {
        return committed;
    }

    @Override
    public boolean canTrustAssignments(RaftView meta) {
        return true;
    }

    @Override
    public void onNodeStarted(RaftMember member, GroupAssignment group) {
        // A new node bootstraps with the assigned peers, so there is nothing to adjust.
    }

    @Override
    public void beforeLeadershipTransfer(RaftMember leader, List<Integer> target) {
        leader.proposeKnownPeers(GroupAssignment.toBitSet(target));
    }

    @Override
    public MetaEntry finishMove(RaftMember leader, StreamAssignment stream, GroupAssignment target) {
        leader.proposeKnownPeers(target.peerSet());
        return new MetaEntry.UpdateStream(stream.withGroup(target));
    }

    @Override
    public MetaEntry finishMove(RaftMember leader, ConsumerAssignment consumer, GroupAssignment target) {
        leader.proposeKnownPeers(target.peerSet());
        return new MetaEntry.AssignConsumer(consumer.withGroup(target));
    }
}
