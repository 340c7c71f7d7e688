package wavetank.sim.trace;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.host.ServerState;

/**
 * Observer that writes one line per event, in fixed columns: time in seconds, event kind, server, group and details.
 * Two runs can be compared by comparing their traces.
 */
public final class TraceWriter implements ClusterObserver {
    private final IntFunction<String> serverNames;
    private final LongUnaryOperator toDisplayTime;
    private final Consumer<String> out;

    /**
     * Creates a writer.
     *
     * @param serverNames maps a server index to its name
     * @param toDisplayTime maps cluster time to the time to print, both in µs
     * @param out receives complete lines, including the line feed
     */
    public TraceWriter(IntFunction<String> serverNames, LongUnaryOperator toDisplayTime, Consumer<String> out) {
        this.serverNames = serverNames;
        this.toDisplayTime = toDisplayTime;
        this.out = out;
    }

    @Override
    public void onRaftMessage(long now, String group, Message m) {
        writeLine(now, "raft", serverNames.apply(m.to), group, "<- " + serverNames.apply(m.from) + " " + m.toMessage());
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        writeLine(
                now, "role", serverNames.apply(server), group, (leader ? "leads" : "does not lead") + ", term " + term);
    }

    @Override
    public void onLog(long now, String server, LogLevel level, String text) {
        writeLine(now, "log", server, level.name(), text);
    }

    @Override
    public void onClientSend(long now, String user, String subject) {
        writeLine(now, "client", "", "", user + " -> " + subject);
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        writeLine(now, "server", serverNames.apply(server), "", state.name());
    }

    private void writeLine(long now, String kind, String server, String group, String detail) {
        out.accept(String.format(
                Locale.ROOT,
                "%14.6f %-6s %-8s %-16s %s\n",
                toDisplayTime.applyAsLong(now) / 1e6,
                kind,
                server,
                group,
                detail));
    }
}
