package wavetank.sim.harness.context;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.MetaGroupFaults;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;

/**
 * Reports elections, peer changes and completed catch-ups to the run output, and records their timing for expectations.
 */
public final class ClusterEventLogger implements ClusterObserver {
    private static final int NO_SERVER = -1;

    /**
     * A completed election.
     *
     * @param at virtual time in µs
     * @param leaderlessMicros time without a leader in µs, or -1 if unknown
     * @param isolatedLeaderIndex index of the previous leader if it kept running but lost contact with a quorum; -1 if it
     *     stopped or stepped down for another reason
     * @param lastQuorumContact virtual time (µs) of the previous leader's last contact with a quorum, or
     *     {@link Micros#NEVER} if unknown
     */
    public record Election(
            GroupRef group,
            String leader,
            long at,
            long leaderlessMicros,
            int isolatedLeaderIndex,
            long lastQuorumContact) {
        /** Returns an upper bound for the virtual time (µs) at which the group lost its previous leader. */
        public long leaderLostAt() {
            long leaderlessSince = at - Math.max(0, leaderlessMicros);
            return lastQuorumContact == Micros.NEVER
                    ? leaderlessSince
                    : Math.min(leaderlessSince, lastQuorumContact + Micros.SECOND);
        }
    }

    /** Leadership and membership state of one Raft group. */
    private static final class GroupState {
        int leader = NO_SERVER;
        long leaderlessSince = -1;
        int isolatedLeaderIndex = NO_SERVER;
        long lastQuorumContactAt = Micros.NEVER;
        /** Virtual time (µs) at which each peer that is still catching up was added, by server index. */
        final SortedMap<Integer, Long> joiningPeers = new TreeMap<>();

        List<Integer> peers = List.of();
    }

    private final RunContext context;
    private final RunListener output;
    private final SortedMap<String, GroupState> groups = new TreeMap<>();
    private final List<Election> elections = new ArrayList<>();

    /**
     * The stream or consumer of each Raft group, by group name. The map is never iterated, so its order does not affect
     * determinism.
     */
    private final Map<String, GroupRef> groupsByRaftName = new HashMap<>();

    private final LongList catchUpTimes = new LongArrayList();
    private long metaIndex = -1;

    /** Whether the applied meta index may have changed since it was last read. */
    private boolean metaMayHaveChanged = true;

    /** The assignments that were last checked for peer changes, and their stream version at that time. */
    private @Nullable MetaState checkedState;

    private long checkedVersion;

    /** The groups with added peers that have not caught up yet, by name. */
    private final SortedMap<String, GroupState> groupsWithJoiningPeers = new TreeMap<>();

    public ClusterEventLogger(RunContext context, RunListener output) {
        this.context = context;
        this.output = output;
    }

    /** Returns the elections since the start of the timeline. */
    public List<Election> elections() {
        return elections;
    }

    /** Returns the time in µs that each new replica took to catch up with its leader. */
    public LongList catchUpTimes() {
        return catchUpTimes;
    }

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    private GroupState stateOf(String group) {
        return groups.computeIfAbsent(group, g -> new GroupState());
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        GroupState groupState = stateOf(group);
        if (!leader) {
            if (groupState.leader == server) {
                markLeaderless(groupState, now);
                groupState.lastQuorumContactAt = lastQuorumContact(group, server);
                groupState.isolatedLeaderIndex = hasLostQuorumContact(group, server) ? server : NO_SERVER;
            }
            return;
        }
        int isolatedLeaderIndex = groupState.leader == NO_SERVER ? groupState.isolatedLeaderIndex : groupState.leader;
        long lastQuorumContactAt = groupState.leader == NO_SERVER
                ? groupState.lastQuorumContactAt
                : lastQuorumContact(group, groupState.leader);
        long leaderlessMicros = groupState.leaderlessSince < 0 ? -1 : now - groupState.leaderlessSince;
        groupState.leader = server;
        groupState.leaderlessSince = -1;
        if (context.hasStarted()) {
            groupOf(group)
                    .ifPresent(g ->
                            logElection(g, server, term, leaderlessMicros, isolatedLeaderIndex, lastQuorumContactAt));
        }
    }

