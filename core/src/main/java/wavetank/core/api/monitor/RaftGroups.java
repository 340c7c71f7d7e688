package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.stream.StreamState;

/** RAFTZ response: the Raft nodes of a server, by account and group. */
public record RaftGroups(SortedMap<String, SortedMap<String, Group>> accounts) implements MonitorData {
    /**
     * The state of one Raft node. {@code proposals}, {@code entries}, {@code responses} and {@code applies} are the
     * lengths of its input queues.
     *
     * @param id the node's peer id
     * @param state {@code FOLLOWER}, {@code CANDIDATE}, {@code LEADER} or {@code CLOSED}
     * @param leader the leader's peer id, or empty if unknown
     * @param leaderSince null unless the node is the leader
     * @param vote the id of the peer that the node voted for, or empty if it has not voted
     * @param pterm term of the last log entry
     * @param pindex index of the last log entry
     * @param peers the other members, by peer id
     */
    public record Group(
            String id,
            String state,
            int size,
            int quorumNeeded,
            boolean observer,
            boolean paused,
            boolean overrun,
            long overrunCount,
            long committed,
            long applied,
            boolean catchingUp,
            String leader,
            @Nullable Instant leaderSince,
            boolean everHadLeader,
            long term,
            String vote,
            long pterm,
            long pindex,
            boolean systemAccount,
            String trafficAccount,
            int proposals,
            int entries,
            int responses,
            int applies,
            StreamState wal,
            SortedMap<String, Peer> peers) {}

    /**
     * Another member of the group.
     *
     * @param known false while its addition or removal is uncommitted
     * @param replicated the last index that it acknowledged, or 0
     * @param lastSeenNanos time since its last message, or −1 if there was none
     */
    public record Peer(String name, boolean known, long replicated, long lastSeenNanos) {}
}
