package wavetank.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.Tuple.Tuple2;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.model.FaultOptions.CrashPoint;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.FaultOptions.FileRegion;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.PartitionShape;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.topology.ServerProfile;

/**
 * Turns a few independent random choices into the actions of one kind. Every kind is derived from the same choices, so
 * jqwik can simplify the kind, the target or the duration without changing the others, which {@code flatMap} would
 * regenerate. Each list of choices starts with its simplest value.
 */
final class ActionGenerator {
    /** The highest {@link #level}. */
    private static final int MAX_LEVEL = 7;

    /** Divisible by the length of most lists that {@link #variant} selects from, which keeps the choice uniform. */
    private static final int VARIANTS = 360;

    private static final List<FileKind> FILES = List.of(FileKind.values());
    private static final List<FileKind> LOGS = List.of(FileKind.MESSAGE_BLOCKS, FileKind.RAFT_LOG);
    private static final List<Direction> DIRECTIONS =
            List.of(Direction.BOTH, Direction.BOTH, Direction.TO, Direction.FROM);
    private static final List<Long> LATENCY_MILLIS = List.of(10L, 50L, 100L, 200L, 500L, 1_000L, 2_000L, 3_000L);
    private static final List<Long> CLOCK_MILLIS = List.of(1L, 10L, 100L, 1_000L, 5_000L, 30_000L, 60_000L, 300_000L);
    private static final List<Integer> FACTORS = List.of(2, 5, 10, 20, 50, 100, 200, 500);

    private final Target target;
    private final int index;

    /** Selects among the forms of an action, such as the direction of a partition. */
    private final int variant;

    /** The severity of a fault, from 0 to {@link #MAX_LEVEL}. */
    private final int level;

    private final Duration duration;

    private ActionGenerator(Target target, int index, int variant, int level, Duration duration) {
        this.target = target;
        this.index = index;
        this.variant = variant;
        this.level = level;
        this.duration = duration;
    }

    /**
     * Generates an action, or two if a fault only has an effect together with a crash.
     *
     * @param targets the targets to choose from, or empty for targets that fit any cluster
     */
    static Arbitrary<List<ClusterAction>> actions(
            Collection<ActionKind> kinds, List<Target> targets, Duration minDuration, Duration maxDuration) {
        List<Tuple2<Integer, ActionKind>> weightedKinds =
                kinds.stream().map(kind -> Tuple.of(weight(kind), kind)).toList();
        Arbitrary<IntFunction<Target>> roles = targets.isEmpty()
                ? roles()
                : Arbitraries.of(targets.stream()
                        .<IntFunction<Target>>map(target -> index -> target)
                        .toList());
        return Combinators.combine(
                        Arbitraries.frequency(weightedKinds),
                        roles,
                        indexes(),
                        uniform(VARIANTS - 1),
                        uniform(MAX_LEVEL),
                        Arbitraries.of(durations(minDuration, maxDuration)))
                .as((kind, role, index, variant, level, duration) ->
                        new ActionGenerator(role.apply(index), index, variant, level, duration).create(kind));
    }

    /**
     * Returns round durations from {@code min} to {@code max} in ascending order: a logarithmic scale for races between
     * messages, and a linear one for races between timers.
     */
    static List<Duration> durations(Duration min, Duration max) {
        SortedSet<Duration> scale = new TreeSet<>(List.of(min, max));
        for (Duration unit = Duration.ofMillis(1); unit.compareTo(max) < 0; unit = unit.multipliedBy(10)) {
            scale.addAll(List.of(unit, unit.multipliedBy(2), unit.multipliedBy(5)));
        }
        for (int tenth = 1; tenth < 10; tenth++) {
            scale.add(Duration.ofMillis(max.toMillis() * tenth / 10));
        }
        return scale.stream()
                .filter(duration -> duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0)
                .toList();
    }

    private static int weight(ActionKind kind) {
        return switch (kind) {
            case PUBLISH -> 12;
            case KILL, PARTITION -> 6;
            case PAUSE, ISOLATE, DROP, STEP_DOWN, POWER_OFF -> 4;
            case RESTART, SLOW_LINKS, KILL_AT_CRASH_POINT, SCALE, REMOVE_PEER -> 3;
            case START, RESUME, HEAL, OVERLOAD, SLOW_DISK, CUT_GATEWAY, SWIZZLE -> 1;
            default -> 2;
        };
    }

    private static Arbitrary<Integer> uniform(int max) {
        return Arbitraries.integers().between(0, max).withDistribution(RandomDistribution.uniform());
    }

