package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCases;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import org.jspecify.annotations.Nullable;
import wavetank.testkit.ShrinkableSchedule.Bounds;
import wavetank.testkit.ShrinkableSchedule.Element;

/**
 * A jqwik generator of {@linkplain FaultSchedule fault schedules}, obtained from
 * {@link ClusterArbitraries#faultSchedules()}. Each option returns a modified copy.
 *
 * <pre>{@code
 * ClusterArbitraries.faultSchedules()
 *         .ofMaxSize(30)
 *         .withDelays(Duration.ZERO, Duration.ofSeconds(2))
 *         .excluding(ActionKind.PAUSE)
 *         .withOperatorActions();
 * }</pre>
 *
 * <h2>Defaults</h2>
 *
 * <p>A schedule has up to 12 actions, with up to 10 s between them. Each fault ends by itself after 100 ms to 30 s.
 * Targets use only indexes and roles, so a schedule fits any cluster. They favor leaders, and can be a majority or all
 * servers: a cluster may be unavailable during a schedule, but must recover after it. The kinds of action are:
 *
 * <ul>
 *   <li>process faults: {@code KILL}, {@code KILL_AT_CRASH_POINT}, {@code STOP}, {@code RESTART}, {@code LAME_DUCK},
 *       {@code PAUSE}, {@code OVERLOAD} and {@code SLOW_DISK}
 *   <li>network faults: {@code PARTITION}, {@code ISOLATE}, {@code CUT_GATEWAY}, {@code SLOW_LINKS}, {@code CLOG},
 *       {@code SWIZZLE} and {@code DROP}
 *   <li>{@code STEP_DOWN}, and the recoveries {@code START}, {@code RESUME} and {@code HEAL}, which end faults early
 * </ul>
 *
 * <p>None of them publishes a message, changes a stream or destroys data on a disk. A stream with memory storage does
 * lose a replica's messages whenever that server's process ends. {@code CLOCK} is not a default because a wrong clock
 * makes a stream with a maximum age delete messages early.
 *
 * <p>Half of the schedules use only a few of the enabled kinds, which finds defects that need the same fault several
 * times (swarm testing).
 *
 * <h2>Shrinking</h2>
 *
 * <p>After a failure, jqwik removes the steps that the failure does not need. It then replaces each remaining action
 * with one of an earlier {@link ActionKind}, a simpler target and a shorter duration, and shortens the delays. Each
 * attempt runs the property once. jqwik stops shrinking after 10 s unless the property has
 * {@code shrinking = ShrinkingMode.FULL}.
 */
public final class FaultScheduleArbitrary implements Arbitrary<FaultSchedule> {
    private static final int MAX_SIZE = 10_000;

    /** The number of draws after which a step of a swarm schedule accepts an action of any enabled kind. */
    private static final int SWARM_ATTEMPTS = 20;

    /** The settings of a generator. They are changed only between {@link #copy} and the generator's construction. */
    private static final class Options {
        int minSize;
        int maxSize = 12;
        Duration minDelay = Duration.ZERO;
        Duration maxDelay = Duration.ofSeconds(10);
        Duration minDuration = Duration.ofMillis(100);
        Duration maxDuration = Duration.ofSeconds(30);
        List<Target> targets = List.of();

        @Nullable
        Arbitrary<ClusterAction> customActions;

        Set<ActionKind> kinds = EnumSet.of(
                ActionKind.KILL,
                ActionKind.KILL_AT_CRASH_POINT,
                ActionKind.STOP,
                ActionKind.RESTART,
                ActionKind.LAME_DUCK,
                ActionKind.PAUSE,
                ActionKind.OVERLOAD,
                ActionKind.SLOW_DISK,
                ActionKind.PARTITION,
                ActionKind.ISOLATE,
                ActionKind.CUT_GATEWAY,
                ActionKind.SLOW_LINKS,
                ActionKind.CLOG,
                ActionKind.SWIZZLE,
                ActionKind.DROP,
                ActionKind.STEP_DOWN,
                ActionKind.START,
                ActionKind.RESUME,
                ActionKind.HEAL);

        Options copy() {
            Options copy = new Options();
            copy.minSize = minSize;
            copy.maxSize = maxSize;
            copy.minDelay = minDelay;
            copy.maxDelay = maxDelay;
            copy.minDuration = minDuration;
            copy.maxDuration = maxDuration;
            copy.targets = targets;
            copy.customActions = customActions;
            copy.kinds = EnumSet.copyOf(kinds);
            return copy;
        }
    }

    private final Options options;

    FaultScheduleArbitrary() {
        this(new Options());
    }

    private FaultScheduleArbitrary(Options options) {
        if (options.kinds.isEmpty()) {
            throw new IllegalArgumentException("at least one kind of action must be enabled");
        }
        this.options = options;
    }

