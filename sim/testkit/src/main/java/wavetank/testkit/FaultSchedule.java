package wavetank.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of faults and operator actions, each with a delay before it. {@link Cluster#run} performs it. Generate
 * schedules with {@link ClusterArbitraries#faultSchedules()}, or write one:
 *
 * <pre>{@code
 * GroupTarget orders = GroupTarget.stream("ORDERS");
 * FaultSchedule schedule = FaultSchedule.empty()
 *         .then(ClusterAction.isolate(Target.leaderOf(orders)).lasting(Duration.ofSeconds(20)))
 *         .then(Duration.ofSeconds(10), ClusterAction.kill(Target.followerOf(orders, 0)))
 *         .then(Duration.ofSeconds(5), ClusterAction.start(Target.all()));
 * cluster.run(schedule);
 * }</pre>
 *
 * <p>A delay counts from the moment at which the previous action was performed, not from the end of its fault, so
 * faults can overlap. A step that does not apply when its time comes is skipped. A schedule is an immutable value, and
 * can run on any number of clusters.
 */
public final class FaultSchedule {
    /**
     * One action of a schedule.
     *
     * @param delay the virtual time that passes between the previous step, or the start of the schedule, and this one
     * @param action the action to perform
     */
    public record Step(Duration delay, ClusterAction action) {
        /**
         * Creates a step.
         *
         * @param delay the virtual time before the action; not negative
         * @param action the action to perform
         */
        public Step {
            Arguments.micros(delay, "delay");
            requireNonNull(action, "action");
        }

        /** Returns a description such as {@code after 2s: kill n1 for 5s}. */
        @Override
        public String toString() {
            return "after " + Arguments.format(delay) + ": " + action;
        }
    }

    private final List<Step> steps;

    private FaultSchedule(List<Step> steps) {
        this.steps = steps;
    }

    /** {@return a schedule without steps} */
    public static FaultSchedule empty() {
        return new FaultSchedule(List.of());
    }

    /**
     * Returns a schedule that performs actions without delays between them.
     *
     * @param actions the actions, in order
     * @return the schedule
     */
    public static FaultSchedule of(ClusterAction... actions) {
        return of(Arguments.listOf(actions, "actions").stream()
                .map(action -> new Step(Duration.ZERO, action))
                .toList());
    }

    /**
     * Returns a schedule of the given steps.
     *
     * @param steps the steps, in order
     * @return the schedule
     */
    public static FaultSchedule of(List<Step> steps) {
        return new FaultSchedule(List.copyOf(requireNonNull(steps, "steps")));
    }

    /**
     * Appends an action that follows the last step immediately.
     *
     * @param action the action
     * @return a copy with one more step
     */
    public FaultSchedule then(ClusterAction action) {
        return then(Duration.ZERO, action);
    }

    /**
     * Appends an action that follows the last step after a delay.
     *
     * @param delay the virtual time between the last step and the action; not negative
     * @param action the action
     * @return a copy with one more step
     */
    public FaultSchedule then(Duration delay, ClusterAction action) {
        return then(new FaultSchedule(List.of(new Step(delay, action))));
    }

    /**
     * Appends the steps of another schedule.
     *
     * @param next the schedule to append
     * @return a copy with the steps of both schedules
     */
    public FaultSchedule then(FaultSchedule next) {
        requireNonNull(next, "next");
        return new FaultSchedule(
                Stream.concat(steps.stream(), next.steps.stream()).toList());
    }

    /** {@return the steps in order, as an unmodifiable list} */
    public List<Step> steps() {
        return steps;
    }

    /** {@return the actions of the steps in order, as an unmodifiable list} */
    public List<ClusterAction> actions() {
        return steps.stream().map(Step::action).toList();
    }

    /** {@return the number of actions} */
    public int size() {
        return steps.size();
    }

    /** {@return whether the schedule has no steps} */
    public boolean isEmpty() {
        return steps.isEmpty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FaultSchedule that && steps.equals(that.steps);
    }

    @Override
    public int hashCode() {
        return steps.hashCode();
    }

    /** Returns a heading followed by one line per step. */
    @Override
    public String toString() {
        String heading = "schedule of " + size() + (size() == 1 ? " action" : " actions");
        return heading + steps.stream().map(step -> "\n    " + step).collect(joining());
    }
}
