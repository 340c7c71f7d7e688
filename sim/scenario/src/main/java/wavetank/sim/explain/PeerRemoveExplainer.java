package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.natscli.format.Humanize;

/** Predicts the effects of a peer-remove by performing it in a fork, which is an independent copy of the simulation. */
final class PeerRemoveExplainer {
    /** Maximum number of items listed without {@code --all}. */
    private static final int MAX_LISTED = 4;

    /** Time allowed for reassigning the streams and consumers. Catch-up of the new replicas may take longer. */
    private static final long REASSIGNMENT_TIMEOUT = 30 * Micros.SECOND;

    private static final long CATCH_UP_TIMEOUT = 10 * Micros.MINUTE;
    private static final long MIN_POLL_INTERVAL = 5 * Micros.MILLISECOND;
    private static final Pattern ERROR = Pattern.compile("\"err_code\":(\\d+),\"description\":\"([^\"]*)\"");

    /** The assignments of a stream and its consumers. */
    private record StreamWithConsumers(StreamAssignment stream, SortedMap<String, ConsumerAssignment> consumers) {}

    private final ExplainContext context;
    private final Explainer explainer;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();
    private final SortedSet<String> lostQuorumDuringMove = new TreeSet<>();
    private final SortedSet<String> atRiskDuringMove = new TreeSet<>();
    private final SortedSet<String> atRiskBefore = new TreeSet<>();
    private boolean listAll;

    PeerRemoveExplainer(ExplainContext context, Explainer explainer) {
        this.context = context;
        this.explainer = explainer;
    }

    Explanation explain(List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        listAll = words.remove("--all");
        facts.put("question", "peer-remove");
        if (words.size() == 1) {
            explainServerRemoval(explainer.resolveServer(words.get(0)));
        } else if (words.size() == 3 && words.get(0).equals("stream")) {
            explainStreamPeerRemoval(explainer.resolveStream(words.get(1)), explainer.resolveServer(words.get(2)));
        } else {
            throw new InvalidQuestionException("'peer-remove' requires either SERVER or 'stream STREAM SERVER'");
        }
        lines.add("This was a dry run; the cluster is unchanged.");
        return new Explanation(lines, facts);
    }

    // ---- removing a server

    private void explainServerRemoval(SimServer removed) {
        facts.put("server", removed.name());
        ExplainContext.Fork fork = context.fork();
        SortedMap<String, StreamWithConsumers> before = streamsWithConsumers(fork);
        RaftView meta = fork.leader(new GroupRef.Meta())
                .map(leader -> fork.view(leader, new GroupRef.Meta()))
                .orElse(null);
        int peersBefore = meta == null ? 0 : Long.bitCount(meta.peers());
        SortedSet<String> groupsWithQuorumBefore = recordQuorumBeforeRemoval(fork);
        long start = fork.cluster().now();
        String response = fork.request("$JS.API.SERVER.REMOVE", "{\"peer\":\"" + removed.name() + "\"}", "admin");
        if (reportIfRejected("Removing " + removed.name() + " from " + removed.cluster(), response)) {
            return;
        }
        awaitReassignmentAndCatchUp(fork, groupsWithQuorumBefore, () -> areStreamsReassigned(fork, removed, before));
        RemovalEffects effects = computeEffects(fork, before, streamsWithConsumers(fork), removed);
        lines.add("Removing " + removed.name() + " from " + removed.cluster() + " would");
        int peersAfter = fork.leader(new GroupRef.Meta())
                .map(leader -> fork.view(leader, new GroupRef.Meta()))
                .map(view -> Long.bitCount(view.peers()))
                .orElse(peersBefore - 1);
        addMetaGroupChange(peersBefore, peersAfter);
        effects.report(fork.cluster().now() - start);
        addWarnings(removed);
    }

    private void addMetaGroupChange(int before, int after) {
        int quorum = after / 2 + 1;
        facts.put("meta_peers_before", before);
        facts.put("meta_peers_after", after);
        facts.put("meta_quorum_after", quorum);
        lines.add("  shrink the meta group from " + before + " to " + TextLayout.plural(after, "peer") + " (quorum "
                + quorum + ", tolerates " + TextLayout.plural(after - quorum, "failure") + ", previously "
                + (before - (before / 2 + 1)) + ")");
    }