    /**
     * Sets the least number of actions, which is 0 by default. Shrinking does not go below it.
     *
     * @param minSize the number, from 0 to 10,000; it raises the greatest number if that is lower
     * @return a copy with this bound
     */
    public FaultScheduleArbitrary ofMinSize(int minSize) {
        Arguments.requireRange(minSize, 0, MAX_SIZE, "minSize");
        return with(o -> {
            o.minSize = minSize;
            o.maxSize = Math.max(o.maxSize, minSize);
        });
    }

    /**
     * Sets the greatest number of actions, which is 12 by default.
     *
     * @param maxSize the number, from the least number to 10,000
     * @return a copy with this bound
     */
    public FaultScheduleArbitrary ofMaxSize(int maxSize) {
        Arguments.requireRange(maxSize, options.minSize, MAX_SIZE, "maxSize");
        return with(o -> o.maxSize = maxSize);
    }

    /**
     * Sets the exact number of actions. Shrinking then cannot remove steps, so prefer {@link #ofMaxSize}.
     *
     * @param size the number, from 0 to 10,000
     * @return a copy with this size
     */
    public FaultScheduleArbitrary ofSize(int size) {
        Arguments.requireRange(size, 0, MAX_SIZE, "size");
        return ofMinSize(size).ofMaxSize(size);
    }

    /**
     * Sets the range of the pause before each action, which is 0 to 10 s by default. With production timing, an
     * election starts 4 to 9 s after the last heartbeat.
     *
     * @param min the shortest delay; not negative
     * @param max the longest delay; at least {@code min}
     * @return a copy with this range
     */
    public FaultScheduleArbitrary withDelays(Duration min, Duration max) {
        Arguments.requireOrdered(min, max);
        return with(o -> {
            o.minDelay = min;
            o.maxDelay = max;
        });
    }

    /**
     * Sets the range of the time after which each fault ends, which is 100 ms to 30 s by default.
     *
     * @param min the shortest duration; positive
     * @param max the longest duration; at least {@code min}
     * @return a copy with this range
     */
    public FaultScheduleArbitrary withFaultDurations(Duration min, Duration max) {
        Arguments.positiveMicros(min, "min");
        Arguments.requireOrdered(min, max);
        return with(o -> {
            o.minDuration = min;
            o.maxDuration = max;
        });
    }

    /**
     * Enables exactly these kinds of action. A fault that has no effect on a running server is generated together with
     * a crash of that server: a {@code WIPE} follows a {@code KILL}, a file corruption precedes one, and a
     * {@code LOSE_FSYNC} precedes a {@code POWER_OFF}. There is no delay between the two.
     *
     * @param kinds at least one kind
     * @return a copy with these kinds
     */
    public FaultScheduleArbitrary ofKinds(ActionKind... kinds) {
        List<ActionKind> enabled = Arguments.listOf(kinds, "kinds");
        return with(o -> {
            o.kinds.clear();
            o.kinds.addAll(enabled);
        });
    }

    /**
     * Enables more kinds of action, such as {@code CLOCK} or {@code PUBLISH}.
     *
     * @param kinds the kinds to add
     * @return a copy with these kinds
     */
    public FaultScheduleArbitrary including(ActionKind... kinds) {
        List<ActionKind> added = Arguments.listOf(kinds, "kinds");
        return with(o -> o.kinds.addAll(added));
    }

    /**
     * Disables kinds of action.
     *
     * @param kinds the kinds to remove; at least one other kind must remain
     * @return a copy without these kinds
     */
    public FaultScheduleArbitrary excluding(ActionKind... kinds) {
        List<ActionKind> removed = Arguments.listOf(kinds, "kinds");
        return with(o -> removed.forEach(o.kinds::remove));
    }

    /**
     * Enables {@code FILL_DISK} and every kind that {@linkplain ActionKind#destroysStorage destroys storage}, such as
     * power failures, wiped disks and corrupted files. A real NATS cluster can lose acknowledged messages under these
     * faults, so expect anomalies, and allow on the cluster's builder those that the property tolerates.
     *
     * @return a copy with these kinds
     */
    public FaultScheduleArbitrary withStorageFaults() {
        return including(ActionKind.FILL_DISK)
                .including(Arrays.stream(ActionKind.values())
                        .filter(ActionKind::destroysStorage)
                        .toArray(ActionKind[]::new));
    }

    /**
     * Enables the operator actions that change the members of a group: {@code SCALE}, {@code MOVE},
     * {@code REMOVE_PEER}, {@code REMOVE_SERVER} and {@code ADD_SERVER}. nats-server has known defects in membership
     * changes that overlap with faults, which the kit reports as anomalies. An operator can also discard data:
     * removing the server that holds the only replica of a stream, or replacing replicas faster than they catch up, loses
     * acknowledged messages. The kit reports that as a violation, which {@link ClusterBuilder#allow} does not accept. To
     * make it rare, exclude {@code SCALE} and {@code REMOVE_SERVER} or lengthen the delays.
     *
     * @return a copy with these kinds
     */
    public FaultScheduleArbitrary withOperatorActions() {
        return including(
                ActionKind.SCALE,
                ActionKind.MOVE,
                ActionKind.REMOVE_PEER,
                ActionKind.REMOVE_SERVER,
                ActionKind.ADD_SERVER);
    }

