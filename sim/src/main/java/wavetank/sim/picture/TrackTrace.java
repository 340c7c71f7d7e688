package wavetank.sim.picture;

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
import wavetank.sim.cluster.ServerState;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.RunResult;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.Silence;
import wavetank.sim.scenario.Group;

/**
 * A run as tracks for https://ui.perfetto.dev: a process for each server, with a track for what the server was and one for each group that says which role it
 * had there; votes as arrows; terms, commits and lags as curves; what happened as marks. Times are virtual µs since t0.
 */
public final class TrackTrace extends Silence implements Spectator, ClusterObserver {
    /** What a server was in a group. */
    private record Held(Role role, long term) {
        static final Held NOTHING = new Held(Role.CLOSED, 0);
    }

    private record Vote(String group, int from, int to, long sent, long received, String what) {}

    private record Figure(int server, String group, String what) implements Comparable<Figure> {
        private static final Comparator<Figure> ORDER = Comparator.comparing(Figure::server)
                .thenComparing(Figure::group)
                .thenComparing(Figure::what);

        @Override
        public int compareTo(Figure other) {
            return ORDER.compare(this, other);
        }
    }

    private static final long PERIOD = 100 * Micros.MILLISECOND;
    private static final int MOST_VALUES = 50_000;

    /** Those of a cluster that does nothing but elect; others have some hundred. */
    private static final int MOST_VOTES = 5_000;

    private static final int MOST_MARKS = 10_000;

    private final RunPicture seen;
    private final Consumer<String> file;
    private final SortedMap<String, SortedMap<Integer, Lane<Held>>> roles = new TreeMap<>();
    private final List<Vote> votes = new ArrayList<>();
    private final Curves<Figure> figures = new Curves<>(PERIOD, MOST_VALUES);
    private @Nullable ScenarioRun run;

    /** {@code seen}: follows the same run; {@code file}: takes the trace, JSON, when the run is over. */
    public TrackTrace(RunPicture seen, Consumer<String> file) {
        this.seen = seen;
        this.file = file;
    }

    @Override
    public void follow(ScenarioRun followed) {
        run = followed;
        followed.watch(this);
        followed.afterEach(() -> look(followed));
    }

    // ---- the cluster, at its own times

    @Override
    public void settled(long now, String group, RaftView view) {
        lane(group, view.self()).become(now, new Held(view.role(), view.term()));
    }

    private Lane<Held> lane(String group, int server) {
        return roles.computeIfAbsent(group, g -> new TreeMap<>()).computeIfAbsent(server, s -> new Lane<>());
    }

    @Override
    public void forgotten(String group, int server) {
        if (run != null) {
            lane(group, server).become(run.cluster().now(), Held.NOTHING);
        }
    }

    @Override
    public void serverChanged(long now, int server, ServerState state) {
        if (!RunPicture.canLead(state)) {
            roles.values().forEach(ofServers -> ofServers
                    .getOrDefault(server, new Lane<>())
                    .end(now, held -> held.role() != Role.CLOSED, Held.NOTHING));
        }
    }

    @Override
    public void delivered(long now, String group, Message m) {
        boolean isRequest = m.kind == Message.VOTE_REQUEST;
        if ((isRequest || m.kind == Message.VOTE_RESPONSE) && votes.size() < MOST_VOTES) {
            String what = isRequest ? "asks for a vote" : m.success ? "votes" : "refuses to vote";
            votes.add(new Vote(group, m.from, m.to, m.scheduledAt(), now, what));
        }
    }

    private void look(ScenarioRun of) {
        if (!figures.isDue(of.time())) {
            return;
        }
        for (Group group : of.situation().allGroups()) {
            RaftView leader = of.situation().leaderView(group);
            for (SimServer server : of.situation().peers(group)) {
                RaftView view = of.situation().view(server, group);
                if (view != null) {
                    figures.put(new Figure(server.index(), group.text(), "commit"), view.commit());
                    figures.put(new Figure(server.index(), group.text(), "term"), view.term());
                }
                if (leader != null) {
                    figures.put(new Figure(server.index(), group.text(), "lag"), leader.lag(server.index()));
                }
            }
        }
    }

    // ---- the file

    @Override
    public void finished(RunResult result) {
        ScenarioRun over = run;
        assert over != null : "no run is followed";
        file.accept(new Tracks(over, result).text());
    }

    /** Writes what has been seen. */
    private final class Tracks {
        /** The run's own process, above the servers'. */
        private static final int RUN = 1;

