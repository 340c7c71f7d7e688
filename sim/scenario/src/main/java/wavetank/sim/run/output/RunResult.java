package wavetank.sim.run.output;

import java.util.List;
import java.util.OptionalDouble;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.SourceLocation;

/**
 * The result of running a scenario with one seed.
 *
 * @param virtualMicros virtual time since the start of the timeline
 * @param steps number of events processed, including setup
 * @param faults number of faults injected
 * @param acked number of workload messages that were acknowledged
 * @param lost number of acknowledged or preloaded messages that cannot be recovered at the end; see
 *     {@link wavetank.sim.harness.invariant.MessageLedger}
 * @param unexpected number of stored messages that no client published
 * @param digest hash of all state changes in the Raft groups; identical runs have identical digests
 * @param anomalies invariant violations that were counted instead of ending the run, ordered by invariant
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
    /** The verdict of a run. It is {@code INCONCLUSIVE} if nothing failed but too few messages were acknowledged. */
    public enum Verdict {
        PASS,
        FAIL,
        INCONCLUSIVE
    }

    /** Prefix of every {@code actual} value that reports that the expected event never occurred. */
    public static final String NO_DATA_PREFIX = "observed ";

    /**
     * The outcome of one expectation.
     *
     * @param location location of the expectation, or of the failed timeline entry, in the scenario file
     * @param text the expectation as written
     * @param actual the observed value in machine-readable form; times are in µs
     * @param description the observed value in human-readable form
     * @param requiredPercent percentage of seeds in which the expectation must hold; empty if it must hold in this run
     */
    public record Outcome(
            SourceLocation location,
            String text,
            boolean met,
            String actual,
            String description,
            OptionalDouble requiredPercent) {
        /** Returns whether this outcome fails the run. */
        public boolean failsRun() {
            return !met && requiredPercent.isEmpty();
        }

        /** Returns whether there was nothing to measure, or the observed value is 0. */
        public boolean hasNoData() {
            return actual.startsWith(NO_DATA_PREFIX) || actual.equals("0");
        }
    }

    /** Returns whether the verdict is {@code FAIL}. */
    public boolean isFailure() {
        return verdict == Verdict.FAIL;
    }

    /** Returns the number of expectations that fail the run. */
    public long unmetCount() {
        return expectations.stream().filter(Outcome::failsRun).count();
    }

    public RunResult {
        anomalies = List.copyOf(anomalies);
        expectations = List.copyOf(expectations);
    }
}
