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
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.FaultOptions;
import wavetank.sim.scenario.FaultOptions.Direction;
import wavetank.sim.scenario.FaultOptions.DiskOperation;
import wavetank.sim.scenario.FaultOptions.FileKind;
import wavetank.sim.scenario.FaultOptions.MessageKind;
import wavetank.sim.scenario.FaultOptions.PartitionMode;
import wavetank.sim.scenario.FaultOptions.UnsyncedWrites;
import wavetank.sim.scenario.LinkSelector;
import wavetank.sim.scenario.NemesisSpec;
import wavetank.sim.scenario.PartitionLayout;
import wavetank.sim.scenario.ServerSelector;
import wavetank.sim.scenario.topology.LatencySpec;

/**
 * Maps each kind of fault that the nemesis (the random fault generator) can inject to timeline actions with random
 * parameters. To support a new kind, add a factory in {@link #createFactories}.
 */
final class NemesisActions {
    /**
     * Creates the actions for one kind of fault. Each call of {@code random} returns a new uniform value in [0, bound).
     */
    private interface ActionFactory {
        List<Action> actions(ServerSelector victims, long recoverMicros, IntUnaryOperator random);
    }

    private static final long MAX_LATENCY = 1_000 * MILLISECOND;

    /** Highest bandwidth limit, in bytes per second. */
    private static final long MAX_BANDWIDTH = 10_000_000;

    private static final double MAX_LOSS = 0.5;
    private static final long MAX_CLOCK_OFFSET = 5 * MINUTE;
    private static final long STROBE_PERIOD = 100 * MILLISECOND;

    /** Size of a file chunk that a {@code stale chunks} fault reverts to older contents: one memory page. */
    private static final int CHUNK_BYTES = 4096;

    private static final FileKind[] ALL_FILES = FileKind.values();
    private static final FileKind[] APPEND_ONLY_FILES =
            Arrays.stream(ALL_FILES).filter(FileKind::isAppendOnly).toArray(FileKind[]::new);
    private static final MessageKind[] RAFT_MESSAGE_KINDS =
            EnumSet.range(MessageKind.VOTE_REQUEST, MessageKind.SNAPSHOT).toArray(MessageKind[]::new);
    private static final FileKind[] SYNCED_FILES = {FileKind.MESSAGE_BLOCKS, FileKind.RAFT_LOG, FileKind.VOTE_FILE};
    private static final FileKind[] WRITTEN_FILES = {FileKind.RAFT_LOG, FileKind.VOTE_FILE};

    private static final Map<NemesisSpec.FaultType, ActionFactory> FACTORIES = createFactories();

    private NemesisActions() {}

