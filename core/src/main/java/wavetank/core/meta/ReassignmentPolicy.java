package wavetank.core.meta;

import java.util.List;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;

/**
 * The protocol by which a stream or consumer changes its servers. A server chooses one implementation when it starts:
 * {@link NatsReassignmentPolicy} reproduces nats-server, and {@link TextbookReassignmentPolicy} never deletes a replica
 * before the replica's Raft group has committed its removal. Implementations are stateless.
 */
public interface ReassignmentPolicy {
    /**
     * The result of removing a peer from a stream's group.
     *
     * @param group the group to assign, which is unchanged if the peer cannot be removed
     * @param replaced whether the stream keeps its replica count
     */
    record PeerRemoval(GroupAssignment group, boolean replaced) {}

    // ---- on the meta leader

    /** Chooses the stream's peers after {@code peer} is removed from its group. */
    PeerRemoval removePeer(ClusterView clusterView, StreamAssignment stream, int peer);

    /** Returns whether a server's replicas must move to other servers before it is removed from the meta group. */
    boolean drainsBeforeRemoval();

    /** Returns whether a stream's replica count may change while the stream is moving. */
    boolean allowsScalingDuringMove();

    /** Returns whether the meta leader must apply more of its log before it computes further assignments. */
    boolean mustDeferPlanning(RaftView metaLeader);

    // ---- on every server

    /**
     * Converts a committed entry into the entry that is actually applied to {@code state}. The two differ if the policy
     * adjusts the assigned group.
     */
    MetaEntry resolve(MetaState state, MetaEntry committed);

    /**
     * Returns whether a server's assignments are recent enough for it to lead a single-replica stream or consumer,
     * which may have moved while the server was down.
     *
     * @param meta the server's Raft node in the meta group
     */
    boolean canTrustAssignments(RaftView meta);

    /** Prepares a Raft node that has just been started for {@code group}. */
    void onNodeStarted(RaftMember member, GroupAssignment group);

    // ---- on the leader of a stream or consumer that is being moved

    /** Prepares a stream leader to transfer leadership to one of the {@code target} peers. */
    void beforeLeadershipTransfer(RaftMember leader, List<Integer> target);

    /** Starts reducing a stream's group to {@code target}, and returns the entry to forward to the meta leader. */
    MetaEntry finishMove(RaftMember leader, StreamAssignment stream, GroupAssignment target);

    /** Starts reducing a consumer's group to {@code target}, and returns the entry to forward to the meta leader. */
    MetaEntry finishMove(RaftMember leader, ConsumerAssignment consumer, GroupAssignment target);
}