    private void addWarnings(SimServer removed) {
        List<String> warnings = new ArrayList<>();
        ServerInspector leader = context.leader(new GroupRef.Meta())
                .map(SimServer::inspectorOrNull)
                .orElse(null);
        if (leader != null && !leader.considersOffline(removed.index()) && removed.isRunning()) {
            warnings.add(removed.name() + " is online: JetStream stays disabled on it until it restarts and rejoins");
        }
        warnings.add("a new server with the same name would be treated as the same peer");
        facts.put("warnings", warnings);
        for (String warning : warnings) {
            lines.addAll(TextLayout.wrap("  warning: " + warning, 4));
        }
    }

    // ---- removing a stream peer

    private void explainStreamPeerRemoval(StreamAssignment stream, SimServer removed) {
        facts.put("server", removed.name());
        facts.put("stream", stream.name());
        if (!stream.group().isMember(removed.index())) {
            throw new InvalidQuestionException(removed.name() + " is not a peer of " + stream.name() + " (peers: "
                    + serverNames(stream.group().peers()) + ")");
        }
        ExplainContext.Fork fork = context.fork();
        SortedMap<String, StreamWithConsumers> before = streamsWithConsumers(fork);
        before.keySet().retainAll(List.of(stream.name()));
        SortedSet<String> groupsWithQuorumBefore = recordQuorumBeforeRemoval(fork);
        long start = fork.cluster().now();
        String response = fork.request(
                "$JS.API.STREAM.PEER.REMOVE." + stream.name(), "{\"peer\":\"" + removed.name() + "\"}", "app");
        String heading = "Removing " + removed.name() + " from the peers of " + stream.name();
        if (reportIfRejected(heading, response)) {
            return;
        }
        awaitReassignmentAndCatchUp(fork, groupsWithQuorumBefore, () -> areStreamsReassigned(fork, removed, before));
        SortedMap<String, StreamWithConsumers> after = streamsWithConsumers(fork);
        after.keySet().retainAll(List.of(stream.name()));
        lines.add(heading + " would");
        computeEffects(fork, before, after, removed).report(fork.cluster().now() - start);
    }

    // ---- running the fork

    /**
     * Reports an error response and returns whether the removal was rejected. Error 10075 (peer remap failed) is not a
     * rejection: the server removes the peer anyway.
     */
    private boolean reportIfRejected(String operation, String response) {
        Matcher error = ERROR.matcher(response);
        if (error.find()) {
            facts.put("err_code", Integer.parseInt(error.group(1)));
            facts.put("error", error.group(2));
            if (!error.group(1).equals("10075")) {
                lines.addAll(TextLayout.wrap(
                        operation + " would be rejected: " + error.group(2) + " (" + error.group(1) + ")", 2));
                return true;
            }
            lines.addAll(TextLayout.wrap(
                    "The request would fail with " + error.group(2) + " (10075), but the peer would still be removed.",
                    2));
            return false;
        }
        if (!response.contains("\"success\":true")) {
            facts.put("error", response.strip());
            lines.addAll(TextLayout.wrap(operation + " would not succeed: " + response.strip(), 2));
            return true;
        }
        return false;
    }

    /** Records the groups that tolerate no further failure, and returns those that have a quorum. */
    private SortedSet<String> recordQuorumBeforeRemoval(ExplainContext fork) {
        SortedSet<String> groups = new TreeSet<>();
        for (GroupRef group : fork.allGroups()) {
            QuorumExplainer.QuorumStatus status = QuorumExplainer.statusOf(fork, group);
            if (!status.isLost()) {
                groups.add(group.text());
            }
            if (status.tolerableFailures() <= 0) {
                atRiskBefore.add(group.text());
            }
        }
        return groups;
    }

