package wavetank.core.server.meta;

import java.util.List;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.ReplicaRegistry;
import wavetank.core.server.replica.StreamManager;

/**
 * Brings the local replicas in line with the assignments after a restart or a snapshot install. It sends no client
 * responses.
 */
final class AssignmentReconciler {
    private final ServerServices server;
    private final MetaState state;
    private final ReplicaRegistry replicas;
    private final StreamManager streamManager;
    private final int self;

    AssignmentReconciler(
            ServerServices server, MetaState state, ReplicaRegistry replicas, StreamManager streamManager) {
        this.server = server;
        this.state = state;
        this.replicas = replicas;
        this.streamManager = streamManager;
        this.self = server.self();
    }

    void reconcile() {
        for (HostedStream hosted : replicas.streams()) {
            StreamAssignment hostedAssignment = hosted.assignment();
            StreamAssignment assignment = state.stream(hostedAssignment.account(), hostedAssignment.name());
            if (assignment == null || assignment.identity().isDifferentAsset(hostedAssignment.identity())) {
                streamManager.delete(hostedAssignment.account(), hostedAssignment.name());
            } else if (!assignment.group().hasReplicaOn(self)) {
                streamManager.removeLocalReplica(hostedAssignment.account(), hostedAssignment.name(), RaftView.NO_PEER);
            }
        }
        for (StreamAssignment stream : state.streams()) {
            if (stream.group().hasReplicaOn(self)) {
                streamManager.assign(stream.withGroup(withoutInitialSettings(stream.group())), false, true);
                HostedStream hosted = replicas.stream(stream.account(), stream.name());
                if (hosted != null) {
                    reconcileConsumers(hosted, stream);
                }
            }
        }
    }

    private void reconcileConsumers(HostedStream hosted, StreamAssignment stream) {
        for (HostedConsumer consumer : List.copyOf(hosted.consumers().values())) {
            ConsumerAssignment hostedAssignment = consumer.assignment();
            ConsumerAssignment assignment = state.consumer(stream.account(), stream.name(), hostedAssignment.name());
            if (assignment == null || assignment.identity().isDifferentAsset(hostedAssignment.identity())) {
                streamManager.consumers().delete(stream.account(), stream.name(), hostedAssignment.name(), "");
            } else if (!assignment.group().hasReplicaOn(self)) {
                streamManager
                        .consumers()
                        .removeLocalReplica(stream.account(), stream.name(), hostedAssignment.name(), RaftView.NO_PEER);
            }
        }
        for (ConsumerAssignment consumer : state.consumers(stream.account(), stream.name())) {
            if (consumer.group().hasReplicaOn(self)) {
                streamManager.consumers().assign(consumer.withGroup(withoutInitialSettings(consumer.group())), true);
            }
        }
    }

    /** Clears the preferred leader and the scale-up flag, which apply only to the original assignment. */
    private static GroupAssignment withoutInitialSettings(GroupAssignment group) {
        return group.withPreferred(RaftView.NO_PEER).withScaleUp(false);
    }

    /** Deletes the files of streams and consumers that are no longer assigned. */
    void removeOrphans() {
        for (ServerDisk.StreamFiles files : server.disk().streams().sorted()) {
            String key = files.name();
            int separator = key.indexOf(" > ");
            String account = key.substring(0, separator);
            String stream = key.substring(separator + 3);
            if (state.stream(account, stream) == null) {
                server.log(LogLevel.WARN, "Detected orphaned stream '" + key + "', will cleanup");
                server.disk().streams().remove(key);
            } else {
                removeOrphans(account, stream, files.consumers());
            }
        }
    }

    private void removeOrphans(String account, String stream, List<String> consumers) {
        for (String consumer : consumers) {
            ConsumerAssignment assignment = state.consumer(account, stream, consumer);
            if (assignment == null || !assignment.group().hasReplicaOn(self)) {
                streamManager.consumers().delete(account, stream, consumer, "");
            }
        }
    }
}
