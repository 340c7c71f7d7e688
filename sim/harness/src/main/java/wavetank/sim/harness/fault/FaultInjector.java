package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.RaftProfile;
import wavetank.sim.cluster.MetaGroupFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.harness.context.ClusterSpecFactory;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.RunListener;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.HealTarget;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.topology.ServerProfile;

/** Injects faults and recovery actions into the cluster, undoes faults, and records every fault of the run. */
public final class FaultInjector {
    /**
     * Signals that an action cannot be applied in the current state of the cluster, typically because no server is
     * eligible.
     */
    public static final class NotApplicableException extends Exception {
        public NotApplicableException(String message) {
            super(message);
        }
    }

    private final RunContext context;
    private final SimCluster cluster;
    private final MetaGroupFaults metaGroupFaults;
    private final SelectorResolver selectors;
    private final RunListener output;
    private final NetworkFaultInjector network;
    private final ClockFaultInjector clocks;
    private final DiskFaultInjector disks;
    private final ProcessFaultInjector processes;
    private final DiskFaultBudget budget;
    private final StepDownRequester stepDowns;
    private final List<RaftProfile> versions = new ArrayList<>();
    private final List<AppliedFault> applied = new ArrayList<>();

    public FaultInjector(RunContext context, SelectorResolver selectors, RunListener output) {
        this.context = context;
        this.cluster = context.cluster();
        this.metaGroupFaults = new MetaGroupFaults(cluster);
        this.selectors = selectors;
        this.output = output;
        this.network = new NetworkFaultInjector(context, selectors);
        this.clocks = new ClockFaultInjector(cluster);
        this.disks = new DiskFaultInjector(
                cluster.diskFaults(),
                ClusterSpecFactory.toLatencyTable(context.scenario().disk().read()));
        this.processes = new ProcessFaultInjector(context, disks, output);
        this.budget = new DiskFaultBudget(context);
        this.stepDowns = new StepDownRequester(context);
        versions.add(cluster.spec().profile());
    }

    /** Returns all faults of the run so far, oldest first. */
    public List<AppliedFault> applied() {
        return applied;
    }

    /** Returns a live list of the server versions that are running or have run. */
    public List<RaftProfile> versions() {
        return versions;
    }

    /** Returns the limit on file corruption. */
    public DiskFaultBudget budget() {
        return budget;
    }

    /** Returns whether the action is a fault or recovery action that can be simulated. */
    public static boolean supports(Action action) {
        if (action instanceof Action.Clock clock) {
            return ClockFaultInjector.supports(clock);
        }
        return action instanceof Action.Start
                || action instanceof Action.Restart
                || action instanceof Action.Resume
                || action instanceof Action.Wipe
                || action instanceof Action.PauseApplies
                || action instanceof Action.EnterObserverMode
                || action instanceof Action.FillDisk
                || action instanceof Action.Overload
                || action instanceof Action.AddServer
                || action instanceof Action.Heal
                || action instanceof Action.StepDown
                || (action instanceof Action.Upgrade upgrade && upgrade.to() != ServerProfile.TEXTBOOK)
                || ProcessFaultInjector.supports(action)
                || DiskFaultInjector.supports(action)
                || NetworkFaultInjector.supports(action);
    }

    /**
     * Returns the selected servers that are in a state in which the action applies.
     *
     * @throws NotApplicableException if there are none
     */
    private List<SimServer> resolveTargets(Action.ServerAction action) throws NotApplicableException {
        List<SimServer> selected = selectors.resolve(action.target());
        List<SimServer> eligible = selected.stream().filter(eligibility(action)).toList();
        if (eligible.isEmpty()) {
            String reason = selected.isEmpty()
                    ? "no server matches " + action.target().text()
                    : String.join(
                            ", ",
                            selected.stream()
                                    .map(s -> s.name() + " is " + stateName(s))
                                    .toList());
            throw new NotApplicableException("cannot " + action.kind() + ": " + reason);
        }
        return eligible;
    }

