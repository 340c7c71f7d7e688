package wavetank.core.raft;

/** Runs the Raft nodes of one server and owns their storage. A member is this server's node in one Raft group. */
public interface RaftHost {
    /**
     * Settings for starting a member.
     *
     * @param group name of the group
     * @param bootstrapPeers the peer set to use if none is persisted
     * @param bootstrapSize the cluster size to use if none is persisted
     * @param fileBacked true for a file-backed log, false for an in-memory log
     * @param recovering see {@link RaftOptions}
     * @param scaleUp see {@link RaftOptions}
     * @param observer see {@link RaftOptions}
     */
    record MemberConfig(
            String group,
            long bootstrapPeers,
            int bootstrapSize,
            boolean fileBacked,
            boolean recovering,
            boolean scaleUp,
            boolean observer) {}

    /** Starts this server's member of a group from its persisted state. The member must not already be running. */
    RaftMember startMember(MemberConfig config, StateMachine stateMachine);

    /** Returns the number of members running on this server. */
    int memberCount();

    /** Returns whether this server has persisted state for the group. */
    boolean hasStorage(String group);

    /** Deletes the persisted state of a group whose member is not running. */
    void deleteStorage(String group);
}
