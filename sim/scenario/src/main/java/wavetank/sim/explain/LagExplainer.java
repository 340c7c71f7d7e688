package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;

/** Explains why a replica is or is not current, from the leader's view and from the replica's own state. */
final class LagExplainer {
    /** A replica without contact for longer than this is not current (NATS {@code jetstream_cluster.go}). */
    private static final long STALE_AFTER = 10 * Micros.SECOND;

    private final ExplainContext context;
    private final List<List<String>> rows = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();

    LagExplainer(ExplainContext context) {
        this.context = context;
    }

    Explanation explain(GroupRef group, SimServer peer) {
        if (!context.peers(group).contains(peer)) {
            List<String> names =
                    context.peers(group).stream().map(SimServer::name).toList();
            throw new InvalidQuestionException(peer.name() + " has no replica of " + group.text() + " (peers: "
                    + TextLayout.joinOrNone(names) + ")");
        }
        facts.put("question", "lag");
        facts.put("group", group.text());
        facts.put("server", peer.name());
        facts.put("at_us", context.toRunTime(context.cluster().now()));
        SimServer leader = context.leader(group).orElse(null);
        RaftView followerView = context.view(peer, group);
        RaftView leaderView = leader == null ? null : context.view(leader, group);
        String verdict = verdict(group, peer, leader, leaderView);
        facts.put("verdict", verdict);
        List<String> lines = new ArrayList<>();
        lines.addAll(TextLayout.wrap(group.text() + " on " + peer.name() + ": " + verdict, 2));
        addRow("server", QuorumExplainer.stateName(peer));
        if (leader != null && leaderView != null && leader != peer) {
            addContactRow(leaderView, peer);
            addPositionRow(leaderView, peer);
        }
        if (followerView != null) {
            addLogRows(followerView);
        }
        addCatchupRows(group, peer, leader);
        if (leader != null && leader != peer) {
            addLinkRow(leader, peer);
        }
        List<String> diskFaults = context.diskFaults(peer);
        facts.put("disk", diskFaults);
        addRow("disk", diskFaults.isEmpty() ? "no fault" : String.join(", ", diskFaults));
        for (List<String> row : rows) {
            lines.addAll(TextLayout.wrap(String.format(Locale.ROOT, "  %-10s", row.get(0)) + row.get(1), 12));
        }
        return new Explanation(lines, facts);
    }

    private void addRow(String label, String text) {
        rows.add(List.of(label, text));
    }

    /**
     * Applies the server's criteria for a current replica, in the server's order (NATS {@code clusterInfo},
     * {@code Peers}).
     */
    private String verdict(GroupRef group, SimServer peer, @Nullable SimServer leader, @Nullable RaftView leaderView) {
        if (leader == null) {
            return "unknown: the group has no leader";
        }
        if (leader == peer) {
            return "current: it is the leader";
        }
        ServerInspector inspector = leader.inspectorOrNull();
        if (leaderView == null || inspector == null) {
            return "current: it is the only replica";
        }
        String offlinePrefix = inspector.considersOffline(peer.index()) ? "offline and " : "";
        long sinceContact = context.cluster().now() - leaderView.lastContact(peer.index());
        if (pendingCatchupMessages(group, peer, leader) > 0) {
            return offlinePrefix + "outdated: a stream catch-up is in progress";
        }
        if (leaderView.lag(peer.index()) > 0) {
            return offlinePrefix + "outdated: it is missing committed entries (raft.go Peers)";
        }
        if (leaderView.lastContact(peer.index()) < 0 || sinceContact > STALE_AFTER) {
            return offlinePrefix + "outdated: no contact for more than 10 s (clusterInfo)";
        }
        return offlinePrefix + "current: it has all committed entries and responded within the last 10 s";
    }

    private void addContactRow(RaftView leaderView, SimServer peer) {
        long lastContact = leaderView.lastContact(peer.index());
        long ago = context.cluster().now() - lastContact;
        facts.put("last_heard_us", lastContact < 0 ? -1 : context.toRunTime(lastContact));
        addRow(
                "contact",
                lastContact < 0
                        ? "never seen by the leader"
                        : "last seen " + TextLayout.formatClock(context.toRunTime(lastContact)) + ", "
                                + DurationFormat.formatSeconds(ago) + " ago");
    }

