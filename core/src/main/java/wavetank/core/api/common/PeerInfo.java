package wavetank.core.api.common;

/**
 * The responding server's view of a replica (NATS {@code PeerInfo}).
 *
 * @param current whether the replica is up to date and was recently active
 * @param activeNanos time since the last message from the replica; 0 if there was none
 * @param lag number of Raft entries, or messages during a stream catch-up, by which the replica is behind
 * @param peer the 8-character peer id derived from the server name
 */
public record PeerInfo(String name, boolean current, boolean offline, long activeNanos, long lag, String peer) {
    /** Compares peers by name, the order in which NATS lists replicas. */
    public static int compareByName(PeerInfo a, PeerInfo b) {
        return a.name.compareTo(b.name);
    }
}
