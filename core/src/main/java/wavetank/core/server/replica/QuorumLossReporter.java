package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import it.unimi.dsi.fastutil.objects.Object2LongOpenHashMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.server.env.ServerRuntime;

/**
 * Reports lost quorum when a replica learns that it is not the leader (NATS {@code processStreamLeaderChange},
 * {@code processConsumerLeaderChange}).
 *
 * <p>A follower has contact only with its leader. In a group of four or more it therefore reports lost quorum at every
 * leader change, as real servers do.
 */
final class QuorumLossReporter {
    /** A Raft node does not report quorum loss until it has been running for this long. */
    private static final long MIN_NODE_AGE = 5 * SECOND;

    /** Minimum interval between two warnings for one group. */
    private static final long WARNING_INTERVAL = 10 * SECOND;

    private final ServerRuntime runtime;

    /** Time of the last warning, by group. Never iterated. */
    private final Object2LongOpenHashMap<String> lastWarnedAt = new Object2LongOpenHashMap<>();

    QuorumLossReporter(ServerRuntime runtime) {
        this.runtime = runtime;
        lastWarnedAt.defaultReturnValue(-WARNING_INTERVAL);
    }

    /**
     * Logs {@code warning} and runs {@code publishAdvisory} if the node has no quorum and no warning was logged
     * recently.
     */
    void reportIfQuorumLost(@Nullable RaftMember member, String warning, Runnable publishAdvisory) {
        if (member == null) {
            return;
        }
        long now = runtime.now();
        boolean suppressed = now - member.view().startedAt() < MIN_NODE_AGE
                || now - lastWarnedAt.getLong(member.group()) < WARNING_INTERVAL;
        if (!suppressed && !member.view().hasQuorum(now)) {
            lastWarnedAt.put(member.group(), now);
            runtime.log(LogLevel.WARN, "JetStream cluster " + warning);
            publishAdvisory.run();
        }
    }
}
