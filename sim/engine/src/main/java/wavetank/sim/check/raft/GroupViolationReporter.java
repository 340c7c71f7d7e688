package wavetank.sim.check.raft;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;

/** Where the parts of a group's ledger put what they find. */
final class GroupViolationReporter {
    private final String group;
    private final CheckerConfig config;
    private final Function<Invariant, Severity> severity;
    private final Consumer<Violation> sink;
    private long now;

    /** {@code severity}: what it means for the group to break a rule at the moment. */
    GroupViolationReporter(
            String group, CheckerConfig config, Function<Invariant, Severity> severity, Consumer<Violation> sink) {
        this.group = group;
        this.config = config;
        this.severity = severity;
        this.sink = sink;
    }

    /** From now on it is {@code time}. */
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

    /** A server's name. */
    String serverName(int server) {
        return config.serverNames().get(server);
    }

    /** The names of a set of servers. */
    String serverNames(long set) {
        StringBuilder names = new StringBuilder();
        for (long remaining = set; remaining != 0; remaining &= remaining - 1) {
            names.append(names.isEmpty() ? "" : ", ").append(serverName(Long.numberOfTrailingZeros(remaining)));
        }
        return names.isEmpty() ? "nobody" : names.toString();
    }
}
