package wavetank.sim.run.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.scenario.Action;

/** A fault that was applied. {@code undo}: takes it back; empty when that is not to be had, or has been done. */
public final class AppliedFault {
    final String id;
    final String kind;
    public final long appliedAt;
    final List<SimServer> servers;

    /** What was done; empty: it was done elsewhere. */
    final Optional<Action.Fault> action;

    /** The links that it is about. */
    final List<PartitionResolver.DirectedLink> links;

    /** When all of it had been done; later than {@link #appliedAt} for one that takes its time. */
    public final long completedAt;

    Optional<Runnable> undo = Optional.empty();

    /** Virtual time, µs. */
    private OptionalLong undoneAt = OptionalLong.empty();

    /** Servers whose process it has ended or paused, and that nobody has started, resumed or hit again since. */
    final List<SimServer> halted = new ArrayList<>();

    /** Servers that it may still halt. */
    private int pendingHalts;

    AppliedFault(
            String id,
            String kind,
            long appliedAt,
            long durationMicros,
            List<SimServer> servers,
            Optional<Action.Fault> action,
            List<PartitionResolver.DirectedLink> links) {
        this.id = id;
        this.kind = kind;
        this.action = action;
        this.links = links;
        this.appliedAt = appliedAt;
        this.completedAt = appliedAt + durationMicros;
        this.servers = servers;
        this.pendingHalts = servers.size();
    }

    boolean isActive() {
        return undo.isPresent();
    }

    /** Whether that server suffers from it: it was done to the server, or to one of its links. */
    boolean affects(SimServer server) {
        return servers.contains(server)
                || links.stream().anyMatch(link -> link.from() == server || link.to() == server);
    }

    void markHalted(SimServer server) {
        halted.add(server);
        pendingHalts--;
    }

    /** It is no longer this fault that keeps the server from running; with the last one it is over. */
    void release(SimServer server, long now) {
        if (halted.remove(server) && halted.isEmpty() && pendingHalts == 0 && isActive()) {
            markUndone(now);
        }
    }

    void markUndone(long now) {
        undo = Optional.empty();
        undoneAt = OptionalLong.of(now);
    }

    /** When it was taken back, µs of virtual time; empty: it has not been. */
    public OptionalLong undoneAt() {
        return undoneAt;
    }
}
