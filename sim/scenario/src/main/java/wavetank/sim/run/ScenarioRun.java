package wavetank.sim.run;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import wavetank.core.kernel.Micros;
import wavetank.sim.check.Violation;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.explain.ElectionRecorder;
import wavetank.sim.explain.ExplainContext;
import wavetank.sim.explain.Explainer;
import wavetank.sim.explain.Explanation;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.fault.FaultDescriptions;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.harness.invariant.ConvergenceCheck;
import wavetank.sim.harness.invariant.MessageAudit;
import wavetank.sim.harness.invariant.ProgressCheck;
import wavetank.sim.harness.invariant.ViolationException;
import wavetank.sim.model.Action;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.NatsCommandLine;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.natscli.client.ProgramRunner;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.CommandRunner;
import wavetank.sim.run.expect.ExpectationEvaluator;
import wavetank.sim.run.expect.PubAckRecorder;
import wavetank.sim.run.nemesis.NemesisDriver;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;
import wavetank.sim.scenario.file.ActionLineParser;
import wavetank.sim.trace.TraceWriter;

/**
 * One run of a scenario with one seed, from an empty cluster to the result.
 *
 * <p>Use {@link #run} for a complete run, or {@link #startInteractive()} followed by {@link #execute(TimelineEntry)} to
 * drive the run interactively. The timeline starts when setup ends. Not thread-safe.
 */
public final class ScenarioRun {
    /** Number of recent faults listed in a violation report. */
    private static final int MAX_REPORTED_FAULTS = 3;

    private static final long DEFAULT_TIME_AFTER_TIMELINE_MICROS = 30 * SECOND;

    /** Totals for the run's result. {@code time} is in µs since the start of the timeline. */
    private record RunTotals(long time, long eventCount, long acked, long lost, long digest) {}

    private final Scenario scenario;
    private final long seed;
    private final RunOutput output;
    private final RunContext context;
    private final ClusterHarness harness;
    private final CommandRunner commands;
    private final ExpectationEvaluator expectations;
    private final TimelineExecutor timeline;
    private final List<TimelineEntry> interactiveEntries = new ArrayList<>();
    private final CliStyle style;
    private final boolean checksEnabled;
    private Optional<ViolationReport> violationReport = Optional.empty();

    /** The totals recorded before the final {@link ProgressCheck}, whose probe requests must not affect the result. */
    private Optional<RunTotals> totalsBeforeProgressCheck = Optional.empty();

    private Optional<ElectionRecorder> electionRecorder = Optional.empty();
    private Optional<NemesisDriver> nemesis = Optional.empty();
    private List<TimelineEntry> remainingEntries = List.of();
    private boolean isCopy;

    public ScenarioRun(Scenario scenario, long seed, CliStyle style, RunOutput output) {
        this(scenario, seed, style, output, true);
    }

    /**
     * Creates a run.
     *
     * @param checksEnabled false to disable invariant checks; expectations are still evaluated
     */
    public ScenarioRun(Scenario scenario, long seed, CliStyle style, RunOutput output, boolean checksEnabled) {
        this.scenario = scenario;
        this.seed = seed;
        this.output = output;
        this.checksEnabled = checksEnabled;
        this.harness = new ClusterHarness(scenario, seed, checksEnabled);
        this.context = harness.context();
        this.commands = new CommandRunner(context, style, output);
        PubAckRecorder pubAcks = new PubAckRecorder();
        this.expectations = new ExpectationEvaluator(
                context,
                harness.selectors(),
                harness.conditions(),
                commands,
                harness.workloads(),
                harness.faults(),
                harness.eventLogger(),
                pubAcks,
                harness.messageLedger(),
                output);
        this.timeline = new TimelineExecutor(harness, commands, expectations, this::explainUnlessCopy, output);
        harness.addListener(output);
        harness.addObserver(pubAcks);
        this.style = style;
        if (scenario.timeline().stream().anyMatch(e -> e.action().orElse(null) instanceof Action.Explain)) {
            recordElections();
        }
    }

    /** Returns the lost and unavailable messages as of now. */
    public MessageAudit auditMessages() {
        return harness.messageLedger().audit();
    }