    private static Map<NemesisSpec.FaultType, ActionFactory> createFactories() {
        Map<NemesisSpec.FaultType, ActionFactory> factories = new EnumMap<>(NemesisSpec.FaultType.class);
        factories.put(NemesisSpec.FaultType.KILL, (victims, recoverMicros, random) -> List.of(kill(victims)));
        factories.put(
                NemesisSpec.FaultType.POWER_OFF,
                (victims, recoverMicros, random) -> List.of(powerOff(victims, random)));
        factories.put(
                NemesisSpec.FaultType.CRASH_POINT, (victims, recoverMicros, random) -> List.of(crash(victims, random)));
        factories.put(
                NemesisSpec.FaultType.STOP, (victims, recoverMicros, random) -> List.of(new Action.Stop(victims)));
        factories.put(
                NemesisSpec.FaultType.RESTART,
                (victims, recoverMicros, random) -> List.of(new Action.Restart(victims, recoverMicros, 0)));
        factories.put(
                NemesisSpec.FaultType.PAUSE, (victims, recoverMicros, random) -> List.of(new Action.Pause(victims)));
        factories.put(
                NemesisSpec.FaultType.LAME_DUCK,
                (victims, recoverMicros, random) -> List.of(new Action.LameDuck(victims)));
        factories.put(
                NemesisSpec.FaultType.WIPE,
                (victims, recoverMicros, random) -> List.of(kill(victims), new Action.Wipe(victims, false)));
        factories.put(
                NemesisSpec.FaultType.FILL_DISK,
                (victims, recoverMicros, random) -> List.of(new Action.FillDisk(victims)));
        factories.put(
                NemesisSpec.FaultType.PARTITION,
                (victims, recoverMicros, random) -> List.of(partition(victims, random)));
        factories.put(
                NemesisSpec.FaultType.ISOLATE, (victims, recoverMicros, random) -> List.of(isolate(victims, random)));
        factories.put(NemesisSpec.FaultType.SLOW, (victims, recoverMicros, random) -> List.of(slow(victims, random)));
        factories.put(
                NemesisSpec.FaultType.CLOG, (victims, recoverMicros, random) -> List.of(new Action.Clog(victims)));
        factories.put(
                NemesisSpec.FaultType.SWIZZLE,
                (victims, recoverMicros, random) ->
                        List.of(new Action.Swizzle(victims, Math.max(2, recoverMicros) / 2)));
        factories.put(NemesisSpec.FaultType.DROP, (victims, recoverMicros, random) -> List.of(drop(victims, random)));
        factories.put(
                NemesisSpec.FaultType.FLIP_BITS,
                (victims, recoverMicros, random) -> List.of(flipBits(victims, random), kill(victims)));
        factories.put(
                NemesisSpec.FaultType.TRUNCATE,
                (victims, recoverMicros, random) -> List.of(truncate(victims, random), kill(victims)));
        factories.put(
                NemesisSpec.FaultType.TEAR_TAIL,
                (victims, recoverMicros, random) ->
                        List.of(new Action.TearTail(victims, pickRandom(ALL_FILES, random)), kill(victims)));
        factories.put(
                NemesisSpec.FaultType.STALE_CHUNKS,
                (victims, recoverMicros, random) -> List.of(staleChunks(victims, random), kill(victims)));
        factories.put(
                NemesisSpec.FaultType.MISDIRECT,
                (victims, recoverMicros, random) -> List.of(
                        new Action.Misdirect(victims, pickRandom(APPEND_ONLY_FILES, random), 1 + random.applyAsInt(4)),
                        kill(victims)));
        factories.put(
                NemesisSpec.FaultType.LOSE_FSYNC,
                (victims, recoverMicros, random) -> List.of(loseSyncs(victims, random), powerOff(victims, random)));
        factories.put(
                NemesisSpec.FaultType.IO_ERROR, (victims, recoverMicros, random) -> List.of(ioError(victims, random)));
        factories.put(
                NemesisSpec.FaultType.OVERLOAD,
                (victims, recoverMicros, random) -> List.of(new Action.Overload(victims, 10 << random.applyAsInt(10))));
        factories.put(
                NemesisSpec.FaultType.SLOW_DISK,
                (victims, recoverMicros, random) -> List.of(slowDisk(victims, random)));
        factories.put(NemesisSpec.FaultType.CLOCK, (victims, recoverMicros, random) -> List.of(clock(victims, random)));
        return factories;
    }

    /**
     * Returns the actions to apply to the target servers, in order. Step-downs and gateway cuts have no target servers
     * and are not handled here.
     *
     * @param recoverMicros duration of the fault in µs
     */
    static List<Action> actions(
            NemesisSpec.FaultType fault, ServerSelector victims, long recoverMicros, IntUnaryOperator random) {
        ActionFactory factory = FACTORIES.get(fault);
        assert factory != null : fault;
        return factory.actions(victims, recoverMicros, random);
    }

    private static Action kill(ServerSelector victims) {
        return new Action.Kill(victims, Optional.empty());
    }

    private static Action powerOff(ServerSelector victims, IntUnaryOperator random) {
        return new Action.PowerOff(victims, 0, pickRandom(UnsyncedWrites.values(), random), Optional.empty());
    }

    /**
     * Returns a kill or power-off that is triggered at a randomly chosen point in the server's execution, on one of the
     * next eight times that the server reaches it.
     */
    private static Action crash(ServerSelector victims, IntUnaryOperator random) {
        FaultOptions.CrashPoint point = pickRandom(FaultOptions.CrashPoint.values(), random);
        Optional<Action.CrashTrigger> during = Optional.of(new Action.CrashTrigger(point, 1 + random.applyAsInt(8)));
        return random.applyAsInt(2) == 0
                ? new Action.Kill(victims, during)
                : new Action.PowerOff(victims, 0, pickRandom(UnsyncedWrites.values(), random), during);
    }