        /** Its tracks for what the scenario does, and for what comes of it. Numbers of processes are no tracks': readers take such a one for the main thread. */
        private static final int ENTRIES = 101;

        private static final int STORY = 102;

        /** A server's own track; those of groups follow. */
        private static final int SERVER = 101;

        private final ScenarioRun over;
        private final long end;
        private final LedGroups led;
        private final List<String> groups;

        /** By what people call the group. */
        private final SortedMap<String, SortedMap<Integer, Lane<Held>>> held = new TreeMap<>();

        private final TraceJson json = new TraceJson();

        Tracks(ScenarioRun over, RunResult result) {
            this.over = over;
            this.end = result.virtualMicros();
            this.led = new LedGroups(seen, over, end);
            this.groups = led.shown();
            roles.forEach(
                    (raftGroup, lanes) -> over.served(raftGroup).ifPresent(group -> held.put(group.text(), lanes)));
        }

        private static int process(int server) {
            return RUN + 1 + server;
        }

        private int track(String group) {
            return SERVER + 1 + groups.indexOf(group);
        }

        private boolean isWithin(long time) {
            return time >= 0 && time <= end;
        }

        String text() {
            json.process(RUN, over.scenario().file());
            json.track(RUN, ENTRIES, "scenario");
            json.track(RUN, STORY, "what came of it");
            seen.lines().stream()
                    .filter(line -> isWithin(line.at()))
                    .limit(MOST_MARKS)
                    .forEach(line ->
                            json.mark(RUN, line.kind().equals("story") ? STORY : ENTRIES, line.at(), line.text()));
            over.cluster().servers().forEach(this::server);
            for (int i = 0; i < votes.size(); i++) {
                arrow(i + 1, votes.get(i));
            }
            return json.text();
        }

        private void server(SimServer server) {
            int process = process(server.index());
            json.process(process, server.name());
            json.track(process, SERVER, "server");
            seen.servers()
                    .getOrDefault(server.name(), new Lane<>())
                    .moved(over::since)
                    .between(0, end)
                    .forEach(span -> json.period(process, SERVER, word(span.what()), span, 0));
            seen.faults().stream()
                    .filter(fault -> fault.servers.contains(server.name()) && isWithin(fault.from))
                    .limit(MOST_MARKS)
                    .forEach(fault -> json.mark(process, SERVER, fault.from, fault.id + " " + fault.kind));
            groups.forEach(group -> group(server, group));
            figures.all().forEach((figure, curve) -> {
                if (figure.server() == server.index() && groups.contains(figure.group())) {
                    curve(figure, curve);
                }
            });
        }

        private static String word(Enum<?> what) {
            return what.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }

        private void group(SimServer server, String group) {
            List<Lane.Span<Held>> spans = held.containsKey(group) ? held(group, server.index()) : alone(group, server);
            if (spans.isEmpty()) {
                return;
            }
            int process = process(server.index());
            json.track(process, track(group), group);
            for (Lane.Span<Held> span : spans) {
                Held was = span.what();
                if (was.role() != Role.CLOSED) {
                    json.period(process, track(group), word(was.role()), span, was.term());
                }
            }
        }

        private List<Lane.Span<Held>> held(String group, int server) {
            return held.getOrDefault(group, new TreeMap<>())
                    .getOrDefault(server, new Lane<>())
                    .moved(over::since)
                    .between(0, end);
        }

        /** Without replicas there are no roles, but somebody leads. */
        private List<Lane.Span<Held>> alone(String group, SimServer server) {
            return led.leaders(group).between(0, end).stream()
                    .filter(span -> span.what().name().equals(Optional.of(server.name())))
                    .map(span -> new Lane.Span<>(span.from(), span.to(), new Held(Role.LEADER, 0)))
                    .toList();
        }

        private void curve(Figure figure, Curves.Curve curve) {
            long last = -1;
            for (int i = 0; i < curve.times.size() && curve.times.getLong(i) <= end; i++) {
                long value = curve.values.getLong(i);
                if (value != last) {
                    json.value(process(figure.server()), figure.group(), figure.what(), curve.times.getLong(i), value);
                }
                last = value;
            }
        }

        private void arrow(int id, Vote vote) {
            String group = over.served(vote.group()).map(Group::text).orElse("");
            long sent = over.since(vote.sent());
            long received = over.since(vote.received());
            if (groups.contains(group) && isWithin(sent) && isWithin(received)) {
                json.arrow(false, id, vote.what(), process(vote.from()), track(group), sent);
                json.arrow(true, id, vote.what(), process(vote.to()), track(group), received);
            }
        }
    }
}
