package wavetank.core.raft.node;

/** What one member of a group at {@link Quiescence} has felt by now of the heartbeats that are skipped. Times are virtual µs. */
public interface SkippedHeartbeats {
    /** When the leader's last heartbeat left. */
    long lastHeartbeatAt();

    /** Whether that peer sends it heartbeats, or answers its own. */
    boolean receivesFrom(int peer);

    /** When the last heartbeat or answer of such a peer arrived. */
    long lastReceivedFrom(int peer);
}