    // A server notices file corruption only when it starts, so the factories pair each corruption with a kill.

    private static Action flipBits(ServerSelector victims, IntUnaryOperator random) {
        return new Action.FlipBits(
                victims,
                pickRandom(ALL_FILES, random),
                1 + random.applyAsInt(4),
                FaultOptions.FileRegion.RANDOM,
                OptionalLong.empty());
    }

    private static Action truncate(ServerSelector victims, IntUnaryOperator random) {
        return new Action.Truncate(victims, pickRandom(ALL_FILES, random), OptionalLong.empty());
    }

    private static Action staleChunks(ServerSelector victims, IntUnaryOperator random) {
        return new Action.StaleChunks(
                victims, pickRandom(APPEND_ONLY_FILES, random), CHUNK_BYTES, 1.0 / (1 << random.applyAsInt(4)));
    }

    private static Action loseSyncs(ServerSelector victims, IntUnaryOperator random) {
        return new Action.LoseFsync(victims, pickRandom(SYNCED_FILES, random), 1 + random.applyAsInt(4));
    }

    private static Action ioError(ServerSelector victims, IntUnaryOperator random) {
        return new Action.IoError(victims, pickRandom(WRITTEN_FILES, random), DiskOperation.WRITE, 1);
    }

    private static Action slowDisk(ServerSelector victims, IntUnaryOperator random) {
        return new Action.SlowDisk(victims, 2 << random.applyAsInt(10), Optional.empty());
    }

    private static Action partition(ServerSelector victims, IntUnaryOperator random) {
        return new Action.Partition(
                new PartitionLayout.Separated(victims),
                pickRandom(Direction.values(), random),
                PartitionMode.BLACKHOLE);
    }

    private static Action isolate(ServerSelector victims, IntUnaryOperator random) {
        return new Action.Isolate(victims, pickRandom(Direction.values(), random), PartitionMode.BLACKHOLE, false);
    }

    /** Returns a fault that adds latency, limits bandwidth, loses packets, or combines these. */
    private static Action slow(ServerSelector victims, IntUnaryOperator random) {
        long latency = MAX_LATENCY >> random.applyAsInt(8);
        int variant = random.applyAsInt(4);
        return new Action.Slow(
                new LinkSelector.OfServers(victims),
                variant == 1 ? Optional.empty() : Optional.of(new LatencySpec.Fixed(latency)),
                variant >= 2 ? OptionalLong.empty() : OptionalLong.of(MAX_BANDWIDTH >> random.applyAsInt(8)),
                variant <= 2 ? OptionalDouble.empty() : OptionalDouble.of(MAX_LOSS / (1 << random.applyAsInt(8))));
    }

    /** Returns a fault that drops some or all Raft messages of one kind that the target servers send. */
    private static Action drop(ServerSelector victims, IntUnaryOperator random) {
        MessageKind kind = pickRandom(RAFT_MESSAGE_KINDS, random);
        return new Action.Drop(List.of(kind), victims, new ServerSelector.All(), 1.0 / (1 << random.applyAsInt(4)));
    }

    /**
     * Returns a fault that shifts the clock by up to five minutes in either direction, either once (a jump) or
     * repeatedly forward and back (a strobe).
     */
    private static Action clock(ServerSelector victims, IntUnaryOperator random) {
        long offset = (MAX_CLOCK_OFFSET >> random.applyAsInt(16)) * (random.applyAsInt(2) == 0 ? 1 : -1);
        boolean strobe = random.applyAsInt(2) == 0;
        return new Action.Clock(
                victims,
                OptionalLong.empty(),
                OptionalDouble.empty(),
                strobe ? OptionalLong.empty() : OptionalLong.of(offset),
                strobe ? Optional.of(new Action.Strobe(Math.abs(offset), STROBE_PERIOD)) : Optional.empty());
    }

    static <T> T pickRandom(T[] values, IntUnaryOperator random) {
        return values[random.applyAsInt(values.length)];
    }
}
