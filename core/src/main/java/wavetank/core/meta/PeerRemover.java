package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.raft.RaftView;

/**
 * Computes the meta log entries that remove a server from a stream and its consumers (NATS
 * {@code removePeerFromStream}, {@code remapStreamAssignment}).
 */
public final class PeerRemover {
    /** The entries to propose, and whether a replacement peer was found. */
    public record RemovalPlan(List<MetaEntry> entries, boolean replaced) {}

    private final ClusterView clusterView;
    private final ReassignmentPolicy policy;

    public PeerRemover(ClusterView clusterView, ReassignmentPolicy policy) {
        this.clusterView = clusterView;
        this.policy = policy;
    }

    /** Plans the removal of a peer. The result always contains a stream assignment, even if it is unchanged. */
    public RemovalPlan remove(StreamAssignment stream, int peer) {
        ReassignmentPolicy.PeerRemoval removal = policy.removePeer(clusterView, stream, peer);
        return new RemovalPlan(entries(stream, removal.group(), peer), removal.replaced());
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
