package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ServerServices;
import wavetank.core.stream.DirectGetHandler;

/**
 * Serves direct get requests. A leader serves them immediately, and a follower once it is found to be up to date (NATS
 * {@code startDirectAccessMonitoring}).
 */
public final class DirectGetService {
    private static final long CHECK_INTERVAL = 2 * SECOND;
    private static final int MIN_APPLIED_PERCENT = 90;
    private static final int PERCENT = 100;

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private long randomChoiceCount;

    DirectGetService(ServerServices server, ReplicaRegistry replicas) {
        this.server = server;
        this.replicas = replicas;
    }

    /** Returns whether a local replica of the stream, or of one of its mirrors, serves direct gets. */
    public boolean isServed(String account, String stream) {
        return !servingReplicas(account, stream).isEmpty();
    }

    /**
     * Returns the local replicas that serve a stream's direct gets, including mirrors with {@code mirror_direct} (NATS
     * {@code subscribeToMirrorDirect}).
     */
    private List<HostedStream> servingReplicas(String account, String stream) {
        List<HostedStream> serving = new ArrayList<>();
        HostedStream replica = replicas.stream(account, stream);
        boolean isEligible =
                replica != null && (replica.node.isLeader() || replica.servesDirectGets) && canServeReads(replica);
        if (replica != null && isEligible && replica.assignment.config().allowDirect()) {
            serving.add(replica);
        }
        for (HostedStream mirror : replicas.mirrorsOf(account, stream)) {
            boolean isCaughtUp = mirror.servesDirectGets || hasCaughtUp(mirror);
            if (isCaughtUp && mirror.assignment.config().mirrorDirect() && canServeReads(mirror)) {
                serving.add(mirror);
            }
        }
        return serving;
    }

    /**
     * Returns whether a replica may serve reads. If the Raft profile confirms reads with a quorum, as the
     * {@code textbook} profile does, only the leader may.
     */
    private static boolean canServeReads(HostedStream stream) {
        RaftMember member = stream.node.memberOrNull();
        return member == null
                || stream.node.isLeader()
                || !member.view().profile().confirmsReads();
    }

    /** Enables direct gets on a new leader, or schedules the up-to-date check for a follower or mirror. */
    void onLeaderChanged(HostedStream stream, boolean isLeader) {
        if (isLeader && stream.assignment.config().mirror() == null) {
            stream.servesDirectGets = true;
        } else if (!stream.servesDirectGets && !stream.directGetCheckScheduled) {
            stream.directGetCheckScheduled = true;
            server.env().scheduler().schedule(CHECK_INTERVAL, () -> enableIfUpToDate(stream));
        }
    }

    private void enableIfUpToDate(HostedStream stream) {
        stream.directGetCheckScheduled = false;
        boolean isHosted = replicas.contains(stream);
        if (isHosted && isCurrent(stream, stream.node.memberOrNull())) {
            stream.servesDirectGets = true;
        } else if (isHosted) {
            onLeaderChanged(stream, false);
        }
    }

    private boolean isCurrent(HostedStream stream, @Nullable RaftMember member) {
        if (stream.node.isLeader()) {
            return stream.assignment.config().mirror() == null || hasCaughtUp(stream);
        }
        if (member == null) {
            return true;
        }
        RaftView view = member.view();
        boolean isCurrent = view.isCurrent(server.env().now()) && !stream.node.isCatchingUp();
        return isCurrent || view.commit() > 0 && view.applied() * PERCENT >= view.commit() * MIN_APPLIED_PERCENT;
    }

    /** Returns whether a mirror led by this server has caught up with its upstream. */
    private static boolean hasCaughtUp(HostedStream mirror) {
        return !mirror.replicators.isEmpty() && mirror.replicators.get(0).hasCaughtUp();
    }

    /**
     * Handles a direct get request. If {@code subject} is not empty, the request is for the last message on that
     * subject; otherwise the request body selects the messages.
     */
    public void respond(ApiCall call, String stream, String subject) {
        List<HostedStream> serving = servingReplicas(call.client().account(), stream);
        if (serving.isEmpty()) {
            return;
        }
        HostedStream hosted = serving.get(randomReplicaIndex(serving.size()));
        DirectGetHandler handler = new DirectGetHandler(
                hosted.assignment.name(), hosted.node.store(), server.env().clock(), message -> server.env()
                        .outbox()
                        .deliver(call.reply(), message));
        hosted.node.read(() -> {
            if (subject.isEmpty()) {
                handler.handle(call.request());
            } else {
                handler.handle(subject, call.request());
            }
        });
    }

    /** Picks one replica at random, because the replicas of a stream and its mirrors form one queue group. */
    private int randomReplicaIndex(int replicaCount) {
        return replicaCount == 1
                ? 0
                : (int) server.env()
                        .random()
                        .below(replicaCount, RandomStream.QUEUE, server.self(), randomChoiceCount++, 2);
    }
}
