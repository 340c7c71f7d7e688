package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Placement;
import wavetank.core.placement.PlacementResult;
import wavetank.core.raft.RaftView;

/**
 * Computes the meta entries that remove a server from a stream and its consumers (NATS {@code removePeerFromStream},
 * {@code remapStreamAssignment}).
 */
public final class PeerRemover {
    /** The entries to propose, and whether a replacement peer was found. */
    public record Remap(List<MetaEntry> entries, boolean replaced) {}

    private final ClusterView clusterView;
    private final GroupFactory groups;

    public PeerRemover(ClusterView clusterView) {
        this.clusterView = clusterView;
        this.groups = new GroupFactory(clusterView);
    }

    /** Plans the removal of a peer. The result always contains a stream assignment, even if it is unchanged. */
    public Remap remove(StreamAssignment stream, int peer) {
        if (clusterView.usesLogReconfiguration()) {
            return removeWithHandoff(stream, peer);
        }
        GroupAssignment group = stream.group();
        List<Integer> retained = new ArrayList<>(group.peers());
        retained.remove((Integer) peer);
        PlacementResult result =
                groups.select(stream.config(), group.cluster(), group.peers().size(), retained, 0, List.of(peer));
        boolean replaced = result instanceof PlacementResult.Placed;
        GroupAssignment remapped = group;
        if (result instanceof PlacementResult.Placed placed) {
            remapped = group.withPeers(placed.peers()).withPreferred(RaftView.NO_PEER);
        } else if (group.isReplicated() && clusterView.hostsRaftNode(stream.account(), stream.name())) {
            remapped = group.withPeers(swapRemove(group.peers(), peer));
        }
        return new Remap(entries(stream, remapped.withScaleUp(false), peer), replaced);
    }

    /**
     * Plans a removal that is safe during a move. An outgoing peer needs no replacement, and a target peer is replaced
     * within the target cluster. Without a replacement the group shrinks, unless it is moving or would become empty.
     */
    private Remap removeWithHandoff(StreamAssignment stream, int peer) {
        GroupAssignment group = stream.group();
        int replicas = stream.config().numReplicas();
        int targetStart = Math.max(0, group.peers().size() - replicas);
        List<Integer> outgoing = new ArrayList<>(group.peers().subList(0, targetStart));
        List<Integer> target =
                new ArrayList<>(group.peers().subList(targetStart, group.peers().size()));
        String cluster = targetCluster(stream, target.get(target.size() - 1));
        boolean replaced = outgoing.remove((Integer) peer);
        if (!replaced) {
            target.remove((Integer) peer);
            List<Integer> ignored = new ArrayList<>(outgoing);
            ignored.add(peer);
            PlacementResult result = groups.select(stream.config(), cluster, target.size() + 1, target, 0, ignored);
            if (result instanceof PlacementResult.Placed placed) {
                target = new ArrayList<>(placed.peers());
                replaced = true;
            } else if (targetStart > 0 || target.isEmpty()) {
                return new Remap(entries(stream, group, peer), false);
            }
        }
        List<Integer> peers = new ArrayList<>(outgoing);
        peers.addAll(target);
        GroupAssignment remapped = group.withPeers(peers)
                .withPreferred(RaftView.NO_PEER)
                .withCluster(outgoing.isEmpty() ? cluster : group.cluster());
        return new Remap(entries(stream, remapped, peer), replaced);
    }

    /** Returns the cluster in the stream's placement, or else that of its last target peer. */
    private String targetCluster(StreamAssignment stream, int last) {
        Placement placement = stream.config().placement();
        String cluster =
                placement == null || placement.cluster().isEmpty() ? clusterView.clusterOf(last) : placement.cluster();
        return cluster.isEmpty() ? stream.group().cluster() : cluster;
    }

    /** Removes a peer by moving the last peer into its position. */
    private static List<Integer> swapRemove(List<Integer> peers, int peer) {
        List<Integer> result = new ArrayList<>(peers);
        int last = result.remove(result.size() - 1);
        int at = result.indexOf(peer);
        if (at >= 0) {
            result.set(at, last);
        }
        return result;
    }

    private List<MetaEntry> entries(StreamAssignment stream, GroupAssignment group, int peer) {
        List<MetaEntry> entries = new ArrayList<>();
        entries.add(new MetaEntry.AssignStream(stream.withGroup(group).withRequest(stream.client(), Inbox.NONE)));
        for (ConsumerAssignment consumer : clusterView
                .inflight()
                .consumers(stream.account(), stream.name())
                .values()) {
            if (consumer.config().isDurable()) {
                GroupAssignment consumerGroup =
                        consumer.group().withPeers(group.peers()).withPreferred(RaftView.NO_PEER);
                entries.add(new MetaEntry.AssignConsumer(
                        consumer.withGroup(consumerGroup).withRequest(consumer.client(), Inbox.NONE)));
            } else if (consumer.group().isMember(peer)) {
                entries.add(new MetaEntry.RemoveConsumer(
                        consumer.client(),
                        stream.name(),
                        consumer.name(),
                        consumer.group().name(),
                        Inbox.NONE));
            }
        }
        return List.copyOf(entries);
    }
}