    private static void markLeaderless(GroupState groupState, long now) {
        groupState.leader = NO_SERVER;
        groupState.leaderlessSince = now;
        groupState.isolatedLeaderIndex = NO_SERVER;
    }

    /**
     * Returns whether a leader that is stepping down has had no recent contact with a quorum. This is false for a
     * leadership transfer and for a step-down caused by a returning peer's higher term.
     */
    private boolean hasLostQuorumContact(String raftGroup, int leader) {
        RaftView view = view(leader, raftGroup);
        if (view == null) {
            return false;
        }
        long cutoff =
                context.cluster().now() - context.cluster().spec().timings().electionMin() / 2;
        long recentPeers = context.cluster().servers().stream()
                .filter(peer -> peer.index() == leader || view.lastContact(peer.index()) > cutoff)
                .count();
        return recentPeers < view.quorumSize();
    }

    /** Returns the virtual time (µs) of the leader's last contact with a quorum, or {@link Micros#NEVER} if unknown. */
    private long lastQuorumContact(String raftGroup, int leader) {
        RaftView view = view(leader, raftGroup);
        if (view == null || view.quorumSize() < 2) {
            return Micros.NEVER;
        }
        long[] contactTimes = context.cluster().servers().stream()
                .filter(peer -> peer.index() != leader)
                .mapToLong(peer -> view.lastContact(peer.index()))
                .sorted()
                .toArray();
        return contactTimes[contactTimes.length - view.quorumSize() + 1];
    }

    private @Nullable RaftView view(int server, String raftGroup) {
        return groupOf(raftGroup).map(group -> view(server, group)).orElse(null);
    }

    private @Nullable RaftView view(int server, GroupRef group) {
        return context.inspector().view(context.cluster().servers().get(server), group);
    }

    private void logElection(
            GroupRef group,
            int server,
            long term,
            long leaderlessMicros,
            int isolatedLeaderIndex,
            long lastQuorumContactAt) {
        String name = displayName(server);
        elections.add(new Election(
                group, name, context.cluster().now(), leaderlessMicros, isolatedLeaderIndex, lastQuorumContactAt));
        List<String> details = new ArrayList<>();
        if (leaderlessMicros >= 0) {
            details.add("leaderless " + DurationFormat.formatSeconds(leaderlessMicros));
        }
        RaftView view = view(server, group);
        if (view != null) {
            details.add(Long.bitCount(view.votesGranted()) + " of " + view.clusterSize() + " votes");
        }
        String suffix = details.isEmpty() ? "" : " (" + String.join(", ", details) + ")";
        log(group.text() + ": " + name + " elected leader, term " + term + suffix);
    }

    @Override
    public void afterStep(long now, String group, RaftView view) {
        metaMayHaveChanged |= group.equals(MetaGroupFaults.META);
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        metaMayHaveChanged = true;
        if (state == ServerState.KILLED || state == ServerState.DOWN || state == ServerState.POWER_OFF) {
            for (GroupState groupState : groups.values()) {
                if (groupState.leader == server) {
                    markLeaderless(groupState, now);
                }
            }
        }
    }

    /**
     * Logs changes to the peer sets of streams, and new replicas that have caught up. Call this after every simulation
     * event.
     */
    public void checkForChanges() {
        if (!context.hasStarted()) {
            return;
        }
        if (metaMayHaveChanged) {
            metaMayHaveChanged = false;
            checkAssignments();
        }
        if (!groupsWithJoiningPeers.isEmpty()) {
            checkJoiningPeers();
        }
    }

    private void checkAssignments() {
        long index = context.inspector().highestAppliedMetaIndex();
        if (index != metaIndex) {
            metaIndex = index;
            context.inspector().assignments().ifPresent(this::logPeerChanges);
        }
    }

