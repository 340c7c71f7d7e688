package wavetank.sim.check.jetstream;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;

/** Finds the stream and consumer replicas in a cluster. Paused and stopped servers are skipped. */
final class ReplicaLocator {
    /** A stream replica and its server. */
    record StreamReplica(int server, StreamNode node) {}

    /** A consumer replica and its server. */
    record ConsumerReplica(int server, ConsumerNode node) {}

    private final SimCluster cluster;

    ReplicaLocator(SimCluster cluster) {
        this.cluster = cluster;
    }

    @Nullable
    ServerInspector inspector(int server) {
        return cluster.servers().get(server).inspectorOrNull();
    }

    /** Returns the running servers that have a meta group node. */
    List<Integer> metaMembers() {
        List<Integer> members = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            if (inspector != null && inspector.meta() != null) {
                members.add(server.index());
            }
        }
        return members;
    }

    /** Returns whether the meta group has a leader. */
    boolean hasMetaLeader() {
        return metaMembers().stream()
                .map(this::inspector)
                .anyMatch(inspector -> inspector != null && inspector.isMetaLeader());
    }

    /** Returns the assignments of the server with the highest applied meta index. */
    MetaState assignments() {
        MetaState best = new MetaState();
        long applied = -1;
        for (int server : metaMembers()) {
            ServerInspector inspector = inspector(server);
            RaftView meta = inspector == null ? null : inspector.meta();
            if (inspector != null && meta != null && meta.applied() > applied) {
                best = inspector.assignments();
                applied = meta.applied();
            }
        }
        return best;
    }

    /** Returns all replicas of the stream. */
    List<StreamReplica> streamReplicas(String account, String stream) {
        List<StreamReplica> replicas = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            StreamNode node = inspector == null ? null : inspector.stream(account, stream);
            if (node != null) {
                replicas.add(new StreamReplica(server.index(), node));
            }
        }
        return replicas;
    }

    /** Returns the stream's replicas with the highest applied index, which must all be equal. */
    List<StreamReplica> mostUpToDateReplicas(StreamAssignment stream) {
        return mostUpToDateReplicas(
                stream.group(),
                (server, inspector) -> {
                    StreamNode node = inspector.stream(stream.account(), stream.name());
                    return node == null || node.isCatchingUp() ? null : new StreamReplica(server, node);
                },
                replica -> replica.node().memberOrNull());
    }

    /** Returns the consumer's replicas with the highest applied index. */
    List<ConsumerReplica> mostUpToDateReplicas(ConsumerAssignment consumer) {
        return mostUpToDateReplicas(
                consumer.group(),
                (server, inspector) -> {
                    ConsumerNode node = inspector.consumer(consumer.account(), consumer.stream(), consumer.name());
                    return node == null ? null : new ConsumerReplica(server, node);
                },
                replica -> replica.node().memberOrNull());
    }

    /** Finds a server's replica of a group. */
    private interface Finder<T> {
        @Nullable
        T find(int server, ServerInspector inspector);
    }

    /** Returns the Raft node of a replica, or null if it is unreplicated. */
    private interface MemberAccessor<T> {
        @Nullable
        RaftMember memberOf(T replica);
    }

    private <T> List<T> mostUpToDateReplicas(GroupAssignment group, Finder<T> finder, MemberAccessor<T> accessor) {
        List<T> replicas = new ArrayList<>();
        long applied = 0;
        for (int server : group.peers()) {
            ServerInspector inspector = inspector(server);
            T replica = inspector == null ? null : finder.find(server, inspector);
            if (replica == null) {
                continue;
            }
            long replicaApplied = applied(accessor.memberOf(replica));
            if (replicaApplied > applied) {
                replicas.clear();
            }
            applied = Math.max(applied, replicaApplied);
            if (replicaApplied == applied) {
                replicas.add(replica);
            }
        }
        return replicas;
    }

    private static long applied(@Nullable RaftMember member) {
        return member == null ? 0 : member.view().applied();
    }
}
