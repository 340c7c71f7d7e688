package wavetank.sim.run.expect;

import static wavetank.core.kernel.Micros.SECOND;

import com.google.common.collect.ImmutableList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.ConditionEvaluator;
import wavetank.sim.harness.context.ClusterEventLogger;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.fault.AppliedFault;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.harness.invariant.ConvergenceCheck;
import wavetank.sim.harness.invariant.ConvergenceStatus;
import wavetank.sim.harness.invariant.MessageLedger;
import wavetank.sim.harness.workload.WorkloadManager;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.CommandRunner;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;

/** Evaluates the expectations of a scenario and collects their outcomes. */
public final class ExpectationEvaluator {
    /**
     * Time to wait, in µs, for the leader's commit index to reach the followers, which receive it with the next
     * heartbeat.
     */
    private static final long COMMIT_PROPAGATION_TIMEOUT = 2 * SECOND;

    private final RunContext context;
    private final SelectorResolver selectors;
    private final ConditionEvaluator conditions;
    private final CommandRunner commands;
    private final WorkloadManager workloads;
    private final FaultInjector faults;
    private final ClusterEventLogger eventLogger;
    private final PubAckRecorder pubAcks;
    private final MessageLedger ledger;
    private final RunOutput output;
    private final List<RunResult.Outcome> outcomes = new ArrayList<>();

    /**
     * Percentage of the runs (one per seed) in which the current expectation must hold; empty if it must hold in every
     * run.
     */
    private OptionalDouble requiredPercent = OptionalDouble.empty();

    /** Location of the current expectation in the scenario file. */
    private SourceLocation location = SourceLocation.UNKNOWN;

    private boolean isAfterConvergence;

    public ExpectationEvaluator(
            RunContext context,
            SelectorResolver selectors,
            ConditionEvaluator conditions,
            CommandRunner commands,
            WorkloadManager workloads,
            FaultInjector faults,
            ClusterEventLogger eventLogger,
            PubAckRecorder pubAcks,
            MessageLedger ledger,
            RunOutput output) {
        this.context = context;
        this.selectors = selectors;
        this.conditions = conditions;
        this.commands = commands;
        this.workloads = workloads;
        this.faults = faults;
        this.eventLogger = eventLogger;
        this.pubAcks = pubAcks;
        this.ledger = ledger;
        this.output = output;
    }

    public List<RunResult.Outcome> outcomes() {
        return ImmutableList.copyOf(outcomes);
    }

    public boolean allMet() {
        return outcomes.stream().noneMatch(RunResult.Outcome::failsRun);
    }

    /** Records the failure of a timeline entry, such as a failed command or a condition that timed out. */
    public void recordFailure(SourceLocation failedAt, String text, String actual) {
        location = failedAt;
        record(text, false, actual);
    }

    private void record(String text, boolean met, String actual) {
        record(text, met, actual, actual);
    }

    private void record(String text, boolean met, String actual, String description) {
        RunResult.Outcome outcome = new RunResult.Outcome(location, text, met, actual, description, requiredPercent);
        outcomes.add(outcome);
        if (outcome.failsRun()) {
            output.onExpectationFailed(context.time(), outcome);
        }
    }

    /** Evaluates an expectation against the current state of the cluster. */
    public void check(DeclaredExpectation declared) {
        location = declared.location();
        check(declared.text(), declared.expectation());
    }

    /**
     * Evaluates an expectation after the final wait for the cluster to converge. Lagging replicas get extra time to
     * catch up.
     */
    public void checkAfterConvergence(DeclaredExpectation declared) {
        isAfterConvergence = true;
        check(declared);
    }

