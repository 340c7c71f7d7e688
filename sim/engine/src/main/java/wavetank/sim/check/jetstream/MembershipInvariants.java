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
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.check.Invariant;

/**
 * Checks that, in the final state, group membership matches the assignments (M2) and servers host exactly their
 * assigned replicas (M4).
 */
final class MembershipInvariants {
    /**
     * A mismatch with the assignments. It counts as a known anomaly if a waiver applies to {@code group} or to any
     * group in {@code dependencies}.
     */
    record Problem(
            Invariant invariant, String group, List<String> dependencies, int server, String expected, String actual) {}

    private final ReplicaLocator replicas;
    private final AssetViolationReporter reporter;

    /** Servers that may be permanently partitioned. */
    private List<Integer> excluded = List.of();

    MembershipInvariants(ReplicaLocator replicas, AssetViolationReporter reporter) {
        this.replicas = replicas;
        this.reporter = reporter;
    }

    void exclude(List<Integer> servers) {
        excluded = List.copyOf(servers);
    }

    void checkFinalState() {
        for (Problem problem : problems()) {
            reporter.report(
                    problem.invariant(),
                    problem.group(),
                    problem.dependencies(),
                    problem.server(),
                    problem.expected(),
                    problem.actual());
        }
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        MetaState meta = replicas.assignments();
        for (int server : replicas.metaMembers()) {
            ServerInspector inspector = replicas.inspector(server);
            if (inspector != null && !excluded.contains(server)) {
                findOrphans(meta, server, inspector, problems);
                checkAssignedReplicas(meta, server, inspector, problems);
            }
        }
        return problems;
    }

    /** Checks that every hosted stream replica is assigned to the server (M4). */
    private static void findOrphans(MetaState meta, int server, ServerInspector inspector, List<Problem> problems) {
        for (StreamNode hosted : inspector.streams()) {
            StreamAssignment stream = meta.stream(hosted.account(), hosted.name());
            if (stream == null || !stream.group().isMember(server)) {
                problems.add(new Problem(
                        Invariant.M4,
                        MetaInvariants.META_GROUP,
                        List.of(),
                        server,
                        "no replica of " + hosted.name() + " on a server to which it is not assigned",
                        "the server hosts a replica"));
            }
        }
    }

    private void checkAssignedReplicas(MetaState meta, int server, ServerInspector inspector, List<Problem> problems) {
        for (StreamAssignment stream : meta.streams()) {
            if (stream.group().isMember(server)) {
                StreamNode node = inspector.stream(stream.account(), stream.name());
                RaftMember member = node == null ? null : node.memberOrNull();
                checkReplica(stream.name(), stream.group(), List.of(), server, node, member, problems);
            }
            for (ConsumerAssignment consumer : meta.consumers(stream.account(), stream.name())) {
                if (consumer.group().isMember(server) && consumer.creationError() == null) {
                    ConsumerNode node = inspector.consumer(consumer.account(), consumer.stream(), consumer.name());
                    RaftMember member = node == null ? null : node.memberOrNull();
                    String name = consumer.stream() + " > " + consumer.name();
                    List<String> dependencies = List.of(stream.group().name());
                    checkReplica(name, consumer.group(), dependencies, server, node, member, problems);
                }
            }
        }
    }

    /** Checks that an assigned replica exists (M4) and has the assigned peer set (M2). */
    private void checkReplica(
            String name,
            GroupAssignment group,
            List<String> dependencies,
            int server,
            @Nullable Object replica,
            @Nullable RaftMember member,
            List<Problem> problems) {
        if (replica == null) {
            problems.add(new Problem(
                    Invariant.M4,
                    group.name(),
                    dependencies,
                    server,
                    "the assigned replica of " + name,
                    "the server has no replica"));
            return;
        }
        long members = member == null ? 1L << server : member.view().peers();
        if (members != group.peerSet()) {
            problems.add(new Problem(
                    Invariant.M2,
                    group.name(),
                    dependencies,
                    server,
                    "the assigned members of " + name + ": " + serverNames(group.peerSet()),
                    serverNames(members)));
        }
    }

    private String serverNames(long serverBits) {
        List<String> names = new ArrayList<>();
        for (long remaining = serverBits; remaining != 0; remaining &= remaining - 1) {
            names.add(reporter.serverName(Long.numberOfTrailingZeros(remaining)));
        }
        return String.join(", ", names);
    }
}