    private static String stateName(SimServer server) {
        return server.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static Predicate<SimServer> eligibility(Action action) {
        if (action instanceof Action.Start || action instanceof Action.Wipe) {
            return s -> !s.isRunning();
        }
        if (action instanceof Action.PowerOff powerOff
                && powerOff.crashTrigger().isEmpty()) {
            return s -> s.state() != ServerState.POWER_OFF;
        }
        if (action instanceof Action.Resume) {
            return SimServer::isPaused;
        }
        if (action instanceof Action.Pause || action instanceof Action.Stop || action instanceof Action.LameDuck) {
            return s -> s.state() == ServerState.UP;
        }
        if (action instanceof Action.Restart
                || action instanceof Action.Upgrade
                || action instanceof Action.DiskFault) {
            return s -> true;
        }
        return SimServer::isRunning;
    }

    /**
     * A resolved action.
     *
     * @param line text shown in the run output
     * @param servers target servers
     */
    private record Plan(String line, List<SimServer> servers) {}

    /** Validates an action and resolves its targets without applying it. */
    private Plan plan(Action action) throws NotApplicableException {
        if (action instanceof Action.AddServer && cluster.servers().size() == SimCluster.MAX_SERVERS) {
            throw new NotApplicableException("cannot add server: the limit is " + SimCluster.MAX_SERVERS + " servers");
        }
        if (action instanceof Action.AddServer && cluster.servers().size() == 1) {
            throw new NotApplicableException("cannot add server: a standalone server has no cluster to join");
        }
        if (action instanceof Action.Upgrade && versions.contains(RaftProfile.TEXTBOOK)) {
            throw new NotApplicableException("cannot upgrade: the textbook profile is not a server version");
        }
        if (corruptsStandaloneStreamMeta(action)) {
            throw new NotApplicableException(
                    "cannot " + action.kind() + ": corrupt stream metadata is not simulated on a standalone server");
        }
        if (action instanceof Action.Heal heal && heal.target() instanceof HealTarget.Fault fault) {
            requireNetworkFault(fault.id());
        }
        String idSuffix = action instanceof Action.Fault ? " (" + nextId() + ")" : "";
        List<SimServer> servers = action instanceof Action.ServerAction serverAction
                ? resolveTargets(serverAction)
                : involvedServers(action);
        String names = String.join(", ", servers.stream().map(SimServer::name).toList());
        String targetText = action instanceof Action.ServerAction serverAction
                ? serverAction.target().text()
                : action.targetText();
        boolean alreadyNamed = names.equals(targetText) || ("[" + names + "]").equals(targetText);
        String targetSuffix = servers.isEmpty() || alreadyNamed ? "" : " → " + names;
        return new Plan(action.text() + targetSuffix + idSuffix, servers);
    }

    /** Rejects {@code heal} for a fault that is not a network fault, and suggests how to end that fault. */
    private void requireNetworkFault(String id) throws NotApplicableException {
        AppliedFault fault =
                byId(id).orElseThrow(() -> new NotApplicableException("cannot heal " + id + ": no such fault"));
        if (!NetworkFaultInjector.KINDS.contains(fault.kind)) {
            String hint =
                    switch (fault.kind) {
                        case "kill", "power off", "stop", "lame duck" -> " (use 'start' to end it)";
                        case "pause" -> " (use 'resume' to end it)";
                        default -> fault.isActive() ? " (use 'for' to set its duration)" : "";
                    };
            throw new NotApplicableException(
                    "cannot heal " + id + ": '" + fault.kind + "' is not a network fault" + hint);
        }
    }

    /**
     * Returns whether the action corrupts stream metadata on a standalone server, which is not simulated. On a real
     * server, the stream reappears with its messages when it is added again, and disappears at the next start.
     */
    private boolean corruptsStandaloneStreamMeta(Action action) {
        return action instanceof Action.DiskFault diskFault
                && diskFault.file() == FileKind.STREAM_META
                && cluster.servers().size() == 1;
    }

    private List<SimServer> involvedServers(Action action) throws NotApplicableException {
        if (action instanceof Action.StepDown stepDown) {
            return List.of(stepDowns
                    .leader(stepDown.group())
                    .orElseThrow(() -> new NotApplicableException("cannot step-down: no leader for "
                            + stepDown.group().text())));
        }
        return action instanceof Action.Heal heal && heal.target() instanceof HealTarget.Servers s
                ? selectors.resolve(s.servers())
                : List.of();
    }

    /**
     * Resolves, reports and applies an action. If it is a fault with a duration, also schedules its end.
     *
     * @param durationMicros duration in µs, or empty for the fault's default
     * @throws NotApplicableException if the action cannot be applied now
     */
    public void execute(Action action, OptionalLong durationMicros) throws NotApplicableException {
        Plan plan = plan(action);
        output.onEntry(context.time(), plan.line());
        perform(action, plan);
        OptionalLong duration = durationMicros.isEmpty() && action instanceof Action.Fault fault
                ? fault.defaultDurationMicros()
                : durationMicros;
        if (duration.isPresent()) {
            lastApplied().filter(AppliedFault::isActive).ifPresent(fault -> cluster.loop()
                    .at(cluster.now() + duration.getAsLong(), () -> undo(fault)));
        }
    }

    /** Applies the action to the servers of the plan. */
    private void perform(Action action, Plan plan) {
        selectors.recordTargets(plan.servers());
        if (action instanceof Action.DiskFault diskFault && budget.rejectOrRecordDamage(diskFault, plan.servers())) {
            record(new AppliedFault(nextId(), action.kind(), cluster.now(), 0, List.of(), Optional.empty(), List.of()));
            output.onClusterEvent(context.time(), "skipped: would exceed the disk fault budget");
        } else if (action instanceof Action.Fault faultAction) {
            List<PartitionResolver.DirectedLink> links = network.resolveLinks(action, plan.servers());
            long injectionMicros = action instanceof Action.PowerOff powerOff ? powerOff.withinMicros() : 0;
            AppliedFault fault = new AppliedFault(
                    nextId(),
                    action.kind(),
                    cluster.now(),
                    injectionMicros,
                    plan.servers(),
                    Optional.of(faultAction),
                    links);
            fault.undo = inject(action, fault);
            record(fault);
        } else {
            applyRecovery(action, plan.servers());
        }
    }

    private void record(AppliedFault fault) {
        applied.add(fault);
        output.onFault(context.time(), fault.id, fault.kind, names(fault.servers), false);
    }

    private String nextId() {
        return "F" + (applied.size() + 1);
    }

    private static List<String> names(List<SimServer> servers) {
        return servers.stream().map(SimServer::name).toList();
    }

    private Optional<Runnable> inject(Action action, AppliedFault fault) {
        List<SimServer> servers = fault.servers;
        if (ProcessFaultInjector.supports(action)) {
            return Optional.of(processes.apply(action, fault));
        }
        if (action instanceof Action.Wipe wipe) {
            servers.forEach(wipe.metaOnly() ? metaGroupFaults::wipeMeta : cluster::wipe);
            return Optional.empty();
        }
        if (action instanceof Action.PauseApplies) {
            servers.forEach(s -> metaGroupFaults.setApplyPaused(s, true));
            return Optional.of(
                    () -> serversWithNoOtherFaultOfKind(fault).forEach(s -> metaGroupFaults.setApplyPaused(s, false)));
        }
        if (action instanceof Action.EnterObserverMode) {
            servers.forEach(s -> metaGroupFaults.setObserver(s, true));
            return Optional.of(
                    () -> serversWithNoOtherFaultOfKind(fault).forEach(s -> metaGroupFaults.setObserver(s, false)));
        }
        if (action instanceof Action.FillDisk) {
            servers.forEach(s -> cluster.setDiskFull(s, true));
            return Optional.of(() -> serversWithNoOtherFaultOfKind(fault).forEach(this::freeDiskAndRestart));
        }
        if (action instanceof Action.Overload overload) {
            List<Runnable> undoActions = servers.stream()
                    .map(s -> cluster.overload().begin(s, overload.factor()))
                    .toList();
            return Optional.of(() -> undoActions.forEach(Runnable::run));
        }
        if (action instanceof Action.Restart restart) {
            servers.forEach(s -> processes.restart(s, restart.downMicros() + restart.recoveryMicros()));
            return Optional.empty();
        }
        if (action instanceof Action.Upgrade upgrade) {
            servers.forEach(s -> upgrade(s, ClusterSpecFactory.profile(upgrade.to())));
            return Optional.empty();
        }
        if (action instanceof Action.StepDown stepDown) {
            stepDowns.requestStepDown(stepDown.group());
            return Optional.empty();
        }
        if (DiskFaultInjector.supports(action)) {
            Optional<Runnable> undo = disks.apply(action, servers);
            return undo.map(repair -> () -> {
                repair.run();
                if (action instanceof Action.IoError) {
                    servers.forEach(processes::restartAfterDiskRepair);
                }
            });
        }
        if (action instanceof Action.Clock clock) {
            return Optional.of(clocks.apply(clock, servers));
        }
        return Optional.of(network.apply(action, servers, fault.links));
    }

    /** Returns the fault's servers, except those on which another fault of the same kind is still active. */
    private List<SimServer> serversWithNoOtherFaultOfKind(AppliedFault endedFault) {
        return endedFault.servers.stream()
                .filter(server -> applied.stream()
                        .noneMatch(other -> other != endedFault
                                && other.kind.equals(endedFault.kind)
                                && other.isActive()
                                && other.servers.contains(server)))
                .toList();
    }

    /** Frees the disk and restarts the server, as an operator would, because a server does not retry a failed write. */
    private void freeDiskAndRestart(SimServer server) {
        cluster.setDiskFull(server, false);
        processes.restartAfterDiskRepair(server);
    }

    private void upgrade(SimServer server, RaftProfile to) {
        if (!versions.contains(to)) {
            versions.add(to);
        }
        server.setNextProfile(to);
        processes.restart(server, Micros.SECOND);
    }

    private void applyRecovery(Action action, List<SimServer> servers) {
        if (action instanceof Action.Start start) {
            servers.forEach(s -> processes.start(s, start.recoveryMicros()));
        } else if (action instanceof Action.Resume) {
            servers.forEach(processes::resumeOrStart);
        } else if (action instanceof Action.AddServer added) {
            SimServer newServer = cluster.add(ClusterSpecFactory.server(context.scenario(), added));
            LinkConfigurer.apply(context.scenario().network(), cluster, newServer);
            selectors.recordTargets(List.of(newServer));
        } else if (action instanceof Action.Heal heal) {
            heal(heal.target(), servers);
        } else {
            throw new AssertionError(action);
        }
    }

    /**
     * Undoes the matching network faults.
     *
     * @param servers the servers that the {@code heal} action names, if any
     */
    private void heal(HealTarget healTarget, List<SimServer> servers) {
        for (AppliedFault fault : List.copyOf(applied)) {
            boolean matches = healTarget instanceof HealTarget.All
                    || (healTarget instanceof HealTarget.Fault f && f.id().equals(fault.id))
                    || (healTarget instanceof HealTarget.Servers
                            && servers.stream().anyMatch(fault::affects));
            if (NetworkFaultInjector.KINDS.contains(fault.kind) && matches) {
                undo(fault);
            }
        }
    }

    /** Undoes a fault. Does nothing if it is irreversible or already undone. */
    private void undo(AppliedFault fault) {
        if (fault.undo.isPresent()) {
            fault.undo.get().run();
            fault.markUndone(cluster.now());
            output.onFault(context.time(), fault.id, fault.kind, names(fault.servers), true);
        }
    }

    /** Returns the most recently injected fault. */
    private Optional<AppliedFault> lastApplied() {
        return applied.isEmpty() ? Optional.empty() : Optional.of(applied.get(applied.size() - 1));
    }

    /**
     * Returns the virtual time (µs) at which the last fault that affected the server was injected, ignoring faults
     * injected after {@code until}. If the server was paused at {@code until}, returns the start of that pause instead.
     */
    public OptionalLong lastFaultTime(SimServer server, long until) {
        OptionalLong paused = applied.stream()
                .filter(fault -> fault.kind.equals("pause") && fault.servers.contains(server))
                .filter(fault -> fault.appliedAt() <= until && fault.undoneAt().orElse(Long.MAX_VALUE) >= until)
                .mapToLong(fault -> fault.appliedAt())
                .findFirst();
        return paused.isPresent()
                ? paused
                : applied.stream()
                        .filter(fault -> fault.appliedAt() <= until && fault.affects(server))
                        .mapToLong(fault -> fault.appliedAt())
                        .max();
    }

    /** Returns the fault with an ID such as {@code F1}. */
    public Optional<AppliedFault> byId(String id) {
        return applied.stream().filter(f -> f.id.equals(id)).findFirst();
    }

    /** Returns whether any fault is active or any server is not up. */
    public boolean hasActiveFaultOrDownServer() {
        for (SimServer server : cluster.servers()) {
            if (server.state() != ServerState.UP) {
                return true;
            }
        }
        return !applied.isEmpty() && applied.stream().anyMatch(AppliedFault::isActive);
    }

    /** Returns whether any clock fault has been injected. */
    public boolean hasClockFaults() {
        return applied.stream().anyMatch(f -> f.kind.equals("clock"));
    }

    /** Describes the last {@code count} faults for a violation report, oldest first. */
    public List<String> describeRecent(int count) {
        return applied.subList(Math.max(0, applied.size() - count), applied.size()).stream()
                .map(fault -> fault.id + " " + DurationFormat.format(context.toRunTime(fault.appliedAt())) + " "
                        + fault.kind + " " + String.join(" ", names(fault.servers)))
                .toList();
    }

    /** Describes the reversible faults that have not been undone, such as {@code kill n1 (F1) since 5.000s}. */
    public List<String> describeActive() {
        return applied.stream()
                .filter(AppliedFault::isActive)
                .map(fault -> (fault.kind + " " + String.join(", ", names(fault.servers))).strip() + " (" + fault.id
                        + ") since " + DurationFormat.formatMillis(context.toRunTime(fault.appliedAt())))
                .toList();
    }

    /**
     * Prepares the cluster for the convergence check at the end of a run: undoes all reversible faults, resumes paused
     * servers and starts stopped ones.
     *
     * @param excluded servers that keep their state and their faults
     * @param serversToKeepStopped stopped servers that are not started
     */
    public void undoAll(List<SimServer> excluded, List<SimServer> serversToKeepStopped) {
        for (AppliedFault fault : applied) {
            boolean processFault =
                    List.of("kill", "power off", "stop", "lame duck").contains(fault.kind);
            if (!processFault && !affectsOnly(fault, excluded)) {
                undo(fault);
            }
        }
        LinkConfigurer.makeReliable(cluster);
        for (SimServer server : cluster.servers()) {
            cluster.crashPoints().disarm(server);
            if (!excluded.contains(server) && (server.isPaused() || !serversToKeepStopped.contains(server))) {
                processes.resumeOrStart(server);
            }
        }
    }

    /** Returns whether the fault affects only the excluded servers or links that have one of them as an endpoint. */
    private boolean affectsOnly(AppliedFault fault, List<SimServer> excluded) {
        if (!NetworkFaultInjector.KINDS.contains(fault.kind)) {
            return !fault.servers.isEmpty() && excluded.containsAll(fault.servers);
        }
        return !fault.links.isEmpty()
                && fault.links.stream()
                        .allMatch(link -> excluded.contains(link.from()) || excluded.contains(link.to()));
    }
}
