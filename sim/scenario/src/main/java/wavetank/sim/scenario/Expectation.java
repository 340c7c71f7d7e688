package wavetank.sim.scenario;

import java.util.Optional;
import wavetank.sim.scenario.text.Keyword;

/** What must come out of a run, or of an entry. */
public sealed interface Expectation {
    /** What a number counts. */
    enum CountMetric implements Keyword {
        LOST("lost"),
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

    /** What a length of time measures. */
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

    /** Which of many lengths of time. */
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

    /** Always present. */
    record NoViolations() implements Expectation {}

    /** A condition that holds at the end, after settling; in an entry, right after its action. */
    record Holds(Condition condition) implements Expectation {}

    record Count(CountMetric metric, NumericComparison comparison) implements Expectation {}

    /** Every lost message was acknowledged in this time before the fault. */
    record LostOnlyBefore(long withinMicros, String fault) implements Expectation {}

    /** New leaders between t0 and settle. */
    record LeaderChanges(GroupRef group, NumericComparison comparison) implements Expectation {}

    /** After the fault that removed the old one. */
    record NewLeaderWithin(GroupRef group, long withinMicros) implements Expectation {}

    /** All current replicas hold the same, at the end. */
    record ReplicasEqual(String stream) implements Expectation {}

    /** The comparison is in µs. */
    record Time(Statistic statistic, TimeMetric metric, NumericComparison comparison) implements Expectation {}

    /** Publish acknowledgements that these servers sent while the fault was in force. */
    record AckedBy(ServerSelector servers, String fault, NumericComparison comparison) implements Expectation {}

    record OutputContains(TextTemplate text) implements Expectation {}

    /** Byte for byte; the path is relative to the scenario file. */
    record OutputEquals(String path) implements Expectation {}

    /** The entry's command exits non-zero and, where a text is given, prints it. */
    record CommandFails(Optional<TextTemplate> text) implements Expectation {}

    /** Holds in at least so many percent of the seeds. */
    record InSeeds(Expectation expectation, double percent) implements Expectation {}
}
