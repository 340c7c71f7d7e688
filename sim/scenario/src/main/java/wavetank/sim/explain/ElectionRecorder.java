package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.host.ServerState;

/**
 * A read-only observer that records the latest election of each group, starting from the loss of the previous leader.
 * Times are in cluster time: virtual µs since the cluster was created.
 */
public final class ElectionRecorder implements ClusterObserver {
    private static final int NO_SERVER = RaftView.NO_PEER;

    /**
     * An event of an election, at cluster time in µs. {@code server} is the index of the server concerned. In
     * {@code description}, {@code #N} stands for the name of server N, and any text after {@code |} is data that
     * {@link LeaderExplainer} formats.
     */
    public record ElectionStep(long time, int server, String description) {}

    /**
     * An election. Times are cluster time in µs.
     *
     * @param previousLeader the previous leader, or {@link RaftView#NO_PEER}
     * @param lostAt when the previous leader was lost, or −1 if there was none
     * @param leader the winner, or {@link RaftView#NO_PEER} while the election is in progress
     * @param wonAt when the winner reached a quorum of votes
     * @param announcedAt when the winner's state machine was notified
     */
    public record Election(
            int previousLeader,
            long lostAt,
            int leader,
            long term,
            long wonAt,
            long announcedAt,
            List<ElectionStep> steps) {
        public Election {
            steps = List.copyOf(steps);
        }
    }

    private static final class GroupState {
        int leader = NO_SERVER;
        int previousLeader = NO_SERVER;
        long lostAt = -1;
        long wonAt = -1;
        List<ElectionStep> steps = new ArrayList<>();
        final SortedMap<Integer, RaftView> views = new TreeMap<>();
        final SortedMap<Integer, Long> campaignTerms = new TreeMap<>();

        @Nullable
        Election lastElection;
    }

    private final SortedMap<String, GroupState> groups = new TreeMap<>();
    private final SortedMap<Integer, Long> stateChangeTimes = new TreeMap<>();

    /** Returns the cluster time (µs) of the server's last state change, or −1 if there was none. */
    public long lastStateChangeAt(int server) {
        return stateChangeTimes.getOrDefault(server, -1L);
    }

    /** Returns the group's last completed election. */
    Optional<Election> lastElection(String group) {
        GroupState state = groups.get(group);
        return state == null ? Optional.empty() : Optional.ofNullable(state.lastElection);
    }

    /** Returns the group's election in progress, if any. */
    Optional<Election> ongoingElection(String group) {
        GroupState state = groups.get(group);
        return state == null || state.leader != NO_SERVER
                ? Optional.empty()
                : Optional.of(new Election(state.previousLeader, state.lostAt, NO_SERVER, 0, -1, -1, state.steps));
    }

    private GroupState stateOf(String group) {
        return groups.computeIfAbsent(group, g -> new GroupState());
    }

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    @Override
    public void onServerStateChange(long now, int server, ServerState state) {
        stateChangeTimes.put(server, now);
        boolean isDown = state == ServerState.KILLED || state == ServerState.DOWN || state == ServerState.POWER_OFF;
        for (GroupState groupState : groups.values()) {
            if (groupState.leader == server && isDown) {
                recordLeaderLoss(
                        groupState,
                        now,
                        server,
                        "is " + state.name().toLowerCase(java.util.Locale.ROOT).replace('_', ' '));
            } else if (groupState.leader == server && state == ServerState.PAUSED) {
                groupState.steps.add(new ElectionStep(now, server, "is paused"));
            }
        }
    }

    private static void recordLeaderLoss(GroupState group, long now, int server, String description) {
        group.previousLeader = server;
        group.leader = NO_SERVER;
        group.lostAt = now;
        group.steps.add(new ElectionStep(now, server, description + encodeLastContacts(group, server)));
    }

    /**
     * Encodes when each peer last had contact with the leader, as {@code |peer@time peer@time}. Must be called when the
     * leader is lost, because a campaign resets these times.
     */
    private static String encodeLastContacts(GroupState group, int leader) {
        List<String> contacts = new ArrayList<>();
        group.views.forEach((peer, view) -> {
            if (peer != leader && view.lastContact(leader) >= 0) {
                contacts.add(peer + "@" + view.lastContact(leader));
            }
        });
        return contacts.isEmpty() ? "" : "|" + String.join(" ", contacts);
    }

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        GroupState state = stateOf(group);
        if (leader) {
            state.lastElection =
                    new Election(state.previousLeader, state.lostAt, server, term, state.wonAt, now, state.steps);
            state.leader = server;
            state.steps = new ArrayList<>();
            state.wonAt = -1;
            state.campaignTerms.clear();
        } else if (state.leader == server) {
            recordLeaderLoss(state, now, server, "steps down");
        }
    }

    @Override
    public void afterStep(long now, String group, RaftView view) {
        GroupState state = stateOf(group);
        state.views.put(view.self(), view);
        boolean isCandidate = view.role() == Role.CANDIDATE;
        boolean won = view.role() == Role.LEADER && state.leader != view.self();
        if (!isCandidate && !won) {
            return;
        }
        Long campaignTerm = state.campaignTerms.get(view.self());
        if (campaignTerm == null || campaignTerm < view.term()) {
            state.campaignTerms.put(view.self(), view.term());
            state.steps.add(new ElectionStep(
                    now,
                    view.self(),
                    "starts an election for term " + view.term() + ", last entry " + view.lastTerm() + ":"
                            + (won ? view.lastIndex() - 1 : view.lastIndex())));
        }
        if (won && state.wonAt < 0) {
            state.wonAt = now;
            state.steps.add(new ElectionStep(
                    now,
                    view.self(),
                    "has " + Long.bitCount(view.votesGranted() | 1L << view.self()) + " of " + view.clusterSize()
                            + " votes and wins term " + view.term() + "; appends entry " + view.term() + ":"
                            + view.lastIndex()));
        }
    }

    @Override
    public void onRaftMessage(long now, String group, Message m) {
        if (m.kind != Message.VOTE_REQUEST) {
            return;
        }
        GroupState state = stateOf(group);
        RaftView voter = state.views.get((int) m.to);
        state.steps.add(
                new ElectionStep(now, m.to, "votes " + (voter == null ? "" : describeVote(voter, m)) + "|" + m.from));
    }

    /** Predicts the vote and describes its reason (NATS {@code processVoteRequest}; Raft §5.4.1). */
    private static String describeVote(RaftView voter, Message m) {
        String voterLastEntry = voter.lastTerm() + ":" + voter.lastIndex();
        if (m.term < voter.term()) {
            return "no: already in term " + voter.term();
        }
        boolean sameTerm = m.term == voter.term();
        if (sameTerm && voter.votedFor() != NO_SERVER && voter.votedFor() != m.from) {
            return "no: in term " + m.term + " it voted for #" + voter.votedFor();
        }
        boolean voterLogIsNewer =
                voter.lastTerm() > m.prevTerm || (voter.lastTerm() == m.prevTerm && voter.lastIndex() > m.prevIndex);
        return voterLogIsNewer
                ? "no: its last entry " + voterLastEntry + " is newer than " + m.prevTerm + ":" + m.prevIndex
                : "yes: has not voted in term " + m.term + ", its last entry " + voterLastEntry + " is not newer";
    }
}
