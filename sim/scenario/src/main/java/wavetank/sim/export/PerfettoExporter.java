package wavetank.sim.export;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;

/**
 * Exports a run as a trace for https://ui.perfetto.dev.
 *
 * <p>Each server is shown as a process, with one track for its state and one for its role in each Raft group. Vote
 * messages are shown as flow arrows; term, commit index and lag as counters; and scenario and cluster events as instant
 * events. Times are in virtual µs since the start of the scenario's timeline.
 */
public final class PerfettoExporter extends NoOpOutput implements RunExporter, ClusterObserver {
    /** A server's role and term in a group. */
    private record RoleState(Role role, long term) {
        static final RoleState ABSENT = new RoleState(Role.CLOSED, 0);
    }

    private record VoteMessage(String group, int from, int to, long sentAt, long receivedAt, String label) {}

    private record CounterKey(int server, String group, String name) implements Comparable<CounterKey> {
        private static final Comparator<CounterKey> ORDER = Comparator.comparing(CounterKey::server)
                .thenComparing(CounterKey::group)
                .thenComparing(CounterKey::name);

        @Override
        public int compareTo(CounterKey other) {
            return ORDER.compare(this, other);
        }
    }

    private static final long SAMPLE_PERIOD = 100 * Micros.MILLISECOND;
    private static final int MAX_SAMPLES = 50_000;

    /**
     * Limit on recorded vote messages. Only a cluster that holds elections constantly reaches it; typical runs have a
     * few hundred.
     */
    private static final int MAX_VOTES = 5_000;

    private static final int MAX_INSTANTS = 10_000;

    private final HtmlReportExporter recorder;
    private final Consumer<String> sink;
    private final SortedMap<String, SortedMap<Integer, StateHistory<RoleState>>> roles = new TreeMap<>();
    private final List<VoteMessage> votes = new ArrayList<>();
    private final TimeSeriesSampler<CounterKey> counters = new TimeSeriesSampler<>(SAMPLE_PERIOD, MAX_SAMPLES);
    private @Nullable ScenarioRun run;

    /**
     * Creates an exporter.
     *
     * @param recorder an exporter attached to the same run, whose recorded history is reused
     * @param sink receives the JSON trace when the run ends
     */
    public PerfettoExporter(HtmlReportExporter recorder, Consumer<String> sink) {
        this.recorder = recorder;
        this.sink = sink;
    }

    @Override
    public void attach(ScenarioRun scenarioRun) {
        run = scenarioRun;
        scenarioRun.addObserver(this);
        scenarioRun.onEachEvent(() -> sample(scenarioRun));
    }

    // // ---- cluster events, timestamped in µs since the cluster started

    @Override
    public void afterStep(long now, String group, RaftView view) {
        roleHistory(group, view.self()).set(now, new RoleState(view.role(), view.term()));
    }

    private StateHistory<RoleState> roleHistory(String group, int server) {
        return roles.computeIfAbsent(group, g -> new TreeMap<>()).computeIfAbsent(server, s -> new StateHistory<>());
    }

    @Override
    public void onStorageDeleted(String group, int server) {
        if (run != null) {
            roleHistory(group, server).set(run.cluster().now(), RoleState.ABSENT);
        }
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        if (!HtmlReportExporter.canLead(state)) {
            roles.values().forEach(byServer -> byServer.getOrDefault(server, new StateHistory<>())
                    .replaceIf(now, roleState -> roleState.role() != Role.CLOSED, RoleState.ABSENT));
        }
    }

    @Override
    public void onRaftMessage(long now, String group, Message m) {
        boolean isRequest = m.kind == Message.VOTE_REQUEST;
        if ((isRequest || m.kind == Message.VOTE_RESPONSE) && votes.size() < MAX_VOTES) {
            String label = isRequest ? "vote request" : m.success ? "vote granted" : "vote rejected";
            votes.add(new VoteMessage(group, m.from, m.to, m.scheduledAt(), now, label));
        }
    }

    private void sample(ScenarioRun scenarioRun) {
        if (!counters.beginSampleIfDue(scenarioRun.time())) {
            return;
        }
        for (GroupRef group : scenarioRun.inspector().allGroups()) {
            RaftView leader = scenarioRun.inspector().leaderView(group);
            for (SimServer server : scenarioRun.inspector().peers(group)) {
                RaftView view = scenarioRun.inspector().view(server, group);
                if (view != null) {
                    counters.put(new CounterKey(server.index(), group.text(), "commit"), view.commit());
                    counters.put(new CounterKey(server.index(), group.text(), "term"), view.term());
                }
                if (leader != null) {
                    counters.put(new CounterKey(server.index(), group.text(), "lag"), leader.lag(server.index()));
                }
            }
        }
    }

    // ---- output

    @Override
    public void onRunFinished(RunResult result) {
        ScenarioRun finishedRun = run;
        assert finishedRun != null : "the exporter is not attached to a run";
        sink.accept(new TraceBuilder(finishedRun, result).build());
    }

    /** Builds the trace from the recorded events. */
    private final class TraceBuilder {
        /** The process for run-level events, displayed above the servers. */
        private static final int RUN_PROCESS = 1;

        /**
         * The run's tracks for timeline entries and for cluster events. Track numbers must differ from process numbers,
         * or viewers treat the track as the main thread.
         */
        private static final int SCENARIO_TRACK = 101;

        private static final int CLUSTER_EVENTS_TRACK = 102;

        /** A server's state track. The group tracks follow it. */
        private static final int SERVER_STATE_TRACK = 101;

