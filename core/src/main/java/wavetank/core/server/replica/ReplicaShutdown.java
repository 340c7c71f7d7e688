package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;

/** Stops all replicas on a server when it shuts down or disables JetStream. */
public final class ReplicaShutdown {
    private final StreamManager.ReplicaHost server;
    private final StreamManager streamManager;

    ReplicaShutdown(StreamManager.ReplicaHost server, StreamManager streamManager) {
        this.server = server;
        this.streamManager = streamManager;
    }

    /**
     * Sends a shutdown status to the pull requests waiting on unreplicated consumers (NATS
     * {@code signalPullConsumers}).
     */
    public void terminatePullRequests() {
        for (HostedStream stream : streamManager.streams()) {
            for (HostedConsumer consumer : stream.consumers.values()) {
                if (consumer.assignment.config().numReplicas() <= 1) {
                    consumer.node.terminatePullRequests("Server Shutdown", true);
                }
            }
        }
    }

    /** Steps down every local leader and makes every node an observer. Returns whether any node was a leader. */
    public boolean transferLeaderships() {
        boolean anyLeader = false;
        for (RaftMember member : members()) {
            anyLeader |= member.view().isLeader();
            member.stepDown(RaftView.NO_PEER, server.onlineServers());
            member.setObserver(true);
        }
        return anyLeader;
    }

    /**
     * Stops all replicas when JetStream is disabled on a running server. Some leaders close before they can transfer
     * leadership. Files are kept.
     */
    public void disable() {
        for (HostedStream stream : streamManager.streams()) {
            streamManager.stopIfRaceLost(ShutdownRace.STREAM_SWITCHED_OFF, stream.node.memberOrNull());
            for (HostedConsumer consumer : stream.consumers.values()) {
                streamManager.stopIfRaceLost(ShutdownRace.CONSUMER_SWITCHED_OFF, consumer.node.memberOrNull());
            }
        }
        transferLeaderships();
        stop();
    }

    /** Stops all replicas and their Raft nodes. Files are kept. */
    public void stop() {
        for (HostedStream stream : streamManager.streams()) {
            for (HostedConsumer consumer : stream.consumers.values()) {
                consumer.node.stop("");
            }
            streamManager.sources().stop(stream);
            stream.node.stop();
        }
        for (RaftMember member : members()) {
            member.stop();
        }
        streamManager.clear();
    }

    private List<RaftMember> members() {
        List<RaftMember> members = new ArrayList<>();
        for (HostedStream stream : streamManager.streams()) {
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