    /**
     * Runs the fork until the streams are reassigned, records which groups have lost or could lose their quorum at that
     * point, and then runs until the new replicas are current.
     */
    private void awaitReassignmentAndCatchUp(
            ExplainContext.Fork fork, SortedSet<String> groupsWithQuorumBefore, BooleanSupplier isReassigned) {
        boolean reassigned = await(fork, isReassigned, REASSIGNMENT_TIMEOUT);
        recordQuorumRisks(fork, groupsWithQuorumBefore);
        if (!reassigned) {
            facts.put("settled", false);
        }
        boolean caughtUp = await(
                fork,
                () -> fork.allGroups().stream().allMatch(g -> isCaughtUp(fork, g, groupsWithQuorumBefore)),
                CATCH_UP_TIMEOUT);
        facts.put("copied", caughtUp);
    }

    /** Runs until the condition holds, polling with a growing interval. Returns false on timeout. */
    private static boolean await(ExplainContext.Fork fork, BooleanSupplier done, long timeout) {
        long start = fork.cluster().now();
        while (!done.getAsBoolean()) {
            long elapsed = fork.cluster().now() - start;
            if (elapsed >= timeout) {
                return false;
            }
            fork.advance(Math.max(MIN_POLL_INTERVAL, elapsed / 16));
        }
        return true;
    }

    private void recordQuorumRisks(ExplainContext fork, SortedSet<String> groupsWithQuorumBefore) {
        for (GroupRef group : fork.allGroups()) {
            if (!groupsWithQuorumBefore.contains(group.text())
                    || fork.peers(group).size() < 2) {
                continue;
            }
            QuorumExplainer.QuorumStatus status = QuorumExplainer.statusOf(fork, group);
            long currentReplicas = status.connected().stream()
                    .filter(s -> isCurrent(fork, group, s))
                    .count();
            if (currentReplicas < status.quorum()) {
                lostQuorumDuringMove.add(group.text());
            } else if (currentReplicas == status.quorum() && !atRiskBefore.contains(group.text())) {
                atRiskDuringMove.add(group.text());
            }
        }
    }

    /** Returns whether the leader considers a replica current; true if the group has no Raft leader. */
    private static boolean isCurrent(ExplainContext fork, GroupRef group, SimServer peer) {
        SimServer leader = fork.leader(group).orElse(null);
        RaftView leaderView = leader == null ? null : fork.view(leader, group);
        return leaderView == null
                || leader == peer
                || leaderView.isPeerCurrent(peer.index(), fork.cluster().now());
    }

    private static boolean isCaughtUp(ExplainContext fork, GroupRef group, SortedSet<String> groupsWithQuorumBefore) {
        if (!groupsWithQuorumBefore.contains(group.text())) {
            return true;
        }
        for (SimServer peer : fork.peers(group)) {
            if (peer.isRunning() && !peer.isPaused() && !isCurrent(fork, group, peer)) {
                return false;
            }
            StreamNode node = streamNodeOrNull(fork, group, fork.leader(group).orElse(null));
            if (node != null && node.catchupLag(peer.index()) > 0) {
                return false;
            }
        }
        return fork.leader(group).isPresent();
    }

    private static @Nullable StreamNode streamNodeOrNull(
            ExplainContext fork, GroupRef group, @Nullable SimServer server) {
        ServerInspector inspector = server == null ? null : server.inspectorOrNull();
        return inspector == null || !(group instanceof GroupRef.Stream stream)
                ? null
                : inspector.stream(fork.account(stream.name()), stream.name());
    }

    /** Returns whether every stream that had a replica on the removed server has a new assignment. */
    private static boolean areStreamsReassigned(
            ExplainContext fork, SimServer removed, SortedMap<String, StreamWithConsumers> before) {
        SortedMap<String, StreamWithConsumers> after = streamsWithConsumers(fork);
        for (Map.Entry<String, StreamWithConsumers> entry : before.entrySet()) {
            StreamWithConsumers asset = after.get(entry.getKey());
            boolean wasMember = entry.getValue().stream().group().isMember(removed.index());
            if (wasMember && asset != null && asset.stream().equals(entry.getValue().stream())) {
                return false;
            }
        }
        return true;
    }

