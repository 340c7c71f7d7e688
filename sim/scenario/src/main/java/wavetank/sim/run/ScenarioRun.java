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
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.explain.ElectionRecorder;
import wavetank.sim.explain.ExplainContext;
import wavetank.sim.explain.Explainer;
import wavetank.sim.explain.Explanation;
import wavetank.sim.natscli.client.ProgramRunner;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.CommandRunner;
import wavetank.sim.run.context.ClusterInspector;
import wavetank.sim.run.context.ClusterSpecFactory;
import wavetank.sim.run.context.RunContext;
import wavetank.sim.run.context.SelectorResolver;
import wavetank.sim.run.expect.ConditionEvaluator;
import wavetank.sim.run.expect.ExpectationEvaluator;
import wavetank.sim.run.expect.PubAckRecorder;
import wavetank.sim.run.fault.FaultDescriptions;
import wavetank.sim.run.fault.FaultInjector;
import wavetank.sim.run.fault.FaultScheduler;
import wavetank.sim.run.fault.LinkConfigurer;
import wavetank.sim.run.invariant.ConvergenceCheck;
import wavetank.sim.run.invariant.ProgressCheck;
import wavetank.sim.run.invariant.ViolationException;
import wavetank.sim.run.invariant.ViolationPolicy;
import wavetank.sim.run.nemesis.NemesisDriver;
import wavetank.sim.run.output.Anomaly;
import wavetank.sim.run.output.ClusterEventLogger;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;
import wavetank.sim.run.workload.WorkloadManager;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.DeclaredExpectation;
import wavetank.sim.scenario.GroupRef;
import wavetank.sim.scenario.NatsCommandLine;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.ScenarioException;
import wavetank.sim.scenario.SourceLocation;
import wavetank.sim.scenario.TextTemplate;
import wavetank.sim.scenario.TimelineEntry;
import wavetank.sim.scenario.Trigger;
import wavetank.sim.scenario.file.ActionLineParser;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.text.ShellWords;
import wavetank.sim.trace.CompositeObserver;
import wavetank.sim.trace.TraceWriter;

/** One run of a scenario with one seed, from an empty cluster to its result. */
public final class ScenarioRun {
    /** As many faults as a report of a violation names. */
    private static final int REPORTED_FAULTS = 3;

    private static final long DEFAULT_TAIL = 30 * SECOND;

    /** {@code time}: µs since t0. */
    private record RunTotals(long time, long steps, long acked, long digest) {}

    private final Scenario scenario;
    private final long seed;
    private final RunOutput output;
    private final RunContext context;
    private final ClusterEventLogger eventLogger;
    private final WorkloadManager workloads;
    private final SelectorResolver selectors;
    private final ConditionEvaluator conditions;
    private final FaultInjector faults;
    private final CommandRunner commands;
    private final ExpectationEvaluator expectations;
    private final TimelineExecutor timeline;
    private final ViolationPolicy violationPolicy;
    private final ConvergenceCheck convergenceCheck;
    private final ClusterObserver baseObserver;
    private Runnable afterEachEvent;
    private final List<ClusterObserver> extraObservers = new ArrayList<>();
    private final List<TimelineEntry> manualEntries = new ArrayList<>();
    private final CliStyle style;
    private final boolean checksEnabled;
    private Optional<ViolationReport> violationReport = Optional.empty();

    /** What the run was, before its end was asked whether all goes on. */
    private Optional<RunTotals> totalsBeforeProgressCheck = Optional.empty();

    private Optional<ElectionRecorder> electionRecorder = Optional.empty();
    private Optional<NemesisDriver> nemesis = Optional.empty();
    private List<TimelineEntry> remainingEntries = List.of();
    private boolean isCopy;
    private boolean violated;

    public ScenarioRun(Scenario scenario, long seed, CliStyle style, RunOutput output) {
        this(scenario, seed, style, output, true);
    }

