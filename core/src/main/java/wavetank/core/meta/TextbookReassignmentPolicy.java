package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.Placement;
import wavetank.core.placement.PlacementResult;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;

/**
 * Changes the servers of a stream or consumer in the {@code textbook} profile (standard Raft). An assignment only
 * states the desired peers. The group's leader adds and removes them one at a time by committing entries in the group's
 * log (Raft dissertation §4.1), and a dropped peer keeps its replica until its removal has committed; see
 * {@link ReplicaMigration}.
 */
public final class TextbookReassignmentPolicy implements ReassignmentPolicy {
    /**
     * Plans a peer removal that is safe even while the stream is moving. A peer that the stream is moving away from
     * needs no replacement. Any other peer is replaced by a server in the target cluster. If there is no replacement,
     * the group shrinks, unless it is moving or would become empty.
     */
    @Override
    public PeerRemoval removePeer(ClusterView clusterView, StreamAssignment stream, int peer) {
        GroupAssignment group = stream.group();
        int replicas = stream.config().numReplicas();
        int targetStart = Math.max(0, group.peers().size() - replicas);
        List<Integer> outgoing = new ArrayList<>(group.peers().subList(0, targetStart));
        List<Integer> target =
                new ArrayList<>(group.peers().subList(targetStart, group.peers().size()));
        String cluster = targetCluster(clusterView, stream, target.get(target.size() - 1));
        boolean replaced = outgoing.remove((Integer) peer);
        if (!replaced) {
            target.remove((Integer) peer);
            List<Integer> ignored = new ArrayList<>(outgoing);
            ignored.add(peer);
            PlacementResult result = new GroupFactory(clusterView)
                    .select(stream.config(), cluster, target.size() + 1, target, 0, ignored);
            if (result instanceof PlacementResult.Placed placed) {
                target = new ArrayList<>(placed.peers());
                replaced = true;
            } else if (targetStart > 0 || target.isEmpty()) {
                return new PeerRemoval(group, false);
            }
        }
        List<Integer> peers = new ArrayList<>(outgoing);
        peers.addAll(target);
        GroupAssignment remapped = group.withPeers(peers)
                .withPreferred(RaftView.NO_PEER)
                .withCluster(outgoing.isEmpty() ? cluster : group.cluster());
        return new PeerRemoval(remapped, replaced);
    }

    /** Returns the cluster in the stream's placement, or else that of its last target peer. */
    private static String targetCluster(ClusterView clusterView, StreamAssignment stream, int lastTargetPeer) {
        Placement placement = stream.config().placement();
        String cluster = placement == null || placement.cluster().isEmpty()
                ? clusterView.clusterOf(lastTargetPeer)
                : placement.cluster();
        return cluster.isEmpty() ? stream.group().cluster() : cluster;
    }

    @Override
    public boolean drainsBeforeRemoval() {
        return true;
    }

    @Override
    public boolean allowsScalingDuringMove() {
        return false;
    }

    /**
     * Returns true while the meta log has an unapplied {@link MetaEntry.AdvanceMigration}. {@link InflightTracker} does
     * not track such entries, so an assignment computed now would not account for it.
     */
    @Override
    public boolean mustDeferPlanning(RaftView metaLeader) {
        for (long index = metaLeader.applied() + 1; index <= metaLeader.lastIndex(); index++) {
            if (containsMigration(metaLeader.entriesAt(index))) {
                return true;
            }
        }
        return false;
    }

    private static boolean containsMigration(EntryBatch entries) {
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof MetaEntry.AdvanceMigration) {
                return true;
            }
        }
        return false;
    }

    @Override
    public MetaEntry resolve(MetaState state, MetaEntry committed) {
        return ReplicaMigration.resolve(state, committed);
    }

    /**
     * Returns true once the meta node knows a leader and has applied its whole log, and the last entry is from the
     * current term.
     */
    @Override
    public boolean canTrustAssignments(RaftView meta) {
        return meta.leader() != RaftView.NO_PEER
                && meta.lastTerm() == meta.term()
                && meta.applied() == meta.lastIndex();
    }

    /** Sets the desired peers, which differ from the bootstrap peers during a migration. */
    @Override
    public void onNodeStarted(RaftMember member, GroupAssignment group) {
        member.updateKnownPeers(group.peerSet());
    }

    @Override
    public void beforeLeadershipTransfer(RaftMember leader, List<Integer> target) {
        // The membership stays unchanged until the new leader has finished the move.
    }

    @Override
    public MetaEntry finishMove(RaftMember leader, StreamAssignment stream, GroupAssignment target) {
        return new MetaEntry.AdvanceMigration(stream.account(), stream.name(), "", stream.group(), target);
    }

    @Override
    public MetaEntry finishMove(RaftMember leader, ConsumerAssignment consumer, GroupAssignment target) {
        return new MetaEntry.AdvanceMigration(
                consumer.account(), consumer.stream(), consumer.name(), consumer.group(), target);
    }
}
