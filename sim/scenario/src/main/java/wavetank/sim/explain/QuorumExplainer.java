package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.scenario.GroupRef;

/**
 * Explains which groups have a quorum, which peers can reach each other, and which servers must return to restore a
 * lost quorum.
 */
final class QuorumExplainer {
    /**
     * The quorum status of a group. {@code connected} is the largest set that a greedy search finds of responsive peers
     * that can all reach each other.
     */
    record QuorumStatus(GroupRef group, List<SimServer> peers, int quorum, List<SimServer> connected) {
        boolean isLost() {
            return connected.size() < quorum;
        }

        /** Returns the number of further failures that the group tolerates; negative if quorum is lost. */
        int tolerableFailures() {
            return connected.size() - quorum;
        }
    }

    private final ExplainContext context;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();

    QuorumExplainer(ExplainContext context) {
        this.context = context;
    }

    Explanation explain(List<GroupRef> requested) {
        facts.put("question", "quorum");
        facts.put("at_us", context.sinceStart(context.cluster().now()));
        List<QuorumStatus> statuses = new ArrayList<>();
        for (GroupRef group : requested.isEmpty() ? context.allGroups() : requested) {
            statuses.add(statusOf(context, group));
        }
        if (requested.isEmpty()) {
            addSummary(statuses);
        }
        List<Object> groups = new ArrayList<>();
        for (QuorumStatus status : statuses) {
            if (!requested.isEmpty() || status.isLost()) {
                groups.add(addDetails(status));
            }
        }
        facts.put("groups", groups);
        return new Explanation(lines, facts);
    }

    private void addSummary(List<QuorumStatus> all) {
        List<String> lost = names(all.stream().filter(QuorumStatus::isLost).toList());
        List<String> atRisk = names(all.stream()
                .filter(s -> !s.isLost() && s.tolerableFailures() == 0)
                .toList());
        int safe = all.size() - lost.size() - atRisk.size();
        lines.add(TextLayout.justify(
                "Quorum of " + TextLayout.plural(all.size(), "group") + ": " + safe + " safe, " + atRisk.size()
                        + " at risk, " + lost.size() + " lost",
                "at "
                        + TextLayout.formatClock(
                                context.sinceStart(context.cluster().now()))));
        if (!atRisk.isEmpty()) {
            lines.addAll(TextLayout.wrap("  at risk (one more failure loses quorum): " + String.join(", ", atRisk), 4));
        }
        if (!lost.isEmpty()) {
            lines.addAll(TextLayout.wrap("  lost: " + String.join(", ", lost), 4));
        }
        facts.put("safe", safe);
        facts.put("one_failure_away", atRisk);
        facts.put("lost", lost);
    }

    private static List<String> names(List<QuorumStatus> statuses) {
        return statuses.stream().map(s -> s.group().text()).toList();
    }

    /** Returns the current quorum status of a group. */
    static QuorumStatus statusOf(ExplainContext context, GroupRef group) {
        List<SimServer> peers = context.peers(group);
        if (group instanceof GroupRef.Meta && peers.isEmpty()) {
            peers = members(context, group);
        }
        return new QuorumStatus(group, peers, peers.size() / 2 + 1, largestConnectedSet(context.cluster(), peers));
    }

    /** Returns the union of the peer sets known to the running servers, or all servers if none is running. */
    private static List<SimServer> members(ExplainContext context, GroupRef group) {
        long set = 0;
        for (SimServer server : context.cluster().servers()) {
            RaftView view = context.view(server, group);
            set |= view == null ? 0 : view.peers();
        }
        long known = set;
        List<SimServer> all = context.cluster().servers();
        return known == 0
                ? all
                : all.stream().filter(s -> (known & (1L << s.index())) != 0).toList();
    }

