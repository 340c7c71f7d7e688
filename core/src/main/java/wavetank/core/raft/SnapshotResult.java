package wavetank.core.raft;

/** Outcome of taking a snapshot. The error strings are those of nats-server. */
public enum SnapshotResult {
    DONE(""),
    CLOSED("raft: node is closed"),
    CATCHUPS_RUNNING("raft: snapshot can not be installed while catchups running"),
    NOTHING_APPLIED("raft: no snapshot available"),
    /** The write failed with a disk-specific error. The node keeps running. */
    NOT_WRITTEN("");

    private final String error;

    SnapshotResult(String error) {
        this.error = error;
    }

    public String error() {
        return error;
    }
}
