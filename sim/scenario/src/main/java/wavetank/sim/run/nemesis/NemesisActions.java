package wavetank.sim.run.nemesis;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.MINUTE;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.IntUnaryOperator;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.LinkSelector;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.PartitionLayout;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.topology.LatencySpec;

/**
 * Maps each kind of fault that the nemesis (the random fault generator) can inject to timeline actions with random
 * parameters. To support a new kind, add a factory in {@link #createFactories}.
 */
final class NemesisActions {
    /**
     * Creates the actions for one kind of fault. Each call of {@code random} returns a new uniform value in [0, bound).
     */
    private interface ActionFactory {
        List<Action> actions(ServerSelector targets, long durationMicros, IntUnaryOperator random);
    }

    private static final long MAX_LATENCY = 1_000 * MILLISECOND;

    /** Highest bandwidth limit, in bytes per second. */
    private static final long MAX_BANDWIDTH = 10_000_000;

    private static final double MAX_LOSS = 0.5;
    private static final long MAX_CLOCK_OFFSET = 5 * MINUTE;
    private static final long STROBE_PERIOD = 100 * MILLISECOND;

    /** Size of a file chunk that a {@code stale chunks} fault reverts to older contents: one memory page. */
    private static final int STALE_CHUNK_BYTES = 4096;

    private static final FileKind[] ALL_FILES = FileKind.values();
    private static final FileKind[] APPEND_ONLY_FILES =
            Arrays.stream(ALL_FILES).filter(FileKind::isAppendOnly).toArray(FileKind[]::new);
    private static final MessageKind[] RAFT_MESSAGE_KINDS =
            EnumSet.range(MessageKind.VOTE_REQUEST, MessageKind.SNAPSHOT).toArray(MessageKind[]::new);
    private static final FileKind[] LOST_FSYNC_FILES = {FileKind.MESSAGE_BLOCKS, FileKind.RAFT_LOG, FileKind.VOTE_FILE};
    private static final FileKind[] WRITE_ERROR_FILES = {FileKind.RAFT_LOG, FileKind.VOTE_FILE};

    private static final Map<NemesisSpec.FaultType, ActionFactory> FACTORIES = createFactories();

    private NemesisActions() {}

