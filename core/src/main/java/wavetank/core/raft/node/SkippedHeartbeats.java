package wavetank.core.raft.node;

/** Heartbeat times (virtual µs) that a quiesced node would have observed. See {@link Quiescence}. */
public interface SkippedHeartbeats {
    /** Returns the time at which the leader sent its last heartbeat. */
    long lastHeartbeatAt();

    /** Returns whether this node receives heartbeats or heartbeat responses from {@code peer}. */
    boolean receivesFrom(int peer);

    /**
     * Returns the arrival time of the last heartbeat or response from a peer for which {@link #receivesFrom} is true.
     */
    long lastReceivedFrom(int peer);
}
