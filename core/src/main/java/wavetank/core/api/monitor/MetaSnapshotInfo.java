package wavetank.core.api.monitor;

import java.time.Instant;

/**
 * Snapshot statistics of the meta group: entries and bytes since the last snapshot, and that snapshot's time and
 * duration.
 */
public record MetaSnapshotInfo(long pendingEntries, long pendingSize, Instant lastTime, long lastDurationNanos) {}
