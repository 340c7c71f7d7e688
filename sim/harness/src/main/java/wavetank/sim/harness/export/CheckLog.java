package wavetank.sim.harness.export;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.model.Condition;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.SourceLocation;

/**
 * The checks that a test made between its actions, as far as a scenario can repeat them, and the messages of its
 * failures. It logs only expectations whose evaluation does not advance time.
 */
public final class CheckLog {
    /** Something that happened at {@code time} µs after the start of the timeline, after {@code actionCount} actions. */
    sealed interface Item {
        int actionCount();

        long time();
    }

    record Check(int actionCount, long time, DeclaredExpectation expectation, boolean met) implements Item {}

    /** A failure of the test. {@code isReplayed} tells whether the scenario fails in the same way. */
    record Failure(int actionCount, long time, String message, boolean isReplayed) implements Item {}

    private final ClusterHarness harness;
    private final BooleanSupplier isBetweenActions;
    private final List<Item> items = new ArrayList<>();

    /**
     * Creates an empty log.
     *
     * @param isBetweenActions false while the simulation is running; a timeline cannot repeat a check made then
     */
    public CheckLog(ClusterHarness harness, BooleanSupplier isBetweenActions) {
        this.harness = harness;
        this.isBetweenActions = isBetweenActions;
    }

    List<Item> items() {
        return List.copyOf(items);
    }

    /** Logs a check that a count is between {@code min} and {@code max}, and returns whether {@code actual} is. */
    public boolean count(Expectation.CountMetric metric, long min, long max, long actual) {
        NumericComparison comparison = max == Long.MAX_VALUE
                ? NumericComparison.of(NumericComparison.Operator.AT_LEAST, min)
                : new NumericComparison(
                        min == max ? NumericComparison.Operator.EQUAL : NumericComparison.Operator.BETWEEN, min, max);
        return add(
                metric.keyword() + ": " + comparison.text(),
                new Expectation.Count(metric, comparison),
                comparison.test(actual));
    }

    /** Logs a check of a condition, and returns {@code holds}. */
    public boolean condition(Condition condition, boolean holds) {
        return add(condition.text(), new Expectation.ConditionHolds(condition), holds);
    }

    /** Logs a condition that approximates a failed check, provided that the condition is false as well. */
    public void conditionIfFalse(Condition condition) {
        if (!harness.conditions().holds(condition)) {
            condition(condition, false);
        }
    }

    private boolean add(String text, Expectation expectation, boolean met) {
        if (isBetweenActions.getAsBoolean()) {
            items.add(new Check(
                    harness.recordedActionCount(),
                    harness.context().time(),
                    new DeclaredExpectation(SourceLocation.UNKNOWN, text, expectation),
                    met));
        }
        return met;
    }

    /** Logs the message of a failed check. If an unmet check has just been logged, the message belongs to it. */
    public void failure(String message) {
        boolean isReplayed = !items.isEmpty() && items.get(items.size() - 1) instanceof Check check && !check.met();
        items.add(new Failure(harness.recordedActionCount(), harness.context().time(), message, isReplayed));
    }

    /** Logs the message of an invariant violation, which the scenario's own checks detect again. */
    public void violation(String message) {
        items.add(new Failure(harness.recordedActionCount(), harness.context().time(), message, true));
    }
}