    private static Map<NemesisSpec.FaultType, ActionFactory> createFactories() {
        Map<NemesisSpec.FaultType, ActionFactory> factories = new EnumMap<>(NemesisSpec.FaultType.class);
        factories.put(NemesisSpec.FaultType.KILL, (targets, durationMicros, random) -> List.of(kill(targets)));
        factories.put(
                NemesisSpec.FaultType.POWER_OFF,
                (targets, durationMicros, random) -> List.of(powerOff(targets, random)));
        factories.put(
                NemesisSpec.FaultType.CRASH_POINT,
                (targets, durationMicros, random) -> List.of(crash(targets, random)));
        factories.put(
                NemesisSpec.FaultType.STOP, (targets, durationMicros, random) -> List.of(new Action.Stop(targets)));
        factories.put(
                NemesisSpec.FaultType.RESTART,
                (targets, durationMicros, random) -> List.of(new Action.Restart(targets, durationMicros, 0)));
        factories.put(
                NemesisSpec.FaultType.PAUSE, (targets, durationMicros, random) -> List.of(new Action.Pause(targets)));
        factories.put(
                NemesisSpec.FaultType.LAME_DUCK,
                (targets, durationMicros, random) -> List.of(new Action.LameDuck(targets)));
        factories.put(
                NemesisSpec.FaultType.WIPE,
                (targets, durationMicros, random) -> List.of(kill(targets), new Action.Wipe(targets, false)));
        factories.put(
                NemesisSpec.FaultType.FILL_DISK,
                (targets, durationMicros, random) -> List.of(new Action.FillDisk(targets)));
        factories.put(
                NemesisSpec.FaultType.PARTITION,
                (targets, durationMicros, random) -> List.of(partition(targets, random)));
        factories.put(
                NemesisSpec.FaultType.ISOLATE, (targets, durationMicros, random) -> List.of(isolate(targets, random)));
        factories.put(NemesisSpec.FaultType.SLOW, (targets, durationMicros, random) -> List.of(slow(targets, random)));
        factories.put(
                NemesisSpec.FaultType.CLOG, (targets, durationMicros, random) -> List.of(new Action.Clog(targets)));
        factories.put(
                NemesisSpec.FaultType.SWIZZLE,
                (targets, durationMicros, random) ->
                        List.of(new Action.Swizzle(targets, Math.max(2, durationMicros) / 2)));
        factories.put(NemesisSpec.FaultType.DROP, (targets, durationMicros, random) -> List.of(drop(targets, random)));
        factories.put(
                NemesisSpec.FaultType.FLIP_BITS,
                (targets, durationMicros, random) -> List.of(flipBits(targets, random), kill(targets)));
        factories.put(
                NemesisSpec.FaultType.TRUNCATE,
                (targets, durationMicros, random) -> List.of(truncate(targets, random), kill(targets)));
        factories.put(
                NemesisSpec.FaultType.TEAR_TAIL,
                (targets, durationMicros, random) ->
                        List.of(new Action.TearTail(targets, pickRandom(ALL_FILES, random)), kill(targets)));
        factories.put(
                NemesisSpec.FaultType.STALE_CHUNKS,
                (targets, durationMicros, random) -> List.of(staleChunks(targets, random), kill(targets)));
        factories.put(
                NemesisSpec.FaultType.MISDIRECT,
                (targets, durationMicros, random) -> List.of(
                        new Action.MisdirectWrites(
                                targets, pickRandom(APPEND_ONLY_FILES, random), 1 + random.applyAsInt(4)),
                        kill(targets)));
        factories.put(
                NemesisSpec.FaultType.LOSE_FSYNC,
                (targets, durationMicros, random) -> List.of(loseSyncs(targets, random), powerOff(targets, random)));
        factories.put(
                NemesisSpec.FaultType.IO_ERROR, (targets, durationMicros, random) -> List.of(ioError(targets, random)));
        factories.put(
                NemesisSpec.FaultType.OVERLOAD,
                (targets, durationMicros, random) ->
                        List.of(new Action.Overload(targets, 10 << random.applyAsInt(10))));
        factories.put(
                NemesisSpec.FaultType.SLOW_DISK,
                (targets, durationMicros, random) -> List.of(slowDisk(targets, random)));
        factories.put(
                NemesisSpec.FaultType.CLOCK, (targets, durationMicros, random) -> List.of(clock(targets, random)));
        return factories;
    }

    /**
     * Returns the actions to apply to the target servers, in order. Step-downs and gateway cuts have no target servers
     * and are not handled here.
     *
     * @param durationMicros duration of the fault in µs
     */
    static List<Action> actions(
            NemesisSpec.FaultType fault, ServerSelector targets, long durationMicros, IntUnaryOperator random) {
        ActionFactory factory = FACTORIES.get(fault);
        assert factory != null : fault;
        return factory.actions(targets, durationMicros, random);
    }

    private static Action kill(ServerSelector targets) {
        return new Action.Kill(targets, Optional.empty());
    }

    private static Action powerOff(ServerSelector targets, IntUnaryOperator random) {
        return new Action.PowerOff(targets, 0, pickRandom(UnsyncedWrites.values(), random), Optional.empty());
    }

    /**
     * Returns a kill or power-off that is triggered at a randomly chosen point in the server's execution, on one of the
     * next eight times that the server reaches it.
     */
    private static Action crash(ServerSelector targets, IntUnaryOperator random) {
        FaultOptions.CrashPoint point = pickRandom(FaultOptions.CrashPoint.values(), random);
        Optional<Action.CrashTrigger> during = Optional.of(new Action.CrashTrigger(point, 1 + random.applyAsInt(8)));
        return random.applyAsInt(2) == 0
                ? new Action.Kill(targets, during)
                : new Action.PowerOff(targets, 0, pickRandom(UnsyncedWrites.values(), random), during);
    }

