package wavetank.sim.harness.invariant;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.SettleSpec;

/**
 * Checks that the cluster converges at the end of a run (the scenario's {@code settle} phase). It undoes the faults,
 * requires every group to elect a leader ({@link Invariant#L1}) and bring its live replicas up to date
 * ({@link Invariant#L2}) within a time limit, and then checks the final state of the cluster.
 */
public final class ConvergenceCheck {
    /**
     * Time limit in µs for electing a leader: enough to detect a stale connection, reconnect, and go through ten failed
     * election rounds.
     */
    private static final long LEADER_TIMEOUT = 182 * SECOND;

    /**
     * Time limit in µs for catching up, counted from the election. Includes 2 min in case an attempt to take a snapshot
     * fails and has to be retried.
     */
    public static final long CATCH_UP_TIMEOUT = 30 * SECOND + 2 * MINUTE;

    /** Time within which servers remove streams and consumers that are no longer assigned to them. */
    private static final long CLEANUP_TIMEOUT = MINUTE;

    /** Time for a healed link to deliver its backlog, which can hold a step-down request or a higher term. */
    private static final long QUIET_PERIOD = SECOND;

    private final RunContext context;
    private final SelectorResolver selectors;
    private final FaultInjector faults;
    private final ViolationPolicy violationPolicy;
    private long unexpectedMessageCount;

    /** The group that was still busy at the last check, which the next check examines first; null if there was none. */
    private @Nullable GroupRef undrainedGroup;

    public ConvergenceCheck(
            RunContext context, SelectorResolver selectors, FaultInjector faults, ViolationPolicy violationPolicy) {
        this.context = context;
        this.selectors = selectors;
        this.faults = faults;
        this.violationPolicy = violationPolicy;
    }

    /** Returns the number of messages that are stored at the end of the run although no client published them. */
    public long unexpectedMessageCount() {
        return unexpectedMessageCount;
    }

    /** Undoes the faults, waits for the cluster to converge and checks its state. */
    public void run() {
        List<SimServer> down = undoFaults(List.of());
        awaitGroups(down);
        checkFinalState();
    }

    /**
     * Like {@link #run}, for a run that continues or is inspected afterwards. It also waits until the clients are idle,
     * all servers are connected, every stream move has completed, and every replica has applied all that its leader has
     * committed.
     *
     * @param decommissioned servers that stay down if they are down and have left the meta group. Started again, such a
     *     server may rejoin the groups in which it was replaced.
     */
    public void runAndDrain(BooleanSupplier areClientsIdle, List<SimServer> decommissioned) {
        List<SimServer> down = undoFaults(decommissioned.stream()
                .filter(server -> !server.isRunning() && wasRemoved(server))
                .toList());
        // Restarted servers know the streams only after they have replayed the meta log.
        awaitGroup(new GroupRef.Meta(), down);
        context.awaitChange(areClientsIdle, CATCH_UP_TIMEOUT);
        awaitRest(down, LEADER_TIMEOUT);
        awaitGroups(down);
        checkFinalState();
        context.advanceTo(context.time());
        if (!isDrained(down)) {
            awaitRest(down, CLEANUP_TIMEOUT);
        }
    }

    /** Waits until the cluster is drained, and still is when the messages that the faults delayed have arrived. */
    private void awaitRest(List<SimServer> down, long timeoutMicros) {
        long deadline = context.time() + timeoutMicros;
        do {
            context.await(() -> isDrained(down), deadline - context.time());
            context.advanceTo(context.time() + QUIET_PERIOD);
        } while (!isDrained(down) && context.time() < deadline);
    }

    private boolean isDrained(List<SimServer> down) {
        ClusterInspector inspector = context.inspector();
        if (undrainedGroup != null && !isDrained(undrainedGroup, down)) {
            return false;
        }
        undrainedGroup = inspector.allGroups().stream()
                .filter(group -> !isDrained(group, down))
                .findFirst()
                .orElse(null);
        return undrainedGroup == null && areServersConnected(down);
    }

