package wavetank.sim.run.nemesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntUnaryOperator;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.run.output.RunOutput;

/**
 * Injects the random faults of a {@link NemesisSchedule} from the event loop, independently of the timeline. Each fault
 * is undone after the configured recovery time.
 */
public final class NemesisDriver {
    private final RunContext context;
    private final NemesisSpec spec;
    private final FaultInjector faults;
    private final RunOutput output;
    private final NemesisSchedule schedule;

    /** Time at which each server's fault ends, in µs since the start of the timeline, by server index. */
    private final long[] faultyUntil = new long[SimCluster.MAX_SERVERS];

    private final List<TimelineEntry> injected = new ArrayList<>();

    public NemesisDriver(RunContext context, NemesisSpec spec, FaultInjector faults, RunOutput output) {
        this.context = context;
        this.spec = spec;
        this.faults = faults;
        this.output = output;
        long end = context.scenario().runForMicros().orElseThrow();
        this.schedule = new NemesisSchedule(
                spec, context.cluster().random(), spec.until().resolve(end));
    }

    /** Schedules the next fault, which in turn schedules its successor. Call once, at the start of the timeline. */
    public void scheduleNext() {
        Optional<NemesisSchedule.ScheduledFault> next = schedule.next();
        next.ifPresent(scheduled -> context.scheduleAt(scheduled.at(), () -> {
            inject(scheduled);
            scheduleNext();
        }));
    }

    private void inject(NemesisSchedule.ScheduledFault scheduled) {
        int[] drawCount = {0};
        IntUnaryOperator random = bound -> schedule.drawParameter(scheduled, drawCount[0]++, bound);
        if (scheduled.fault() == NemesisSpec.FaultType.STEP_DOWN) {
            List<GroupRef> groups = context.inspector().allGroups();
            inject(new Action.StepDown(groups.get(random.applyAsInt(groups.size()))));
            return;
        }
        if (scheduled.fault() == NemesisSpec.FaultType.CUT_GATEWAY) {
            inject(cutGateway(random));
            return;
        }
        List<SimServer> targets = pickTargets(random);
        if (!targets.isEmpty()) {
            List<ServerSelector> names = new ArrayList<>();
            targets.forEach(target -> names.add(new ServerSelector.Server(target.name())));
            ServerSelector selector = names.size() == 1 ? names.get(0) : new ServerSelector.Union(names);
            NemesisActions.actions(scheduled.fault(), selector, spec.faultDurationMicros(), random)
                    .forEach(this::inject);
            targets.forEach(target -> faultyUntil[target.index()] = context.time() + spec.faultDurationMicros());
        }
    }

    private void inject(Action action) {
        try {
            faults.execute(action, OptionalLong.of(spec.faultDurationMicros()));
            injected.add(TimelineEntry.fault(context.time(), action, spec.faultDurationMicros()));
        } catch (FaultInjector.NotApplicableException e) {
            output.onClusterEvent(context.time(), "skipped: " + e.getMessage());
        }
    }

    /** Returns the faults injected so far, as entries for a scenario's {@code faults} list. */
    public List<TimelineEntry> injectedFaults() {
        return injected;
    }

    /**
     * Returns an action that cuts the gateway between two random clusters. It does not count toward the limit on faulty
     * servers.
     */
    private Action cutGateway(IntUnaryOperator random) {
        List<String> clusters = new ArrayList<>();
        context.scenario().topology().clusters().forEach(cluster -> clusters.add(cluster.name()));
        String from = clusters.remove(random.applyAsInt(clusters.size()));
        String to = clusters.get(random.applyAsInt(clusters.size()));
        return new Action.CutGateway(from, to, NemesisActions.pickRandom(FaultOptions.Direction.values(), random));
    }

    /**
     * Picks healthy servers for a randomly chosen scope (one, a minority or a majority), without exceeding the limit on
     * servers that are faulty at the same time.
     */
    private List<SimServer> pickTargets(IntUnaryOperator random) {
        List<SimServer> healthy = new ArrayList<>();
        int faultyCount = 0;
        for (SimServer server : context.cluster().servers()) {
            if (faultyUntil[server.index()] > context.time()) {
                faultyCount++;
            } else if (server.acceptsClients()) {
                healthy.add(server);
            }
        }
        int requestedCount =
                targetCount(spec.targets().get(random.applyAsInt(spec.targets().size())), random);
        int count = Math.min(requestedCount, spec.maxConcurrent() - faultyCount);
        while (healthy.size() > Math.max(0, count)) {
            healthy.remove(random.applyAsInt(healthy.size()));
        }
        return healthy;
    }

    private int targetCount(NemesisSpec.TargetScope target, IntUnaryOperator random) {
        int serverCount = context.cluster().servers().size();
        return switch (target) {
            case ONE -> 1;
            case MINORITY -> 1 + random.applyAsInt(Math.max(1, (serverCount - 1) / 2));
            case MAJORITY -> serverCount / 2 + 1;
        };
    }
}
