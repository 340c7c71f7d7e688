package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;

/**
 * A live reference to a Raft group: the {@linkplain Cluster#meta() meta group}, a {@linkplain StreamHandle stream} or a
 * {@linkplain ConsumerHandle consumer}. Each call sees the cluster as it is at that moment. Two handles are equal if they
 * refer to the same group of the same cluster.
 */
public sealed class GroupHandle permits StreamHandle, ConsumerHandle {
    private final ClusterDriver driver;
    private final GroupRef group;

    GroupHandle(ClusterDriver driver, GroupRef group) {
        this.driver = driver;
        this.group = group;
    }

    final ClusterDriver driver() {
        return driver;
    }

    final GroupRef group() {
        return group;
    }

    /**
     * {@return the name of the group in events and messages: {@code meta}, {@code ORDERS} or {@code ORDERS > WORKER}} If
     * several accounts have a stream of the same name, all but the first are prefixed with their account, as in
     * {@code TENANT/ORDERS}.
     */
    public final String groupName() {
        return group.text();
    }

    /**
     * Returns the server that leads the group and can commit. The result is empty during an election, and from the moment
     * the leader is stopped, paused or cut off from a quorum of running peers, even if it has not noticed yet. Links that
     * are slow or drop messages count as working.
     *
     * <p>A stream or consumer with one replica is led by its server, unless that is stopped, paused or isolated from all
     * servers and clients.
     *
     * @return the name of the server, or empty while no leader can commit
     */
    public final Optional<String> leader() {
        return driver.leader(group).map(SimServer::name);
    }

    /**
     * {@return the names of the servers that the group is assigned to, running or not, in the order of
     * {@link Cluster#servers()}} During a move, these are both the old and the new servers. The list is empty if the group
     * has been deleted or no server is running.
     */
    public final List<String> peers() {
        return peerServers().stream().map(SimServer::name).toList();
    }

    /** {@return the {@link #peers()} other than the {@link #leader()}} */
    public final List<String> followers() {
        String leader = leader().orElse("");
        return peers().stream().filter(peer -> !peer.equals(leader)).toList();
    }

    /** {@return the current leader, term, peers and lag as an immutable value} */
    public final GroupStatus status() {
        ClusterInspector inspector = driver.inspector();
        SimServer leader = inspector.committingLeader(group).orElse(null);
        RaftView leaderView = leader == null ? null : inspector.view(leader, group);
        List<PeerStatus> peers = new ArrayList<>();
        long highestTerm = 0;
        for (SimServer peer : peerServers()) {
            RaftView view = inspector.view(peer, group);
            highestTerm = Math.max(highestTerm, view == null ? 0 : view.term());
            boolean isLeader = peer.equals(leader);
            boolean running = peer.isRunning() && !peer.isPaused();
            boolean current = isLeader || (leader != null && running && inspector.isCurrent(group, peer.index()));
            long lag = leaderView == null || isLeader ? 0 : leaderView.lag(peer.index());
            peers.add(new PeerStatus(peer.name(), isLeader, running, current, lag));
        }
        return new GroupStatus(
                groupName(),
                Optional.ofNullable(leader).map(SimServer::name),
                leaderView == null ? highestTerm : leaderView.term(),
                peers);
    }

    /** Returns the server whose replica best represents the group: the leader, or else the first that hosts one. */
    final <T> Optional<T> inspectReplica(Function<ServerInspector, @Nullable T> read) {
        List<SimServer> candidates = new ArrayList<>();
        driver.inspector().leader(group).ifPresent(candidates::add);
        candidates.addAll(peerServers());
        for (SimServer server : candidates) {
            ServerInspector inspector = server.inspectorOrNull();
            T result = inspector == null ? null : read.apply(inspector);
            if (result != null) {
                return Optional.of(result);
            }
        }
        return Optional.empty();
    }

    /** Returns the exception for a view that no running replica can provide. */
    final ApiErrorException unavailable(boolean exists, ApiError offline, ApiError notFound) {
        ApiError error = exists ? offline : notFound;
        return new ApiErrorException("cannot inspect " + groupName() + ": " + error + " " + driver.position(), error);
    }

    private List<SimServer> peerServers() {
        return driver.inspector().peers(group).stream()
                .sorted(Comparator.comparingInt(SimServer::index))
                .toList();
    }

    /**
     * Asks the leader to step down, and waits up to 30 s of virtual time for the next leader. With one replica, the
     * leader stays the same. To step down without waiting, use {@link ClusterAction#stepDown}.
     *
     * @return the name of the new leader
     * @throws JetStreamException if the request fails, for example because there is no leader or the server is
     *     standalone, or if no leader is elected
     * @throws IllegalStateException if this is the meta group of a standalone server
     */
    public final String stepDown() {
        return transferLeadership(Optional.empty());
    }

    /**
     * Like {@link #stepDown()}, but names the preferred successor.
     *
     * @param preferred one of the {@link #followers()}
     * @return the name of the new leader, which can differ from {@code preferred} if that server is unhealthy
     * @throws IllegalArgumentException if the server is not a peer
     * @throws JetStreamException if the request fails or no leader is elected
     */
    public final String stepDown(String preferred) {
        return transferLeadership(Optional.of(requirePeer(requireNonNull(preferred, "preferred"))));
    }

    final String requirePeer(String server) {
        driver.catalog().server(server);
        List<String> peers = peers();
        if (!peers.isEmpty() && !peers.contains(server)) {
            throw new IllegalArgumentException(
                    server + " is not a peer of " + groupName() + ": expected one of " + String.join(", ", peers));
        }
        return server;
    }

    private String transferLeadership(Optional<String> preferred) {
        if (group instanceof GroupRef.Meta) {
            driver.catalog().requireClustered("step down the meta leader");
        }
        driver.perform(new ClientAction.TransferLeadership(group, preferred));
        return leader().orElseThrow(() -> new RequestTimeoutException(
                groupName() + " lost its new leader right after the step-down " + driver.position()));
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof GroupHandle that && driver.equals(that.driver) && group.equals(that.group);
    }

    @Override
    public final int hashCode() {
        return group.hashCode();
    }

    /** Returns the {@link #groupName()}. */
    @Override
    public final String toString() {
        return groupName();
    }
}
