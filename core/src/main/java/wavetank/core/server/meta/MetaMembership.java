package wavetank.core.server.meta;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.meta.ClusterView;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.PeerRemover;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.MembershipResult;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerServices;

/**
 * Handles changes to the set of servers. It proposes a server's removal from the meta group, holds the operator's
 * request until the removal commits, and reassigns streams when a server has left or joined.
 *
 * <p>The pending request exists only on the current meta leader. After a leader change it gets no response, although
 * the removal may still commit.
 */
public final class MetaMembership {
    /** A proposed removal that has not been applied yet. */
    private record PendingRemoval(int peer, Inbox reply) {}

    private final ServerServices server;
    private final MetaGroup meta;
    private final ReassignmentPolicy policy;
    private final PeerRemover remover;
    private final ServerDrainer drainer;

    private @Nullable PendingRemoval pending;

    public MetaMembership(ServerServices server, MetaGroup meta, ReassignmentPolicy policy, ClusterView clusterView) {
        this.server = server;
        this.meta = meta;
        this.policy = policy;
        this.remover = new PeerRemover(clusterView, policy);
        this.drainer = new ServerDrainer(server.env(), meta, remover, this::tryRemoveDrained);
    }

    /** Returns whether a removal has been proposed and not yet applied. Only one may be pending at a time. */
    public boolean isRemovalPending() {
        return pending != null;
    }

    /**
     * Returns whether a server is being drained, that is, its replicas are being moved to other servers before its
     * removal. Such a server must not receive new replicas.
     */
    public boolean isDraining(int peer) {
        return drainer.isDraining(peer);
    }

    // ---- requests on the meta leader

    /**
     * Starts removing a server from the cluster, draining it first if the policy requires that.
     *
     * @param reply receives the success response when the removal commits
     * @return {@link MembershipResult#PROPOSED} if the removal has started; otherwise the caller must send an error
     */
    public MembershipResult removeServer(int peer, Inbox reply) {
        if (policy.drainsBeforeRemoval() && drainer.hasReplicas(peer)) {
            drainer.start(peer, reply);
            return MembershipResult.PROPOSED;
        }
        return proposeRemoval(peer, reply);
    }

    private boolean tryRemoveDrained(int peer, Inbox reply) {
        return !isRemovalPending() && proposeRemoval(peer, reply) != MembershipResult.IN_PROGRESS;
    }

    private MembershipResult proposeRemoval(int peer, Inbox reply) {
        MembershipResult result =
                meta.member().proposeRemovePeer(peer, server.nodes().online());
        if (result == MembershipResult.PROPOSED) {
            pending = new PendingRemoval(peer, reply);
        }
        return result;
    }

    /** Proposes a stream's assignment without {@code peer}, and returns whether a replacement peer was found. */
    public boolean removeFromStream(StreamAssignment stream, int peer) {
        PeerRemover.RemovalPlan remap = remover.remove(stream, peer);
        if (!remap.replaced()) {
            server.log(
                    LogLevel.WARN,
                    "JetStream cluster could not replace peer for stream '" + stream.account() + " > " + stream.name()
                            + "'");
        }
        meta.propose(remap.entries());
        return remap.replaced();
    }

    // ---- events from MetaController

    /** Responds to the pending request and, on the leader, reassigns the streams of the removed server. */
    void onPeerRemoved(int peer) {
        PendingRemoval removal = pending;
        if (removal != null && removal.peer() == peer) {
            server.responder()
                    .respondIfRequested(
                            AccountConfig.SYSTEM_ACCOUNT,
                            removal.reply(),
                            new ApiResponse.Success("meta_server_remove_response"));
            pending = null;
        }
        if (meta.isLeader() && peer != server.self()) {
            for (StreamAssignment stream : meta.inflight().streamsOn(peer)) {
                removeFromStream(stream, peer);
            }
        }
    }

    /**
     * Adds a newly joined server to each under-replicated stream that was created by a client connected to that
     * server's cluster (NATS {@code processAddPeer}).
     */
    void onPeerAdded(int peer) {
        NodeInfo node = server.nodes().get(peer);
        if (!meta.isLeader() || node == null) {
            return;
        }
        for (StreamAssignment stream : meta.state().streams()) {
            boolean underReplicated =
                    stream.group().peers().size() < stream.config().numReplicas();
            if (underReplicated
                    && stream.client().cluster().equals(node.cluster())
                    && !stream.group().isMember(peer)) {
                meta.propose(withAddedPeer(stream, peer));
            }
        }
    }

    private List<MetaEntry> withAddedPeer(StreamAssignment stream, int peer) {
        List<Integer> peers = new ArrayList<>(stream.group().peers());
        peers.add(peer);
        List<MetaEntry> entries = new ArrayList<>();
        entries.add(new MetaEntry.AssignStream(
                stream.withGroup(stream.group().withPeers(peers)).withRequest(stream.client(), Inbox.NONE)));
        for (ConsumerAssignment consumer : meta.state().consumers(stream.account(), stream.name())) {
            if (consumer.config().isDurable() || consumer.group().isReplicated()) {
                entries.add(new MetaEntry.AssignConsumer(
                        consumer.withGroup(consumer.group().withPeers(peers))
                                .withRequest(consumer.client(), Inbox.NONE)));
            }
        }
        return entries;
    }

    /** Discards the pending removal request and stops draining all servers. */
    void onLeadershipChange() {
        pending = null;
        drainer.clear();
    }
}
