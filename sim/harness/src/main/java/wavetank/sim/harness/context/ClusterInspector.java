package wavetank.sim.harness.context;

import static wavetank.sim.model.GroupRef.streamName;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.MetaGroupFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.topology.AccountSpec;

/**
 * A read-only view of the current cluster state: leaders, assignments and replica status. It reads server state
 * directly and sends no messages.
 */
public final class ClusterInspector {
    private final SimCluster cluster;
    private final String defaultAccount;
    private final boolean hasSingleAccount;
    private final SortedMap<String, String> accountsByStream = new TreeMap<>();

    ClusterInspector(SimCluster cluster, Scenario scenario) {
        this.cluster = cluster;
        this.defaultAccount = scenario.accounts().get(0).name();
        this.hasSingleAccount = scenario.accounts().size() == 1;
        scenario.streams().forEach(stream -> declare(stream.account(), stream.name()));
    }

    // ---- servers

    /**
     * Returns the group's leader. If several servers consider themselves leader, returns the one with the highest term.
     */
    public Optional<SimServer> leader(GroupRef group) {
        SimServer best = null;
        long bestTerm = -1;
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            if (inspector == null || !isLeader(inspector, group)) {
                continue;
            }
            RaftView view = view(inspector, group);
            long term = view == null ? 0 : view.term();
            if (term > bestTerm) {
                best = server;
                bestTerm = term;
            }
        }
        return Optional.ofNullable(best);
    }

    /**
     * Returns the group's leader if it can commit: it is running, and it and the running members with which it can
     * exchange messages form a quorum. Unlike {@link #leader}, this is empty as soon as a fault separates the leader
     * from its quorum, before the leader notices.
     */
    public Optional<SimServer> committingLeader(GroupRef group) {
        for (SimServer server : cluster.servers()) {
            if (isCommittingLeader(server, group)) {
                return Optional.of(server);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the server leads the group and can commit; see {@link #committingLeader}. */
    public boolean isCommittingLeader(SimServer server, GroupRef group) {
        ServerInspector inspector = server.inspectorOrNull();
        return inspector != null && isLeader(inspector, group) && canCommit(server, view(inspector, group), group);
    }

    private boolean canCommit(SimServer leader, @Nullable RaftView view, GroupRef group) {
        if (view == null && leader.state() == ServerState.STOPPING) {
            return false; // The server has shut JetStream down, which is why the group looks unreplicated.
        } else if (view == null) {
            return !cluster.clientLinks().isCut(leader.index()) || reachablePeerCount(leader) > 0;
        }
        if (view.role() != Role.LEADER) {
            return false; // The state machine has not been told yet that it no longer leads.
        }
        int voters = 0;
        for (long peers = view.peers(); peers != 0 && voters < view.quorumSize(); peers &= peers - 1) {
            SimServer peer = cluster.servers().get(Long.numberOfTrailingZeros(peers));
            RaftView peerView = peer == leader || canCommunicate(leader, peer) ? view(peer, group) : null;
            if (peerView != null && peerView.term() <= view.term() && !peerView.isOutOfResources()) {
                voters++;
            }
        }
        return voters >= view.quorumSize();
    }

    /** Returns the number of other running servers with which the server can exchange messages. */
    public int reachablePeerCount(SimServer server) {
        int count = 0;
        for (SimServer peer : cluster.servers()) {
            count += peer != server && canCommunicate(server, peer) ? 1 : 0;
        }
        return count;
    }

    /** Returns whether {@code peer} is running and not paused, and the links to and from it are open. */
    public boolean canCommunicate(SimServer server, SimServer peer) {
        return peer.isRunning()
                && !peer.isPaused()
                && cluster.isConnected(server, peer)
                && !cluster.isBlocked(server, peer)
                && !cluster.isBlocked(peer, server);
    }

    private boolean isLeader(ServerInspector inspector, GroupRef group) {
        if (group instanceof GroupRef.Meta) {
            return inspector.isMetaLeader();
        }
        if (group instanceof GroupRef.Stream stream) {
            StreamNode node = inspector.stream(account(stream.name()), streamName(stream.name()));
            return node != null && node.isLeader();
        }
        GroupRef.Consumer consumer = (GroupRef.Consumer) group;
        ConsumerNode node =
                inspector.consumer(account(consumer.stream()), streamName(consumer.stream()), consumer.name());
        return node != null && node.isLeader();
    }

    /** Returns the group's Raft node on a server, or null. */
    private @Nullable RaftView view(ServerInspector inspector, GroupRef group) {
        if (group instanceof GroupRef.Meta) {
            return inspector.meta();
        }
        RaftMember member;
        if (group instanceof GroupRef.Stream stream) {
            StreamNode node = inspector.stream(account(stream.name()), streamName(stream.name()));
            member = node == null ? null : node.memberOrNull();
        } else {
            GroupRef.Consumer consumer = (GroupRef.Consumer) group;
            ConsumerNode node =
                    inspector.consumer(account(consumer.stream()), streamName(consumer.stream()), consumer.name());
            member = node == null ? null : node.memberOrNull();
        }
        return member == null ? null : member.view();
    }

    /**
     * Returns the group's Raft node on a server, or null if the server is not running, is not a peer, or the group is
     * not replicated.
     */
    public @Nullable RaftView view(SimServer server, GroupRef group) {
        ServerInspector inspector = server.inspectorOrNull();
        return inspector == null ? null : view(inspector, group);
    }

    /** Returns the leader's Raft node, or null if the group has no leader or is not replicated. */
    public @Nullable RaftView leaderView(GroupRef group) {
        ServerInspector inspector = leaderInspector(group);
        return inspector == null ? null : view(inspector, group);
    }

    // ---- assignments

    /**
     * Returns the name of the Raft group that replicates the given stream, consumer or cluster metadata, or an empty
     * string if there is none.
     */
    public String raftGroup(GroupRef group) {
        if (group instanceof GroupRef.Meta) {
            return MetaGroupFaults.META;
        }
        if (group instanceof GroupRef.Stream stream) {
            return stream(stream.name()).map(a -> a.group().name()).orElse("");
        }
        GroupRef.Consumer consumer = (GroupRef.Consumer) group;
        return consumer(consumer.stream(), consumer.name())
                .map(a -> a.group().name())
                .orElse("");
    }

    /** Returns the assignments known to the running server with the highest applied meta log index. */
    public Optional<MetaState> assignments() {
        return Optional.ofNullable(mostUpToDateServer()).map(ServerInspector::assignments);
    }

    private @Nullable ServerInspector mostUpToDateServer() {
        ServerInspector best = null;
        long bestIndex = -1;
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            RaftView meta = inspector == null ? null : inspector.meta();
            if (inspector != null && meta != null && meta.applied() > bestIndex) {
                best = inspector;
                bestIndex = meta.applied();
            }
        }
        return best;
    }

    /** Makes the plain name of a stream refer to this account from now on, unless it already refers to another. */
    public void declare(String account, String stream) {
        accountsByStream.putIfAbsent(stream, findAccount(stream).orElse(account));
    }

    /**
     * Returns the account of a {@linkplain GroupRef.Stream stream reference}. A plain name refers to the account in
     * which it was first declared, otherwise to the first account that has such a stream, otherwise to the scenario's
     * first account.
     */
    public String account(String stream) {
        int separator = stream.indexOf('/');
        if (separator >= 0) {
            return stream.substring(0, separator);
        }
        if (hasSingleAccount) {
            return defaultAccount;
        }
        String declared = accountsByStream.get(stream);
        return declared != null ? declared : findAccount(stream).orElse(defaultAccount);
    }

    /** Returns the account that owns the group; the system account for the meta group. */
    public String account(GroupRef group) {
        if (group instanceof GroupRef.Stream stream) {
            return account(stream.name());
        }
        return group instanceof GroupRef.Consumer consumer ? account(consumer.stream()) : AccountSpec.SYSTEM;
    }

    private Optional<String> findAccount(String stream) {
        return assignments().flatMap(meta -> cluster.spec().accounts().stream()
                .map(ClusterSpec.Account::name)
                .filter(account -> meta.stream(account, stream) != null)
                .findFirst());
    }

    /** Returns the shortest {@linkplain GroupRef.Stream reference} to a stream. */
    public String reference(String account, String stream) {
        return account(stream).equals(account) && !stream.equals("meta") ? stream : GroupRef.qualify(account, stream);
    }

    /** Returns the shortest {@linkplain GroupRef.Stream reference} to an assigned stream. */
    public String reference(StreamAssignment stream) {
        return reference(stream.account(), stream.name());
    }

    /** Returns the streams of all accounts. */
    public List<StreamAssignment> streams() {
        return assignments().map(MetaState::streams).orElse(List.of());
    }

    public Optional<StreamAssignment> stream(String name) {
        return assignments().map(meta -> meta.stream(account(name), streamName(name)));
    }

    public Optional<ConsumerAssignment> consumer(String stream, String name) {
        return assignments().map(meta -> meta.consumer(account(stream), streamName(stream), name));
    }

    /**
     * Returns the servers that a group is assigned to. For the meta group, returns the membership known to its leader
     * or, without a leader, to the server with the highest applied index.
     */
    public List<SimServer> peers(GroupRef group) {
        if (group instanceof GroupRef.Meta) {
            ServerInspector leader = leaderInspector(group);
            ServerInspector source = leader == null ? mostUpToDateServer() : leader;
            RaftView view = source == null ? null : source.meta();
            return servers(view == null ? 0 : view.peers());
        }
        if (group instanceof GroupRef.Stream stream) {
            return stream(stream.name()).map(a -> servers(a.group().peers())).orElse(List.of());
        }
        GroupRef.Consumer consumer = (GroupRef.Consumer) group;
        return consumer(consumer.stream(), consumer.name())
                .map(a -> servers(a.group().peers()))
                .orElse(List.of());
    }

    private List<SimServer> servers(long peerMask) {
        List<SimServer> list = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            if ((peerMask & (1L << server.index())) != 0) {
                list.add(server);
            }
        }
        return list;
    }

    private List<SimServer> servers(List<Integer> peers) {
        return peers.stream().map(p -> cluster.servers().get(p)).toList();
    }

    /** Returns the number of streams and consumers assigned to the server. */
    public int replicaCountOn(SimServer server) {
        MetaState meta = assignments().orElse(null);
        if (meta == null) {
            return 0;
        }
        int replicas = 0;
        for (StreamAssignment stream : meta.streams()) {
            replicas += stream.group().isMember(server.index()) ? 1 : 0;
            for (ConsumerAssignment consumer : meta.consumers(stream.account(), stream.name())) {
                replicas += consumer.group().isMember(server.index()) ? 1 : 0;
            }
        }
        return replicas;
    }

    // ---- group state

    /**
     * Returns whether the group has a leader that considers every assigned peer current (up to date and recently in
     * contact) and not catching up.
     */
    public boolean isCurrent(GroupRef group) {
        ServerInspector inspector = leaderInspector(group);
        if (inspector == null) {
            return false;
        }
        List<SimServer> peers = peers(group);
        RaftView view = view(inspector, group);
        if (view == null) {
            return peers.size() <= 1;
        }
        for (SimServer peer : peers) {
            if (!isCurrent(inspector, view, group, peer.index())) {
                return false;
            }
        }
        return true;
    }

    private @Nullable ServerInspector leaderInspector(GroupRef group) {
        return leader(group).map(SimServer::inspectorOrNull).orElse(null);
    }

    private boolean isUpToDate(RaftView view, int peer) {
        long sinceContactMicros = cluster.now() - view.lastContact(peer);
        return peer == view.self()
                || (view.isPeerCurrent(peer, cluster.now())
                        && view.lastContact(peer) >= 0
                        && sinceContactMicros <= 10_000_000);
    }

    /** Returns whether the leader considers the peer current and is not sending it catch-up messages. */
    public boolean isCurrent(GroupRef group, int peer) {
        ServerInspector inspector = leaderInspector(group);
        RaftView view = inspector == null ? null : view(inspector, group);
        return inspector != null && view != null && isCurrent(inspector, view, group, peer);
    }

    /**
     * Returns whether the leader, represented by {@code inspector} and {@code view}, considers the peer current and is
     * not sending it catch-up messages.
     */
    private boolean isCurrent(ServerInspector inspector, RaftView view, GroupRef group, int peer) {
        StreamNode stream =
                group instanceof GroupRef.Stream s ? inspector.stream(account(s.name()), streamName(s.name())) : null;
        boolean member = (view.peers() & (1L << peer)) != 0;
        return member && isUpToDate(view, peer) && (stream == null || stream.catchupLag(peer) == 0);
    }

    /** Returns whether the server is out of storage and therefore cannot take part in the group. */
    public boolean isOutOfResources(GroupRef group, SimServer server) {
        RaftView view = view(server, group);
        return view != null && view.isOutOfResources();
    }

    /** Returns the highest meta log index applied on any running server, or -1. */
    public long highestAppliedMetaIndex() {
        long highest = -1;
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            RaftView meta = inspector == null ? null : inspector.meta();
            highest = meta == null ? highest : Math.max(highest, meta.applied());
        }
        return highest;
    }

    /** Returns the number of entries by which the peer lags, according to the leader. */
    public long lag(GroupRef group, SimServer peer) {
        RaftView view = leaderView(group);
        return view == null ? 0 : view.lag(peer.index());
    }

    /** Returns whether the assignment has {@code count} peers and they are exactly the members of the Raft group. */
    public boolean hasReplicas(GroupRef group, int count) {
        List<SimServer> peers = peers(group);
        RaftView view = leaderView(group);
        if (peers.size() != count) {
            return false;
        }
        long peerMask = 0;
        for (SimServer peer : peers) {
            peerMask |= 1L << peer.index();
        }
        return view == null ? count == 1 : view.peers() == peerMask;
    }

    /** Returns whether the stream is assigned to more servers than its replica count, as it is during a move. */
    public boolean isMoving(String stream) {
        return stream(stream)
                .filter(a -> a.group().peers().size() > a.config().numReplicas())
                .isPresent();
    }

    /** Returns the number of messages on the stream's leader, or -1 if it has no leader. */
    public long messageCount(String stream) {
        return leaderReplica(stream).map(node -> node.store().messages()).orElse(-1L);
    }

    /** Returns the replica on the stream's leader. */
    public Optional<StreamNode> leaderReplica(String stream) {
        return leader(new GroupRef.Stream(stream))
                .map(SimServer::inspectorOrNull)
                .map(inspector -> inspector.stream(account(stream), streamName(stream)));
    }

    /** Returns whether the meta leader considers the server offline. */
    public boolean isOffline(SimServer server) {
        return leader(new GroupRef.Meta())
                .map(SimServer::inspectorOrNull)
                .map(i -> i.considersOffline(server.index()))
                .orElse(false);
    }

    /** Returns the stream's replicas on running servers. */
    public List<StreamNode> replicas(String stream) {
        List<StreamNode> replicas = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            StreamNode node = inspector == null ? null : inspector.stream(account(stream), streamName(stream));
            if (node != null) {
                replicas.add(node);
            }
        }
        return replicas;
    }

    /** Returns whether a running replica has yet to apply entries that the stream's leader has committed. */
    public boolean isAnyReplicaBehind(String stream) {
        RaftView leader = leaderView(new GroupRef.Stream(stream));
        return leader != null && replicas(stream).stream().anyMatch(replica -> isBehind(replica, leader));
    }

    private static boolean isBehind(StreamNode replica, RaftView leader) {
        RaftMember member = replica.memberOrNull();
        return replica.isCatchingUp() || (member != null && member.view().applied() < leader.commit());
    }

    /** Returns the meta group and all assigned streams and consumers. */
    public List<GroupRef> allGroups() {
        List<GroupRef> groups = new ArrayList<>();
        groups.add(new GroupRef.Meta());
        MetaState meta = assignments().orElse(null);
        if (meta != null) {
            for (StreamAssignment stream : streams()) {
                groups.add(new GroupRef.Stream(reference(stream)));
                for (ConsumerAssignment consumer : meta.consumers(stream.account(), stream.name())) {
                    groups.add(new GroupRef.Consumer(reference(stream), consumer.name()));
                }
            }
        }
        return groups;
    }
}
