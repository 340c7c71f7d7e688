package wavetank.core.raft;

/** Outcome of proposing a membership change. The error strings are those of nats-server. */
public enum MembershipResult {
    PROPOSED(""),
    /** This node is not the leader and forwarded the proposal, with no guarantee of delivery. */
    FORWARDED(""),
    NOT_LEADER("raft: not leader"),
    IN_PROGRESS("raft: membership change in progress"),
    NOT_FOUND("raft: peer not found"),
    LAST_PEER("raft: cannot remove the last peer");

    private final String error;

    MembershipResult(String error) {
        this.error = error;
    }

    /** Returns the nats-server error string, or an empty string on success. */
    public String error() {
        return error;
    }
}