    private void check(String text, Expectation expectation) {
        if (expectation instanceof Expectation.NoViolations) {
            record(text, true, "none");
        } else if (expectation instanceof Expectation.ConditionHolds holds) {
            boolean met = conditions.holds(holds.condition());
            String problems = conditions.convergenceProblems(holds.condition()).stream()
                    .map(ConvergenceStatus.Problem::text)
                    .collect(Collectors.joining("; "));
            record(text, met, problems.isEmpty() ? "condition is " + met : problems);
        } else if (expectation instanceof Expectation.Count count) {
            compare(text, countOf(count.metric()), count.comparison());
        } else if (expectation instanceof Expectation.LeaderChanges changes) {
            compare(text, countLeaderChanges(changes.group()), changes.comparison());
        } else if (expectation instanceof Expectation.NewLeaderWithin within) {
            checkNewLeaderWithin(text, within);
        } else if (expectation instanceof Expectation.ReplicasEqual equal) {
            checkReplicasEqual(text, equal.stream());
        } else if (expectation instanceof Expectation.DurationStatistic time) {
            LongList values = samplesOf(time.metric());
            if (values.isEmpty()) {
                record(text, false, RunResult.NO_DATA_PREFIX + "no samples");
            } else {
                long micros = percentile(values, time.statistic());
                record(text, time.comparison().test(micros), Long.toString(micros), DurationFormat.format(micros));
            }
        } else if (expectation instanceof Expectation.OutputContains contains) {
            String expectedText = expand(contains.text());
            record(
                    text,
                    commands.lastResult().text().contains(expectedText),
                    "the output was\n" + commands.lastResult().text());
        } else if (expectation instanceof Expectation.OutputEquals equals) {
            checkOutputEquals(text, equals.path());
        } else if (expectation instanceof Expectation.CommandFails fails) {
            checkCommandFails(text, fails);
        } else if (expectation instanceof Expectation.LossLimitedToWindowBeforeFault before) {
            checkLossWindow(text, before);
        } else if (expectation instanceof Expectation.AckCountDuringFault ackedBy) {
            checkAckCountDuringFault(text, ackedBy);
        } else if (expectation instanceof Expectation.MinimumPassRate seeds) {
            checkMinPassRate(text, seeds);
        } else {
            record(text, false, "this expectation is not supported");
        }
    }

    private void compare(String text, long actual, NumericComparison comparison) {
        record(text, comparison.test(actual), Long.toString(actual));
    }

    private long countOf(Expectation.CountMetric metric) {
        return switch (metric) {
            case LOST -> ledger.audit().lost();
            case UNAVAILABLE -> ledger.audit().unavailable();
            case PUBLISH_ERRORS -> workloads.errorCount();
            case ACKED -> workloads.ackedCount();
            case REDELIVERED -> workloads.redeliveredCount();
            case ELECTIONS -> eventLogger.elections().size();
        };
    }

    private void checkAckCountDuringFault(String text, Expectation.AckCountDuringFault ackedBy) {
        Optional<AppliedFault> fault = faults.byId(ackedBy.fault());
        if (fault.isEmpty()) {
            record(text, false, RunResult.NO_DATA_PREFIX + "no fault " + ackedBy.fault());
            return;
        }
        long to = fault.get().undoneAt().orElse(context.cluster().now());
        compare(
                text,
                pubAcks.count(selectors.resolve(ackedBy.servers()), fault.get().appliedAt(), to),
                ackedBy.comparison());
    }

    /**
     * Checks that every lost message was acknowledged within the given time before the fault or, if the fault powers
     * off several servers one after another, while it was being injected.
     */
    private void checkLossWindow(String text, Expectation.LossLimitedToWindowBeforeFault before) {
        Optional<AppliedFault> fault = faults.byId(before.fault());
        if (fault.isEmpty()) {
            record(text, false, RunResult.NO_DATA_PREFIX + "no fault " + before.fault());
            return;
        }
        long from = fault.get().appliedAt() - before.withinMicros();
        long lostOutsideWindow = ledger.audit().streams().stream()
                .flatMap(stream -> stream.lost().stream())
                .filter(lost ->
                        lost.ackedAt() < from || lost.ackedAt() > fault.get().completedAt())
                .count();
        record(
                text,
                lostOutsideWindow == 0,
                lostOutsideWindow + " lost messages were acknowledged outside that window");
    }

    /**
     * Records this run's outcome for an expectation that must hold in a minimum percentage of runs. The percentage is
     * evaluated after all seeds have run.
     */
    private void checkMinPassRate(String text, Expectation.MinimumPassRate seeds) {
        requiredPercent = OptionalDouble.of(seeds.percent());
        check(text, seeds.expectation());
        requiredPercent = OptionalDouble.empty();
    }

    private int countLeaderChanges(GroupRef group) {
        int changes = 0;
        for (ClusterEventLogger.Election election : eventLogger.elections()) {
            changes += election.group().equals(group) ? 1 : 0;
        }
        return changes;
    }

