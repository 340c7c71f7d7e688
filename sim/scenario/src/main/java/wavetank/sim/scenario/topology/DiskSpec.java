package wavetank.sim.scenario.topology;

import static wavetank.core.kernel.Micros.MILLISECOND;

import wavetank.sim.scenario.text.Keyword;

/** How long disks take, and how much damage a scenario may do to them. {@code read} is per 64 KiB. */
public record DiskSpec(LatencySpec write, LatencySpec fsync, LatencySpec read, Budget budget) {
    /** Whether the last good copy of a committed record may be hit. */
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

    /** The sync time is fitted to real hand-overs of leadership, see {@code ./wavetank conformance}; the others are choices. */
    public static final DiskSpec DEFAULT = new DiskSpec(
            new LatencySpec.Fixed(30),
            new LatencySpec.Lognormal(1_600, 13 * MILLISECOND),
            new LatencySpec.Fixed(50),
            Budget.UNRESTRICTED);
}