    private static SortedMap<String, StreamWithConsumers> streamsWithConsumers(ExplainContext context) {
        SortedMap<String, StreamWithConsumers> assets = new TreeMap<>();
        MetaState meta = context.assignments().orElse(null);
        if (meta != null) {
            for (StreamAssignment stream : context.streams()) {
                SortedMap<String, ConsumerAssignment> consumers = new TreeMap<>();
                meta.consumers(stream.account(), stream.name()).forEach(c -> consumers.put(c.name(), c));
                assets.put(stream.name(), new StreamWithConsumers(stream, consumers));
            }
        }
        return assets;
    }

    // ---- effects

    private final class RemovalEffects {
        final List<Object> moveFacts = new ArrayList<>();
        final List<String> moveDescriptions = new ArrayList<>();
        final List<String> underReplicatedDescriptions = new ArrayList<>();
        final List<String> underReplicatedNames = new ArrayList<>();
        final List<String> streamsLosingData = new ArrayList<>();
        final List<String> unavailableStreams = new ArrayList<>();
        final List<String> stillAssigned = new ArrayList<>();
        final List<String> droppedConsumers = new ArrayList<>();
        final String stillAssignedReason;
        int movedConsumers;
        long bytes;

        RemovalEffects(SimServer removed) {
            boolean wasMetaLeader =
                    context.leader(new GroupRef.Meta()).filter(removed::equals).isPresent();
            stillAssignedReason =
                    wasMetaLeader ? " (it is the meta leader and reassigns nothing after its own removal)" : "";
        }

        void report(long elapsed) {
            facts.put("moved", moveFacts);
            facts.put("short", underReplicatedNames);
            facts.put("lost_data", streamsLosingData);
            facts.put("stuck", unavailableStreams);
            facts.put("left", stillAssigned);
            facts.put("dropped_consumers", droppedConsumers);
            facts.put("moved_consumers", movedConsumers);
            facts.put("bytes", bytes);
            facts.put("took_us", elapsed);
            facts.put("quorum_lost", List.copyOf(lostQuorumDuringMove));
            facts.put("quorum_close", List.copyOf(atRiskDuringMove));
            if (moveDescriptions.isEmpty()
                    && underReplicatedDescriptions.isEmpty()
                    && unavailableStreams.isEmpty()
                    && stillAssigned.isEmpty()) {
                addLine("move nothing: the server has no streams");
            }
            if (!moveDescriptions.isEmpty()) {
                addLine("move " + TextLayout.plural(moveFacts.size(), "stream") + ": " + abbreviate(moveDescriptions)
                        + "; " + Humanize.bytes(bytes) + " in total, about " + DurationFormat.formatSeconds(elapsed));
            }
            if (!underReplicatedDescriptions.isEmpty()) {
                addLine("leave " + TextLayout.plural(underReplicatedDescriptions.size(), "stream")
                        + " under-replicated: " + abbreviate(underReplicatedDescriptions));
            }
            if (!streamsLosingData.isEmpty()) {
                addLine("lose the data of " + TextLayout.plural(streamsLosingData.size(), "stream") + ": "
                        + abbreviate(streamsLosingData) + " (R1: the server has the only replica)");
            }
            if (!unavailableStreams.isEmpty()) {
                addLine("leave " + TextLayout.plural(unavailableStreams.size(), "stream") + " unavailable: "
                        + abbreviate(unavailableStreams) + " (R1, and no other server is eligible)");
            }
            if (!stillAssigned.isEmpty()) {
                addLine("leave " + TextLayout.plural(stillAssigned.size(), "stream")
                        + " assigned to the removed server: " + abbreviate(stillAssigned) + stillAssignedReason);
            }
            if (!droppedConsumers.isEmpty() || movedConsumers > 0) {
                addLine("drop " + TextLayout.plural(droppedConsumers.size(), "ephemeral consumer") + ", move "
                        + TextLayout.plural(movedConsumers, "durable consumer"));
            }
            if (!lostQuorumDuringMove.isEmpty()) {
                addLine("temporarily leave without a quorum of current replicas: "
                        + abbreviate(List.copyOf(lostQuorumDuringMove)));
            }
            if (!atRiskDuringMove.isEmpty()) {
                addLine("temporarily leave one failure away from losing quorum: "
                        + abbreviate(List.copyOf(atRiskDuringMove)));
            }
        }

