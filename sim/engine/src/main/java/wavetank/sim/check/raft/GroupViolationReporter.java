package wavetank.sim.check.raft;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;

/** Reports violations of the Raft invariants in one group. */
final class GroupViolationReporter {
    private final String group;
    private final CheckerConfig config;
    private final Function<Invariant, Severity> severity;
    private final Consumer<Violation> sink;
    private long now;

    /** Creates a reporter. {@code severity} gives the current severity of violating an invariant in this group. */
    GroupViolationReporter(
            String group, CheckerConfig config, Function<Invariant, Severity> severity, Consumer<Violation> sink) {
        this.group = group;
        this.config = config;
        this.severity = severity;
        this.sink = sink;
    }

    /** Sets the virtual time (µs) of subsequent reports. */
    void setTime(long time) {
        now = time;
    }

    void report(Invariant invariant, int server, String expected, String actual) {
        report(invariant, List.of(server), expected, actual);
    }

    void report(Invariant invariant, List<Integer> servers, String expected, String actual) {
        if (!config.skip().contains(invariant)) {
            List<Integer> distinct = servers.stream().distinct().toList();
            sink.accept(new Violation(invariant, severity.apply(invariant), now, group, distinct, expected, actual));
        }
    }

    String serverName(int server) {
        return config.serverNames().get(server);
    }

    /** Formats a bit set of servers as a list of names. */
    String serverNames(long serverBits) {
        StringBuilder names = new StringBuilder();
        for (long remaining = serverBits; remaining != 0; remaining &= remaining - 1) {
            names.append(names.isEmpty() ? "" : ", ").append(serverName(Long.numberOfTrailingZeros(remaining)));
        }
        return names.isEmpty() ? "none" : names.toString();
    }
}
