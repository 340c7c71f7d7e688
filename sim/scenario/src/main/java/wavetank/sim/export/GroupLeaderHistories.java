package wavetank.sim.export;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.export.HtmlReportExporter.Leader;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ScenarioRun;

/**
 * The leader history of each Raft group in a finished run, keyed by display name. Times are in µs since the start of
 * the scenario's timeline. Groups that no longer exist are omitted.
 */
final class GroupLeaderHistories {
    /** Maximum number of groups shown. Those with the most leader changes are kept. */
    private static final int MAX_GROUPS = 40;

    private static final String META = new GroupRef.Meta().text();

    private final HtmlReportExporter recorder;
    private final ScenarioRun run;
    private final long end;
    private final SortedMap<String, StateHistory<Leader>> groups = new TreeMap<>();

    /**
     * Collects the histories.
     *
     * @param end the end of the run in µs since the start of the timeline
     */
    GroupLeaderHistories(HtmlReportExporter recorder, ScenarioRun run, long end) {
        this.recorder = recorder;
        this.run = run;
        this.end = end;
        recorder.leaders().forEach((raftGroup, history) -> run.groupOf(raftGroup)
                .ifPresent(group -> groups.put(group.text(), history.mapTimes(run::toRunTime))));
        for (GroupRef group : run.inspector().allGroups()) {
            List<SimServer> peers = run.inspector().peers(group);
            if (peers.size() == 1 && !groups.containsKey(group.text())) {
                groups.put(group.text(), singleReplicaHistory(peers.get(0).name()));
            }
        }
    }

    /** Derives the history of an R1 group, which has no elections: its server leads whenever it is running. */
    private StateHistory<Leader> singleReplicaHistory(String server) {
        StateHistory<Leader> history = new StateHistory<>();
        for (StateHistory.Span<ServerState> span : recorder.servers()
                .getOrDefault(server, new StateHistory<>())
                .mapTimes(run::toRunTime)
                .spansBetween(0, end)) {
            history.set(
                    span.from(),
                    HtmlReportExporter.canLead(span.state()) ? new Leader(Optional.of(server), 0) : Leader.NONE);
        }
        return history;
    }

    /** Returns the leader history of a group. */
    StateHistory<Leader> leaders(String group) {
        return groups.getOrDefault(group, new StateHistory<>());
    }

    /** Returns the groups to show: the meta group first, then the others by name. */
    List<String> shownGroups() {
        List<String> names = new ArrayList<>(groups.keySet());
        names.sort(Comparator.comparingInt(name -> -changeCount(name)));
        List<String> shownNames = new ArrayList<>(names.subList(0, Math.min(MAX_GROUPS, names.size())));
        shownNames.sort(
                Comparator.comparing((String name) -> !name.equals(META)).thenComparing(Comparator.naturalOrder()));
        return shownNames;
    }

    /** Returns the number of groups that are not shown. */
    int omittedCount() {
        return Math.max(0, groups.size() - MAX_GROUPS);
    }

    private int changeCount(String name) {
        return leaders(name).spansBetween(0, Micros.NEVER).size();
    }
}
