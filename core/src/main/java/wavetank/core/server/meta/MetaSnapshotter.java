package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.monitor.MetaSnapshotInfo;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.server.env.ServerSpec;

/** Decides when this server snapshots the meta state, and keeps the snapshot statistics (NATS {@code doSnapshot}). */
public final class MetaSnapshotter {
    private static final long PERIOD = MINUTE;
    private static final long MIN_INTERVAL = 30 * SECOND;
    private static final long SIZE_THRESHOLD = 8 << 20;

    /**
     * The duration reported for every snapshot: the median duration of 60 small snapshots measured on real NATS
     * servers.
     */
    private static final long REPORTED_DURATION_NANOS = 98_958;

    private final ServerContext env;
    private final ServerSpec spec;
    private final MetaGroup meta;

    private Instant reportedSnapshotTime = ApiTime.ZERO;
    private long lastSnapshotAt = -MIN_INTERVAL;
    private long entriesSinceSnapshot;
    private long bytesSinceSnapshot;

    MetaSnapshotter(ServerContext env, ServerSpec spec, MetaGroup meta) {
        this.env = env;
        this.spec = spec;
        this.meta = meta;
    }

    /** Starts the periodic snapshot timer. */
    void start() {
        env.scheduler().schedule(PERIOD, this::onTick);
    }

    private void onTick() {
        if (!meta.hasStopped()) {
            snapshot(false);
            start();
        }
    }

    /** Returns the snapshot statistics with the current log size (NATS {@code Size}). */
    public MetaSnapshotInfo info(RaftView view) {
        long entries = view.lastIndex() - view.firstIndex() + 1;
        long duration = reportedSnapshotTime.equals(ApiTime.ZERO) ? 0 : REPORTED_DURATION_NANOS;
        return new MetaSnapshotInfo(entries, entries == 0 ? 0 : view.logBytes(), reportedSnapshotTime, duration);
    }

    /** Counts a batch that is about to be applied. */
    void onBatchCommitted(EntryBatch entries) {
        entriesSinceSnapshot++;
        bytesSinceSnapshot += entries.encodedSize();
    }

    /** Takes a snapshot if the batch changed the membership or the log has grown large. */
    void onBatchApplied(long now, boolean membershipChanged) {
        if (membershipChanged) {
            snapshot(true);
        } else if (bytesSinceSnapshot > SIZE_THRESHOLD && now - lastSnapshotAt > MIN_INTERVAL) {
            snapshot(false);
        }
    }

    /** Schedules a snapshot. Unless {@code forced}, it is skipped while the log is below the compaction thresholds. */
    void snapshot(boolean forced) {
        RaftMember member = meta.memberOrNull();
        if (meta.isRecovering() || member == null || meta.hasStopped()) {
            return;
        }
        if (!forced && (entriesSinceSnapshot == 0 || !isCompactionDue())) {
            return;
        }
        env.scheduler().schedule(0, () -> install(member, forced));
    }

    /**
     * Returns true if a threshold is exceeded or none is configured (NATS {@code meta_compact},
     * {@code meta_compact_size}).
     */
    private boolean isCompactionDue() {
        boolean noThreshold = spec.metaCompact() == 0 && spec.metaCompactSize() == 0;
        return noThreshold
                || (spec.metaCompact() > 0 && entriesSinceSnapshot > spec.metaCompact())
                || (spec.metaCompactSize() > 0 && bytesSinceSnapshot > spec.metaCompactSize());
    }

    /**
     * Installs the snapshot. A snapshot without streams does not update the last snapshot time in the statistics (NATS
     * {@code encodeMetaSnapshot}).
     */
    private void install(RaftMember member, boolean forced) {
        if (meta.hasStopped()
                || member != meta.memberOrNull()
                || !member.snapshot(meta.state().snapshot(), forced).error().isEmpty()) {
            return;
        }
        entriesSinceSnapshot = 0;
        bytesSinceSnapshot = 0;
        lastSnapshotAt = env.now();
        if (meta.state().size() > 0) {
            reportedSnapshotTime = env.clock().at(env.now());
        }
    }
}
