package wavetank.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.sim.check.Violation;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.export.CheckLog;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.harness.invariant.ViolationException;
import wavetank.sim.model.Action;
import wavetank.sim.model.Condition;
import wavetank.sim.model.GroupRef;

/**
 * Advances the time of a {@link Cluster} and performs its actions. Every change goes through this class, which rejects
 * nested changes and turns violations and failed requests into the kit's exceptions.
 */
final class ClusterDriver {
    /** Longest time between two evaluations of a condition at the start of a wait. */
    private static final long MIN_POLL_INTERVAL = 100 * Micros.MILLISECOND;

    /** In a long wait, the time between two evaluations grows to the elapsed time divided by this number. */
    private static final long POLL_INTERVAL_DIVISOR = 1_000;

    private final ClusterHarness harness;
    private final RunContext context;
    private final ClusterCatalog catalog;
    private final ListenerDispatcher listeners;
    private final FailureReport failures;
    private final CheckLog checks;
    private boolean changing;

    /** The group whose leader the latest evaluation of a condition asked for and did not find. */
    private @Nullable GroupRef missingLeader;

    private @Nullable AssertionError violationError;

    ClusterDriver(ClusterHarness harness) {
        this.harness = harness;
        this.context = harness.context();
        this.catalog = new ClusterCatalog(harness);
        this.listeners = new ListenerDispatcher(harness);
        this.checks = new CheckLog(harness, () -> !changing);
        this.failures = new FailureReport(harness);
    }

    ClusterHarness harness() {
        return harness;
    }

    ClusterInspector inspector() {
        return harness.inspector();
    }

    ClusterCatalog catalog() {
        return catalog;
    }

    ListenerDispatcher listeners() {
        return listeners;
    }

    FailureReport failures() {
        return failures;
    }

    CheckLog checks() {
        return checks;
    }

    void changeHarness(Consumer<ClusterHarness> action) {
        change(() -> {
            action.accept(harness);
            return true;
        });
    }

    /** Returns the leader of a group, or empty while none can commit. */
    Optional<SimServer> leader(GroupRef group) {
        Optional<SimServer> leader = inspector().committingLeader(group);
        if (leader.isEmpty()) {
            missingLeader = group;
        }
        return leader;
    }

    /** Returns the error for a condition that timed out. If it was waiting for a leader, an export expects that leader. */
    AssertionError timeout(Duration limit) {
        GroupRef group = missingLeader;
        if (group != null) {
            checks.conditionIfFalse(new Condition.CanCommit(group));
        }
        checks.failure("The condition of runUntil did not hold within " + Arguments.format(limit) + ".");
        return failures.timeout(limit);
    }

    /** Returns the full message of a failed assertion, and logs its summary for the export. */
    String describeFailure(String summary, List<GroupRef> affected) {
        checks.failure(summary);
        return failures.describe(summary, affected);
    }

    void setUp() {
        change(() -> {
            harness.setUp();
            harness.startWorkloadsAndFaults();
            return true;
        });
    }

    /** Performs an action, and throws a {@link JetStreamException} if it is a request that fails. */
    ActionOutcome perform(Action action) {
        ActionOutcome outcome;
        try {
            outcome = attempt(action, OptionalLong.empty());
        } catch (NotApplicableException e) {
            throw new IllegalStateException(e.getMessage() + " " + position(), e);
        }
        requireSuccess(action, outcome);
        return outcome;
    }

    /** Performs an action and returns its outcome, which may be a failure. */
    ActionOutcome attempt(Action action, OptionalLong durationMicros) throws NotApplicableException {
        return change(() -> harness.perform(action, durationMicros));
    }

    /** Throws the {@link JetStreamException} that corresponds to the outcome, if it is a failure. */
    void requireSuccess(Action action, ActionOutcome outcome) {
        if (!(outcome instanceof ActionOutcome.Failure)) {
            return;
        }
        String message = action.text() + " failed: " + outcome.text() + " " + position();
        if (outcome instanceof ActionOutcome.Rejected rejected) {
            throw new ApiErrorException(message, rejected.error());
        }
        throw outcome instanceof ActionOutcome.NoResponders
                ? new NoRespondersException(message)
                : new RequestTimeoutException(message);
    }

    void runFor(long micros) {
        change(() -> {
            context.awaitChange(this::mustStop, micros);
            harness.finishInstant();
            return true;
        });
    }

    /** Runs until the condition holds at the end of an instant, and returns false if the limit is reached first. */
    boolean runUntil(BooleanSupplier condition, long limitMicros) {
        return change(() -> {
            long start = context.time();
            BooleanSupplier done = () -> {
                missingLeader = null;
                return mustStop() || condition.getAsBoolean();
            };
            boolean met;
            do {
                long elapsed = context.time() - start;
                long interval = Math.max(MIN_POLL_INTERVAL, elapsed / POLL_INTERVAL_DIVISOR);
                met = context.awaitChange(done, Math.min(interval, limitMicros - elapsed)) && stillHolds(done);
            } while (!met && context.time() - start < limitMicros);
            return met || done.getAsBoolean();
        });
    }

    /** Finishes the instant in which the condition became true, and returns whether it is still true. */
    private boolean stillHolds(BooleanSupplier condition) {
        long eventCount = harness.cluster().loop().eventCount();
        harness.finishInstant();
        return harness.cluster().loop().eventCount() == eventCount || condition.getAsBoolean();
    }

    private boolean mustStop() {
        return listeners.hasFailed()
                || harness.violationPolicy().firstDisallowedAnomaly().isPresent();
    }

    /** A change to the cluster. */
    private interface Change<T, E extends Exception> {
        T run() throws E;
    }

    private <T, E extends Exception> T change(Change<T, E> change) throws E {
        requireChangeable();
        changing = true;
        T result;
        try {
            result = change.run();
            listeners.dispatch();
        } catch (ViolationException e) {
            throw fail(e.violation());
        } finally {
            changing = false;
        }
        Optional<Violation> anomaly = harness.violationPolicy().firstDisallowedAnomaly();
        if (anomaly.isPresent()) {
            throw fail(anomaly.get());
        }
        listeners.rethrowFailure();
        return result;
    }

    /** Throws unless the cluster can be changed now. */
    void requireChangeable() {
        if (changing) {
            throw new IllegalStateException("a condition or listener may only inspect the cluster;"
                    + " change it or advance its time after the current call has returned");
        }
        if (violationError != null) {
            throw new IllegalStateException(
                    "the cluster has violated an invariant and can only be inspected or exported", violationError);
        }
    }

    private AssertionError fail(Violation violation) {
        AssertionError error = failures.violation(violation);
        violationError = error;
        checks.violation("Invariant " + violation.invariant() + " ("
                + violation.invariant().title() + ") does not hold.");
        return error;
    }

    /** Returns the seed and the virtual time, for the end of an error message. */
    String position() {
        return "(seed " + harness.seed() + ", at " + context.formatTime() + ")";
    }
}
