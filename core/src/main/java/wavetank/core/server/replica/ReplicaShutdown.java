package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerServices;

/** Stops all replicas on a server when it shuts down or disables JetStream. */
public final class ReplicaShutdown {
    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final RaftNodeManager raftNodes;
    private final SourceManager sources;
    private final RestoreManager restores;

    ReplicaShutdown(
            ServerServices server,
            ReplicaRegistry replicas,
            RaftNodeManager raftNodes,
            SourceManager sources,
            RestoreManager restores) {
        this.server = server;
        this.replicas = replicas;
        this.raftNodes = raftNodes;
        this.sources = sources;
        this.restores = restores;
    }

    /**
     * Sends a shutdown status to the pull requests waiting on unreplicated consumers (NATS
     * {@code signalPullConsumers}).
     */
    public void terminatePullRequests() {
        for (HostedStream stream : replicas.streams()) {
            for (HostedConsumer consumer : stream.consumers.values()) {
                if (consumer.assignment.config().numReplicas() <= 1) {
                    consumer.node.terminatePullRequests("Server Shutdown", true);
                }
            }
        }
    }

    /**
     * Makes every local leader step down and puts every Raft node in observer mode, so that it does not campaign.
     * Returns whether any node was a leader.
     */
    public boolean transferLeaderships() {
        boolean anyLeader = false;
        for (RaftMember member : members()) {
            anyLeader |= member.view().isLeader();
            member.stepDown(RaftView.NO_PEER, server.nodes().online());
            member.setObserver(true);
        }
        return anyLeader;
    }

    /**
     * Stops all replicas when JetStream is disabled on a running server. Some leaders close before they can transfer
     * leadership. Files are kept.
     */
    public void disable() {
        for (HostedStream stream : replicas.streams()) {
            raftNodes.maybeStopBeforeLeadershipTransfer(ShutdownRace.STREAM_ON_DISABLE, stream.node.memberOrNull());
            for (HostedConsumer consumer : stream.consumers.values()) {
                raftNodes.maybeStopBeforeLeadershipTransfer(
                        ShutdownRace.CONSUMER_ON_DISABLE, consumer.node.memberOrNull());
            }
        }
        transferLeaderships();
        stop();
    }

    /** Stops all replicas and their Raft nodes. Files are kept. */
    public void stop() {
        for (HostedStream stream : replicas.streams()) {
            for (HostedConsumer consumer : stream.consumers.values()) {
                consumer.node.stop("");
            }
            sources.stop(stream);
            stream.node.stop();
        }
        for (RaftMember member : members()) {
            member.stop();
        }
        restores.stop();
        replicas.clear();
    }

    private List<RaftMember> members() {
        List<RaftMember> members = new ArrayList<>();
        for (HostedStream stream : replicas.streams()) {
            add(members, stream.node.memberOrNull());
            for (HostedConsumer consumer : stream.consumers.values()) {
                add(members, consumer.node.memberOrNull());
            }
        }
        return members;
    }

    private static void add(List<RaftMember> members, @Nullable RaftMember member) {
        if (member != null) {
            members.add(member);
        }
    }
}