    /** Returns whether traffic flows on all links. After a partition, it resumes only at the next retransmission. */
    private boolean areServersConnected(List<SimServer> down) {
        List<SimServer> servers = context.cluster().servers();
        for (SimServer server : servers) {
            for (SimServer peer : servers) {
                if (server != peer
                        && !down.contains(server)
                        && !down.contains(peer)
                        && !context.inspector().canCommunicate(server, peer)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean isDrained(GroupRef group, List<SimServer> down) {
        ClusterInspector inspector = context.inspector();
        if (inspector.committingLeader(group).isEmpty()) {
            return !hasQuorum(group, down);
        }
        if (group instanceof GroupRef.Stream stream
                && (inspector.isMoving(stream.name()) || inspector.isAnyReplicaBehind(stream.name()))) {
            return false;
        }
        RaftView leader = inspector.leaderView(group);
        for (SimServer peer : inspector.peers(group)) {
            RaftView view = inspector.view(peer, group);
            if (leader != null
                    && !isExcluded(group, peer, down)
                    && (view == null || view.processed() < leader.lastIndex())) {
                return false;
            }
        }
        return areLivePeersCurrent(group, down);
    }

    /** Undoes the faults and returns the servers that are not required to converge. */
    private List<SimServer> undoFaults(List<SimServer> staysDown) {
        SettleSpec settle = context.scenario().settle();
        List<SimServer> coreServers =
                settle.core().map(selectors::resolve).orElse(context.cluster().servers());
        List<SimServer> excluded = context.cluster().servers().stream()
                .filter(s -> !coreServers.contains(s))
                .toList();
        List<SimServer> down =
                new ArrayList<>(settle.leaveDown().map(selectors::resolve).orElse(List.of()));
        down.addAll(staysDown);
        faults.undoAll(excluded, down);
        down.addAll(excluded);
        violationPolicy.jetStreamChecker().exclude(excluded);
        return down;
    }

    private void awaitGroups(List<SimServer> down) {
        context.inspector().allGroups().forEach(group -> awaitGroup(group, down));
    }

    private void awaitGroup(GroupRef group, List<SimServer> down) {
        boolean hasLeader =
                context.awaitChange(() -> context.inspector().leader(group).isPresent(), LEADER_TIMEOUT);
        boolean leaderRequired = hasQuorum(group, down);
        if (!hasLeader && leaderRequired) {
            reportTimeout(group, Invariant.L1, "a leader within 182 s", down);
        } else if (hasLeader && !awaitCurrent(group, down)) {
            reportTimeout(group, Invariant.L2, "all live replicas current within 150 s", down);
        }
    }

    private void checkFinalState() {
        if (violationPolicy.isEnabled()) {
            context.await(violationPolicy.jetStreamChecker()::hasConverged, CLEANUP_TIMEOUT);
            unexpectedMessageCount = violationPolicy.jetStreamChecker().checkFinalState();
        }
    }

    private void reportTimeout(GroupRef group, Invariant invariant, String expected, List<SimServer> down) {
        List<String> peerStates = new ArrayList<>();
        for (SimServer peer : context.inspector().peers(group)) {
            String state = isExcluded(group, peer, down) || !peer.isRunning()
                    ? "down"
                    : context.inspector().isCurrent(group, peer.index()) ? "current" : "not current";
            peerStates.add(peer.name() + " " + state);
        }
        violationPolicy.jetStreamChecker().waiveHaltedReplicas();
        violationPolicy.report(
                invariant,
                context.inspector().raftGroup(group),
                expected,
                (invariant == Invariant.L1 ? "none: " : "") + String.join(", ", peerStates));
    }

    private boolean awaitCurrent(GroupRef group, List<SimServer> down) {
        return context.await(() -> areLivePeersCurrent(group, down), CATCH_UP_TIMEOUT);
    }

    private boolean areLivePeersCurrent(GroupRef group, List<SimServer> down) {
        for (SimServer peer : context.inspector().peers(group)) {
            boolean singleReplica = context.inspector().peers(group).size() == 1;
            if (!isExcluded(group, peer, down)
                    && !singleReplica
                    && !context.inspector().isCurrent(group, peer.index())) {
                return false;
            }
        }
        return true;
    }

    private boolean hasQuorum(GroupRef group, List<SimServer> down) {
        List<SimServer> peers = context.inspector().peers(group);
        long livePeerCount =
                peers.stream().filter(p -> !isExcluded(group, p, down)).count();
        return livePeerCount >= peers.size() / 2 + 1;
    }

    /**
     * Returns whether the peer is not required to converge: the scenario keeps it stopped or faulty, it was removed
     * from the cluster, or it is out of storage.
     */
    private boolean isExcluded(GroupRef group, SimServer peer, List<SimServer> down) {
        return down.contains(peer) || wasRemoved(peer) || context.inspector().isOutOfResources(group, peer);
    }

    /** Returns whether a meta group exists and the server is no longer a member. */
    private boolean wasRemoved(SimServer peer) {
        List<SimServer> members = context.inspector().peers(new GroupRef.Meta());
        return !members.isEmpty() && !members.contains(peer);
    }
}
