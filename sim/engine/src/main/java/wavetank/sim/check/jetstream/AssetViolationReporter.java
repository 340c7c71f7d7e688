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

/** Where the rules above RAFT put what they find of streams, consumers and their assignments. */
final class AssetViolationReporter {
    private final CheckerConfig config;
    private final RaftChecker raft;
    private final LongSupplier clock;
    private final Consumer<Violation> sink;

    /** {@code raft}: knows what has happened to a group that excuses it. */
    AssetViolationReporter(CheckerConfig config, RaftChecker raft, LongSupplier clock, Consumer<Violation> sink) {
        this.config = config;
        this.raft = raft;
        this.clock = clock;
        this.sink = sink;
    }

    boolean isEnabled(Invariant invariant) {
        return !config.skip().contains(invariant);
    }

    /** A group shows something; what has happened to one of {@code dependencies}, which it rests on, excuses it, too. */
    void report(
            Invariant invariant, String group, List<String> dependencies, int server, String expected, String actual) {
        report(invariant, group, dependencies, List.of(server), 1, expected, actual);
    }

    /** {@code count}: how often. */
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

    /** H1: what a leader of that term has shown to a client was out of date. */
    void reportStaleRead(String group, long term, int server, String expected, String actual) {
        raft.setReadTerm(group, term, true);
        report(Invariant.H1, group, List.of(), server, expected, actual);
        raft.setReadTerm(group, term, false);
    }

    /** See {@link RaftChecker#grantWaiver}. */
    void grantWaiver(String group, Waiver waiver) {
        raft.grantWaiver(group, waiver);
    }

    /** A server's name. */
    String serverName(int server) {
        return config.serverNames().get(server);
    }
}