    /** Records elections so that {@code explain} can describe them. Call before the run starts. */
    public void recordElections() {
        if (electionRecorder.isEmpty()) {
            electionRecorder = Optional.of(new ElectionRecorder());
            harness.addObserver(electionRecorder.get());
        }
    }

    /** Adds a cluster observer. Call before the run starts. */
    public void addObserver(ClusterObserver observer) {
        harness.addObserver(observer);
    }

    /** Returns the harness that drives the cluster of this run. */
    public ClusterHarness harness() {
        return harness;
    }

    public Scenario scenario() {
        return scenario;
    }

    /** Converts a time on the cluster's clock to the time since the start of the timeline, both in µs. */
    public long toRunTime(long clusterTime) {
        return context.toRunTime(clusterTime);
    }

    /**
     * Returns the stream, consumer or meta group that the named Raft group replicates, or empty if it is no longer
     * known.
     */
    public Optional<GroupRef> groupOf(String raftGroup) {
        return harness.eventLogger().groupOf(raftGroup);
    }

    public SimCluster cluster() {
        return context.cluster();
    }

    /**
     * Registers a callback that runs after every event once the timeline has started. It must not modify the cluster.
     * Call before the run starts.
     */
    public void onEachEvent(Runnable callback) {
        harness.onEachEvent(callback);
    }

    /**
     * Sends a trace of the run to {@code lines}, as complete lines with their line feeds. Call before the run starts.
     */
    public void trace(Consumer<String> lines) {
        addObserver(tracer(lines));
    }

    private ClusterObserver tracer(Consumer<String> lines) {
        return new TraceWriter(server -> cluster().servers().get(server).name(), context::toRunTime, lines);
    }

    /** Returns a read-only view of the current cluster state. */
    public ClusterInspector inspector() {
        return context.inspector();
    }

    /**
     * Runs {@code nats LINE}.
     *
     * @param answers scripted answers to the command's prompts; if there are none, the configured prompter is used
     */
    public CommandResult nats(String line, String... answers) {
        List<String> scriptedAnswers = List.of(answers);
        return commands.run(
                "nats " + line,
                ShellWords.split(line),
                Optional.empty(),
                scriptedAnswers.isEmpty() ? Optional.empty() : Optional.of(scriptedAnswers));
    }

    /**
     * Checks that every action of the scenario can be simulated.
     *
     * @throws ScenarioException if one cannot
     */
    public static void requireSupported(Scenario scenario) {
        TimelineExecutor.requireSupported(scenario.file(), scenario.timeline());
        TimelineExecutor.requireSupported(scenario.file(), scenario.faults());
    }

    /** Starts the cluster and creates its streams and consumers. The timeline starts when this method returns. */
    public void setUp() {
        harness.setUp();
    }

    /**
     * Runs the whole scenario: setup, timeline, {@code show} commands, the wait for the cluster to converge (see
     * {@link ConvergenceCheck}) and expectations.
     *
     * @param until time at which to stop, in µs since the start of the timeline; it does not interrupt the wait for
     *     convergence
     * @throws ScenarioException if setup fails or the scenario contains an unsupported action
     */
    public RunResult run(OptionalLong until) {
        requireSupported(scenario);
        output.onRunStarted(seed);
        runCatchingViolation(() -> execute(until));
        RunResult result = result();
        result.anomalies().forEach(output::onAnomaly);
        output.onRunFinished(result);
        return result;
    }

    private ViolationReport createReport(Violation violation) {
        List<String> servers = violation.servers().stream()
                .map(i -> cluster().servers().get(i).name())
                .toList();
        String file = ShellWords.quote(scenario.file());
        return new ViolationReport(
                violation.invariant(),
                context.time(),
                cluster().loop().eventCount(),
                seed,
                harness.eventLogger().displayName(violation.group()),
                servers,
                violation.expected(),
                violation.actual(),
                harness.faults().describeRecent(MAX_REPORTED_FAULTS),
                "./wavetank run " + file + " --seed " + seed + " --until " + DurationFormat.format(context.time()),
                "./wavetank shrink " + file + " --seed " + seed);
    }

