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

/** When this server's member of the meta group snapshots what it has applied, and what statistics say about that (NATS {@code doSnapshot}). */
public final class MetaSnapshotter {
    private static final long PERIOD = MINUTE;
    private static final long MIN_INTERVAL = 30 * SECOND;
    private static final long SIZE_THRESHOLD = 8 << 20;

    /** What a small snapshot took on a real disk, in the middle of 60 captured ones. */
    private static final long REPORTED_DURATION_NANOS = 98_958;

    private final ServerContext env;
    private final ServerSpec spec;
    private final MetaController meta;

    private Instant lastTime = ApiTime.ZERO;
    private long lastAt = -MIN_INTERVAL;
    private long pendingEntries;
    private long pendingSize;

    MetaSnapshotter(ServerContext env, ServerSpec spec, MetaController meta) {
        this.env = env;
        this.spec = spec;
        this.meta = meta;
    }

    /** From now on one is due every minute. */
    void start() {
        env.scheduler().schedule(PERIOD, this::onTick);
    }

    private void onTick() {
        if (!meta.hasStopped()) {
            snapshot(false);
            start();
        }
    }

    /** With what the log has now (NATS {@code Size}). */
    public MetaSnapshotInfo info(RaftView view) {
        long entries = view.lastIndex() - view.firstIndex() + 1;
        long duration = lastTime.equals(ApiTime.ZERO) ? 0 : REPORTED_DURATION_NANOS;
        return new MetaSnapshotInfo(entries, entries == 0 ? 0 : view.logBytes(), lastTime, duration);
    }

    /** The log has grown by a batch, which is about to be applied. */
    void onBatchCommitted(EntryBatch entries) {
        pendingEntries++;
        pendingSize += entries.encodedSize();
    }

    /** A batch has been applied. */
    void onBatchApplied(long now, boolean membershipChanged) {
        if (membershipChanged) {
            snapshot(true);
        } else if (pendingSize > SIZE_THRESHOLD && now - lastAt > MIN_INTERVAL) {
            snapshot(false);
        }
    }

    /** Nothing is written as long as there are no streams (NATS 2.14.5, seen in last_time of new clusters). */
    void snapshot(boolean forced) {
        RaftMember member = meta.memberOrNull();
        if (meta.isRecovering() || member == null || meta.hasStopped()) {
            return;
        }
        if (!forced && (pendingEntries == 0 || !exceedsCompactionThreshold())) {
            return;
        }
        env.scheduler().schedule(0, () -> install(member, forced));
    }

    /** Without a threshold always (NATS {@code meta_compact}, {@code meta_compact_size}). */
    private boolean exceedsCompactionThreshold() {
        boolean always = spec.metaCompact() == 0 && spec.metaCompactSize() == 0;
        return always
                || (spec.metaCompact() > 0 && pendingEntries > spec.metaCompact())
                || (spec.metaCompactSize() > 0 && pendingSize > spec.metaCompactSize());
    }

    /** One without streams does not show in the statistics (NATS {@code encodeMetaSnapshot}). */
    private void install(RaftMember member, boolean forced) {
        if (meta.hasStopped()
                || member != meta.memberOrNull()
                || !member.snapshot(meta.state().snapshot(), forced).error().isEmpty()) {
            return;
        }
        pendingEntries = 0;
        pendingSize = 0;
        lastAt = env.now();
        if (meta.state().size() > 0) {
            lastTime = env.clock().at(env.now());
        }
    }
}
