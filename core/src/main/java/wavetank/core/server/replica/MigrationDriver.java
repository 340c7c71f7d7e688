package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.meta.MetaController;

/**
 * Drives stream and consumer moves on the asset's leader. An asset with more peers than replicas moves to the last
 * peers in its list: leadership is transferred first, then the old peers are dropped (NATS {@code runStreamMigration},
 * {@code runConsumerMigration}).
 */
final class MigrationDriver {
    private static final long PERIOD = 500 * MILLISECOND;

    private final StreamManager.ReplicaHost server;
    private final StreamManager streamManager;
    private @Nullable MetaController meta;

    MigrationDriver(StreamManager.ReplicaHost server, StreamManager streamManager) {
        this.server = server;
        this.streamManager = streamManager;
    }

    void connect(MetaController layer) {
        meta = layer;
    }

    void schedule(HostedStream stream) {
        if (!stream.migrationScheduled && isMigrating(stream.assignment)) {
            stream.migrationScheduled = true;
            server.env().scheduler().schedule(PERIOD, () -> onTick(stream));
        }
    }

    void schedule(HostedConsumer consumer) {
        if (!consumer.migrationScheduled && isMigrating(consumer)) {
            consumer.migrationScheduled = true;
            server.env().scheduler().schedule(PERIOD, () -> onTick(consumer));
        }
    }

    private static boolean isMigrating(StreamAssignment assignment) {
        return assignment.group().isInHandoff()
                || assignment.group().peers().size() > assignment.config().numReplicas();
    }

    private boolean isMigrating(HostedConsumer consumer) {
        return consumer.assignment.group().isInHandoff()
                || consumer.assignment.group().peers().size() > replicas(consumer.assignment);
    }

    private int replicas(ConsumerAssignment consumer) {
        HostedStream stream = streamManager.stream(consumer.account(), consumer.stream());
        return stream == null
                ? consumer.group().peers().size()
                : ConsumerPlanner.replicas(consumer.config(), stream.assignment.config());
    }

    private void onTick(HostedStream stream) {
        stream.migrationScheduled = false;
        StreamAssignment assignment = stream.assignment;
        boolean isHosted = streamManager.stream(assignment.account(), assignment.name()) == stream;
        RaftMember member = stream.node.memberOrNull();
        if (!isHosted || member == null || !stream.node.isLeader() || !isMigrating(assignment)) {
            return;
        }
        if (!assignment.group().isInHandoff()) {
            move(stream, member);
        } else if (!hasConsumerOutside(assignment, assignment.group().peers())) {
            completeHandoff(assignment.account(), assignment.name(), "", assignment.group(), member.view());
        }
        schedule(stream);
    }

    private void move(HostedStream stream, RaftMember member) {
        StreamAssignment assignment = stream.assignment;
        List<Integer> target = target(assignment.group(), assignment.config().numReplicas());
        if (target.contains(server.env().server())) {
            if (!hasConsumerOutside(assignment, target)) {
                shrink(stream, member, target);
            }
        } else {
            transferLeadership(member, target, peer -> stream.node.catchupLag(peer) == 0, true);
        }
    }

    /** Returns whether any consumer of the stream still has a replica outside the target peers. */
    private boolean hasConsumerOutside(StreamAssignment stream, List<Integer> target) {
        MetaController layer = meta;
        assert layer != null : stream.name();
        for (ConsumerAssignment consumer : layer.state().consumers(stream.account(), stream.name())) {
            if (!target.containsAll(consumer.group().peers())
                    || !target.containsAll(consumer.group().leaving())) {
                return true;
            }
        }
        return false;
    }

    private void shrink(HostedStream stream, RaftMember member, List<Integer> target) {
        StreamAssignment assignment = stream.assignment;
        GroupAssignment group =
                atTarget(assignment.group(), target).withPreferred(server.env().server());
        if (member.view().profile().changesPeersOnlyThroughLog()) {
            forward(new MetaEntry.CompleteHandoff(
                    assignment.account(), assignment.name(), "", assignment.group(), group));
        } else {
            member.proposeKnownPeers(group.peerSet());
            forward(new MetaEntry.UpdateStream(assignment.withGroup(group)));
        }
    }

    /** Returns the group reduced to its target peers, in this server's cluster. */
    private GroupAssignment atTarget(GroupAssignment group, List<Integer> target) {
        MetaController layer = meta;
        return group.withPeers(target).withCluster(layer == null ? group.cluster() : layer.cluster());
    }

    /** Proposes the end of a handoff once the group's committed Raft membership equals the assigned peers. */
    private void completeHandoff(String account, String stream, String consumer, GroupAssignment group, RaftView view) {
        if (view.peers() != group.peerSet() || view.hasPendingChange()) {
            return;
        }
        forward(new MetaEntry.CompleteHandoff(account, stream, consumer, group, group));
    }

    private void onTick(HostedConsumer consumer) {
        consumer.migrationScheduled = false;
        ConsumerAssignment assignment = consumer.assignment;
        boolean isHosted =
                streamManager.consumer(assignment.account(), assignment.stream(), assignment.name()) == consumer;
        RaftMember member = consumer.node.memberOrNull();
        if (!isHosted || member == null || !consumer.node.isLeader() || !isMigrating(consumer)) {
            return;
        }
        if (!assignment.group().isInHandoff()) {
            move(assignment, member);
        } else {
            completeHandoff(
                    assignment.account(), assignment.stream(), assignment.name(), assignment.group(), member.view());
        }
        schedule(consumer);
    }

    private void move(ConsumerAssignment assignment, RaftMember member) {
        List<Integer> target = target(assignment.group(), replicas(assignment));
        if (target.contains(server.env().server())) {
            GroupAssignment group = atTarget(assignment.group(), target);
            if (member.view().profile().changesPeersOnlyThroughLog()) {
                forward(new MetaEntry.CompleteHandoff(
                        assignment.account(), assignment.stream(), assignment.name(), assignment.group(), group));
            } else {
                member.proposeKnownPeers(group.peerSet());
                forward(new MetaEntry.AssignConsumer(assignment.withGroup(group)));
            }
        } else {
            transferLeadership(member, target, peer -> true, false);
        }
    }

    /** Transfers leadership to the first current target peer, once a majority of the target peers is current. */
    private void transferLeadership(
            RaftMember member,
            List<Integer> target,
            java.util.function.IntPredicate isCaughtUp,
            boolean restrictPeers) {
        RaftView view = member.view();
        int first = RaftView.NO_PEER;
        int current = 0;
        for (int peer : target) {
            if (view.isPeerCurrent(peer, server.env().now()) && isCaughtUp.test(peer)) {
                current++;
                first = first == RaftView.NO_PEER ? peer : first;
            }
        }
        if (current < target.size() / 2 + 1) {
            return;
        }
        server.world().log(LogLevel.INFO, "Transfer of leader of group '" + member.group() + "'");
        if (restrictPeers && !view.profile().changesPeersOnlyThroughLog()) {
            member.proposeKnownPeers(GroupAssignment.toBitSet(target));
        }
        member.stepDown(first, server.onlineServers());
    }

    private void forward(MetaEntry entry) {
        MetaController layer = meta;
        if (layer != null) {
            layer.forward(entry);
        }
    }

    private static List<Integer> target(GroupAssignment group, int replicas) {
        List<Integer> peers = group.peers();
        return peers.subList(peers.size() - replicas, peers.size());
    }
}
