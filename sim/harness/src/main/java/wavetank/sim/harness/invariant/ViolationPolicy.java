package wavetank.sim.harness.invariant;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;
import wavetank.sim.check.jetstream.JetStreamChecker;
import wavetank.sim.check.raft.RaftChecker;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.Scenario;

/**
 * Owns the invariant checkers of a run and handles the violations that they report. An anomaly (a violation that the
 * injected faults can cause on real servers too) is counted and compared with the scenario's {@code allow} list. Any
 * other violation ends the run.
 */
public final class ViolationPolicy {
    private static final class AnomalyCount {
        final long firstAt;
        long count;

        AnomalyCount(long firstAt) {
            this.firstAt = firstAt;
        }
    }

    private final RunContext context;
    private final Set<Invariant> skipped;
    private final RaftChecker raftChecker;
    private final JetStreamChecker jetStreamChecker;
    private final boolean enabled;
    private boolean inProgressCheck;
    private Optional<Violation> firstDisallowedAnomaly = Optional.empty();
    private final Map<Invariant, AnomalyCount> counts = new EnumMap<>(Invariant.class);

    /**
     * Creates a policy.
     *
     * @param checksEnabled false to disable all invariant checks
     */
    public ViolationPolicy(RunContext context, FaultInjector faults, boolean checksEnabled) {
        this.context = context;
        this.skipped = checksEnabled ? skippedInvariants(context.scenario()) : EnumSet.allOf(Invariant.class);
        CheckerConfig config = new CheckerConfig(
                context.cluster().serverNames(),
                faults.versions(),
                skipped,
                context.scenario().checks().every(),
                faults::hasActiveFaultOrDownServer,
                faults::hasClockFaults);
        this.raftChecker = new RaftChecker(config, this::handle);
        this.jetStreamChecker = new JetStreamChecker(context.cluster(), config, raftChecker, this::handle);
        this.enabled = checksEnabled;
    }

    private static Set<Invariant> skippedInvariants(Scenario scenario) {
        EnumSet<Invariant> skipped = EnumSet.noneOf(Invariant.class);
        skipped.addAll(scenario.checks().skip());
        return skipped;
    }

    /** Returns whether invariant checks are enabled. */
    public boolean isEnabled() {
        return enabled;
    }

    /** Returns the checker for the Raft invariants. */
    public RaftChecker raftChecker() {
        return raftChecker;
    }

    /** Returns the checker for the stream, consumer and assignment invariants. */
    public JetStreamChecker jetStreamChecker() {
        return jetStreamChecker;
    }

    /** Reports a violation that was detected outside the checkers, unless the scenario skips the invariant. */
    void report(Invariant invariant, String group, String expected, String actual) {
        if (!skipped.contains(invariant)) {
            Severity severity = raftChecker.severity(group, invariant);
            handle(new Violation(invariant, severity, context.cluster().now(), group, List.of(), expected, actual));
        }
    }

    /**
     * From now on, ignores anomalies other than those of the progress invariant ({@link Invariant#L3}). During the
     * progress check they would only repeat earlier ones.
     */
    void beginProgressCheck() {
        inProgressCheck = true;
    }

    private void handle(Violation violation) {
        if (violation.severity() == Severity.VIOLATION) {
            throw new ViolationException(violation);
        }
        if (inProgressCheck && violation.invariant() != Invariant.L3) {
            return;
        }
        counts.computeIfAbsent(violation.invariant(), i -> new AnomalyCount(context.time())).count += violation.count();
        if (firstDisallowedAnomaly.isEmpty()
                && context.scenario().allow().stream().noneMatch(allow -> allow.id() == violation.invariant())
                && !isAllowed(violation.invariant(), violation.count())) {
            firstDisallowedAnomaly = Optional.of(violation);
        }
    }

    /** Returns the first anomaly of an invariant for which the scenario allows none. */
    public Optional<Violation> firstDisallowedAnomaly() {
        return firstDisallowedAnomaly;
    }

    /** Returns the anomalies found so far, ordered by invariant. */
    public List<Anomaly> anomalies() {
        List<Anomaly> anomalies = new ArrayList<>();
        counts.forEach((invariant, count) ->
                anomalies.add(new Anomaly(invariant, count.count, count.firstAt, isAllowed(invariant, count.count))));
        return anomalies;
    }

    private boolean isAllowed(Invariant invariant, long count) {
        for (AllowedAnomaly allow : context.scenario().allow()) {
            if (allow.id() == invariant) {
                return allow.count().map(bound -> bound.test(count)).orElse(true);
            }
        }
        return invariant == Invariant.D2 && expectsLoss(context.scenario());
    }

    /** Returns whether the scenario's final expectations anticipate lost messages, which allows {@link Invariant#D2}. */
    public static boolean expectsLoss(Scenario scenario) {
        return scenario.expect().stream().map(DeclaredExpectation::expectation).anyMatch(ViolationPolicy::allowsLoss);
    }

    /**
     * Returns whether the expectation anticipates lost messages, which implicitly allows anomalies of the "acknowledged
     * messages survive" invariant ({@link Invariant#D2}).
     */
    private static boolean allowsLoss(Expectation expectation) {
        if (expectation instanceof Expectation.MinimumPassRate seeds) {
            return allowsLoss(seeds.expectation());
        }
        return expectation instanceof Expectation.LossLimitedToWindowBeforeFault
                || (expectation instanceof Expectation.Count count
                        && count.metric() == Expectation.CountMetric.LOST
                        && count.comparison().allowsMoreThan(0));
    }
}
