package wavetank.sim.model;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import wavetank.sim.model.text.Keyword;

/**
 * Settings for the nemesis, which injects random faults.
 *
 * @param location location of the fault list in the scenario file
 * @param meanIntervalMicros mean interval between faults
 * @param initialDelayMicros initial period without faults
 * @param swarmPeriodMicros how long one subset of the fault types stays in use if {@code swarm} is set
 * @param swarm whether each seed uses its own subset of fault types and its own rates (swarm testing)
 * @param maxConcurrent maximum number of servers with an active fault
 * @param faultDurationMicros time after which a fault is reverted
 */
public record NemesisSpec(
        SourceLocation location,
        List<FaultType> faults,
        long meanIntervalMicros,
        List<TargetScope> targets,
        long initialDelayMicros,
        long swarmPeriodMicros,
        boolean swarm,
        int maxConcurrent,
        long faultDurationMicros,
        EndTime until) {
    /** The fault types that the nemesis can inject. */
    public enum FaultType implements Keyword {
        KILL("kill"),
        POWER_OFF("power off"),
        /** A kill or power failure between two disk operations. */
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
        /** A leader step-down in a random group, including the meta group. */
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

    /** The number of servers that one fault affects. */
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

    /**
     * The time at which fault injection ends: {@code micros} µs after the start of the timeline or, with
     * {@code beforeEnd}, that long before the end of the run.
     */
    public record EndTime(boolean beforeEnd, long micros) {
        /** Returns this time in µs since the start of the timeline, for a run that ends at {@code end}. */
        public long resolve(long end) {
            return beforeEnd ? end - micros : Math.min(end, micros);
        }
    }

    public static final long DEFAULT_MEAN_INTERVAL_MICROS = 5 * SECOND;
    public static final long DEFAULT_INITIAL_DELAY_MICROS = 10 * SECOND;
    public static final long DEFAULT_SWARM_PERIOD_MICROS = 30 * SECOND;
    public static final int DEFAULT_MAX_CONCURRENT = 2;
    public static final long DEFAULT_FAULT_DURATION_MICROS = 10 * SECOND;
    public static final EndTime DEFAULT_UNTIL = new EndTime(true, 60 * SECOND);

    public NemesisSpec {
        faults = List.copyOf(faults);
        targets = List.copyOf(targets);
    }

    /** Returns a copy that stops when this one does in a run of {@code runForMicros} µs, even in a longer run. */
    public NemesisSpec withFixedEnd(long runForMicros) {
        return new NemesisSpec(
                location,
                faults,
                meanIntervalMicros,
                targets,
                initialDelayMicros,
                swarmPeriodMicros,
                swarm,
                maxConcurrent,
                faultDurationMicros,
                new EndTime(false, until.resolve(runForMicros)));
    }
}
