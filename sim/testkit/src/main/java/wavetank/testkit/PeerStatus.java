package wavetank.testkit;

/**
 * The state of one member of a Raft group at one instant.
 *
 * @param server name of the server that hosts the member
 * @param leader whether it is the {@linkplain GroupHandle#leader() leader}
 * @param running whether the server's process is running and not paused
 * @param current whether it is running and the leader reports it as up to date; false if there is no leader. A leader
 *     takes some seconds to notice that a peer is unreachable.
 * @param lag number of committed Raft entries that it has not acknowledged to the leader; 0 if there is no leader
 */
public record PeerStatus(String server, boolean leader, boolean running, boolean current, long lag) {
    /** Returns a description such as {@code n2 (down, lag 12)}. */
    @Override
    public String toString() {
        String state = leader ? "leader" : current ? "current" : running ? "not current" : "down";
        return server + " (" + state + (lag > 0 ? ", lag " + lag : "") + ")";
    }
}