        private final ScenarioRun finishedRun;
        private final long end;
        private final GroupLeaderHistories leaderHistories;
        private final List<String> groups;

        /** Role histories, keyed by group display name and server index. */
        private final SortedMap<String, SortedMap<Integer, StateHistory<RoleState>>> rolesByGroup = new TreeMap<>();

        private final ChromeTraceWriter json = new ChromeTraceWriter();

        TraceBuilder(ScenarioRun finishedRun, RunResult result) {
            this.finishedRun = finishedRun;
            this.end = result.virtualMicros();
            this.leaderHistories = new GroupLeaderHistories(recorder, finishedRun, end);
            this.groups = leaderHistories.shownGroups();
            roles.forEach((raftGroup, histories) ->
                    finishedRun.groupOf(raftGroup).ifPresent(group -> rolesByGroup.put(group.text(), histories)));
        }

        private static int process(int server) {
            return RUN_PROCESS + 1 + server;
        }

        private int track(String group) {
            return SERVER_STATE_TRACK + 1 + groups.indexOf(group);
        }

        private boolean isWithinRun(long time) {
            return time >= 0 && time <= end;
        }

        String build() {
            json.nameProcess(RUN_PROCESS, finishedRun.scenario().file());
            json.nameTrack(RUN_PROCESS, SCENARIO_TRACK, "scenario");
            json.nameTrack(RUN_PROCESS, CLUSTER_EVENTS_TRACK, "cluster events");
            recorder.events().stream()
                    .filter(event -> isWithinRun(event.at()))
                    .limit(MAX_INSTANTS)
                    .forEach(event -> json.instant(
                            RUN_PROCESS,
                            event.kind().equals("cluster") ? CLUSTER_EVENTS_TRACK : SCENARIO_TRACK,
                            event.at(),
                            event.text()));
            finishedRun.cluster().servers().forEach(this::writeServer);
            for (int i = 0; i < votes.size(); i++) {
                writeVoteFlow(i + 1, votes.get(i));
            }
            return json.finish();
        }

        private void writeServer(SimServer server) {
            int process = process(server.index());
            json.nameProcess(process, server.name());
            json.nameTrack(process, SERVER_STATE_TRACK, "server");
            recorder.servers()
                    .getOrDefault(server.name(), new StateHistory<>())
                    .mapTimes(finishedRun::toRunTime)
                    .spansBetween(0, end)
                    .forEach(span -> json.slice(process, SERVER_STATE_TRACK, displayName(span.state()), span, 0));
            recorder.faults().stream()
                    .filter(fault -> fault.servers.contains(server.name()) && isWithinRun(fault.from))
                    .limit(MAX_INSTANTS)
                    .forEach(fault ->
                            json.instant(process, SERVER_STATE_TRACK, fault.from, fault.id + " " + fault.kind));
            groups.forEach(group -> writeGroup(server, group));
            counters.allSeries().forEach((key, samples) -> {
                if (key.server() == server.index() && groups.contains(key.group())) {
                    writeCounter(key, samples);
                }
            });
        }

        private static String displayName(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        private void writeGroup(SimServer server, String group) {
            List<StateHistory.Span<RoleState>> spans = rolesByGroup.containsKey(group)
                    ? roleSpans(group, server.index())
                    : singleReplicaSpans(group, server);
            if (spans.isEmpty()) {
                return;
            }
            int process = process(server.index());
            json.nameTrack(process, track(group), group);
            for (StateHistory.Span<RoleState> span : spans) {
                RoleState roleState = span.state();
                if (roleState.role() != Role.CLOSED) {
                    json.slice(process, track(group), displayName(roleState.role()), span, roleState.term());
                }
            }
        }

        private List<StateHistory.Span<RoleState>> roleSpans(String group, int server) {
            return rolesByGroup
                    .getOrDefault(group, new TreeMap<>())
                    .getOrDefault(server, new StateHistory<>())
                    .mapTimes(finishedRun::toRunTime)
                    .spansBetween(0, end);
        }

        /** Derives leader spans for an R1 group, which has no Raft roles. */
        private List<StateHistory.Span<RoleState>> singleReplicaSpans(String group, SimServer server) {
            return leaderHistories.leaders(group).spansBetween(0, end).stream()
                    .filter(span -> span.state().name().equals(Optional.of(server.name())))
                    .map(span -> new StateHistory.Span<>(span.from(), span.to(), new RoleState(Role.LEADER, 0)))
                    .toList();
        }

        private void writeCounter(CounterKey key, TimeSeriesSampler.Samples samples) {
            long previousValue = -1;
            for (int i = 0; i < samples.times.size() && samples.times.getLong(i) <= end; i++) {
                long value = samples.values.getLong(i);
                if (value != previousValue) {
                    json.counter(process(key.server()), key.group(), key.name(), samples.times.getLong(i), value);
                }
                previousValue = value;
            }
        }

        private void writeVoteFlow(int id, VoteMessage vote) {
            String group = finishedRun.groupOf(vote.group()).map(GroupRef::text).orElse("");
            long sentAt = finishedRun.toRunTime(vote.sentAt());
            long receivedAt = finishedRun.toRunTime(vote.receivedAt());
            if (groups.contains(group) && isWithinRun(sentAt) && isWithinRun(receivedAt)) {
                json.flow(false, id, vote.label(), process(vote.from()), track(group), sentAt);
                json.flow(true, id, vote.label(), process(vote.to()), track(group), receivedAt);
            }
        }
    }
}
