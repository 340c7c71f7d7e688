package wavetank.sim.model.topology;

import static wavetank.core.kernel.Micros.MILLISECOND;

import wavetank.sim.model.text.Keyword;

/** Disk latencies and the disk fault budget. The {@code read} latency is per 64 KiB. */
public record DiskSpec(LatencySpec write, LatencySpec fsync, LatencySpec read, Budget budget) {
    /**
     * The limit on disk faults. With {@code RECOVERABLE}, a disk fault is skipped if it would leave a Raft group
     * without a majority of intact replicas.
     */
    public enum Budget implements Keyword {
        RECOVERABLE("recoverable"),
        UNRESTRICTED("unrestricted");

        private final String keyword;

        Budget(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /**
     * The default disk. Its fsync latency is calibrated against the duration of leadership transfers on real servers
     * (see {@code wavetank conformance}). The other values are estimates.
     */
    public static final DiskSpec DEFAULT = new DiskSpec(
            new LatencySpec.Fixed(30),
            new LatencySpec.Lognormal(1_600, 13 * MILLISECOND),
            new LatencySpec.Fixed(50),
            Budget.UNRESTRICTED);
}
