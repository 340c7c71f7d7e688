package wavetank.testkit;

import java.util.List;
import java.util.Optional;

/**
 * The state of a Raft group at one instant. It does not change when the cluster does; call {@link GroupHandle#status()}
 * again for the new state.
 *
 * @param group the {@linkplain GroupHandle#groupName() group name}
 * @param leader the {@linkplain GroupHandle#leader() leader that can commit}, if any
 * @param term the leader's Raft term or, without a leader, the highest term of any running member; 0 for a stream or
 *     consumer with one replica, which does not use Raft
 * @param peers the assigned members, including the leader, in the order of {@link Cluster#servers()}; empty if the group
 *     has been deleted or no server is running
 */
public record GroupStatus(String group, Optional<String> leader, long term, List<PeerStatus> peers) {
    /** Copies the list of peers. */
    public GroupStatus {
        peers = List.copyOf(peers);
    }

    /** {@return whether the group has a leader and all its peers are current} */
    public boolean isCurrent() {
        return leader.isPresent() && peers.stream().allMatch(PeerStatus::current);
    }

    /**
     * Returns the member on a server.
     *
     * @param server the name of the server
     * @return its state
     * @throws IllegalArgumentException if the server is not a peer
     */
    public PeerStatus peer(String server) {
        List<String> names = peers.stream().map(PeerStatus::server).toList();
        return peers.get(names.indexOf(Arguments.requireKnown(server, names, "peer")));
    }

    /** Returns a description such as {@code ORDERS, term 2: n1 (leader), n2 (current), n3 (down, lag 12)}. */
    @Override
    public String toString() {
        return group + ", term " + term + (leader.isPresent() ? ": " : ", no leader: ")
                + String.join(", ", peers.stream().map(PeerStatus::toString).toList());
    }
}
