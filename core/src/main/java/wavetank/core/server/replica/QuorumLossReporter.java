package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import it.unimi.dsi.fastutil.objects.Object2LongOpenHashMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.server.env.ServerRuntime;

/**
 * Warns of groups without quorum when a member is told that it does not lead (NATS {@code processStreamLeaderChange}, {@code processConsumerLeaderChange}). A follower has
 * heard its leader only: in groups of four or more it sees no quorum at every change of leader, as the real one does.
 */
final class QuorumLossReporter {
    /** A younger node says nothing. */
    private static final long MIN_NODE_AGE = 5 * SECOND;

    /** Between two warnings of one asset, at least. */
    private static final long WARNING_INTERVAL = 10 * SECOND;

    private final ServerRuntime runtime;

    /** When the last warning was given, by group; looked up only. */
    private final Object2LongOpenHashMap<String> lastWarnedAt = new Object2LongOpenHashMap<>();

    QuorumLossReporter(ServerRuntime runtime) {
        this.runtime = runtime;
        lastWarnedAt.defaultReturnValue(-WARNING_INTERVAL);
    }

    /** {@code warning}: what there is to say about the group, if anything is; {@code advisory} tells it to others. */
    void check(@Nullable RaftMember member, String warning, Runnable advisory) {
        if (member == null) {
            return;
        }
        long now = runtime.now();
        boolean suppressed = now - member.view().startedAt() < MIN_NODE_AGE
                || now - lastWarnedAt.getLong(member.group()) < WARNING_INTERVAL;
        if (!suppressed && !member.view().hasQuorum(now)) {
            lastWarnedAt.put(member.group(), now);
            runtime.log(LogLevel.WARN, "JetStream cluster " + warning);
            advisory.run();
        }
    }
}
