package wavetank.core.raft;

/** What one member of a group at {@link Rest} has felt by now of the heartbeats that are skipped. Times are virtual µs. */
public interface Pulse {
    /** When the leader's last heartbeat left. */
    long lastBeat();

    /** Whether that peer sends it heartbeats, or answers its own. */
    boolean comesFrom(int peer);

    /** When the last heartbeat or answer of such a peer arrived. */
    long lastFrom(int peer);
}