    private void execute(OptionalLong until) {
        setUp();
        startWorkloadsAndFaults();
        long stopTime = until.orElse(Micros.NEVER);
        timeline.execute(scenario.timeline(), stopTime);
        long runEnd = endOfRun();
        timeline.advanceTo(Math.min(stopTime, runEnd));
        runShowCommands();
        harness.workloads().stop(Optional.empty());
        boolean shouldSettle = scenario.settle().enabled() && stopTime > runEnd;
        if (shouldSettle) {
            harness.convergenceCheck().run();
        }
        for (DeclaredExpectation expectation : scenario.expect()) {
            if (shouldSettle) {
                expectations.checkAfterConvergence(expectation);
            } else {
                expectations.check(expectation);
            }
        }
        if (shouldSettle && harness.violationPolicy().isEnabled()) {
            totalsBeforeProgressCheck = Optional.of(currentTotals());
            commands.stopBackgroundCommands();
            new ProgressCheck(context, harness.violationPolicy()).check();
        }
    }

    private RunTotals currentTotals() {
        return new RunTotals(
                context.time(),
                cluster().loop().eventCount(),
                harness.workloads().ackedCount(),
                auditMessages().lost(),
                cluster().digest());
    }

    /**
     * Starts the workloads, the scheduled faults and the nemesis (the random fault generator). Call at the start of the
     * timeline.
     */
    private void startWorkloadsAndFaults() {
        harness.startWorkloadsAndFaults();
        nemesis = scenario.nemesis().map(spec -> new NemesisDriver(context, spec, harness.faults(), output));
        nemesis.ifPresent(NemesisDriver::scheduleNext);
    }

    /**
     * Returns the random faults that the nemesis has injected, as entries for a scenario's {@code faults} section that
     * reproduce them.
     */
    public List<TimelineEntry> injectedFaults() {
        return nemesis.map(NemesisDriver::injectedFaults).orElse(List.of());
    }

    /** Starts an interactive run: sets up the cluster and starts the workloads. */
    public void startInteractive() {
        startInteractive(0);
    }

    /**
     * Like {@link #startInteractive()}, but does not start the timeline until the cluster's clock has reached
     * {@code earliest} µs.
     */
    public void startInteractive(long earliest) {
        requireSupported(scenario);
        harness.setUp(earliest);
        startWorkloadsAndFaults();
    }

    /**
     * Parses an interactively entered line into an entry for {@link #execute(TimelineEntry)}.
     *
     * @param source name of the input, for error messages
     * @param lineNumber line number, from 1
     * @throws ScenarioException if the line is invalid or its action is not supported
     */
    public ActionLineParser.ParsedEntry parseLine(String source, int lineNumber, String line) {
        ActionLineParser.ParsedEntry parsed =
                ActionLineParser.parse(source, lineNumber, line, scenarioWithInteractiveEntries(), knownAssets());
        TimelineExecutor.requireSupported(source, List.of(parsed.entry()));
        return parsed;
    }

    /** Returns the stream and consumer names that an interactively entered action can refer to. */
    private ActionLineParser.KnownAssets knownAssets() {
        List<String> streams = new ArrayList<>();
        List<String> consumers = new ArrayList<>();
        for (GroupRef group : context.inspector().allGroups()) {
            if (group instanceof GroupRef.Stream stream) {
                streams.add(stream.name());
            } else if (group instanceof GroupRef.Consumer consumer) {
                consumers.add(consumer.text());
            }
        }
        return new ActionLineParser.KnownAssets(streams, consumers);
    }

    /** Returns the scenario with the interactive entries appended to its timeline. */
    private Scenario scenarioWithInteractiveEntries() {
        List<TimelineEntry> entries = new ArrayList<>(scenario.timeline());
        entries.addAll(interactiveEntries);
        return scenario.toBuilder().timeline(entries).build();
    }

    /** Executes an entry now, as if it were the next entry of the timeline. */
    public void execute(TimelineEntry entry) {
        interactiveEntries.add(entry);
        runCatchingViolation(() -> timeline.execute(List.of(entry), Micros.NEVER));
    }

    /** Returns the output of the most recent command or API request. */
    public String lastOutput() {
        return commands.lastResult().text();
    }

    /**
     * Advances an interactive run to the next instant that has events, and processes them.
     *
     * @param lines receives the trace of those events
     * @return elapsed time in µs; a {@code wait} of this length has the same effect
     */
    public long step(Consumer<String> lines) {
        long startTime = context.time();
        ClusterObserver tracer = tracer(lines);
        harness.addObserver(tracer);
        cluster().loop().step(cluster().now() + Micros.MINUTE);
        context.advanceTo(context.time());
        harness.removeObserver(tracer);
        long elapsed = context.time() - startTime;
        interactiveEntries.add(waitEntry(elapsed));
        timeline.countExternalAction();
        return elapsed;
    }

