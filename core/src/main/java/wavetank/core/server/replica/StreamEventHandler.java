package wavetank.core.server.replica;

import java.util.function.Consumer;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.stream.Storage;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerServices;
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
    /** Recreates a replica from its assignment. */
    interface ReplicaResetter {
        void reset(HostedStream hosted, boolean dropMessages);
    }

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final AssetInfoFactory infoFactory;
    private final AccountUsageTracker usage;
    private final StorageLimiter limiter;
    private final RaftNodeManager raftNodes;
    private final MigrationDriver migration;
    private final RetentionEnforcer retention;
    private final SourceManager sources;
    private final DirectGetService directGets;
    private final ReplicaResetter resetter;
    private final QuorumLossReporter quorumReporter;

    StreamEventHandler(
            ServerServices server,
            ReplicaRegistry replicas,
            AssetInfoFactory infoFactory,
            AccountUsageTracker usage,
            StorageLimiter limiter,
            RaftNodeManager raftNodes,
            MigrationDriver migration,
            RetentionEnforcer retention,
            SourceManager sources,
            DirectGetService directGets,
            ReplicaResetter resetter) {
        this.server = server;
        this.replicas = replicas;
        this.infoFactory = infoFactory;
        this.usage = usage;
        this.limiter = limiter;
        this.raftNodes = raftNodes;
        this.migration = migration;
        this.retention = retention;
        this.sources = sources;
        this.directGets = directGets;
        this.resetter = resetter;
        this.quorumReporter = new QuorumLossReporter(server.runtime());
    }

    @Override
    public void onLeaderChanged(StreamNode node, boolean isLeader) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
        if (hosted == null) {
            return;
        }
        replicas.updateSubscriptions(hosted);
        directGets.onLeaderChanged(hosted, isLeader);
        sources.reconcile(hosted);

        RaftMember member = node.memberOrNull();
        if (!isLeader) {
            if (member != null && member.view().leader() != RaftView.NO_PEER) {
                hosted.responded = true;
            }
            quorumReporter.reportIfQuorumLost(
                    member,
                    "stream '" + node.account() + " > " + node.name() + "' has NO quorum, stalled",
                    () -> server.advisories()
                            .streamQuorumLost(node.account(), node.name(), () -> infoFactory.members(member)));
            return;
        }
        server.log(
                LogLevel.INFO,
                "JetStream cluster new stream leader for '" + node.account() + " > " + node.name() + "'");
        if (member != null) {
            server.advisories().streamLeaderElected(node.account(), node.name(), () -> infoFactory.members(member));
        }
        if (hosted.sendStateWhenLeader && member != null) {
            hosted.sendStateWhenLeader = false;
            node.sendSnapshot();
        }
        if (!hosted.responded) {
            hosted.responded = true;
            raftNodes.afterLeaderStartup(() -> respondWithInfo(hosted, "stream_create_response", true));
        }
        migration.schedule(hosted);
    }

    @Override
    public boolean checkStorageAvailable(StreamNode node) {
        return limiter.checkCapacity(node.config().storage(), node.memberOrNull());
    }

    @Override
    public boolean exceedsAccountLimit(StreamNode node, long bytes) {
        return usage.exceedsLimit(
                node.account(), node.config().storage(), bytes * node.config().numReplicas());
    }

    @Override
    public boolean hasInterest(StreamNode node, String subject) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
        return hosted != null && RetentionEnforcer.hasInterest(hosted, subject);
    }

    @Override
    public void onStored(StreamNode node, StoredMessage message) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
        if (hosted != null) {
            if (hosted.hasConsumers()) {
                notifyConsumers(hosted, consumer -> consumer.onStored(message));
            }
            hosted.replicators.forEach(SourceReplicator::onStored);
            retention.onStored(hosted, message.seq());
        }
        usage.onChanged();
    }

    @Override
    public void onRemoved(StreamNode node) {
        usage.onChanged();
    }

    @Override
    public void onRemoved(StreamNode node, StoredMessage message) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
        if (hosted != null && hosted.hasConsumers()) {
            notifyConsumers(hosted, consumer -> consumer.onRemoved(message));
        }
    }

    @Override
    public void onDiscarded(StreamNode node, StoredMessage message) {
        server.runtime().onMessageDiscarded(node, message);
    }

    @Override
    public void onPurged(StreamNode node, String filter, PurgeResult purged) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
        if (hosted != null) {
            notifyConsumers(hosted, consumer -> consumer.onPurged(filter, purged));
        }
    }

    /** Applies an action to every consumer of a stream, including direct consumers. */
    private void notifyConsumers(HostedStream hosted, Consumer<ConsumerNode> action) {
        hosted.consumers.values().forEach(consumer -> action.accept(consumer.node));
        sources.notifyDirectConsumers(hosted, action);
    }

    @Override
    public void onRecovered(StreamNode node) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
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
        HostedStream hosted = replicas.stream(node.account(), node.name());
        if (hosted == null) {
            return;
        }
        server.log(LogLevel.WARN, "Resetting stream cluster state for '" + node.account() + " > " + node.name() + "'");
        server.env().scheduler().schedule(0, () -> resetter.reset(hosted, dropMessages));
    }

    @Override
    public void onBatchAbandoned(StreamNode node, String batch, String reason) {
        server.advisories().batchAbandoned(node.account(), node.name(), batch, reason);
    }

    @Override
    public void onHalted(StreamNode node, String reason) {
        String stream = "'" + node.account() + " > " + node.name() + "'";
        server.log(LogLevel.ERROR, "Error applying entries to " + stream + ": " + reason);
        server.log(LogLevel.ERROR, "JetStream stream " + stream + " critical write error: " + reason);
    }

    @Override
    public boolean checkWritable(StreamNode node) {
        HostedStream hosted = replicas.stream(node.account(), node.name());
        if (hosted == null || node.config().storage() != Storage.FILE) {
            return true;
        }
        hosted.writeFailed |= server.disk().isFull();
        if (hosted.writeFailed) {
            server.log(
                    LogLevel.ERROR,
                    "JetStream failed to store a msg on stream '" + node.account() + " > " + node.name() + "': "
                            + ServerDisk.NO_SPACE);
        }
        return !hosted.writeFailed;
    }

    @Override
    public void onClosed(StreamNode node) {
        raftNodes.onClosed(node.name());
    }

    /**
     * Sends the stream's info to the client that requested it, and publishes the create advisory if {@code created} is
     * true.
     */
    void respondWithInfo(HostedStream hosted, String type, boolean created) {
        Inbox reply = hosted.assignment.reply();
        if (!reply.isNone()) {
            server.responder()
                    .respondIfRequested(
                            hosted.assignment.account(),
                            reply,
                            new ApiResponse.Stream(type, infoFactory.forCreateOrUpdate(hosted), created, null));
        }
        if (created) {
            publishAdvisory(hosted, Advisory.ActionType.CREATE);
        }
    }

    void publishAdvisory(HostedStream hosted, Advisory.ActionType action) {
        server.advisories().streamAction(hosted.assignment.account(), hosted.assignment.name(), action);
    }
}
