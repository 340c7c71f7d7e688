package wavetank.core.raft;

/** The role of a node (NATS {@code RaftState}), in the order of the NATS constants. */
public enum Role {
    FOLLOWER,
    LEADER,
    CANDIDATE,
    CLOSED
}
