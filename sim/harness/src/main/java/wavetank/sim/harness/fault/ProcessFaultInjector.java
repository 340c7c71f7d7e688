package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.RunListener;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions;

/**
 * Kills, powers off, stops, pauses and restarts servers. It tracks which fault keeps each server halted, so that the
 * end of one fault does not undo a later action on the same server.
 */
final class ProcessFaultInjector {
    private final RunContext context;
    private final SimCluster cluster;
    private final DiskFaultInjector disks;
    private final RunListener output;
    private final List<AppliedFault> faults = new ArrayList<>();

    /** Paused servers whose disk was repaired and that must restart when they are resumed. */
    private final List<SimServer> restartOnResume = new ArrayList<>();

    ProcessFaultInjector(RunContext context, DiskFaultInjector disks, RunListener output) {
        this.context = context;
        this.cluster = context.cluster();
        this.disks = disks;
        this.output = output;
    }

    /** Returns whether the action halts servers until it is undone. */
    static boolean supports(Action action) {
        return action instanceof Action.Kill
                || action instanceof Action.PowerOff
                || action instanceof Action.Stop
                || action instanceof Action.LameDuck
                || action instanceof Action.Pause;
    }

    /** Injects the fault and returns the action that undoes it. */
    Runnable apply(Action action, AppliedFault fault) {
        if (action instanceof Action.Kill kill) {
            return haltServers(fault, kill.crashTrigger(), server -> halt(fault, server, cluster::kill));
        }
        if (action instanceof Action.PowerOff powerOff) {
            return haltServers(fault, powerOff.crashTrigger(), server -> powerOff(fault, server, powerOff));
        }
        if (action instanceof Action.Stop) {
            return haltServers(fault, cluster::stop);
        }
        if (action instanceof Action.LameDuck) {
            return haltServers(fault, cluster::enterLameDuckMode);
        }
        assert action instanceof Action.Pause : action;
        return haltServers(fault, cluster::pause);
    }

    private Runnable haltServers(AppliedFault fault, Consumer<SimServer> haltAction) {
        return haltServers(fault, Optional.empty(), s -> halt(fault, s, haltAction));
    }

    /**
     * Stops or pauses the fault's servers, either now or when each reaches the point in its execution that
     * {@code crashTrigger} specifies. Returns the undo action, which skips servers that a later action has started or
     * halted.
     */
    private Runnable haltServers(
            AppliedFault fault, Optional<Action.CrashTrigger> crashTrigger, Consumer<SimServer> haltAction) {
        faults.add(fault);
        List<Runnable> cancelActions = new ArrayList<>();
        for (SimServer server : fault.servers) {
            if (crashTrigger.isPresent()) {
                cancelActions.add(haltAtCrashPoint(crashTrigger.get(), server, () -> haltAction.accept(server)));
            } else {
                haltAction.accept(server);
            }
        }
        return () -> {
            cancelActions.forEach(Runnable::run);
            List.copyOf(fault.haltedServers).forEach(this::resumeOrStart);
        };
    }

    private Runnable haltAtCrashPoint(Action.CrashTrigger crash, SimServer server, Runnable haltAction) {
        CrashPoints.Point point = CrashPoints.Point.valueOf(crash.point().name());
        return cluster.crashPoints().arm(server, point, crash.occurrence(), () -> {
            output.onClusterEvent(
                    context.time(), server.name() + " crashes " + crash.point().keyword());
            haltAction.run();
        });
    }

    private void halt(AppliedFault fault, SimServer server, Consumer<SimServer> haltAction) {
        detachFromFaults(server);
        restartOnResume.remove(server);
        fault.markHalted(server);
        haltAction.accept(server);
    }

    /** Detaches the server from earlier process faults, so that undoing them no longer affects it. */
    private void detachFromFaults(SimServer server) {
        faults.forEach(fault -> fault.release(server, cluster.now()));
    }

    /**
     * Powers off the server at a random time within the action's window, unless it is already off or the fault has
     * ended.
     */
    private void powerOff(AppliedFault fault, SimServer server, Action.PowerOff powerOff) {
        UnsyncedWritePolicy writePolicy = toWritePolicy(powerOff.unsynced());
        long delay = powerOff.withinMicros() == 0 ? 0 : context.nextRandomMicros(powerOff.withinMicros());
        if (delay == 0) {
            halt(fault, server, s -> cluster.powerOff(s, writePolicy));
            return;
        }
        cluster.loop().at(cluster.now() + delay, () -> {
            if (fault.isActive() && server.state() != ServerState.POWER_OFF) {
                halt(fault, server, s -> cluster.powerOff(s, writePolicy));
            }
        });
    }

    private static UnsyncedWritePolicy toWritePolicy(FaultOptions.UnsyncedWrites unsynced) {
        return switch (unsynced) {
            case LOSE -> UnsyncedWritePolicy.LOSE;
            case KEEP -> UnsyncedWritePolicy.KEEP;
            case PREFIX -> UnsyncedWritePolicy.PREFIX;
            case TORN -> UnsyncedWritePolicy.TORN;
        };
    }

    /**
     * Restarts a running server. A paused server restarts when it is resumed; one that is shutting down is not
     * restarted.
     */
    void restartAfterDiskRepair(SimServer server) {
        if (server.isPaused()) {
            restartOnResume.add(server);
        } else if (server.state() == ServerState.UP) {
            restart(server, 0);
        }
    }

    void resumeOrStart(SimServer server) {
        detachFromFaults(server);
        if (server.isPaused()) {
            cluster.resume(server);
            if (restartOnResume.remove(server)) {
                restart(server, 0);
                return;
            }
        }
        if (isShuttingDown(server)) {
            cluster.exitNow(server);
        }
        if (!server.isRunning()) {
            cluster.start(server);
        }
    }

    /**
     * Starts a server. It stays unreachable while it reads its files and for {@code extraRecoveryMicros} µs beyond
     * that.
     */
    void start(SimServer server, long extraRecoveryMicros) {
        detachFromFaults(server);
        long recoveryMicros = disks.recoveryReadMicros(server) + extraRecoveryMicros;
        if (recoveryMicros == 0) {
            cluster.start(server);
        } else {
            startAfter(server, recoveryMicros);
        }
    }

    void restart(SimServer server, long downMicros) {
        detachFromFaults(server);
        if (server.isRunning() && !isShuttingDown(server)) {
            cluster.stop(server);
        }
        startAfter(server, downMicros);
    }

    private static boolean isShuttingDown(SimServer server) {
        return server.isRunning()
                && (server.state() == ServerState.LAME_DUCK || server.state() == ServerState.STOPPING);
    }

    private void startAfter(SimServer server, long micros) {
        int incarnation = server.incarnation();
        cluster.loop().at(cluster.now() + micros, () -> {
            boolean halted = faults.stream().anyMatch(fault -> fault.haltedServers.contains(server));
            if (halted || server.incarnation() != incarnation) {
                return;
            }
            if (server.isRunning()) {
                cluster.exitNow(server);
            }
            cluster.start(server);
        });
    }
}
