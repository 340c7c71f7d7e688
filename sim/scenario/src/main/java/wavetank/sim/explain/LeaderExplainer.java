package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.explain.ElectionRecorder.Election;
import wavetank.sim.explain.ElectionRecorder.ElectionStep;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;

/** Explains how a group's leader was elected, or why the group has no leader. */
final class LeaderExplainer {
    private static final Pattern SERVER_PLACEHOLDER = Pattern.compile("#(\\d+)");
    private static final Pattern LAST_CONTACT = Pattern.compile("(\\d+)@(\\d+)");

    private final ExplainContext context;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();

    LeaderExplainer(ExplainContext context) {
        this.context = context;
    }

    /** Explains the leadership of a group. {@code words} is the group name as the user typed it. */
    Explanation explain(GroupRef group, List<String> words) {
        facts.put("question", "leader");
        facts.put("group", group.text());
        facts.put("asked", String.join(" ", words));
        facts.put("at_us", context.toRunTime(context.cluster().now()));
        String raftGroup = context.raftGroup(group);
        Optional<ElectionRecorder> recorder = context.elections();
        SimServer leader = context.leader(group).orElse(null);
        facts.put("leader", leader == null ? "" : leader.name());
        if (context.peers(group).size() == 1 && !(group instanceof GroupRef.Meta)) {
            explainSingleReplica(group);
        } else if (leader == null) {
            Optional<Election> ongoing = recorder.flatMap(elections -> elections.ongoingElection(raftGroup));
            lines.add(TextLayout.justify(
                            group.text() + ": no leader" + raftGroupSuffix(raftGroup, group),
                            ongoing.filter(o -> o.lostAt() >= 0)
                                    .map(o -> "leaderless for "
                                            + DurationFormat.formatSeconds(
                                                    context.cluster().now() - o.lostAt()))
                                    .orElse(""))
                    .stripTrailing());
            ongoing.ifPresent(this::addSteps);
            QuorumExplainer.QuorumStatus status = QuorumExplainer.statusOf(context, group);
            if (status.isLost()) {
                lines.add("  no quorum: " + status.connected().size() + " of " + status.quorum()
                        + " required peers available (see: explain quorum " + group.text() + ")");
            }
        } else {
            explainLeader(group, raftGroup, leader, recorder.flatMap(elections -> elections.lastElection(raftGroup)));
        }
        return new Explanation(lines, facts);
    }

    private void explainSingleReplica(GroupRef group) {
        SimServer onlyPeer = context.peers(group).get(0);
        lines.add(group.text() + ": " + onlyPeer.name() + " has the only replica (R1) and is leader without an election"
                + (context.leader(group).isPresent()
                        ? ""
                        : " once it is back (it is " + QuorumExplainer.stateName(onlyPeer) + ")"));
    }

    private static String raftGroupSuffix(String raftGroup, GroupRef group) {
        return group instanceof GroupRef.Meta || raftGroup.isEmpty() ? "" : " (" + raftGroup + ")";
    }

    private void explainLeader(GroupRef group, String raftGroup, SimServer leader, Optional<Election> lastElection) {
        if (lastElection.isEmpty() || lastElection.get().leader() != leader.index()) {
            lines.add(group.text() + ": " + leader.name() + " is leader" + raftGroupSuffix(raftGroup, group));
            return;
        }
        Election election = lastElection.get();
        String leaderlessNote = election.lostAt() < 0
                ? ""
                : "leaderless for " + DurationFormat.formatSeconds(election.announcedAt() - election.lostAt());
        facts.put("term", election.term());
        facts.put("since_us", context.toRunTime(election.announcedAt()));
        facts.put("leaderless_us", election.lostAt() < 0 ? -1 : election.announcedAt() - election.lostAt());
        lines.add(TextLayout.justify(
                        group.text() + ": " + leader.name() + " has been leader since "
                                + formatTimestamp(election.announcedAt()) + ", term " + election.term()
                                + raftGroupSuffix(raftGroup, group),
                        leaderlessNote)
                .stripTrailing());
        addSteps(election);
        lines.add("  " + formatTimestamp(election.announcedAt()) + "  " + leader.name()
                + " applies that entry and starts serving as leader");
        facts.put("votes_of", context.peers(group).stream().map(SimServer::name).toList());
    }

    private void addSteps(Election election) {
        List<Object> stepFacts = new ArrayList<>();
        for (ElectionStep step : election.steps()) {
            String text = describe(step, election);
            lines.addAll(TextLayout.wrap("  " + formatTimestamp(step.time()) + "  " + text, 16));
            Map<String, Object> fact = new LinkedHashMap<>();
            fact.put("at_us", context.toRunTime(step.time()));
            fact.put("server", serverName(step.server()));
            fact.put("text", text);
            stepFacts.add(fact);
        }
        facts.put("steps", stepFacts);
    }

    /** Formats a step. The part of its description after {@code |} holds server indexes and times. */
    private String describe(ElectionStep step, Election election) {
        String[] parts = step.description().split("\\|", 2);
        String description = serverName(step.server()) + " "
                + SERVER_PLACEHOLDER.matcher(parts[0]).replaceAll(m -> serverName(Integer.parseInt(m.group(1))));
        if (step.server() == election.previousLeader() && step.time() == election.lostAt()) {
            return description + " (was leader)" + describeLastContacts(parts.length > 1 ? parts[1] : "");
        }
        if (parts[0].startsWith("votes ")) {
            return description + " (requested by " + serverName(Integer.parseInt(parts[1]))
                    + "; raft.go processVoteRequest)";
        }
        return parts[0].startsWith("starts an election") ? description + describeDelay(step, election) : description;
    }

    private String describeDelay(ElectionStep step, Election election) {
        if (election.previousLeader() == RaftView.NO_PEER || election.lostAt() < 0) {
            return "";
        }
        return String.format(
                Locale.ROOT,
                ", after %s without a leader",
                DurationFormat.formatSeconds(step.time() - election.lostAt()));
    }

    private String describeLastContacts(String details) {
        List<String> contacts = new ArrayList<>();
        Matcher contact = LAST_CONTACT.matcher(details);
        while (contact.find()) {
            contacts.add(serverName(Integer.parseInt(contact.group(1))) + " at "
                    + formatTimestamp(Long.parseLong(contact.group(2))));
        }
        return contacts.isEmpty() ? "" : "; last seen by " + String.join(", ", contacts);
    }

    private String serverName(int server) {
        return context.cluster().servers().get(server).name();
    }

    private String formatTimestamp(long at) {
        return TextLayout.formatClock(context.toRunTime(at));
    }
}
