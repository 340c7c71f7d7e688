package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.Action;

/**
 * An injected fault and its current state. The {@code undo} action is empty if the fault is irreversible or has already
 * been undone.
 */
public final class AppliedFault {
    final String id;
    final String kind;
    private final long appliedAt;
    final List<SimServer> servers;

    /**
     * The action that caused the fault; empty if the fault was skipped because it would have exceeded the
     * {@link DiskFaultBudget}.
     */
    final Optional<Action.Fault> action;

    /** The links that the fault affects. */
    final List<PartitionResolver.DirectedLink> links;

    private final long completedAt;

    Optional<Runnable> undo = Optional.empty();

    /** Virtual time (µs) at which the fault was undone. */
    private OptionalLong undoneAt = OptionalLong.empty();

    /**
     * Servers that this fault stopped or paused. A server is removed when it is started or resumed, or when another
     * fault halts it.
     */
    final List<SimServer> haltedServers = new ArrayList<>();

    /** Number of target servers that this fault has not halted yet. */
    private int pendingHalts;

    AppliedFault(
            String id,
            String kind,
            long appliedAt,
            long injectionMicros,
            List<SimServer> servers,
            Optional<Action.Fault> action,
            List<PartitionResolver.DirectedLink> links) {
        this.id = id;
        this.kind = kind;
        this.action = action;
        this.links = links;
        this.appliedAt = appliedAt;
        this.completedAt = appliedAt + injectionMicros;
        this.servers = servers;
        this.pendingHalts = servers.size();
    }

    /** Returns the virtual time (µs) at which injection started. */
    public long appliedAt() {
        return appliedAt;
    }

    /**
     * Returns the virtual time (µs) by which injection is complete. It differs from {@link #appliedAt()} only for a
     * fault that powers off several servers one after another.
     */
    public long completedAt() {
        return completedAt;
    }

    boolean isActive() {
        return undo.isPresent();
    }

    /** Returns whether the fault targets the server or one of its links. */
    boolean affects(SimServer server) {
        return servers.contains(server)
                || links.stream().anyMatch(link -> link.from() == server || link.to() == server);
    }

    void markHalted(SimServer server) {
        haltedServers.add(server);
        pendingHalts--;
    }

    /**
     * Records that this fault no longer keeps the server stopped or paused. The fault ends when this is true of all its
     * servers.
     */
    void release(SimServer server, long now) {
        if (haltedServers.remove(server) && haltedServers.isEmpty() && pendingHalts == 0 && isActive()) {
            markUndone(now);
        }
    }

    void markUndone(long now) {
        undo = Optional.empty();
        undoneAt = OptionalLong.of(now);
    }

    /** Returns the virtual time (µs) at which the fault was undone, or empty if it has not been. */
    public OptionalLong undoneAt() {
        return undoneAt;
    }
}
