package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;

/**
 * A model of the state file of an unreplicated consumer. The file is written at most ten times per second, so a killed
 * process can leave an older state behind (NATS {@code consumerFileStore flushLoop}). Times are in virtual µs.
 */
final class ConsumerStateFlusher {
    private static final long FLUSH_INTERVAL = 100 * MILLISECOND;

    private @Nullable ConsumerSnapshot written;
    private long lastFlushAt = -FLUSH_INTERVAL;

    /** Time of the next flush, or {@code NEVER} if there are no unflushed changes. */
    private long dueAt = NEVER;

    /**
     * Writes the state if a flush is overdue. Called before each change, so that the flush does not include that
     * change.
     */
    void beforeChange(ConsumerState state, long now) {
        if (dueAt <= now) {
            write(state, dueAt);
        }
    }

    void afterChange(ConsumerState state, long now) {
        if (dueAt == NEVER && now - lastFlushAt >= FLUSH_INTERVAL) {
            write(state, now);
        } else {
            dueAt = lastFlushAt + FLUSH_INTERVAL;
        }
    }

    private void write(ConsumerState state, long at) {
        written = state.snapshot();
        lastFlushAt = at;
        dueAt = NEVER;
    }

    /** Returns the state that a restarted process reads after a kill at {@code now}, or null if nothing is lost. */
    @Nullable
    ConsumerSnapshot stateAfterKill(long now) {
        boolean hasUnflushedChanges = dueAt > now && dueAt != NEVER;
        dueAt = NEVER;
        return hasUnflushedChanges ? written : null;
    }
}