        private void addLine(String text) {
            lines.addAll(TextLayout.wrap("  " + text, 4));
        }

        private String abbreviate(List<String> items) {
            return listAll || items.size() <= MAX_LISTED
                    ? String.join(", ", items)
                    : String.join(", ", items.subList(0, MAX_LISTED)) + ", … (use --all for the full list)";
        }
    }

    private RemovalEffects computeEffects(
            ExplainContext fork,
            SortedMap<String, StreamWithConsumers> before,
            SortedMap<String, StreamWithConsumers> after,
            SimServer removed) {
        RemovalEffects effects = new RemovalEffects(removed);
        before.forEach((name, oldAsset) -> {
            StreamWithConsumers newAsset = after.get(name);
            if (newAsset != null && oldAsset.stream().group().isMember(removed.index())) {
                addStreamEffects(fork, effects, oldAsset, newAsset, removed);
                addConsumerEffects(effects, oldAsset, newAsset);
            }
        });
        return effects;
    }

    private void addStreamEffects(
            ExplainContext fork,
            RemovalEffects effects,
            StreamWithConsumers oldAsset,
            StreamWithConsumers newAsset,
            SimServer removed) {
        String name = oldAsset.stream().name();
        List<Integer> added = new ArrayList<>(newAsset.stream().group().peers());
        added.removeAll(oldAsset.stream().group().peers());
        boolean wasOnlyReplica = oldAsset.stream().group().peers().size() == 1;
        if (!added.isEmpty()) {
            long size = wasOnlyReplica ? 0 : Math.max(0, streamBytes(fork, name));
            effects.bytes += size;
            Map<String, Object> move = new LinkedHashMap<>();
            move.put("stream", name);
            move.put("to", added.stream().map(this::serverName).toList());
            move.put("bytes", size);
            effects.moveFacts.add(move);
            effects.moveDescriptions.add(name + " -> " + serverNames(added) + " (" + Humanize.bytes(size) + ")");
        } else if (wasOnlyReplica) {
            effects.unavailableStreams.add(name);
        } else if (newAsset.stream().group().peers().size()
                < oldAsset.stream().group().peers().size()) {
            effects.underReplicatedNames.add(name);
            effects.underReplicatedDescriptions.add(name + " (R"
                    + oldAsset.stream().config().numReplicas() + ") continues with "
                    + TextLayout.plural(newAsset.stream().group().peers().size(), "peer")
                    + ": no eligible server left in "
                    + oldAsset.stream().group().cluster());
        } else if (newAsset.stream().group().isMember(removed.index())) {
            effects.stillAssigned.add(name);
        }
        if (wasOnlyReplica && streamBytes(context, name) != 0) {
            effects.streamsLosingData.add(name);
        }
    }

    private void addConsumerEffects(
            RemovalEffects effects, StreamWithConsumers oldAsset, StreamWithConsumers newAsset) {
        oldAsset.consumers().forEach((name, consumer) -> {
            ConsumerAssignment newAssignment = newAsset.consumers().get(name);
            if (newAssignment == null) {
                effects.droppedConsumers.add(oldAsset.stream().name() + " > " + name);
            } else if (!newAssignment.group().peers().equals(consumer.group().peers())) {
                effects.movedConsumers++;
            }
        });
    }

    /** Returns the size in bytes of a stream on its leader, or −1 if it has no leader. */
    private static long streamBytes(ExplainContext context, String stream) {
        StreamNode node = streamNodeOrNull(
                context,
                new GroupRef.Stream(stream),
                context.leader(new GroupRef.Stream(stream)).orElse(null));
        return node == null ? -1 : node.store().bytes();
    }

    private String serverNames(List<Integer> peers) {
        return String.join(", ", peers.stream().map(this::serverName).toList());
    }

    private String serverName(int peer) {
        return context.cluster().servers().get(peer).name();
    }
}
