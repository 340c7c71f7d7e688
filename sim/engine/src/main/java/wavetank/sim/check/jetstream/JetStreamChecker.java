package wavetank.sim.check.jetstream;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.stream.StreamNode;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Violation;
import wavetank.sim.check.raft.RaftChecker;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.SimClient;

/**
 * An observer that checks the JetStream invariants: durability (D1 to D6), consumers (C1 to C6), assignments (M1 to
 * M5), client histories (H1 to H3) and command termination (L5).
 */
public final class JetStreamChecker implements ClusterObserver {
    private final ApplyTracker applyTracker = new ApplyTracker();
    private final StreamInvariants streams;
    private final ReadInvariants reads;
    private final ConsumerInvariants consumers;
    private final MetaInvariants meta;
    private final MembershipInvariants members;
    private final CommandInvariants commands;

    /**
     * Creates a checker that passes violations to {@code sink}. {@code raft} tracks each group's waivers, the
     * conditions under which a violation is a known NATS anomaly.
     */
    public JetStreamChecker(SimCluster cluster, CheckerConfig config, RaftChecker raft, Consumer<Violation> sink) {
        AssetViolationReporter reporter = new AssetViolationReporter(config, raft, cluster::now, sink);
        ReplicaLocator replicas = new ReplicaLocator(cluster);
        this.streams = new StreamInvariants(replicas, applyTracker, reporter);
        this.reads = new ReadInvariants(replicas, streams, reporter);
        this.consumers = new ConsumerInvariants(replicas, streams, applyTracker, reporter);
        this.meta = new MetaInvariants(replicas, new PlacementChecker(cluster), reporter);
        this.members = new MembershipInvariants(replicas, reporter);
        this.commands = new CommandInvariants(reporter);
    }

    /** Excludes servers that may be permanently partitioned from the membership checks. */
    public void exclude(List<SimServer> servers) {
        members.exclude(servers.stream().map(SimServer::index).toList());
    }

    /** Returns whether every server hosts exactly its assigned replicas and no message expiry is pending. */
    public boolean hasConverged() {
        return members.problems().isEmpty() && !streams.hasPendingExpiry();
    }

    /**
     * Records which groups have a halted replica, so that their liveness violations count as known anomalies. Call this
     * before reporting a liveness violation.
     */
    public void waiveHaltedReplicas() {
        streams.waiveHaltedReplicas();
    }

    /**
     * Checks the invariants that hold once faults are healed, clients are idle and all replicas have caught up.
     *
     * @return the number of stored messages that no client published
     */
    public long checkFinalState() {
        members.checkFinalState();
        meta.checkFinalState();
        consumers.checkFinalState();
        return streams.checkFinalState();
    }

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    @Override
    public void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {
        applyTracker.begin(view, index, entries, stateMachine);
        streams.beforeApply(now, group, view, index, entries, stateMachine);
        consumers.beforeApply(now, group, view, index, entries, stateMachine);
        meta.beforeApply(now, group, view, index, entries, stateMachine);
    }

    @Override
    public void afterStep(long now, String group, RaftView view) {
        meta.afterStep(now, group, view);
        @Nullable StateMachine applied = applyTracker.end(view.self());
        if (applied instanceof StreamNode node) {
            streams.onApplied(group, node);
        } else if (applied instanceof ConsumerNode node) {
            consumers.onApplied(group, view, node);
        }
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        streams.onRequest(now, client, request, subject, headers, payload);
        reads.onRequest(now, client, request, subject, headers, payload);
        meta.onRequest(now, client, request, subject, headers, payload);
        commands.onRequest(now, client, request, subject, headers, payload);
    }

    @Override
    public void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {
        streams.onResponse(now, client, request, server, response);
        reads.onResponse(now, client, request, server, response);
    }

    @Override
    public void onDeliveryReceived(long now, SimClient client, long request, int server, Delivery message) {
        reads.onDeliveryReceived(now, client, request, server, message);
    }

    @Override
    public void onMessageLookup(long now, int server, Inbox to) {
        reads.onMessageLookup(now, server, to);
    }

    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        streams.onPubAckSent(now, server, account, to, ack);
    }

    @Override
    public void onDeliverySent(long now, int server, String account, Delivery message) {
        consumers.onDeliverySent(now, server, account, message);
    }
}