    /** Generates mostly small indexes, which are easy to read, but reaches every server of the largest cluster. */
    private static Arbitrary<Integer> indexes() {
        return Arbitraries.frequency(IntStream.range(0, SimCluster.MAX_SERVERS)
                .mapToObj(index -> Tuple.of(index < 15 ? 20 : 1, index))
                .toList());
    }

    private static Arbitrary<IntFunction<Target>> roles() {
        List<Tuple2<Integer, IntFunction<Target>>> roles = new ArrayList<>();
        roles.add(Tuple.of(6, Target::server));
        roles.add(Tuple.of(8, i -> Target.leaderOf(GroupTarget.stream(i))));
        roles.add(Tuple.of(4, i -> Target.leaderOf(GroupTarget.meta())));
        roles.add(Tuple.of(2, i -> Target.leaderOf(GroupTarget.consumer(i))));
        roles.add(Tuple.of(5, i -> Target.followerOf(GroupTarget.stream(i / 2), i)));
        roles.add(Tuple.of(2, i -> Target.followersOf(GroupTarget.stream(i))));
        roles.add(Tuple.of(1, i -> Target.replicasOf(GroupTarget.stream(i))));
        roles.add(Tuple.of(3, Target::minority));
        roles.add(Tuple.of(2, Target::majority));
        roles.add(Tuple.of(1, Target::cluster));
        roles.add(Tuple.of(1, i -> Target.all()));
        return Arbitraries.frequency(roles);
    }

    private List<ClusterAction> create(ActionKind kind) {
        if (kind == ActionKind.WIPE) {
            Target stable = stableTarget();
            return List.of(
                    ClusterAction.kill(stable).lasting(duration),
                    variant % 4 < 3 ? ClusterAction.wipe(stable) : ClusterAction.wipeMeta(stable));
        }
        ClusterAction action = kind.isReversible() ? single(kind).lasting(duration) : single(kind);
        return switch (kind) {
            case FLIP_BITS, TRUNCATE, TEAR_TAIL, STALE_CHUNKS, MISDIRECT_WRITES ->
                List.of(action, ClusterAction.kill(target).lasting(duration));
            case LOSE_FSYNC -> List.of(action, ClusterAction.powerOff(target).lasting(duration));
            default -> List.of(action);
        };
    }

    private ClusterAction single(ActionKind kind) {
        return switch (kind) {
            case KILL -> ClusterAction.kill(target);
            case STOP -> ClusterAction.stop(target);
            case RESTART -> ClusterAction.restart(target, duration);
            case PAUSE -> ClusterAction.pause(target);
            case LAME_DUCK -> ClusterAction.lameDuck(target);
            case KILL_AT_CRASH_POINT -> ClusterAction.killAt(target, crashPoint(), 1 + level / 2);
            case OVERLOAD -> ClusterAction.overload(target, 10.0 * FACTORS.get(level));
            case PAUSE_APPLIES -> ClusterAction.pauseApplies(target);
            case OBSERVE -> ClusterAction.observe(target);
            case CLOCK -> clock();
            case PARTITION -> partition();
            case ISOLATE -> ClusterAction.isolate(target, pick(DIRECTIONS), mode());
            case CUT_GATEWAY ->
                ClusterAction.cutGateway(Target.cluster(index), Target.cluster(index + 1), pick(DIRECTIONS));
            case SLOW_LINKS -> slowLinks();
            case CLOG -> ClusterAction.clog(target);
            case SWIZZLE ->
                ClusterAction.swizzle(target, duration.plusNanos(1_000).dividedBy(2));
            case DROP -> drop();
            case SLOW_DISK -> ClusterAction.slowDisk(target, FACTORS.get(level));
            case FILL_DISK -> ClusterAction.fillDisk(target);
            case POWER_OFF -> powerOff();
            case WIPE -> ClusterAction.wipe(target);
            case FLIP_BITS -> ClusterAction.flipBits(target, pick(FILES), 1 + level / 2, FileRegion.RANDOM);
            case TRUNCATE -> ClusterAction.truncate(target, pick(FILES));
            case TEAR_TAIL -> ClusterAction.tearTail(target, pick(FILES));
            case STALE_CHUNKS -> ClusterAction.staleChunks(target, pick(LOGS), 4_096, probability());
            case MISDIRECT_WRITES -> ClusterAction.misdirectWrites(target, pick(LOGS), 1 + level / 2);
            case LOSE_FSYNC -> ClusterAction.loseFsync(target, pick(LOGS), 1 + level / 2);
            case IO_ERROR ->
                ClusterAction.ioError(
                        target, pick(List.of(FileKind.RAFT_LOG, FileKind.VOTE_FILE)), DiskOperation.WRITE, 1);
            case START -> ClusterAction.start(Target.all());
            case RESUME -> ClusterAction.resume(Target.all());
            case HEAL -> ClusterAction.heal();
            case STEP_DOWN ->
                ClusterAction.stepDown(
                        pick(List.of(stream(), stream(), GroupTarget.meta(), GroupTarget.consumer(index))));
            case SCALE -> ClusterAction.scale(stream(), pick(List.of(3, 1, 5, 2, 4)));
            case MOVE -> ClusterAction.moveToClusterOf(stream(), Target.cluster(level));
            case REMOVE_PEER -> ClusterAction.removePeer(stream(), Target.replicaOf(stream(), level));
            case REMOVE_SERVER -> ClusterAction.removeServer(target);
            case ADD_SERVER -> ClusterAction.addServer(Target.cluster(index));
            case UPGRADE -> ClusterAction.upgrade(target, pick(List.of(ServerProfile.V2_14_5, ServerProfile.V2_12_1)));
            case PUBLISH -> ClusterAction.publish(stream());
        };
    }