    private static List<SimServer> largestConnectedSet(SimCluster cluster, List<SimServer> peers) {
        List<SimServer> connected = List.of();
        for (SimServer first : peers) {
            List<SimServer> candidates = new ArrayList<>();
            if (isResponsive(first)) {
                candidates.add(first);
            }
            for (SimServer other : peers) {
                if (!candidates.isEmpty()
                        && !candidates.contains(other)
                        && candidates.stream().allMatch(s -> canCommunicate(cluster, s, other))) {
                    candidates.add(other);
                }
            }
            connected = candidates.size() > connected.size() ? candidates : connected;
        }
        return connected;
    }

    private static boolean isResponsive(SimServer server) {
        return server.isRunning() && !server.isPaused();
    }

    /** Returns whether both servers are responsive and connected in both directions. */
    static boolean canCommunicate(SimCluster cluster, SimServer a, SimServer b) {
        boolean unblocked = !cluster.isBlocked(a, b) && !cluster.isBlocked(b, a);
        return isResponsive(a)
                && isResponsive(b)
                && (a == b || (unblocked && cluster.isConnected(a, b) && cluster.isConnected(b, a)));
    }

    private Map<String, Object> addDetails(QuorumStatus s) {
        String verdict = s.isLost()
                ? "no quorum: " + s.connected().size() + " of " + s.quorum() + " required peers available"
                : "quorum " + s.quorum() + " of " + s.peers().size() + ", "
                        + (s.tolerableFailures() == 0
                                ? "cannot tolerate another failure"
                                : "tolerates " + TextLayout.plural(s.tolerableFailures(), "failure"));
        lines.addAll(TextLayout.wrap(s.group().text() + ": " + verdict + describeLeader(s.group()), 2));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("server", "state", "reaches"));
        List<Object> peers = new ArrayList<>();
        for (SimServer peer : s.peers()) {
            List<String> reached = s.peers().stream()
                    .filter(other -> other != peer && canCommunicate(context.cluster(), peer, other))
                    .map(SimServer::name)
                    .toList();
            String since = context.elections()
                    .map(recorder -> recorder.changedAt(peer.index()))
                    .filter(at -> at >= 0 && !isResponsive(peer))
                    .map(at -> " since " + TextLayout.formatClock(context.sinceStart(at)))
                    .orElse("");
            rows.add(List.of(peer.name(), stateName(peer) + since, TextLayout.joinOrNone(reached)));
            Map<String, Object> fact = new LinkedHashMap<>();
            fact.put("server", peer.name());
            fact.put("state", stateName(peer));
            fact.put("reaches", reached);
            peers.add(fact);
        }
        lines.addAll(TextLayout.table(rows));
        List<String> missing = s.peers().stream()
                .filter(p -> !s.connected().contains(p))
                .map(SimServer::name)
                .toList();
        if (s.isLost()) {
            int needed = s.quorum() - s.connected().size();
            lines.addAll(TextLayout.wrap(
                    "  " + (missing.size() == needed ? "all of " : needed + " of ") + String.join(", ", missing)
                            + " must become reachable to restore quorum",
                    4));
            List<SimServer> responsive =
                    s.peers().stream().filter(QuorumExplainer::isResponsive).toList();
            String clientImpact = new QuorumLossImpact(context, s.group(), responsive).describe();
            lines.addAll(TextLayout.wrap("  effect on clients: " + clientImpact, 4));
        }
        Map<String, Object> fact = new LinkedHashMap<>();
        fact.put("group", s.group().text());
        fact.put("quorum", s.quorum());
        fact.put("together", s.connected().stream().map(SimServer::name).toList());
        fact.put("lost", s.isLost());
        fact.put("spare", s.tolerableFailures());
        fact.put("missing", missing);
        fact.put("peers", peers);
        return fact;
    }

    private String describeLeader(GroupRef group) {
        return context.leader(group).map(l -> "; " + l.name() + " is leader").orElse("; no leader");
    }

    static String stateName(SimServer server) {
        return server.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
