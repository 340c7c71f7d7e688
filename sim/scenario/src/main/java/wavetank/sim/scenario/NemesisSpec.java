package wavetank.sim.scenario;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import wavetank.sim.scenario.text.Keyword;

/**
 * Faults by chance.
 *
 * @param location where a file names the faults
 * @param everyMicros mean time between two
 * @param quietMicros no fault before that
 * @param stableMicros how long a subset of a swarm's faults stays in use
 * @param swarm whether each seed takes its own subset and rates
 * @param maxConcurrent servers with a fault in force
 * @param recoverMicros after which a fault is undone
 */
public record NemesisSpec(
        SourceLocation location,
        List<FaultType> faults,
        long everyMicros,
        List<TargetScope> targets,
        long quietMicros,
        long stableMicros,
        boolean swarm,
        int maxConcurrent,
        long recoverMicros,
        Until until) {
    /** What may happen. */
    public enum FaultType implements Keyword {
        KILL("kill"),
        POWER_OFF("power off"),
        /** A kill or a power failure in the middle of what a server does. */
        CRASH_POINT("crash point"),
        STOP("stop"),
        RESTART("restart"),
        PAUSE("pause"),
        LAME_DUCK("lame duck"),
        WIPE("wipe"),
        PARTITION("partition"),
        ISOLATE("isolate"),
        CUT_GATEWAY("cut gateway"),
        SLOW("slow"),
        CLOG("clog"),
        SWIZZLE("swizzle"),
        DROP("drop"),
        CLOCK("clock"),
        OVERLOAD("overload"),
        FLIP_BITS("flip bits"),
        TRUNCATE("truncate"),
        TEAR_TAIL("tear tail"),
        STALE_CHUNKS("stale chunks"),
        MISDIRECT("misdirect"),
        LOSE_FSYNC("lose fsync"),
        FILL_DISK("fill disk"),
        IO_ERROR("io error"),
        SLOW_DISK("slow disk"),
        /** The command-line step-down of a random group, the meta group included. */
        STEP_DOWN("step-down");

        private final String keyword;

        FaultType(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** How many servers at a time. */
    public enum TargetScope implements Keyword {
        ONE("one"),
        MINORITY("minority"),
        MAJORITY("majority");

        private final String keyword;

        TargetScope(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** The last instant for a fault: µs after t0, or before the end of {@code run for}. */
    public record Until(boolean beforeEnd, long micros) {
        /** µs after t0, for a run that ends at {@code end}. */
        public long resolve(long end) {
            return beforeEnd ? end - micros : Math.min(end, micros);
        }
    }

    public static final long DEFAULT_EVERY_MICROS = 5 * SECOND;
    public static final long DEFAULT_QUIET_MICROS = 10 * SECOND;
    public static final long DEFAULT_STABLE_MICROS = 30 * SECOND;
    public static final int DEFAULT_MAX_CONCURRENT = 2;
    public static final long DEFAULT_RECOVER_MICROS = 10 * SECOND;
    public static final Until DEFAULT_UNTIL = new Until(true, 60 * SECOND);

    public NemesisSpec {
        faults = List.copyOf(faults);
        targets = List.copyOf(targets);
    }
}
