package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.List;
import java.util.function.IntPredicate;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerServices;

/**
 * Moves a stream or consumer to other servers; runs on its leader. A move is in progress while the assignment lists
 * more peers than the configured replica count, and the last peers in the list are the targets. Leadership is
 * transferred first, then the old peers are removed (NATS {@code runStreamMigration}, {@code runConsumerMigration}).
 */
final class MigrationDriver {
    private static final long PERIOD = 500 * MILLISECOND;

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final ReassignmentPolicy policy;

    MigrationDriver(ServerServices server, ReplicaRegistry replicas, MetaProposer meta, ReassignmentPolicy policy) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        this.policy = policy;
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
        return assignment.group().isInMigration()
                || assignment.group().peers().size() > assignment.config().numReplicas();
    }

    private boolean isMigrating(HostedConsumer consumer) {
        return consumer.assignment.group().isInMigration()
                || consumer.assignment.group().peers().size() > replicaCount(consumer.assignment);
    }

    private int replicaCount(ConsumerAssignment consumer) {
        HostedStream stream = replicas.stream(consumer.account(), consumer.stream());
        return stream == null
                ? consumer.group().peers().size()
                : ConsumerPlanner.replicas(consumer.config(), stream.assignment.config());
    }

    private void onTick(HostedStream stream) {
        stream.migrationScheduled = false;
        StreamAssignment assignment = stream.assignment;
        boolean isHosted = replicas.contains(stream);
        RaftMember member = stream.node.memberOrNull();
        if (!isHosted || member == null || !stream.node.isLeader() || !isMigrating(assignment)) {
            return;
        }
        if (!assignment.group().isInMigration()) {
            move(stream, member);
        } else if (!hasConsumerOutside(assignment, assignment.group().peers())) {
            advanceMigration(assignment.account(), assignment.name(), "", assignment.group(), member.view());
        }
        schedule(stream);
    }

    private void move(HostedStream stream, RaftMember member) {
        StreamAssignment assignment = stream.assignment;
        List<Integer> targetPeers =
                targetPeers(assignment.group(), assignment.config().numReplicas());
        if (targetPeers.contains(server.self())) {
            if (!hasConsumerOutside(assignment, targetPeers)) {
                GroupAssignment group =
                        withTargetPeers(assignment.group(), targetPeers).withPreferred(server.self());
                meta.forward(policy.finishMove(member, assignment, group));
            }
        } else {
            int successor = findSuccessor(member.view(), targetPeers, peer -> stream.node.catchupLag(peer) == 0);
            if (successor != RaftView.NO_PEER) {
                logTransfer(member);
                policy.beforeLeadershipTransfer(member, targetPeers);
                member.stepDown(successor, server.nodes().online());
            }
        }
    }

    /** Returns whether any consumer of the stream still has a replica outside the target peers. */
    private boolean hasConsumerOutside(StreamAssignment stream, List<Integer> targetPeers) {

        for (ConsumerAssignment consumer : meta.state().consumers(stream.account(), stream.name())) {
            if (!targetPeers.containsAll(consumer.group().peers())
                    || !targetPeers.containsAll(consumer.group().leaving())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the group reduced to its target peers, in this server's cluster. */
    private GroupAssignment withTargetPeers(GroupAssignment group, List<Integer> targetPeers) {
        return group.withPeers(targetPeers).withCluster(server.spec().cluster());
    }

    /**
     * Proposes the end of a migration (the phase in which departing peers keep running until Raft has removed them) once
     * the group's committed Raft membership equals the assigned peers.
     */
    private void advanceMigration(
            String account, String stream, String consumer, GroupAssignment group, RaftView view) {
        if (view.peers() != group.peerSet() || view.hasPendingChange()) {
            return;
        }
        meta.forward(new MetaEntry.AdvanceMigration(account, stream, consumer, group, group));
    }

    private void onTick(HostedConsumer consumer) {
        consumer.migrationScheduled = false;
        ConsumerAssignment assignment = consumer.assignment;
        boolean isHosted = replicas.contains(consumer);
        RaftMember member = consumer.node.memberOrNull();
        if (!isHosted || member == null || !consumer.node.isLeader() || !isMigrating(consumer)) {
            return;
        }
        if (!assignment.group().isInMigration()) {
            move(assignment, member);
        } else {
            advanceMigration(
                    assignment.account(), assignment.stream(), assignment.name(), assignment.group(), member.view());
        }
        schedule(consumer);
    }

    private void move(ConsumerAssignment assignment, RaftMember member) {
        List<Integer> targetPeers = targetPeers(assignment.group(), replicaCount(assignment));
        if (targetPeers.contains(server.self())) {
            meta.forward(policy.finishMove(member, assignment, withTargetPeers(assignment.group(), targetPeers)));
        } else {
            int successor = findSuccessor(member.view(), targetPeers, peer -> true);
            if (successor != RaftView.NO_PEER) {
                logTransfer(member);
                member.stepDown(successor, server.nodes().online());
            }
        }
    }

    /**
     * Returns the first target peer that is up to date, or {@link RaftView#NO_PEER} until a majority of the target
     * peers is up to date.
     */
    private int findSuccessor(RaftView view, List<Integer> targetPeers, IntPredicate isCaughtUp) {
        int firstUpToDatePeer = RaftView.NO_PEER;
        int upToDateCount = 0;
        for (int peer : targetPeers) {
            if (view.isPeerCurrent(peer, server.env().now()) && isCaughtUp.test(peer)) {
                upToDateCount++;
                firstUpToDatePeer = firstUpToDatePeer == RaftView.NO_PEER ? peer : firstUpToDatePeer;
            }
        }
        return upToDateCount > targetPeers.size() / 2 ? firstUpToDatePeer : RaftView.NO_PEER;
    }

    private void logTransfer(RaftMember member) {
        server.log(LogLevel.INFO, "Transfer of leader of group '" + member.group() + "'");
    }

    private static List<Integer> targetPeers(GroupAssignment group, int replicaCount) {
        List<Integer> peers = group.peers();
        return peers.subList(peers.size() - replicaCount, peers.size());
    }
}
