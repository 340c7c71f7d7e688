package wavetank.sim.run.output;

import java.util.List;
import java.util.OptionalDouble;
import wavetank.sim.scenario.SourceLocation;

/**
 * What came of a run.
 *
 * @param virtualMicros time since t0
 * @param steps events of the whole run, set-up included
 * @param anomalies rules that were broken as they may be, by id
 * @param digest over all that changed in the groups; equal runs have equal ones
 */
public record RunResult(
        Verdict verdict,
        long seed,
        long virtualMicros,
        long steps,
        int faults,
        long acked,
        long lost,
        long unexpected,
        long digest,
        List<Anomaly> anomalies,
        List<Outcome> expectations) {
    /** How it ended. */
    public enum Verdict {
        PASS,
        FAIL,
        INCONCLUSIVE
    }

    /** How all begins that tells that what an expectation is about did not occur: no new leader, nothing to measure. */
    public static final String NO_DATA_PREFIX = "there was no";

    /**
     * One expectation and whether it was met.
     *
     * @param location where the scenario has it, or the entry that should have come to something
     * @param actual what came instead; times are µs, for who reads it by program
     * @param description the same for people
     * @param requiredPercent in how many percent of the seeds it must be; empty = in this run
     */
    public record Outcome(
            SourceLocation location,
            String text,
            boolean met,
            String actual,
            String description,
            OptionalDouble requiredPercent) {
        /** Whether it stands against this run that it was not met. */
        public boolean failsRun() {
            return !met && requiredPercent.isEmpty();
        }

        /** Whether nothing came at all, so that there was nothing to measure or to count. */
        public boolean hasNoData() {
            return actual.startsWith(NO_DATA_PREFIX) || actual.equals("0");
        }
    }

    /** Whether something does not hold. */
    public boolean isFailure() {
        return verdict == Verdict.FAIL;
    }

    /** Expectations that were not met. */
    public long unmetCount() {
        return expectations.stream().filter(Outcome::failsRun).count();
    }

    public RunResult {
        anomalies = List.copyOf(anomalies);
        expectations = List.copyOf(expectations);
    }
}
