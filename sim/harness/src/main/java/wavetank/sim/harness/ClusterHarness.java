package wavetank.sim.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.harness.client.ClientActionExecutor;
import wavetank.sim.harness.context.ClusterEventLogger;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.ClusterSpecFactory;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.RunListener;
import wavetank.sim.harness.context.RunListeners;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.harness.fault.FaultScheduler;
import wavetank.sim.harness.fault.LinkConfigurer;
import wavetank.sim.harness.invariant.ConvergenceCheck;
import wavetank.sim.harness.invariant.MessageLedger;
import wavetank.sim.harness.invariant.ViolationException;
import wavetank.sim.harness.invariant.ViolationPolicy;
import wavetank.sim.harness.workload.WorkloadManager;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.Scenario;
import wavetank.sim.trace.CompositeObserver;

/**
 * A simulated cluster together with its faults, workloads and checkers. The scenario runner and the test kit both drive
 * a cluster through this class.
 *
 * <p>Call {@link #setUp}, then {@link #startWorkloadsAndFaults}, then execute actions. Every method that advances time
 * throws {@link ViolationException} at an invariant violation. Not thread-safe.
 */
public final class ClusterHarness {
    private final RunListeners listeners = new RunListeners();
    private final RunContext context;
    private final ClusterEventLogger eventLogger;
    private final WorkloadManager workloads;
    private final SelectorResolver selectors;
    private final ConditionEvaluator conditions;
    private final FaultInjector faults;
    private final ViolationPolicy violationPolicy;
    private final MessageLedger messageLedger;
    private final ConvergenceCheck convergenceCheck;
    private final ClientActionExecutor clientActions;
    private final List<ClusterObserver> extraObservers = new ArrayList<>();
    private final List<RecordedAction> recording = new ArrayList<>();
    private Runnable afterEachEvent;
    private long timelineEnd = Micros.NEVER;

    /**
     * Creates a cluster whose servers are all stopped.
     *
     * @param checksEnabled false to disable the invariant checks
     */
    public ClusterHarness(Scenario scenario, long seed, boolean checksEnabled) {
        SimCluster cluster = new SimCluster(ClusterSpecFactory.create(scenario, seed));
        this.context = new RunContext(scenario, cluster);
        this.eventLogger = new ClusterEventLogger(context, listeners);
        this.workloads = new WorkloadManager(context);
        this.selectors = new SelectorResolver(context);
        this.conditions = new ConditionEvaluator(context, selectors, workloads);
        this.faults = new FaultInjector(context, selectors, listeners);
        this.violationPolicy = new ViolationPolicy(
                context, faults, checksEnabled && !scenario.checks().skipsAll());
        this.convergenceCheck = new ConvergenceCheck(context, selectors, faults, violationPolicy);
        this.clientActions = new ClientActionExecutor(context, selectors);
        this.messageLedger = new MessageLedger(context);
        this.afterEachEvent = eventLogger::checkForChanges;
        cluster.loop().setAfterEachEvent(afterEachEvent);
        installObservers();
    }

    // ---- parts

    public RunContext context() {
        return context;
    }

    public Scenario scenario() {
        return context.scenario();
    }

    public long seed() {
        return cluster().spec().seed();
    }

    public SimCluster cluster() {
        return context.cluster();
    }

    public ClusterInspector inspector() {
        return context.inspector();
    }

    public ClusterEventLogger eventLogger() {
        return eventLogger;
    }

    public WorkloadManager workloads() {
        return workloads;
    }

    public SelectorResolver selectors() {
        return selectors;
    }

    public ConditionEvaluator conditions() {
        return conditions;
    }

    public FaultInjector faults() {
        return faults;
    }

    public ViolationPolicy violationPolicy() {
        return violationPolicy;
    }

    public ConvergenceCheck convergenceCheck() {
        return convergenceCheck;
    }

    public MessageLedger messageLedger() {
        return messageLedger;
    }

    // ---- observation

    public void addListener(RunListener listener) {
        listeners.add(listener);
    }

    /** Reports a line to the listeners as a cluster event. */
    public void log(String line) {
        listeners.onClusterEvent(context.time(), line);
    }

    /** Adds an observer, which is notified before the checkers. */
    public void addObserver(ClusterObserver observer) {
        extraObservers.add(observer);
        installObservers();
    }

    public void removeObserver(ClusterObserver observer) {
        extraObservers.remove(observer);
        installObservers();
    }

    private void installObservers() {
        List<ClusterObserver> observers = new ArrayList<>(extraObservers);
        observers.add(messageLedger);
        observers.add(eventLogger);
        if (violationPolicy.isEnabled()) {
            observers.add(violationPolicy.raftChecker());

            observers.add(violationPolicy.jetStreamChecker());
        }
        cluster().setObserver(new CompositeObserver(observers.toArray(ClusterObserver[]::new)));
    }

    /** Registers a callback that runs after every event once the timeline has started. It must not modify the cluster. */
    public void onEachEvent(Runnable callback) {
        Runnable previousCallback = afterEachEvent;
        afterEachEvent = () -> {
            previousCallback.run();
            if (context.hasStarted()) {
                callback.run();
            }
        };
        cluster().loop().setAfterEachEvent(afterEachEvent);
    }

