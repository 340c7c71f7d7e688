package wavetank.sim.check.jetstream;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;
import wavetank.sim.check.Waiver;
import wavetank.sim.check.raft.RaftChecker;

/** Reports violations of the stream, consumer and assignment invariants. */
final class AssetViolationReporter {
    private final CheckerConfig config;
    private final RaftChecker raft;
    private final LongSupplier clock;
    private final Consumer<Violation> sink;

    /**
     * Creates a reporter. {@code raft} tracks each group's waivers, the conditions under which a violation is a known
     * NATS anomaly.
     */
    AssetViolationReporter(CheckerConfig config, RaftChecker raft, LongSupplier clock, Consumer<Violation> sink) {
        this.config = config;
        this.raft = raft;
        this.clock = clock;
        this.sink = sink;
    }

    boolean isEnabled(Invariant invariant) {
        return !config.skip().contains(invariant);
    }

    /**
     * Reports a violation in a group. It counts as a known anomaly if a waiver applies to that group or to any group in
     * {@code dependencies}.
     */
    void report(
            Invariant invariant, String group, List<String> dependencies, int server, String expected, String actual) {
        report(invariant, group, dependencies, List.of(server), 1, expected, actual);
    }

    /** Reports a violation that occurred {@code count} times. */
    void report(
            Invariant invariant,
            String group,
            List<String> dependencies,
            List<Integer> servers,
            long count,
            String expected,
            String actual) {
        if (isEnabled(invariant)) {
            Severity severity = raft.severity(group, invariant);
            for (String dependency : dependencies) {
                severity = raft.severity(dependency, invariant) == Severity.ANOMALY ? Severity.ANOMALY : severity;
            }
            sink.accept(new Violation(invariant, severity, clock.getAsLong(), group, servers, count, expected, actual));
        }
    }

    /** Reports that the leader of the given term returned stale data, which violates stream linearizability (H1). */
    void reportStaleRead(String group, long term, int server, String expected, String actual) {
        raft.setStaleLeaderReadWaiver(group, term, true);
        report(Invariant.H1, group, List.of(), server, expected, actual);
        raft.setStaleLeaderReadWaiver(group, term, false);
    }

    /** Records that the waiver applies to the group; see {@link RaftChecker#grantWaiver}. */
    void grantWaiver(String group, Waiver waiver) {
        raft.grantWaiver(group, waiver);
    }

    String serverName(int server) {
        return config.serverNames().get(server);
    }
}
