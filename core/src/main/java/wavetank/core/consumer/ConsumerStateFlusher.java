package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;

/**
 * What the file of a consumer without replicas says of its state: it is written ten times a second at most, so that a process that is killed leaves an
 * older one behind (NATS {@code consumerFileStore flushLoop}). Times are virtual µs.
 */
final class ConsumerStateFlusher {
    private static final long FLUSH_INTERVAL = 100 * MILLISECOND;

    private @Nullable ConsumerSnapshot written;
    private long lastFlushAt = -FLUSH_INTERVAL;

    /** When changes will be written that are not yet, or never. */
    private long dueAt = NEVER;

    /** The state is about to change: until now the file may have caught up with it. */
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

    /** The process is killed: what a new one will find, or null if that is all. */
    @Nullable
    ConsumerSnapshot stateAfterKill(long now) {
        boolean hasUnflushedChanges = dueAt > now && dueAt != NEVER;
        dueAt = NEVER;
        return hasUnflushedChanges ? written : null;
    }
}
