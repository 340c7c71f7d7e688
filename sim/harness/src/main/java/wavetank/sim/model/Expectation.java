package wavetank.sim.model;

import java.util.Optional;
import wavetank.sim.model.text.Keyword;

/** An assertion about the outcome of a run or of one timeline entry. */
public sealed interface Expectation {
    /** A metric that is a count. */
    enum CountMetric implements Keyword {
        LOST("lost"),
        UNAVAILABLE("unavailable"),
        PUBLISH_ERRORS("publish errors"),
        ACKED("acked"),
        REDELIVERED("redelivered"),
        ELECTIONS("elections");

        private final String keyword;

        CountMetric(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** A metric that is a duration. */
    enum TimeMetric implements Keyword {
        PUBLISH_LATENCY("publish latency"),
        ELECTION_TIME("election time"),
        CATCH_UP_TIME("catch-up time");

        private final String keyword;

        TimeMetric(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** A summary statistic over measured durations. */
    enum Statistic implements Keyword {
        P50("p50"),
        P90("p90"),
        P99("p99"),
        MAX("max");

        private final String keyword;

        Statistic(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** No invariant is violated. Every scenario expects this implicitly. */
    record NoViolations() implements Expectation {}

    /**
     * The condition holds at the end of the run, after the settle phase, in which the cluster recovers from faults. In
     * a timeline entry, it holds right after the action.
     */
    record ConditionHolds(Condition condition) implements Expectation {}

    record Count(CountMetric metric, NumericComparison comparison) implements Expectation {}

    /** Every lost message was acknowledged within this window before the fault. */
    record LossLimitedToWindowBeforeFault(long withinMicros, String fault) implements Expectation {}

    /**
     * Constrains the number of leader changes from the start of the timeline until the settle phase (the recovery
     * period at the end of a run).
     */
    record LeaderChanges(GroupRef group, NumericComparison comparison) implements Expectation {}

    /** A new leader is elected within this time after the fault that removed the previous one. */
    record NewLeaderWithin(GroupRef group, long withinMicros) implements Expectation {}

    /** The replicas on all running servers have identical contents. */
    record ReplicasEqual(String stream) implements Expectation {}

    /** Constrains a duration statistic. The comparison is in µs. */
    record DurationStatistic(Statistic statistic, TimeMetric metric, NumericComparison comparison)
            implements Expectation {}

    /** Constrains the number of publish acknowledgements that the servers sent while the fault was active. */
    record AckCountDuringFault(ServerSelector servers, String fault, NumericComparison comparison)
            implements Expectation {}

    record OutputContains(TextTemplate text) implements Expectation {}

    /** The last command's output equals a file byte for byte. The path is relative to the scenario file. */
    record OutputEquals(String path) implements Expectation {}

    /** The entry's command exits with a non-zero status and prints the text, if one is given. */
    record CommandFails(Optional<TextTemplate> text) implements Expectation {}

    /** A minimum pass rate: the nested expectation is met for at least this percentage of the seeds. */
    record MinimumPassRate(Expectation expectation, double percent) implements Expectation {}
}