    /** Returns a target like {@link #target} that still selects the same servers after they have been killed. */
    private Target stableTarget() {
        return switch (target.kind()) {
            case LEADER, FOLLOWER, FOLLOWERS -> Target.replicaOf(target.group(), index);
            default -> target;
        };
    }

    private ClusterAction clock() {
        Duration offset = Duration.ofMillis(CLOCK_MILLIS.get(level));
        return switch (variant % 4) {
            case 0 -> ClusterAction.skewClock(target, offset);
            case 1 -> ClusterAction.skewClock(target, offset.negated());
            case 2 -> ClusterAction.driftClock(target, FACTORS.get(level));
            default -> ClusterAction.strobeClock(target, offset, Duration.ofMillis(200));
        };
    }

    private ClusterAction partition() {
        return variant < VARIANTS * 4 / 5
                ? ClusterAction.partition(target, pick(DIRECTIONS), mode())
                : ClusterAction.partition(pick(List.of(PartitionShape.values())));
    }

    private ClusterAction slowLinks() {
        Duration latency = Duration.ofMillis(LATENCY_MILLIS.get(level));
        return switch (variant % 6) {
            case 0 -> ClusterAction.slowLinks(target, latency);
            case 1 -> ClusterAction.slowLinks(target, Target.all(), latency);
            case 2 -> ClusterAction.slowLinks(Target.all(), target, latency);
            case 3 -> ClusterAction.slowLinks(target, Duration.ZERO, latency);
            case 4 -> ClusterAction.limitBandwidth(target, 5_000_000L / FACTORS.get(level));
            default -> ClusterAction.losePackets(target, FACTORS.get(level) / 1_000.0);
        };
    }

    /** Drops one type of Raft message, sent either by the target or to it. */
    private ClusterAction drop() {
        MessageKind messages = pick(List.of(
                MessageKind.APPEND_ENTRIES,
                MessageKind.APPEND_RESPONSE,
                MessageKind.HEARTBEAT,
                MessageKind.VOTE_REQUEST,
                MessageKind.VOTE_RESPONSE,
                MessageKind.PROPOSAL,
                MessageKind.CATCHUP,
                MessageKind.SNAPSHOT));
        return variant < VARIANTS / 2
                ? ClusterAction.drop(target, Target.all(), probability(), messages)
                : ClusterAction.drop(Target.all(), target, probability(), messages);
    }

    private ClusterAction powerOff() {
        UnsyncedWrites unsynced = List.of(UnsyncedWrites.values()).get(level / 2);
        return variant < VARIANTS * 3 / 4
                ? ClusterAction.powerOff(target, unsynced, Duration.ZERO)
                : ClusterAction.powerOffAt(target, unsynced, crashPoint(), 1 + level % 2);
    }

    private GroupTarget stream() {
        return GroupTarget.stream(index);
    }

    private CrashPoint crashPoint() {
        return pick(List.of(CrashPoint.values()));
    }

    private PartitionMode mode() {
        return level < 6 ? PartitionMode.BLACKHOLE : PartitionMode.RESET;
    }

    /** Returns 1, which is the easiest to reason about, for the lower half of the levels. */
    private double probability() {
        return level < 4 ? 1 : level < 7 ? 0.5 : 0.25;
    }

    private <T> T pick(List<T> values) {
        return values.get(variant % values.size());
    }
}