    // ---- setup

    /**
     * Starts the cluster and creates the scenario's streams and consumers. The timeline starts when this method returns.
     *
     * @throws ScenarioException if a step fails
     */
    public void setUp() {
        new ClusterSetup(context).run();
        startTimeline();
    }

    /** Like {@link #setUp()}, but does not start the timeline until the cluster's clock has reached {@code earliest} µs. */
    public void setUp(long earliest) {
        new ClusterSetup(context).run();
        cluster().loop().runUntil(earliest);
        startTimeline();
    }

    private void startTimeline() {
        LinkConfigurer.apply(scenario().network(), cluster());
        context.markTimelineStart();
        conditions.recordInitialLeaders();
    }

    /** Schedules the scenario's workloads and its {@code faults} list. Call at the start of the timeline. */
    public void startWorkloadsAndFaults() {
        workloads.scheduleAll();
        new FaultScheduler(context, faults, listeners).scheduleNext();
    }

    // ---- actions

    /**
     * Executes any action except those that need the {@code nats} CLI: {@code run}, {@code show}, {@code api} and
     * {@code explain}.
     *
     * @param durationMicros time after which a fault is reverted, or empty for the fault's default
     * @throws NotApplicableException if the action does not apply to the current state; it has had no effect
     */
    public ActionOutcome execute(Action action, OptionalLong durationMicros) throws NotApplicableException {
        if (!(action instanceof Action.Operation)) {
            faults.execute(action, durationMicros);
            return ActionOutcome.DONE;
        }
        listeners.onEntry(context.time(), action.text());
        if (action instanceof ClientAction clientAction) {
            return executeClientAction(clientAction);
        } else if (action instanceof Action.AddWorkload add) {
            if (workloads.contains(add.workload().name())) {
                throw new NotApplicableException("cannot " + add.text() + ": a workload with this name exists");
            }
            workloads.add(add.workload());
        } else if (action instanceof Action.StartWorkload start) {
            workloads.start(start.name());
        } else if (action instanceof Action.StopWorkload stop) {
            workloads.stop(stop.name());
        } else if (action instanceof Action.SetBudget change) {
            faults.budget().set(change.budget());
        } else if (action instanceof Action.Settle) {
            settle();
        } else if (action instanceof Action.Wait wait) {
            context.advanceTo(context.time() + wait.micros());
        } else if (!(action instanceof Action.Mark)) {
            throw new IllegalArgumentException("'" + action.text() + "' needs the scenario runner");
        }
        return ActionOutcome.DONE;
    }

    private ActionOutcome executeClientAction(ClientAction action) throws NotApplicableException {
        ActionOutcome outcome = clientActions.execute(action);
        if (outcome instanceof ActionOutcome.Published) {
            workloads.countSinglePublish();
        }
        finishInstant();
        if (outcome instanceof ActionOutcome.Failure) {
            log(action.text() + " failed: " + outcome.text());
        }
        return outcome;
    }

    private void settle() {
        workloads.stop(Optional.empty());
        convergenceCheck.runAndDrain(workloads::isIdle, clientActions.removalRequests());
        finishInstant();
        LinkConfigurer.apply(scenario().network(), cluster());
    }

    /**
     * Like {@link #execute}, but also adds the action to the {@link #recording}. It runs the events that are due at the
     * current time before and after the action, as a timeline of {@code at} entries does. An action that does not apply
     * is not recorded.
     */
    public ActionOutcome perform(Action action, OptionalLong durationMicros) throws NotApplicableException {
        return perform(action, durationMicros, () -> execute(action, durationMicros));
    }

    /** Executes an action. */
    @FunctionalInterface
    public interface Execution {
        /** Executes the action and returns its outcome. */
        ActionOutcome run() throws NotApplicableException;
    }

    /** Like {@link #perform(Action, OptionalLong)}, for an action that the caller executes, such as a command. */
    public ActionOutcome perform(Action action, OptionalLong durationMicros, Execution execution)
            throws NotApplicableException {
        finishInstant();
        long time = context.time();
        long randomDraws = context.randomDrawCount();
        int index = recording.size();
        recording.add(new RecordedAction(time, time, action, durationMicros, Optional.empty()));
        ActionOutcome outcome;
        try {
            outcome = execution.run();
        } catch (NotApplicableException e) {
            recording.remove(index);
            context.rewindRandomDraws(randomDraws);
            throw e;
        }
        recording.set(index, new RecordedAction(time, context.time(), action, durationMicros, Optional.of(outcome)));
        finishInstant();
        return outcome;
    }

    /** Runs the events that are due at the current time. */
    public void finishInstant() {
        context.advanceTo(context.time());
    }

    /** Returns the actions that {@link #perform} has executed, in order. */
    public List<RecordedAction> recording() {
        return List.copyOf(recording);
    }

    public int recordedActionCount() {
        return recording.size();
    }

    /** Notes that the scenario's own timeline was run up to {@code time} µs after its start. */
    public void markTimelineEnd(long time) {
        timelineEnd = time;
    }

    /** Returns the time of {@link #markTimelineEnd}, or {@link Micros#NEVER}. */
    public long timelineEnd() {
        return timelineEnd;
    }
}