    /** {@code checksEnabled}: whether rules are held against what happens; expectations are in any case. */
    public ScenarioRun(Scenario scenario, long seed, CliStyle style, RunOutput output, boolean checksEnabled) {
        this.scenario = scenario;
        this.seed = seed;
        this.output = output;
        this.checksEnabled = checksEnabled;
        ClusterSpec spec = ClusterSpecFactory.create(scenario, seed);
        SimCluster cluster = new SimCluster(spec);
        this.context = new RunContext(scenario, cluster);
        this.eventLogger = new ClusterEventLogger(context, output);
        this.workloads = new WorkloadManager(context);
        this.selectors = new SelectorResolver(context);
        this.conditions = new ConditionEvaluator(context, selectors, workloads);
        this.faults = new FaultInjector(context, selectors, output);
        this.commands = new CommandRunner(context, style, output);
        this.violationPolicy = new ViolationPolicy(context, faults, checksEnabled);
        PubAckRecorder pubAcks = new PubAckRecorder();
        this.expectations = new ExpectationEvaluator(
                context,
                selectors,
                conditions,
                commands,
                workloads,
                faults,
                eventLogger,
                pubAcks,
                violationPolicy.jetStreamChecker(),
                output);
        this.timeline = new TimelineExecutor(
                context,
                selectors,
                conditions,
                faults,
                commands,
                workloads,
                expectations,
                this::explainUnlessCopy,
                output);
        this.convergenceCheck = new ConvergenceCheck(context, selectors, faults, violationPolicy);
        this.baseObserver = createBaseObserver(pubAcks);
        cluster.setObserver(baseObserver);
        this.afterEachEvent = eventLogger::checkForChanges;
        cluster.loop().setAfterEachEvent(afterEachEvent);
        this.style = style;
        if (scenario.timeline().stream().anyMatch(e -> e.action().orElse(null) instanceof Action.Explain)) {
            recordElections();
        }
    }

    /** Without checks, too, somebody must know which messages have been removed if they are counted. */
    private ClusterObserver createBaseObserver(PubAckRecorder pubAcks) {
        if (checksEnabled) {
            return new CompositeObserver(
                    eventLogger, pubAcks, violationPolicy.raftChecker(), violationPolicy.jetStreamChecker());
        }
        return workloads.publishers().isEmpty()
                ? new CompositeObserver(eventLogger, pubAcks)
                : new CompositeObserver(eventLogger, pubAcks, violationPolicy.jetStreamChecker());
    }

    /** Remembers from now on how leaders come to lead, to be asked about it; to be called before anything happens. */
    public void recordElections() {
        electionRecorder = Optional.of(new ElectionRecorder());
        cluster().setObserver(allObservers());
    }

    private ClusterObserver allObservers() {
        List<ClusterObserver> all = new ArrayList<>(extraObservers);
        all.add(baseObserver);
        electionRecorder.ifPresent(all::add);
        return all.size() == 1 ? baseObserver : new CompositeObserver(all.toArray(ClusterObserver[]::new));
    }

    /** Somebody watches the cluster, too; to be called before anything happens. */
    public void addObserver(ClusterObserver observer) {
        extraObservers.add(observer);
        cluster().setObserver(allObservers());
    }

    public Scenario scenario() {
        return scenario;
    }

    /** A time of the cluster, µs, as time since t0. */
    public long toRunTime(long clusterTime) {
        return context.toRunTime(clusterTime);
    }

    /** What a RAFT group serves, by the group's name; empty when that is not known any more. */
    public Optional<GroupRef> groupOf(String raftGroup) {
        return eventLogger.groupOf(raftGroup);
    }

    /** The cluster that is run. */
    public SimCluster cluster() {
        return context.cluster();
    }

    /** Somebody looks at the cluster after each event from t0 on, and changes nothing; to be called before anything happens. */
    public void afterEach(Runnable callback) {
        Runnable before = afterEachEvent;
        afterEachEvent = () -> {
            before.run();
            if (context.hasStarted()) {
                callback.run();
            }
        };
        cluster().loop().setAfterEachEvent(afterEachEvent);
    }

    /** Writes a trace, whole lines with their line feeds, to {@code lines}; to be called before anything happens. */
    public void trace(Consumer<String> lines) {
        addObserver(tracer(lines));
    }

    private ClusterObserver tracer(Consumer<String> lines) {
        return new TraceWriter(server -> cluster().servers().get(server).name(), context::toRunTime, lines);
    }

    /** What is so in the cluster right now. */
    public ClusterInspector inspector() {
        return context.inspector();
    }