    private void checkNewLeaderWithin(String text, Expectation.NewLeaderWithin within) {
        for (ClusterEventLogger.Election election : eventLogger.elections()) {
            long elapsed = electionMicros(election);
            if (election.group().equals(within.group()) && elapsed >= 0) {
                record(text, elapsed <= within.withinMicros(), DurationFormat.format(elapsed));
                return;
            }
        }
        record(text, false, RunResult.NO_DATA_PREFIX + "no new leader");
    }

    /**
     * Returns the duration of an election in µs, or -1 if it is unknown. If the old leader kept running but lost
     * contact with its peers, the duration is measured from the fault that affected it; otherwise from the time it
     * stopped or stepped down.
     */
    private long electionMicros(ClusterEventLogger.Election election) {
        if (election.isolatedLeaderIndex() < 0) {
            return election.leaderlessMicros();
        }
        SimServer oldLeader = context.cluster().servers().get(election.isolatedLeaderIndex());
        OptionalLong faultTime = faults.lastFaultTime(oldLeader, election.leaderLostAt());
        return faultTime.isPresent() ? election.at() - faultTime.getAsLong() : election.leaderlessMicros();
    }

    /** Compares the replicas of a stream, first giving a recently restarted replica time to catch up. */
    private void checkReplicasEqual(String text, String stream) {
        if (!context.await(() -> describeReplicaDifference(stream).isEmpty(), COMMIT_PROPAGATION_TIMEOUT)
                && isAfterConvergence) {
            context.await(
                    () -> describeReplicaDifference(stream).isEmpty()
                            || !context.inspector().isAnyReplicaBehind(stream),
                    ConvergenceCheck.CATCH_UP_TIMEOUT);
        }
        String difference = describeReplicaDifference(stream);
        record(text, difference.isEmpty(), difference.isEmpty() ? "equal" : difference);
    }

    /** Describes the first difference between the replicas of a stream, or returns an empty string. */
    private String describeReplicaDifference(String stream) {
        List<StreamNode> replicas = context.inspector().replicas(stream);
        if (replicas.isEmpty()) {
            return "no replica is running";
        }
        var first = replicas.get(0).store().snapshot(0);
        for (StreamNode replica : replicas) {
            var other = replica.store().snapshot(0);
            if (!first.equals(other)) {
                return first + " and " + other;
            }
        }
        return "";
    }

    private LongList samplesOf(Expectation.TimeMetric metric) {
        LongList values = new LongArrayList();
        switch (metric) {
            case PUBLISH_LATENCY -> workloads.publishers().forEach(p -> values.addAll(p.latencies()));
            case ELECTION_TIME ->
                eventLogger.elections().stream()
                        .mapToLong(this::electionMicros)
                        .filter(t -> t >= 0)
                        .forEach(values::add);
            case CATCH_UP_TIME -> values.addAll(eventLogger.catchUpTimes());
        }
        return values;
    }

    private static long percentile(LongList values, Expectation.Statistic statistic) {
        LongList sorted = new LongArrayList(values);
        sorted.sort(null);
        int percentile =
                switch (statistic) {
                    case P50 -> 50;
                    case P90 -> 90;
                    case P99 -> 99;
                    case MAX -> 100;
                };
        int rank = (sorted.size() * percentile + 99) / 100;
        return sorted.getLong(Math.max(0, rank - 1));
    }

    private void checkOutputEquals(String text, String path) {
        Path file = Path.of(context.scenario().file()).resolveSibling(path);
        try {
            String expectedText = Files.readString(file, StandardCharsets.UTF_8);
            record(
                    text,
                    expectedText.equals(commands.lastResult().text()),
                    "the output was\n" + commands.lastResult().text());
        } catch (IOException e) {
            record(text, false, file + " could not be read");
        }
    }

    private void checkCommandFails(String text, Expectation.CommandFails fails) {
        CommandResult result = commands.lastResult();
        boolean failed = result.exit() != 0;
        boolean containsText =
                fails.text().map(t -> result.text().contains(expand(t))).orElse(true);
        record(text, failed && containsText, failed ? "the output was\n" + result.text() : "the command succeeded");
    }

    private String expand(TextTemplate template) {
        return template.expand(selector -> {
            List<SimServer> servers = selectors.resolve(selector);
            return servers.size() == 1 ? servers.get(0).name() : "${" + selector.text() + "}";
        });
    }
}
