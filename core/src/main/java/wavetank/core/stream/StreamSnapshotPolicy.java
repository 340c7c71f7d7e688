package wavetank.core.stream;

import static wavetank.core.kernel.Micros.MINUTE;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ServerContext;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.stream.store.StreamSnapshot;

/**
 * The policy that decides when a stream replica takes a Raft snapshot: periodically, when the log is large, and when a
 * new leader needs one (NATS {@code monitorStream}).
 */
final class StreamSnapshotPolicy {
    private static final long PERIOD = 2 * MINUTE;
    private static final long JITTER = MINUTE;
    private static final long MAX_ENTRIES = 65_536;
    private static final long MAX_LOG_BYTES = 8 << 20;

    private final ServerContext env;
    private final StreamNode stream;
    private @Nullable StreamSnapshot lastSnapshot;
    private SnapshotRetryState retries = new SnapshotRetryState(PERIOD);

    /** Generation of the current timer; timers of earlier generations are ignored. */
    private long timerGeneration;

    StreamSnapshotPolicy(ServerContext env, StreamNode stream) {
        this.env = env;
        this.stream = stream;
    }

    /** Starts the periodic timer when the replica joins a Raft group. */
    void start(RaftMember raft) {
        long phase = env.random()
                .below(
                        JITTER,
                        RandomStream.TIMER_JITTER,
                        env.server(),
                        raft.group().hashCode(),
                        env.now());
        retries = new SnapshotRetryState(PERIOD + phase);
        scheduleTimer(raft);
    }

    /** Takes a snapshot if the log is large, unless the last attempt failed. Only the timer retries after a failure. */
    void takeIfLarge(RaftMember raft) {
        long entries = raft.view().applied() - raft.view().snapshotIndex();
        boolean isLarge = entries >= MAX_ENTRIES || raft.view().logBytes() > MAX_LOG_BYTES;
        if (isLarge && !retries.isTimerOnly()) {
            takeSnapshot(raft);
        }
    }

    void takeIfNeeded(RaftMember raft) {
        if (raft.needsSnapshot() && !retries.isTimerOnly()) {
            takeSnapshot(raft);
        }
    }

    private void scheduleTimer(RaftMember raft) {
        long generation = ++timerGeneration;
        env.scheduler().schedule(retries.period(), () -> onTick(raft, generation));
    }

    private void onTick(RaftMember raft, long generation) {
        if (stream.isApplyingFor(raft) && generation == timerGeneration) {
            scheduleTimer(raft);
            takeSnapshot(raft);
        }
    }

    private void takeSnapshot(RaftMember raft) {
        StreamSnapshot state = stream.store().snapshot(stream.clfs());
        if (state.equals(lastSnapshot) && !raft.needsSnapshot() || stream.isCatchingUp()) {
            return;
        }
        stream.store().flush();
        SnapshotResult result = raft.snapshot(state, retries.mustForce());
        if (result == SnapshotResult.DONE) {
            lastSnapshot = state;
        }
        if (retries.onResult(result)) {
            scheduleTimer(raft);
        }
    }
}