    /** Runs a command of the tool as {@code nats LINE} would be typed; {@code answers} to its prompts, none = nobody is there to ask. */
    public CommandResult nats(String line, String... answers) {
        List<String> given = List.of(answers);
        return commands.run(
                "nats " + line,
                ShellWords.split(line),
                Optional.empty(),
                given.isEmpty() ? Optional.empty() : Optional.of(given));
    }

    /** Refuses a scenario that needs what this version does not have. */
    public static void requireSupported(Scenario scenario) {
        TimelineExecutor.requireSupported(scenario.file(), scenario.timeline());
        TimelineExecutor.requireSupported(scenario.file(), scenario.faults());
    }

    /** Brings the cluster to t0. */
    public void setUp() {
        new ClusterSetup(context).run();
        markT0();
    }

    private void markT0() {
        LinkConfigurer.apply(scenario.network(), cluster());
        context.markT0();
        conditions.recordInitialLeaders();
    }

    /** Runs it all: set-up, timeline, shows, settling, expectations. {@code until}: µs after t0 at which it stops; once it settles, it settles to the end. */
    public RunResult run(OptionalLong until) {
        requireSupported(scenario);
        output.onRunStarted(seed);
        runCatchingViolation(() -> execute(until));
        RunResult result = computeResult();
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
                eventLogger.name(violation.group()),
                servers,
                violation.expected(),
                violation.actual(),
                faults.describeRecent(REPORTED_FAULTS),
                "./wavetank run " + file + " --seed " + seed + " --until " + DurationFormat.format(context.time()),
                "./wavetank shrink " + file + " --seed " + seed);
    }

    private void execute(OptionalLong until) {
        setUp();
        startWorkloadsAndFaults();
        long stop = until.orElse(Micros.NEVER);
        timeline.execute(scenario.timeline(), stop);
        long runEnd = endOfRun();
        timeline.advanceTo(Math.min(stop, runEnd));
        runShowCommands();
        workloads.stop(Optional.empty());
        boolean settles = scenario.settle().enabled() && stop > runEnd;
        if (settles) {
            convergenceCheck.run();
        }
        for (DeclaredExpectation expected : scenario.expect()) {
            if (settles) {
                expectations.checkSettled(expected);
            } else {
                expectations.check(expected);
            }
        }
        if (settles && violationPolicy.isEnabled()) {
            totalsBeforeProgressCheck = Optional.of(currentTotals());
            commands.stopBackgroundCommands();
            new ProgressCheck(context, violationPolicy).check();
        }
    }

    private RunTotals currentTotals() {
        return new RunTotals(
                context.time(),
                cluster().loop().eventCount(),
                workloads.ackedCount(),
                cluster().digest());
    }

    /** From t0 on clients work, and faults may come. */
    private void startWorkloadsAndFaults() {
        workloads.scheduleAll();
        new FaultScheduler(context, faults, output).scheduleNext();
        nemesis = scenario.nemesis().map(spec -> new NemesisDriver(context, spec, faults, output));
        nemesis.ifPresent(NemesisDriver::scheduleNext);
    }

    /** What the nemesis has done so far, as the scenario's {@code faults} would do it again. */
    public List<TimelineEntry> injectedFaults() {
        return nemesis.map(NemesisDriver::injectedFaults).orElse(List.of());
    }

    /** Begins a run that is led by hand: the cluster stands at t0, the workloads begin. */
    public void startInteractive() {
        startInteractive(0);
    }

    /** As {@link #startInteractive()}, but t0 is not before {@code earliest}: µs since the cluster's clocks showed the scenario's epoch. */
    public void startInteractive(long earliest) {
        requireSupported(scenario);
        new ClusterSetup(context).run();
        cluster().loop().runUntil(earliest);
        markT0();
        startWorkloadsAndFaults();
    }

    /**
     * Reads a line that was typed, as an entry to {@link #execute}.
     *
     * @param source what messages call the place, before the number of the line, from 1
     * @throws ScenarioException when it is none, or cannot be played
     */
    public ActionLineParser.ParsedEntry parseLine(String source, int number, String line) {
        ActionLineParser.ParsedEntry typed = ActionLineParser.parse(
                source,
                number,
                line,
                scenarioWithManualEntries(),
                context.inspector().knownNames());
        TimelineExecutor.requireSupported(source, List.of(typed.parseEntry()));
        return typed;
    }

    /** The scenario with what has been played by hand at the end of its timeline. */
    private Scenario scenarioWithManualEntries() {
        Scenario.Builder draft = scenario.toBuilder();
        List<TimelineEntry> entries = new ArrayList<>(scenario.timeline());
        entries.addAll(manualEntries);
        draft.timeline = entries;
        return draft.build();
    }

    /** Plays an entry at once, as if it were the next of the timeline. */
    public void execute(TimelineEntry entry) {
        manualEntries.add(entry);
        runCatchingViolation(() -> timeline.execute(List.of(entry), Micros.NEVER));
    }

    /** What the command or request that came last printed. */
    public String lastOutput() {
        return commands.lastResult().text();
    }

    /**
     * Lets happen, of a run that is led by hand, what happens at the next moment at which anything does.
     *
     * @param lines takes it as a trace
     * @return how long that was, µs: a wait of that length does the same
     */
    public long step(Consumer<String> lines) {
        long before = context.time();
        cluster().setObserver(new CompositeObserver(tracer(lines), allObservers()));
        cluster().loop().step(cluster().now() + Micros.MINUTE);
        context.advanceTo(context.time());
        cluster().setObserver(allObservers());
        long elapsed = context.time() - before;
        manualEntries.add(waitEntry(elapsed));
        timeline.countExternalAction();
        return elapsed;
    }

    private static TimelineEntry waitEntry(long micros) {
        return entry(new Action.Wait(micros));
    }

    /** Who is asked from now on by commands that come without answers, by where a question's line goes. */
    public void setPrompterFactory(Function<Consumer<String>, Prompter> factory) {
        commands.setPrompterFactory(factory);
    }

    /** What commands may run messages through from now on; at first there is nothing. No traffic depends on it. */
    public void setPrograms(ProgramRunner programs) {
        commands.setPrograms(programs);
    }

    /** The exit status of the tool's command that ran last. */
    public int lastExit() {
        return commands.lastResult().exit();
    }

    /**
     * Answers a question about what is so now. Nothing changes by it.
     *
     * @throws wavetank.sim.explain.InvalidQuestionException when that is no question, or names what is not there
     */
    public Explanation explain(List<String> words) {
        return new Explainer(explainContext()).explain(words);
    }

    /** A copy is never asked: whoever explains reads the original's answer. */
    private Optional<Explanation> explainUnlessCopy(List<String> words) {
        return isCopy ? Optional.empty() : Optional.of(explain(words));
    }

    private ExplainContext.Fork explainContext() {
        return new RunExplainContext(
                context,
                commands,
                new FaultDescriptions(context, faults),
                electionRecorder,
                new RunExplainContext.Replayer() {
                    @Override
                    public ExplainContext.Fork copy() {
                        return ScenarioRun.this.copy().explainContext();
                    }

                    @Override
                    public void replay(Function<SimCluster, ClusterObserver> observer) {
                        ScenarioRun.this.replay(observer);
                    }

                    @Override
                    public List<String> violation() {
                        return violationReport.map(ViolationReport::lines).orElse(List.of());
                    }
                });
    }

    /** Plays again what has been played, rules and all, so that a violation comes at the same event. */
    private void replay(Function<SimCluster, ClusterObserver> observer) {
        ScenarioRun replayRun = new ScenarioRun(scenario, seed, style, new NoOpOutput(), checksEnabled);
        replayRun.isCopy = true;
        replayRun
                .cluster()
                .setObserver(new CompositeObserver(observer.apply(replayRun.cluster()), replayRun.allObservers()));
        replayRun.setUp();
        replayRun.startWorkloadsAndFaults();
        replayRun.runCatchingViolation(() -> replayRun.timeline.replayUpTo(
                scenarioWithManualEntries().timeline(),
                violated ? Micros.NEVER - 1 : timeline.performedCount(),
                context.time()));
    }

    /** Does it up to where a rule is broken, if one is. */
    private void runCatchingViolation(Runnable action) {
        try {
            action.run();
        } catch (ViolationException e) {
            violated = true;
            ViolationReport report = createReport(e.violation());
            violationReport = Optional.of(report);
            output.onViolation(report);
        }
    }

    /** A second run that has come to this very point by the same way; commands given by {@link #nats} are not part of it. */
    private ScenarioRun copy() {
        ScenarioRun copy = new ScenarioRun(scenario, seed, style, new NoOpOutput(), false);
        copy.isCopy = true;
        copy.setUp();
        copy.startWorkloadsAndFaults();
        copy.timeline.replayUpTo(scenarioWithManualEntries().timeline(), timeline.performedCount(), context.time());
        if (copy.cluster().digest() != cluster().digest()) {
            throw new AssertionError("the copy of the run went another way by " + context.formatTime());
        }
        return copy;
    }

    /** The entry that was played last is this one from now on: what was not known before it was played is in it. */
    public void replaceLastEntry(TimelineEntry entry) {
        manualEntries.set(manualEntries.size() - 1, entry);
    }

    /** Time since t0, µs. */
    public long time() {
        return context.time();
    }

    /** How it stands: the result if the run were over. */
    public RunResult result() {
        return computeResult();
    }

    /** Plays the timeline up to {@code time} after t0, and nothing more; µs. */
    public void runTo(long time) {
        requireSupported(scenario);
        startWorkloadsAndFaults();
        runCatchingViolation(() -> {
            remainingEntries = timeline.execute(scenario.timeline(), time);
            timeline.advanceTo(time);
        });
    }

    /** Goes on after {@link #runTo}: the rest of the timeline, and on to the end of {@code run for}. */
    public void runRemaining() {
        runCatchingViolation(() -> {
            timeline.execute(remainingEntries, Micros.NEVER);
            timeline.advanceTo(endOfRun());
        });
    }

    /** Plays the timeline, and on to the end of {@code run for}; nothing more. */
    public void runToEnd() {
        requireSupported(scenario);
        startWorkloadsAndFaults();
        runCatchingViolation(() -> {
            timeline.execute(scenario.timeline(), Micros.NEVER);
            timeline.advanceTo(endOfRun());
        });
    }

    /** The end of {@code run for}: as said, else 30 s after the last entry; never before now. */
    private long endOfRun() {
        if (scenario.runForMicros().isPresent()) {
            return Math.max(context.time(), scenario.runForMicros().getAsLong());
        }
        boolean idle = scenario.timeline().isEmpty() && scenario.workloads().isEmpty();
        return context.time() + (idle ? 0 : DEFAULT_TAIL);
    }

    private void runShowCommands() {
        List<NatsCommandLine> commandLines = new ArrayList<>(scenario.show());
        if (commandLines.isEmpty() && scenario.timeline().isEmpty()) {
            commandLines.add(command("server", "report", "jetstream"));
            commandLines.add(command("stream", "report"));
        }
        for (NatsCommandLine line : commandLines) {
            timeline.execute(List.of(entry(new Action.Show(line))), Micros.NEVER);
        }
    }

    private static NatsCommandLine command(String... words) {
        List<TextTemplate> arguments = new ArrayList<>();
        for (String word : words) {
            arguments.add(TextTemplate.literal(word));
        }
        return new NatsCommandLine(TextTemplate.literal("nats " + String.join(" ", words)), arguments);
    }

    private static TimelineEntry entry(Action action) {
        return new TimelineEntry(
                SourceLocation.UNKNOWN,
                new Trigger.Next(),
                Optional.of(action),
                OptionalLong.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    private RunResult computeResult() {
        long minimum =
                scenario.checks().minAcked().orElse(workloads.publishers().isEmpty() ? 0 : 1);
        RunTotals totals = totalsBeforeProgressCheck.orElseGet(this::currentTotals);
        RunResult.Verdict verdict = RunResult.Verdict.PASS;
        List<Anomaly> anomalies = violationPolicy.anomalies();
        if (violated || !expectations.allMet() || !anomalies.stream().allMatch(Anomaly::allowed)) {
            verdict = RunResult.Verdict.FAIL;
        } else if (totals.acked() < minimum) {
            verdict = RunResult.Verdict.INCONCLUSIVE;
        }
        return new RunResult(
                verdict,
                seed,
                totals.time(),
                totals.steps(),
                faults.applied().size(),
                totals.acked(),
                expectations.lostCount(),
                convergenceCheck.unexpectedCount(),
                totals.digest(),
                anomalies,
                expectations.outcomes());
    }
}
