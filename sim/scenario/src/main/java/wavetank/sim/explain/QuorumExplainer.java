package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;

/**
 * Explains which groups have a quorum, which peers can reach each other, and which servers must return to restore a
 * lost quorum.
 */
final class QuorumExplainer {
    /**
     * The quorum status of a group.
     *
     * @param connected a set of responsive (running and not paused) peers that can all reach each other; the
     *     largest such set that a greedy search finds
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
        facts.put("at_us", context.toRunTime(context.cluster().now()));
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

    private void addSummary(List<QuorumStatus> statuses) {
        List<String> lost = names(statuses.stream().filter(QuorumStatus::isLost).toList());
        List<String> atRisk = names(statuses.stream()
                .filter(s -> !s.isLost() && s.tolerableFailures() == 0)
                .toList());
        int safe = statuses.size() - lost.size() - atRisk.size();
        lines.add(TextLayout.justify(
                "Quorum of " + TextLayout.plural(statuses.size(), "group") + ": " + safe + " safe, " + atRisk.size()
                        + " at risk, " + lost.size() + " lost",
                "at "
                        + TextLayout.formatClock(
                                context.toRunTime(context.cluster().now()))));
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
            peers = knownMembers(context, group);
        }
        return new QuorumStatus(group, peers, peers.size() / 2 + 1, largestConnectedSet(context.cluster(), peers));
    }

    /** Returns the union of the peer sets known to the running servers, or all servers if none is running. */
    private static List<SimServer> knownMembers(ExplainContext context, GroupRef group) {
        long peerMask = 0;
        for (SimServer server : context.cluster().servers()) {
            RaftView view = context.view(server, group);
            peerMask |= view == null ? 0 : view.peers();
        }
        long knownPeerMask = peerMask;
        List<SimServer> all = context.cluster().servers();
        return knownPeerMask == 0
                ? all
                : all.stream()
                        .filter(s -> (knownPeerMask & (1L << s.index())) != 0)
                        .toList();
    }

    private static List<SimServer> largestConnectedSet(SimCluster cluster, List<SimServer> peers) {
        List<SimServer> largest = List.of();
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
            largest = candidates.size() > largest.size() ? candidates : largest;
        }
        return largest;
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

    private Map<String, Object> addDetails(QuorumStatus status) {
        String verdict = status.isLost()
                ? "no quorum: " + status.connected().size() + " of " + status.quorum() + " required peers available"
                : "quorum " + status.quorum() + " of " + status.peers().size() + ", "
                        + (status.tolerableFailures() == 0
                                ? "cannot tolerate another failure"
                                : "tolerates " + TextLayout.plural(status.tolerableFailures(), "failure"));
        lines.addAll(TextLayout.wrap(status.group().text() + ": " + verdict + describeLeader(status.group()), 2));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("server", "state", "reaches"));
        List<Object> peers = new ArrayList<>();
        for (SimServer peer : status.peers()) {
            List<String> reached = status.peers().stream()
                    .filter(other -> other != peer && canCommunicate(context.cluster(), peer, other))
                    .map(SimServer::name)
                    .toList();
            String since = context.elections()
                    .map(recorder -> recorder.lastStateChangeAt(peer.index()))
                    .filter(at -> at >= 0 && !isResponsive(peer))
                    .map(at -> " since " + TextLayout.formatClock(context.toRunTime(at)))
                    .orElse("");
            rows.add(List.of(peer.name(), stateName(peer) + since, TextLayout.joinOrNone(reached)));
            Map<String, Object> fact = new LinkedHashMap<>();
            fact.put("server", peer.name());
            fact.put("state", stateName(peer));
            fact.put("reaches", reached);
            peers.add(fact);
        }
        lines.addAll(TextLayout.table(rows));
        List<String> missing = status.peers().stream()
                .filter(p -> !status.connected().contains(p))
                .map(SimServer::name)
                .toList();
        if (status.isLost()) {
            int needed = status.quorum() - status.connected().size();
            lines.addAll(TextLayout.wrap(
                    "  " + (missing.size() == needed ? "all of " : needed + " of ") + String.join(", ", missing)
                            + " must become reachable to restore quorum",
                    4));
            List<SimServer> responsive = status.peers().stream()
                    .filter(QuorumExplainer::isResponsive)
                    .toList();
            String clientImpact = new QuorumLossImpact(context, status.group(), responsive).describe();
            lines.addAll(TextLayout.wrap("  effect on clients: " + clientImpact, 4));
        }
        Map<String, Object> fact = new LinkedHashMap<>();
        fact.put("group", status.group().text());
        fact.put("quorum", status.quorum());
        fact.put("together", status.connected().stream().map(SimServer::name).toList());
        fact.put("lost", status.isLost());
        fact.put("spare", status.tolerableFailures());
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
