package wavetank.core.server.env;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;

/** Builds the {@code cluster} block of stream and consumer info responses (NATS {@code clusterInfo}). */
public final class ClusterInfoFactory {
    /** A replica with which there has been no contact for longer than this is never reported as current. */
    private static final long STALE_AFTER = 10 * SECOND;

    private final ServerSpec spec;
    private final ServerContext env;
    private final NodeRegistry nodes;
    private final ServerDirectory directory;

    public ClusterInfoFactory(ServerSpec spec, ServerContext env, NodeRegistry nodes, ServerDirectory directory) {
        this.spec = spec;
        this.env = env;
        this.nodes = nodes;
        this.directory = directory;
    }

    /** Returns the block for an asset without a Raft node, or null on a standalone server. */
    public @Nullable ClusterInfo forUnreplicated() {
        return spec.isClustered() ? withSelfAsLeader() : null;
    }

    /** Returns a block that only names this server as the leader. */
    public ClusterInfo withSelfAsLeader() {
        return new ClusterInfo(spec.cluster(), "", spec.name(), ApiTime.ZERO, false, "", List.of());
    }

    /**
     * Returns the block for a replicated stream or consumer.
     *
     * @param catchupLag returns the number of stream messages that remain to be sent to a peer that is catching up
     */
    public ClusterInfo forReplicated(RaftMember member, GroupAssignment group, IntToLongFunction catchupLag) {
        RaftView view = member.view();
        int leader = view.leader();
        long listedPeers = view.peers() & group.peerSet();
        if (leader != RaftView.NO_PEER) {
            listedPeers &= ~(1L << spec.index());
        }
        List<PeerInfo> replicas = peerInfos(view, listedPeers, catchupLag);
        Instant leaderSince = view.isLeader() ? env.clock().at(view.leaderSince()) : ApiTime.ZERO;
        return new ClusterInfo(spec.cluster(), member.group(), leaderName(view), leaderSince, true, "$SYS", replicas);
    }

    /** Returns the other members of the meta group. */
    public List<PeerInfo> metaReplicas(RaftView view) {
        return peerInfos(view, view.peers() & ~(1L << spec.index()), peer -> 0);
    }

    /**
     * Returns all members in the form used by advisories (NATS {@code replicas}). The list includes this server, which
     * is always reported as current.
     */
    public List<PeerInfo> members(RaftView view) {
        List<PeerInfo> members = new ArrayList<>(peerInfos(view, view.peers() & ~(1L << spec.index()), peer -> 0));
        if ((view.peers() & (1L << spec.index())) != 0) {
            long leadershipDuration = view.isLeader() ? env.now() - view.leaderSince() : 0;
            members.add(new PeerInfo(
                    spec.name(), true, false, leadershipDuration * NANOS_PER_MICRO, 0, directory.id(spec.index())));
            members.sort(PeerInfo::compareByName);
        }
        return List.copyOf(members);
    }

    /** Returns the name of the leader, or an empty string if none is known. */
    public String leaderName(RaftView view) {
        return view.leader() == RaftView.NO_PEER || nodes.get(view.leader()) == null ? "" : nodes.nameOf(view.leader());
    }

    /** Returns the block for an asset whose servers are all offline. */
    public ClusterInfo forOffline(GroupAssignment group) {
        List<PeerInfo> replicas = new ArrayList<>();
        for (int peer : group.peers()) {
            replicas.add(new PeerInfo(nodes.nameOf(peer), false, true, 0, 0, directory.id(peer)));
        }
        replicas.sort(PeerInfo::compareByName);
        return new ClusterInfo(group.cluster(), group.name(), "", ApiTime.ZERO, false, "", List.copyOf(replicas));
    }

    private List<PeerInfo> peerInfos(RaftView view, long peers, IntToLongFunction catchupLag) {
        List<PeerInfo> infos = new ArrayList<>();
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            infos.add(peerInfo(view, Long.numberOfTrailingZeros(remaining), catchupLag));
        }
        infos.sort(PeerInfo::compareByName);
        return List.copyOf(infos);
    }

    private PeerInfo peerInfo(RaftView view, int peer, IntToLongFunction catchupLag) {
        long now = env.now();
        long lastContact = view.lastContact(peer);
        long sinceLastContact =
                lastContact < 0 ? 0 : Math.max(1, now - lastContact); // 0 means that there has been no contact
        boolean isKnownPeer = nodes.get(peer) != null;
        boolean current = view.isPeerCurrent(peer, now) && sinceLastContact <= STALE_AFTER;
        long lag = isKnownPeer ? view.lag(peer) : 0;
        long pendingCatchupMessages = catchupLag.applyAsLong(peer);
        if (pendingCatchupMessages > 0) {
            current = false;
            lag = pendingCatchupMessages;
        }
        return new PeerInfo(
                nodes.nameOf(peer),
                current,
                nodes.isOffline(peer),
                sinceLastContact * NANOS_PER_MICRO,
                lag,
                directory.id(peer));
    }
}
