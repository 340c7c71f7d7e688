package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;

/** When a replica gives its group a snapshot: now and then, when the log is large, and when it has none (NATS {@code monitorConsumer}). */
final class ConsumerSnapshotPolicy {
    private static final long PERIOD = 2 * MINUTE;
    private static final long JITTER = MINUTE;
    private static final long MAX_ENTRIES = 1_024;
    private static final long MAX_LOG_BYTES = 64 << 10;

    /** Between two that are taken because the log is large. */
    private static final long MIN_INTERVAL = 10 * SECOND;

    private final ServerContext env;
    private final ConsumerState state;

    /** The group that it is done for; null = for none. */
    private @Nullable RaftMember group;

    private long takenAt;

    ConsumerSnapshotPolicy(ServerContext env, ConsumerState state) {
        this.env = env;
        this.state = state;
    }

    /** The consumer has become part of that group. */
    void start(RaftMember raft) {
        group = raft;
        long phase = env.random()
                .below(JITTER, RandomStream.TICKER, env.server(), raft.group().hashCode(), env.now());
        arm(raft, PERIOD + phase);
    }

    /** It is part of no group any more. */
    void stop() {
        group = null;
    }

    void takeIfLarge() {
        RaftMember raft = group;
        if (raft == null || env.now() - takenAt < MIN_INTERVAL) {
            return;
        }
        long entries = raft.view().applied() - raft.view().snapshotIndex();
        if (entries >= MAX_ENTRIES || raft.view().logBytes() > MAX_LOG_BYTES) {
            take(raft);
        }
    }

    void takeIfNeeded() {
        RaftMember raft = group;
        if (raft != null && raft.needsSnapshot()) {
            take(raft);
        }
    }

    private void arm(RaftMember raft, long period) {
        env.scheduler().schedule(period, () -> onTick(raft, period));
    }

    private void onTick(RaftMember raft, long period) {
        if (group != raft) {
            return;
        }
        if (raft.view().applied() > raft.view().snapshotIndex()) {
            take(raft);
        }
        arm(raft, period);
    }

    private void take(RaftMember raft) {
        takenAt = env.now();
        raft.snapshot(state.snapshot(), false);
    }
}