    /**
     * Chooses the target of each fault from a list. Recoveries, predefined partition shapes, gateway cuts and the
     * actions on a stream, consumer or the meta group ignore the list.
     *
     * @param targets at least one target; shrinking prefers the earlier ones
     * @return a copy with these targets
     */
    public FaultScheduleArbitrary targeting(Target... targets) {
        List<Target> list = Arguments.listOf(targets, "targets");
        Arguments.requireAtLeast(list.size(), 1, "the number of targets");
        return with(o -> o.targets = list);
    }

    /**
     * Takes the actions from another generator. It replaces the options for kinds, targets and fault durations; those
     * for size and delays still apply. To add your own actions to the built-in ones, combine them with
     * {@link #actions()}:
     *
     * <pre>{@code
     * ClusterAction loseAcks = ClusterAction.drop(Target.all(), Target.all(), 1, MessageKind.APPEND_RESPONSE)
     *         .lasting(Duration.ofSeconds(5));
     * FaultScheduleArbitrary schedules = ClusterArbitraries.faultSchedules();
     * return schedules.ofActions(Arbitraries.oneOf(schedules.actions(), Arbitraries.just(loseAcks)));
     * }</pre>
     *
     * @param actions the generator of single actions
     * @return a copy that uses this generator
     */
    public FaultScheduleArbitrary ofActions(Arbitrary<ClusterAction> actions) {
        requireNonNull(actions, "actions");
        return with(o -> o.customActions = actions);
    }

    /**
     * Returns a generator of the single actions that these schedules consist of. A storage fault comes without the
     * crash that accompanies it in a schedule.
     *
     * @return the generator
     */
    public Arbitrary<ClusterAction> actions() {
        return actionGroups().map(FaultScheduleArbitrary::principal);
    }

    /** Returns a generator of single actions, and of storage faults together with their crash. */
    Arbitrary<List<ClusterAction>> actionGroups() {
        Arbitrary<ClusterAction> custom = options.customActions;
        return custom != null
                ? custom.map(List::of)
                : ActionGenerator.actions(options.kinds, options.targets, options.minDuration, options.maxDuration);
    }

    @Override
    public RandomGenerator<FaultSchedule> generator(int genSize) {
        RandomGenerator<List<ClusterAction>> actions = actionGroups().generator(genSize);
        Bounds bounds = bounds();
        return random -> generate(random, actions, bounds);
    }

    /** Returns the empty schedule, unless {@link #ofMinSize} excludes it. */
    @Override
    public EdgeCases<FaultSchedule> edgeCases(int maxEdgeCases) {
        return options.minSize > 0 || maxEdgeCases <= 0
                ? EdgeCases.none()
                : EdgeCases.fromSupplier(() -> new ShrinkableSchedule(List.of(), bounds()));
    }

    private static ShrinkableSchedule generate(
            Random random, RandomGenerator<List<ClusterAction>> actions, Bounds bounds) {
        int least = Math.min(Math.max(1, bounds.minSize()), bounds.maxSize());
        int size = least + random.nextInt(bounds.maxSize() - least + 1);
        int maxKinds = random.nextBoolean() ? 2 + random.nextInt(3) : Integer.MAX_VALUE;
        Set<ActionKind> usedKinds = EnumSet.noneOf(ActionKind.class);
        List<Element> elements = new ArrayList<>();
        while (elements.size() < size) {
            Shrinkable<List<ClusterAction>> next = actions.next(random);
            if (usedKinds.size() < maxKinds) {
                usedKinds.add(kindOf(next));
            }
            for (int i = 0; i < SWARM_ATTEMPTS && !usedKinds.contains(kindOf(next)); i++) {
                next = actions.next(random);
            }
            elements.add(new Element(
                    bounds.delays().get(random.nextInt(bounds.delays().size())), next));
        }
        return new ShrinkableSchedule(elements, bounds);
    }

    private static ActionKind kindOf(Shrinkable<List<ClusterAction>> group) {
        return principal(group.value()).kind();
    }

    /** Returns the action of a group that is not the accompanying crash. */
    private static ClusterAction principal(List<ClusterAction> group) {
        return group.get(group.get(0).kind() == ActionKind.KILL ? group.size() - 1 : 0);
    }

    private Bounds bounds() {
        return new Bounds(
                options.minSize, options.maxSize, ActionGenerator.durations(options.minDelay, options.maxDelay));
    }

    private FaultScheduleArbitrary with(Consumer<Options> change) {
        Options copy = options.copy();
        change.accept(copy);
        return new FaultScheduleArbitrary(copy);
    }
}
