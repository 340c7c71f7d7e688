package wavetank.core.server.replica;

import java.util.function.Consumer;
import wavetank.core.api.stream.Storage;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.source.SourceReplicator;
import wavetank.core.stream.StreamListener;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.PurgeResult;
import wavetank.core.stream.store.StoredMessage;

/**
 * Handles the events of this server's stream replicas: notifies their consumers, mirrors and sources, and publishes
 * responses, advisories and log lines.
 */
final class StreamEventHandler implements StreamListener {
    private final StreamManager.ReplicaHost server;
    private final StreamManager streamManager;
    private final MigrationDriver migration;
    private final QuorumLossReporter quorumReporter;
    private final RetentionEnforcer retention;

    StreamEventHandler(
            StreamManager.ReplicaHost server,
            StreamManager streamManager,
            MigrationDriver migration,
            QuorumLossReporter quorumReporter,
            RetentionEnforcer retention) {
        this.server = server;
        this.streamManager = streamManager;
        this.migration = migration;
        this.quorumReporter = quorumReporter;
        this.retention = retention;
    }

    @Override
    public void onLeaderChanged(StreamNode node, boolean leader) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted == null) {
            return;
        }
        streamManager.directGets().onLeaderChanged(hosted, leader);
        streamManager.sources().reconcile(hosted);
        server.world().onInterestChanged(node.account(), node.config().subjects());
        RaftMember member = node.memberOrNull();
        if (!leader) {
            if (member != null && member.view().leader() != RaftView.NO_PEER) {
                hosted.responded = true;
            }
            quorumReporter.check(
                    member,
                    "stream '" + node.account() + " > " + node.name() + "' has NO quorum, stalled",
                    () -> server.advisories()
                            .streamQuorumLost(node.account(), node.name(), () -> streamManager.members(member)));
            return;
        }
        server.world()
                .log(
                        LogLevel.INFO,
                        "JetStream cluster new stream leader for '" + node.account() + " > " + node.name() + "'");
        if (member != null) {
            server.advisories().streamLeaderElected(node.account(), node.name(), () -> streamManager.members(member));
        }
        if (hosted.sendStateWhenLeader && member != null) {
            hosted.sendStateWhenLeader = false;
            node.sendSnapshot();
        }
        if (!hosted.responded) {
            hosted.responded = true;
            streamManager.afterLeaderStartup(
                    () -> streamManager.respondWithInfo(hosted, "stream_create_response", true));
        }
        migration.schedule(hosted);
    }

    @Override
    public boolean checkStorageAvailable(StreamNode node) {
        return streamManager.resources().checkCapacity(node.config().storage(), node.memberOrNull());
    }

    @Override
    public boolean exceedsAccountLimit(StreamNode node, long bytes) {
        return server.isAccountFull(
                node.account(), node.config().storage(), bytes * node.config().numReplicas());
    }

    @Override
    public boolean hasInterest(StreamNode node, String subject) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        return hosted != null && RetentionEnforcer.hasInterest(hosted, subject);
    }

    @Override
    public void onStored(StreamNode node, StoredMessage message) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted != null) {
            if (hosted.hasConsumers()) {
                notifyConsumers(hosted, consumer -> consumer.onStored(message));
            }
            hosted.replicators.forEach(SourceReplicator::onStored);
            retention.onStored(hosted, message.seq());
        }
        server.usageChanged();
    }

    @Override
    public void onRemoved(StreamNode node) {
        server.usageChanged();
    }

    @Override
    public void onRemoved(StreamNode node, StoredMessage message) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted != null && hosted.hasConsumers()) {
            notifyConsumers(hosted, consumer -> consumer.onRemoved(message));
        }
    }

    @Override
    public void onPurged(StreamNode node, String filter, PurgeResult purged) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted != null) {
            notifyConsumers(hosted, consumer -> consumer.onPurged(filter, purged));
        }
    }

    /** Applies an action to every consumer of a stream, including direct consumers. */
    private void notifyConsumers(HostedStream hosted, Consumer<ConsumerNode> action) {
        hosted.consumers.values().forEach(consumer -> action.accept(consumer.node));
        streamManager.sources().notifyConsumers(hosted, action);
    }

    @Override
    public void onRecovered(StreamNode node) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted != null) {
            retention.onRecovered(hosted);
        }
    }

    /**
     * Schedules a reset: the replica leaves its group, deletes its log and restarts from its assignment (NATS
     * {@code resetClusteredState}).
     */
    @Override
    public void onResetNeeded(StreamNode node, String reason, boolean dropMessages) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted == null) {
            return;
        }
        server.world()
                .log(
                        LogLevel.WARN,
                        "Resetting stream cluster state for '" + node.account() + " > " + node.name() + "'");
        server.env().scheduler().schedule(0, () -> streamManager.reset(hosted, dropMessages));
    }

    @Override
    public void onBatchAbandoned(StreamNode node, String batch, String reason) {
        server.advisories().batchAbandoned(node.account(), node.name(), batch, reason);
    }

    @Override
    public void onHalted(StreamNode node, String reason) {
        String stream = "'" + node.account() + " > " + node.name() + "'";
        server.world().log(LogLevel.ERROR, "Error applying entries to " + stream + ": " + reason);
        server.world().log(LogLevel.ERROR, "JetStream stream " + stream + " critical write error: " + reason);
    }

    @Override
    public boolean isWritable(StreamNode node) {
        HostedStream hosted = streamManager.stream(node.account(), node.name());
        if (hosted == null || node.config().storage() != Storage.FILE) {
            return true;
        }
        hosted.writeFailed |= server.disk().isFull();
        if (hosted.writeFailed) {
            server.world()
                    .log(
                            LogLevel.ERROR,
                            "JetStream failed to store a msg on stream '" + node.account() + " > " + node.name() + "': "
                                    + ServerDisk.NO_SPACE);
        }
        return !hosted.writeFailed;
    }

    @Override
    public void onClosed(StreamNode node) {
        streamManager.onMemberClosed(node.name());
    }
}