    private void addPositionRow(RaftView leaderView, SimServer peer) {
        facts.put("leader_commit", leaderView.commit());
        facts.put("leader_last_index", leaderView.lastIndex());
        facts.put("acknowledged_index", leaderView.replicated(peer.index()));
        facts.put("lag", leaderView.lag(peer.index()));
        addRow(
                "position",
                "acknowledged entry " + Numbers.formatGrouped(leaderView.replicated(peer.index())) + " of "
                        + Numbers.formatGrouped(leaderView.commit()) + " committed (last "
                        + Numbers.formatGrouped(leaderView.lastIndex()) + "): lags by "
                        + Numbers.formatGrouped(leaderView.lag(peer.index())));
    }

    private void addLogRows(RaftView followerView) {
        facts.put("own_last_index", followerView.lastIndex());
        facts.put("own_commit", followerView.commit());
        facts.put("own_applied", followerView.applied());
        facts.put("catching_up", followerView.isCatchingUp());
        addRow(
                "log",
                "ends at " + followerView.lastTerm() + ":" + followerView.lastIndex() + ", committed "
                        + Numbers.formatGrouped(followerView.commit()) + ", applied "
                        + Numbers.formatGrouped(followerView.applied()) + ", snapshot "
                        + Numbers.formatGrouped(followerView.snapshotIndex())
                        + (followerView.isPaused() ? ", apply paused" : "")
                        + (followerView.isObserver() ? ", observer" : ""));
        if (followerView.isCatchingUp()) {
            addRow("catch-up", "Raft log, in progress (2 MiB batches, each acknowledged before the next)");
        }
    }

    private void addCatchupRows(GroupRef group, SimServer peer, @Nullable SimServer leader) {
        long remainingMessages = leader == null ? 0 : pendingCatchupMessages(group, peer, leader);
        facts.put("catchup_messages", remainingMessages);
        if (remainingMessages > 0) {
            addRow(
                    "catch-up",
                    "stream, in progress: " + Numbers.formatGrouped(remainingMessages) + " messages remaining");
        }
        if (group instanceof GroupRef.Stream stream && leader != null && leader != peer) {
            StreamNode followerReplica = replica(peer, stream);
            StreamNode leaderReplica = replica(leader, stream);
            if (followerReplica != null && leaderReplica != null) {
                long messagesBehind = leaderReplica.store().messages()
                        - followerReplica.store().messages();
                facts.put("messages_behind", messagesBehind);
                addRow(
                        "messages",
                        Numbers.formatGrouped(followerReplica.store().messages()) + " of "
                                + Numbers.formatGrouped(leaderReplica.store().messages()) + " on the leader");
            }
        }
    }

    private @Nullable StreamNode replica(SimServer server, GroupRef.Stream stream) {
        ServerInspector inspector = server.inspectorOrNull();
        return inspector == null ? null : inspector.stream(context.account(stream.name()), stream.name());
    }

    private long pendingCatchupMessages(GroupRef group, SimServer peer, SimServer leader) {
        StreamNode node = group instanceof GroupRef.Stream stream ? replica(leader, stream) : null;
        return node == null ? 0 : node.catchupLag(peer.index());
    }

    private void addLinkRow(SimServer leader, SimServer peer) {
        String forward = describeLink(leader, peer);
        String backward = describeLink(peer, leader);
        facts.put("link_to", forward);
        facts.put("link_from", backward);
        addRow(
                "link",
                forward.equals(backward)
                        ? leader.name() + " <-> " + peer.name() + " " + forward
                        : leader.name() + " -> " + peer.name() + " " + forward + ", reverse direction " + backward);
    }

    private String describeLink(SimServer from, SimServer to) {
        List<String> parts = new ArrayList<>();
        parts.add(linkState(from, to));
        parts.addAll(context.linkFaults(from, to));
        return String.join(", ", parts);
    }

    private String linkState(SimServer from, SimServer to) {
        if (context.cluster().isBlocked(from, to)) {
            return "cut";
        }
        return context.cluster().isConnected(from, to) ? "open" : "not connected";
    }
}
