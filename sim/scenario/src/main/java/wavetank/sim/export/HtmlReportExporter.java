package wavetank.sim.export;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;

/**
 * Records a run and exports it as an HTML report with a timeline chart. {@link PerfettoExporter} reuses the recording.
 *
 * <p>Cluster events are timestamped in cluster time: virtual µs since the cluster was started. Run output is
 * timestamped in run time: virtual µs since the start of the scenario's timeline, which follows setup.
 * {@link ScenarioRun#toRunTime} converts cluster time to run time.
 */
public final class HtmlReportExporter extends NoOpOutput implements RunExporter, ClusterObserver {
    /** An injected fault. {@code to} is empty if the fault was never healed. */
    static final class FaultPeriod {
        final String id;
        final String kind;
        final List<String> servers;
        final long from;
        OptionalLong to = OptionalLong.empty();

        FaultPeriod(String id, String kind, List<String> servers, long from) {
            this.id = id;
            this.kind = kind;
            this.servers = servers;
            this.from = from;
        }
    }

    /**
     * An entry of the event list.
     *
     * @param at the time in µs since the start of the timeline
     * @param details the output of a command, or an empty string
     */
    record LoggedEvent(long at, String kind, String text, String details) {}

    /** The leader of a group. {@code name} is empty while the group has no leader. */
    record Leader(Optional<String> name, long term) {
        static final Leader NONE = new Leader(Optional.empty(), 0);
    }

    private final Consumer<String> sink;
    private final SortedMap<String, StateHistory<ServerState>> servers = new TreeMap<>();
    private final SortedMap<String, StateHistory<Leader>> leaders = new TreeMap<>();
    private final SortedMap<String, LongList> pubAckTimes = new TreeMap<>();
    private final List<FaultPeriod> faults = new ArrayList<>();
    private final List<LoggedEvent> events = new ArrayList<>();
    private @Nullable ScenarioRun run;

    /**
     * Creates an exporter.
     *
     * @param sink receives the HTML when the run ends
     */
    public HtmlReportExporter(Consumer<String> sink) {
        this.sink = sink;
    }

    @Override
    public void attach(ScenarioRun scenarioRun) {
        run = scenarioRun;
        scenarioRun.addObserver(this);
    }

    private ScenarioRun run() {
        ScenarioRun current = run;
        assert current != null : "the exporter is not attached to a run";
        return current;
    }

    /** Returns the state history by server name, in cluster time. */
    SortedMap<String, StateHistory<ServerState>> servers() {
        return servers;
    }

    /** Returns the leader history by Raft group name, in cluster time. */
    SortedMap<String, StateHistory<Leader>> leaders() {
        return leaders;
    }

    /** Returns the times of publish acknowledgments by stream name, in cluster time. */
    SortedMap<String, LongList> pubAckTimes() {
        return pubAckTimes;
    }

    List<FaultPeriod> faults() {
        return faults;
    }

    List<LoggedEvent> events() {
        return events;
    }

    // ---- cluster events, in cluster time

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        String name = run().cluster().servers().get(server).name();
        servers.computeIfAbsent(name, n -> new StateHistory<>()).set(now, state);
        if (!canLead(state)) {
            leaders.values()
                    .forEach(history ->
                            history.replaceIf(now, leader -> leader.name().equals(Optional.of(name)), Leader.NONE));
        }
    }

    static boolean canLead(ServerState state) {
        return state == ServerState.UP || state == ServerState.PAUSED || state == ServerState.LAME_DUCK;
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        String name = run().cluster().servers().get(server).name();
        StateHistory<Leader> history = leaders.computeIfAbsent(group, g -> new StateHistory<>());
        if (leader) {
            history.set(now, new Leader(Optional.of(name), term));
        } else {
            history.replaceIf(
                    now, current -> current.name().equals(Optional.of(name)) && current.term() <= term, Leader.NONE);
        }
    }

    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        pubAckTimes.computeIfAbsent(ack.stream(), s -> new LongArrayList()).add(now);
    }

    // // ---- run output, in run time

    @Override
    public void onEntry(long time, String line) {
        events.add(new LoggedEvent(time, "entry", line, ""));
    }

    @Override
    public void onCommandFinished(long time, String line, int exit, String stdout, String stderr) {
        for (int i = events.size() - 1; i >= 0; i--) {
            LoggedEvent started = events.get(i);
            if (started.text().equals(line) && started.details().isEmpty()) {
                events.set(i, new LoggedEvent(started.at(), exit == 0 ? "command" : "failed", line, stdout + stderr));
                return;
            }
        }
    }

    @Override
    public void onClusterEvent(long time, String line) {
        events.add(new LoggedEvent(time, "cluster", line, ""));
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> affectedServers, boolean healed) {
        if (healed) {
            events.add(new LoggedEvent(time, "entry", kind + " healed (" + id + ")", ""));
            faults.stream().filter(fault -> fault.id.equals(id)).forEach(fault -> fault.to = OptionalLong.of(time));
        } else {
            faults.add(new FaultPeriod(id, kind, affectedServers, time));
        }
    }

    @Override
    public void onViolation(ViolationReport report) {
        events.add(new LoggedEvent(report.at(), "error", String.join("\n", report.lines()), ""));
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        String text = anomaly.invariant() + " " + anomaly.invariant().title() + ": " + anomaly.count()
                + (anomaly.allowed() ? ", allowed" : ", not allowed");
        events.add(new LoggedEvent(anomaly.firstAt(), anomaly.allowed() ? "cluster" : "error", text, ""));
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        events.add(new LoggedEvent(time, "error", "unmet: " + outcome.text() + ": " + outcome.description(), ""));
    }

    @Override
    public void onRunFinished(RunResult result) {
        sink.accept(new HtmlReportPage(this, run(), result).render());
    }
}