    // A server notices file corruption only when it starts, so the factories pair each corruption with a kill.

    private static Action flipBits(ServerSelector targets, IntUnaryOperator random) {
        return new Action.FlipBits(
                targets,
                pickRandom(ALL_FILES, random),
                1 + random.applyAsInt(4),
                FaultOptions.FileRegion.RANDOM,
                OptionalLong.empty());
    }

    private static Action truncate(ServerSelector targets, IntUnaryOperator random) {
        return new Action.Truncate(targets, pickRandom(ALL_FILES, random), OptionalLong.empty());
    }

    private static Action staleChunks(ServerSelector targets, IntUnaryOperator random) {
        return new Action.StaleChunks(
                targets, pickRandom(APPEND_ONLY_FILES, random), STALE_CHUNK_BYTES, 1.0 / (1 << random.applyAsInt(4)));
    }

    private static Action loseSyncs(ServerSelector targets, IntUnaryOperator random) {
        return new Action.LoseFsync(targets, pickRandom(LOST_FSYNC_FILES, random), 1 + random.applyAsInt(4));
    }

    private static Action ioError(ServerSelector targets, IntUnaryOperator random) {
        return new Action.IoError(targets, pickRandom(WRITE_ERROR_FILES, random), DiskOperation.WRITE, 1);
    }

    private static Action slowDisk(ServerSelector targets, IntUnaryOperator random) {
        return new Action.SlowDisk(targets, 2 << random.applyAsInt(10), Optional.empty());
    }

    private static Action partition(ServerSelector targets, IntUnaryOperator random) {
        return new Action.Partition(
                new PartitionLayout.Separated(targets),
                pickRandom(Direction.values(), random),
                PartitionMode.BLACKHOLE);
    }

    private static Action isolate(ServerSelector targets, IntUnaryOperator random) {
        return new Action.Isolate(targets, pickRandom(Direction.values(), random), PartitionMode.BLACKHOLE, false);
    }

    /** Returns a fault that adds latency, limits bandwidth, loses packets, or combines these. */
    private static Action slow(ServerSelector targets, IntUnaryOperator random) {
        long latency = MAX_LATENCY >> random.applyAsInt(8);
        int variant = random.applyAsInt(4);
        return new Action.SlowLinks(
                new LinkSelector.OfServers(targets),
                variant == 1 ? Optional.empty() : Optional.of(new LatencySpec.Fixed(latency)),
                variant >= 2 ? OptionalLong.empty() : OptionalLong.of(MAX_BANDWIDTH >> random.applyAsInt(8)),
                variant <= 2 ? OptionalDouble.empty() : OptionalDouble.of(MAX_LOSS / (1 << random.applyAsInt(8))));
    }

    /** Returns a fault that drops some or all Raft messages of one kind that the target servers send. */
    private static Action drop(ServerSelector targets, IntUnaryOperator random) {
        MessageKind kind = pickRandom(RAFT_MESSAGE_KINDS, random);
        return new Action.Drop(List.of(kind), targets, new ServerSelector.All(), 1.0 / (1 << random.applyAsInt(4)));
    }

    /**
     * Returns a fault that shifts the clock by up to five minutes in either direction, either once (a jump) or
     * repeatedly forward and back (a strobe).
     */
    private static Action clock(ServerSelector targets, IntUnaryOperator random) {
        long offset = (MAX_CLOCK_OFFSET >> random.applyAsInt(16)) * (random.applyAsInt(2) == 0 ? 1 : -1);
        boolean strobe = random.applyAsInt(2) == 0;
        return new Action.Clock(
                targets,
                OptionalLong.empty(),
                OptionalDouble.empty(),
                strobe ? OptionalLong.empty() : OptionalLong.of(offset),
                strobe ? Optional.of(new Action.ClockOscillation(Math.abs(offset), STROBE_PERIOD)) : Optional.empty());
    }

    static <T> T pickRandom(T[] values, IntUnaryOperator random) {
        return values[random.applyAsInt(values.length)];
    }
}