    private void logPeerChanges(MetaState meta) {
        List<StreamAssignment> streams =
                meta.equals(checkedState) ? meta.streamsAssignedSince(checkedVersion) : meta.streams();
        checkedState = meta;
        checkedVersion = meta.streamVersion();
        for (StreamAssignment stream : streams) {
            logPeerChanges(
                    new GroupRef.Stream(context.inspector().reference(stream)),
                    stream.group().name(),
                    stream.group().peers());
        }
    }

    private void logPeerChanges(GroupRef group, String raftGroup, List<Integer> peers) {
        GroupState groupState = stateOf(raftGroup);
        List<Integer> previousPeers = groupState.peers;
        groupState.peers = peers;
        if (previousPeers.isEmpty() || previousPeers.equals(peers)) {
            return;
        }
        List<String> removed = new ArrayList<>();
        for (int peer : previousPeers) {
            if (!peers.contains(peer)) {
                removed.add(displayName(peer));
            }
        }
        List<String> added = new ArrayList<>();
        for (int peer : peers) {
            if (!previousPeers.contains(peer)) {
                added.add(displayName(peer));
                groupState.joiningPeers.put(peer, context.cluster().now());
                groupsWithJoiningPeers.put(raftGroup, groupState);
            }
        }
        if (added.isEmpty() && !removed.isEmpty()) {
            log(group.text() + ": " + String.join(", ", removed) + " removed without a replacement");
        } else if (!added.isEmpty()) {
            String replacing = removed.isEmpty() ? "" : ", replacing " + String.join(", ", removed);
            log(group.text() + ": " + String.join(", ", added) + " added" + replacing);
        }
    }

    private void checkJoiningPeers() {
        groupsWithJoiningPeers.forEach(
                (raftGroup, groupState) -> groupOf(raftGroup).ifPresent(group -> checkJoiningPeers(group, groupState)));
        groupsWithJoiningPeers.values().removeIf(groupState -> groupState.joiningPeers.isEmpty());
    }

    private void checkJoiningPeers(GroupRef group, GroupState groupState) {
        for (int peer : List.copyOf(groupState.joiningPeers.keySet())) {
            if (!groupState.peers.contains(peer)) {
                groupState.joiningPeers.remove(peer);
            } else if (context.inspector().isCurrent(group, peer)) {
                long joinedAt = groupState.joiningPeers.remove(peer);
                catchUpTimes.add(context.cluster().now() - joinedAt);
                log(group.text() + ": " + displayName(peer) + " caught up in "
                        + DurationFormat.formatSeconds(context.cluster().now() - joinedAt));
            }
        }
    }

    /** Returns the stream, consumer or meta group that the named Raft group replicates. */
    public Optional<GroupRef> groupOf(String raftGroup) {
        if (raftGroup.equals(MetaGroupFaults.META)) {
            return Optional.of(new GroupRef.Meta());
        }
        if (!groupsByRaftName.containsKey(raftGroup)) {
            context.inspector().assignments().ifPresent(this::indexGroups);
        }
        return Optional.ofNullable(groupsByRaftName.get(raftGroup));
    }

    private void indexGroups(MetaState meta) {
        for (StreamAssignment stream : meta.streams()) {
            groupsByRaftName.put(
                    stream.group().name(),
                    new GroupRef.Stream(context.inspector().reference(stream)));
            for (ConsumerAssignment consumer : meta.consumers(stream.account(), stream.name())) {
                groupsByRaftName.put(
                        consumer.group().name(),
                        new GroupRef.Consumer(context.inspector().reference(stream), consumer.name()));
            }
        }
    }

    /** Returns the display name of a Raft group, such as {@code ORDERS (S-R3F-…)}. */
    public String displayName(String raftGroup) {
        return groupOf(raftGroup).map(g -> g.text() + " (" + raftGroup + ")").orElse(raftGroup);
    }

    private String displayName(int server) {
        return context.cluster().servers().get(server).name();
    }

    private void log(String line) {
        output.onClusterEvent(context.time(), line);
    }
}