    private static TimelineEntry waitEntry(long micros) {
        return TimelineEntry.of(new Action.Wait(micros));
    }

    /**
     * Sets the factory that creates the prompter for commands without scripted answers. The factory receives the
     * command's standard output.
     */
    public void setPrompterFactory(Function<Consumer<String>, Prompter> factory) {
        commands.setPrompterFactory(factory);
    }

    /**
     * Sets the external programs through which commands can pipe messages; by default there are none. They do not
     * affect cluster traffic.
     */
    public void setPrograms(ProgramRunner programs) {
        commands.setPrograms(programs);
    }

    /** Returns the exit status of the most recent command. */
    public int lastExitStatus() {
        return commands.lastResult().exit();
    }

    /**
     * Explains an aspect of the current cluster state without changing it.
     *
     * @param words the arguments of {@code explain}
     * @throws wavetank.sim.explain.InvalidQuestionException if the arguments are invalid or name something that does
     *     not exist
     */
    public Explanation explain(List<String> words) {
        return new Explainer(explainContext()).explain(words);
    }

    /** Returns the explanation, or empty if this run is a copy, because the output of a copy is discarded. */
    private Optional<Explanation> explainUnlessCopy(List<String> words) {
        return isCopy ? Optional.empty() : Optional.of(explain(words));
    }

    private ExplainContext.Fork explainContext() {
        return new RunExplainContext(
                context,
                commands,
                new FaultDescriptions(context, harness.faults()),
                electionRecorder,
                new RunExplainContext.Replayer() {
                    @Override
                    public ExplainContext.Fork copy() {
                        return ScenarioRun.this.copy().explainContext();
                    }

                    @Override
                    public void replay(Function<SimCluster, ClusterObserver> observerFactory) {
                        ScenarioRun.this.replay(observerFactory);
                    }

                    @Override
                    public List<String> violationLines() {
                        return violationReport.map(ViolationReport::lines).orElse(List.of());
                    }
                });
    }

    /** Replays the run so far with the same checks, so that a violation occurs at the same event. */
    private void replay(Function<SimCluster, ClusterObserver> observerFactory) {
        ScenarioRun replayRun = new ScenarioRun(scenario, seed, style, new NoOpOutput(), checksEnabled);
        replayRun.isCopy = true;
        replayRun.addObserver(observerFactory.apply(replayRun.cluster()));
        replayRun.setUp();
        replayRun.startWorkloadsAndFaults();
        replayRun.runCatchingViolation(() -> replayRun.timeline.replayUpTo(
                scenarioWithInteractiveEntries().timeline(),
                violationReport.isPresent() ? Micros.NEVER - 1 : timeline.completedActionCount(),
                context.time()));
    }

    /** Runs the action and reports a violation if one interrupts it. */
    private void runCatchingViolation(Runnable action) {
        try {
            action.run();
        } catch (ViolationException e) {

            ViolationReport report = createReport(e.violation());
            violationReport = Optional.of(report);
            output.onViolation(report);
        }
    }

    /**
     * Returns a second run that has been replayed to the same point. Commands run through {@link #nats} are not
     * replayed.
     */
    private ScenarioRun copy() {
        List<TimelineEntry> entries = scenarioWithInteractiveEntries().timeline();
        // The checkers decide how long a 'settle' action takes; nothing else depends on them.
        boolean settles = entries.stream().anyMatch(entry -> entry.action().orElse(null) instanceof Action.Settle);
        ScenarioRun copy = new ScenarioRun(scenario, seed, style, new NoOpOutput(), checksEnabled && settles);
        copy.isCopy = true;
        copy.setUp();
        copy.startWorkloadsAndFaults();
        long actionCount = settles && violationReport.isPresent() ? Micros.NEVER - 1 : timeline.completedActionCount();
        copy.runCatchingViolation(() -> copy.timeline.replayUpTo(entries, actionCount, context.time()));
        if (copy.cluster().digest() != cluster().digest()) {
            throw new AssertionError("the replay diverged from the original run before " + context.formatTime());
        }
        return copy;
    }

