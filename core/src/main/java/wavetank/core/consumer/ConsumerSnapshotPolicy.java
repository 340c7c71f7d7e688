package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;

/**
 * The policy that decides when a consumer replica takes a Raft snapshot: periodically, when the log is large, and when
 * Raft needs one (NATS {@code monitorConsumer}).
 */
final class ConsumerSnapshotPolicy {
    private static final long PERIOD = 2 * MINUTE;
    private static final long JITTER = MINUTE;
    private static final long MAX_ENTRIES = 1_024;
    private static final long MAX_LOG_BYTES = 64 << 10;

    /** The minimum time after a snapshot before a large log can trigger another one, in virtual µs. */
    private static final long MIN_INTERVAL = 10 * SECOND;

    private final ServerContext env;
    private final ConsumerState state;

    /** The Raft node, or null if the consumer is unreplicated or stopped. */
    private @Nullable RaftMember member;

    private long lastSnapshotAt;

    ConsumerSnapshotPolicy(ServerContext env, ConsumerState state) {
        this.env = env;
        this.state = state;
    }

    /** Starts the periodic timer when the replica joins a Raft group. */
    void start(RaftMember raft) {
        member = raft;
        long jitter = env.random()
                .below(
                        JITTER,
                        RandomStream.TIMER_JITTER,
                        env.server(),
                        raft.group().hashCode(),
                        env.now());
        scheduleTick(raft, PERIOD + jitter);
    }

    /** Stops taking snapshots. */
    void stop() {
        member = null;
    }

    void snapshotIfLogIsLarge() {
        RaftMember raft = member;
        if (raft == null || env.now() - lastSnapshotAt < MIN_INTERVAL) {
            return;
        }
        long entries = raft.view().applied() - raft.view().snapshotIndex();
        if (entries >= MAX_ENTRIES || raft.view().logBytes() > MAX_LOG_BYTES) {
            takeSnapshot(raft);
        }
    }

    void snapshotIfNeeded() {
        RaftMember raft = member;
        if (raft != null && raft.needsSnapshot()) {
            takeSnapshot(raft);
        }
    }

    private void scheduleTick(RaftMember raft, long period) {
        env.scheduler().schedule(period, () -> onTick(raft, period));
    }

    private void onTick(RaftMember raft, long period) {
        if (member != raft) {
            return;
        }
        if (raft.view().applied() > raft.view().snapshotIndex()) {
            takeSnapshot(raft);
        }
        scheduleTick(raft, period);
    }

    private void takeSnapshot(RaftMember raft) {
        lastSnapshotAt = env.now();
        raft.snapshot(state.snapshot(), false);
    }
}