    /** Replaces the most recent interactive entry, to record details that became known only while it executed. */
    public void replaceLastEntry(TimelineEntry entry) {
        interactiveEntries.set(interactiveEntries.size() - 1, entry);
    }

    /** Returns the time since the start of the timeline, in µs. */
    public long time() {
        return context.time();
    }

    /**
     * Starts the workloads and executes the timeline up to {@code time} µs after its start. Call after {@link #setUp}.
     */
    public void runTo(long time) {
        requireSupported(scenario);
        startWorkloadsAndFaults();
        runCatchingViolation(() -> {
            remainingEntries = timeline.execute(scenario.timeline(), time);
            timeline.advanceTo(time);
        });
    }

    /** Continues after {@link #runTo} with the rest of the timeline, up to the scenario's {@code run for} time. */
    public void runRemaining() {
        runCatchingViolation(() -> {
            timeline.execute(remainingEntries, Micros.NEVER);
            timeline.advanceTo(endOfRun());
        });
    }

    /**
     * Executes the timeline up to the scenario's {@code run for} time, without waiting for convergence or checking the
     * final expectations. Call after {@link #setUp}.
     */
    public void runToEnd() {
        runCatchingViolation(this::runTimeline);
    }

    /**
     * Like {@link #runToEnd}, but leaves an invariant violation to the caller.
     *
     * @throws ViolationException at an invariant violation
     */
    public void runTimeline() {
        requireSupported(scenario);
        startWorkloadsAndFaults();
        timeline.execute(scenario.timeline(), Micros.NEVER);
        long end = endOfRun();
        timeline.advanceTo(end);
        harness.markTimelineEnd(end);
    }

    /**
     * Returns the time at which the run ends, in µs since the start of the timeline and never earlier than now. This is
     * the scenario's {@code run for} time if set. Otherwise it is 30 s from now, or now if the scenario has neither a
     * timeline nor workloads. Call after the last timeline entry.
     */
    private long endOfRun() {
        if (scenario.runForMicros().isPresent()) {
            return Math.max(context.time(), scenario.runForMicros().getAsLong());
        }
        boolean hasNoActivity =
                scenario.timeline().isEmpty() && scenario.workloads().isEmpty();
        return context.time() + (hasNoActivity ? 0 : DEFAULT_TIME_AFTER_TIMELINE_MICROS);
    }

    private void runShowCommands() {
        List<NatsCommandLine> commandLines = new ArrayList<>(scenario.show());
        if (commandLines.isEmpty() && scenario.timeline().isEmpty()) {
            commandLines.add(command("server", "report", "jetstream"));
            commandLines.add(command("stream", "report"));
        }
        for (NatsCommandLine line : commandLines) {
            timeline.execute(List.of(TimelineEntry.of(new Action.Show(line))), Micros.NEVER);
        }
    }

    private static NatsCommandLine command(String... words) {
        List<TextTemplate> arguments = new ArrayList<>();
        for (String word : words) {
            arguments.add(TextTemplate.literal(word));
        }
        return new NatsCommandLine(TextTemplate.literal("nats " + String.join(" ", words)), arguments);
    }

    /** Returns the result that the run would have if it ended now. */
    public RunResult result() {
        long minAcked = scenario.checks()
                .minAcked()
                .orElse(harness.workloads().publishers().isEmpty() ? 0 : 1);
        RunTotals totals = totalsBeforeProgressCheck.orElseGet(this::currentTotals);
        RunResult.Verdict verdict = RunResult.Verdict.PASS;
        List<Anomaly> anomalies = harness.violationPolicy().anomalies();
        if (violationReport.isPresent()
                || !expectations.allMet()
                || !anomalies.stream().allMatch(Anomaly::allowed)) {
            verdict = RunResult.Verdict.FAIL;
        } else if (totals.acked() < minAcked) {
            verdict = RunResult.Verdict.INCONCLUSIVE;
        }
        return new RunResult(
                verdict,
                seed,
                totals.time(),
                totals.eventCount(),
                harness.faults().applied().size(),
                totals.acked(),
                totals.lost(),
                harness.convergenceCheck().unexpectedMessageCount(),
                totals.digest(),
                anomalies,
                expectations.outcomes());
    }
}
