package wavetank.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.CrashPoint;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.FaultOptions.FileRegion;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.PartitionShape;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.HealTarget;
import wavetank.sim.model.LinkSelector;
import wavetank.sim.model.PartitionLayout;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.ServerProfile;

/**
 * A fault, a recovery from a fault, or an operator's request. Creating an action changes nothing: pass it to
 * {@link Cluster#perform}, or add it to a {@link FaultSchedule}.
 *
 * <pre>{@code
 * GroupTarget orders = GroupTarget.stream("ORDERS");
 * cluster.perform(ClusterAction.isolate(Target.leaderOf(orders)).lasting(Duration.ofSeconds(20)));
 * cluster.perform(ClusterAction.skewClock(Target.server("n2"), Duration.ofMinutes(-1)));
 * cluster.perform(ClusterAction.stepDown(GroupTarget.meta()));
 * }</pre>
 *
 * <p>A fault stays in effect until the duration given to {@link #lasting} has passed, a recovery such as {@link #start}
 * or {@link #heal()} ends it, or the test calls {@link Cluster#healAndSettle}. Faults and recoveries take no virtual
 * time. An operator's request advances time until the cluster responds.
 *
 * <p>An action ignores the selected servers that are in the wrong state for it, such as a stopped server for
 * {@link #pause}. If no server remains, the action <em>does not apply</em>: {@link Cluster#perform} throws, and
 * {@link Cluster#run} skips the step.
 *
 * <p>The actions that {@linkplain ActionKind#destroysStorage destroy storage} can make a real NATS cluster lose
 * acknowledged messages. The kit reports such a loss as an anomaly, which fails the test unless the cluster's builder
 * allows it. A server notices a corrupted file only when it starts, so follow a corruption with a {@link #kill}.
 *
 * <p>An action is an immutable value. The factories throw {@link IllegalArgumentException} for a value outside the
 * documented range, and {@link NullPointerException} for {@code null}.
 */
public final class ClusterAction {
    private static final int MAX_COUNT = 1_000_000;
    private static final Duration DEFAULT_CLOG = Duration.ofSeconds(5);

    private final ActionKind kind;

    /** A format string for the arguments. It is unique to a factory, so with the arguments it determines the effect. */
    private final String template;

    private final List<Object> arguments;
    private final ActionTranslator.Translation translation;

    /** The time after which the fault ends, or null if it does not end by itself. */
    private final @Nullable Duration duration;

    private ClusterAction(
            ActionKind kind,
            String template,
            List<Object> arguments,
            ActionTranslator.Translation translation,
            @Nullable Duration duration) {
        this.kind = kind;
        this.template = template;
        this.arguments = arguments;
        this.translation = translation;
        this.duration = duration;
    }

    private static ClusterAction of(
            ActionKind kind, ActionTranslator.Translation translation, String template, Object... arguments) {
        return new ClusterAction(kind, template, List.of(arguments), translation, null);
    }

    // Processes

    /**
     * Kills server processes (SIGKILL). Their connections close, and the operating system keeps everything that they
     * wrote. When the fault ends, the servers start again.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction kill(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.KILL, t -> new Action.Kill(t.servers(target), Optional.empty()), "kill %s", target);
    }

    /**
     * Kills each server when it reaches a point in its execution. A server that does not reach the point before the
     * fault ends keeps running.
     *
     * @param target the servers
     * @param point the point between two disk operations
     * @param occurrence which visit of the point triggers the fault, counted from 1
     * @return the action
     */
    public static ClusterAction killAt(Target target, CrashPoint point, int occurrence) {
        requireNonNull(target, "target");
        requireNonNull(point, "point");
        Arguments.requireAtLeast(occurrence, 1, "occurrence");
        Optional<Action.CrashTrigger> trigger = Optional.of(new Action.CrashTrigger(point, occurrence));
        return of(
                ActionKind.KILL_AT_CRASH_POINT,
                t -> new Action.Kill(t.servers(target), trigger),
                "kill %s %s (occurrence %s)",
                target,
                point,
                occurrence);
    }

    /**
     * Shuts servers down cleanly (SIGTERM). When the fault ends, the servers start again.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction stop(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.STOP, t -> new Action.Stop(t.servers(target)), "stop %s", target);
    }

    /**
     * Shuts servers down through lame duck mode: they give up their leaderships and close client connections gradually.
     * When the fault ends, the servers start again.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction lameDuck(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.LAME_DUCK, t -> new Action.LameDuck(t.servers(target)), "lame duck %s", target);
    }

    /**
     * Shuts servers down cleanly and starts them again after 1 s.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction restart(Target target) {
        return restart(target, Duration.ofSeconds(1));
    }

    /**
     * Shuts servers down cleanly and starts them again.
     *
     * @param target the servers
     * @param downtime the time between the shutdown and the start
     * @return the action
     */
    public static ClusterAction restart(Target target, Duration downtime) {
        requireNonNull(target, "target");
        long downtimeMicros = Arguments.micros(downtime, "downtime");
        return of(
                        ActionKind.RESTART,
                        t -> new Action.Restart(t.servers(target), downtimeMicros, 0),
                        "restart %s",
                        target)
                .endingAfter(downtimeMicros);
    }

    /**
     * Starts servers that are down.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction start(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.START, t -> new Action.Start(t.servers(target), 0), "start %s", target);
    }

    /**
     * Starts servers that are down, with a slow recovery.
     *
     * @param target the servers
     * @param recovery the additional time for which the servers stay unreachable
     * @return the action
     */
    public static ClusterAction start(Target target, Duration recovery) {
        requireNonNull(target, "target");
        long recoveryMicros = Arguments.micros(recovery, "recovery");
        return of(
                ActionKind.START,
                t -> new Action.Start(t.servers(target), recoveryMicros),
                "start %s with %s of recovery",
                target,
                recovery);
    }

    /**
     * Freezes server processes (SIGSTOP). Their connections stay open. When the fault ends, the servers resume.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction pause(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.PAUSE, t -> new Action.Pause(t.servers(target)), "pause %s", target);
    }

    /**
     * Resumes paused servers (SIGCONT).
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction resume(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.RESUME, t -> new Action.Resume(t.servers(target)), "resume %s", target);
    }

    /**
     * Multiplies the time that servers take to process a request.
     *
     * @param target the servers
     * @param factor the multiplier, from 1 to 1,000,000
     * @return the action
     */
    public static ClusterAction overload(Target target, double factor) {
        requireNonNull(target, "target");
        Arguments.requireRange(factor, 1, MAX_COUNT, "factor");
        return of(
                ActionKind.OVERLOAD,
                t -> new Action.Overload(t.servers(target), factor),
                "overload %s by a factor of %s",
                target,
                factor);
    }

    /**
     * Makes servers store and acknowledge the entries of the meta group without applying them.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction pauseApplies(Target target) {
        requireNonNull(target, "target");
        return of(
                ActionKind.PAUSE_APPLIES,
                t -> new Action.PauseApplies(t.servers(target)),
                "pause meta applies on %s",
                target);
    }

    /**
     * Makes servers observers of the meta group, which never campaign for its leadership.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction observe(Target target) {
        requireNonNull(target, "target");
        return of(
                ActionKind.OBSERVE,
                t -> new Action.EnterObserverMode(t.servers(target)),
                "make %s a meta observer",
                target);
    }

    /**
     * Restarts servers with another version of nats-server, after 1 s of downtime. It does not apply to a cluster that
     * runs the textbook profile.
     *
     * @param target the servers
     * @param version the new version, which may be older; not {@code TEXTBOOK}
     * @return the action
     */
    public static ClusterAction upgrade(Target target, ServerProfile version) {
        requireNonNull(target, "target");
        requireNonNull(version, "version");
        if (version == ServerProfile.TEXTBOOK) {
            throw new IllegalArgumentException(
                    "version must be one of " + EnumSet.complementOf(EnumSet.of(version)) + ", but is " + version);
        }
        return of(
                ActionKind.UPGRADE,
                t -> new Action.Upgrade(t.servers(target), version),
                "upgrade %s to %s",
                target,
                version);
    }

    // Clocks

    /**
     * Makes the wall clocks of servers jump by an offset, and back when the fault ends. Timestamps and message expiry
     * use the wall clock; timers do not.
     *
     * @param target the servers
     * @param offset the offset; negative to set the clocks back
     * @return the action
     */
    public static ClusterAction skewClock(Target target, Duration offset) {
        requireNonNull(target, "target");
        long offsetMicros = Arguments.signedMicros(offset, "offset");
        return of(
                ActionKind.CLOCK,
                t -> new Action.Clock(
                        t.servers(target),
                        OptionalLong.of(offsetMicros),
                        OptionalDouble.empty(),
                        OptionalLong.empty(),
                        Optional.empty()),
                "skew clock of %s by %s",
                target,
                offset);
    }

    /**
     * Makes the wall clocks of servers run fast or slow.
     *
     * @param target the servers
     * @param ppm the drift in parts per million, from -1,000 to 1,000
     * @return the action
     */
    public static ClusterAction driftClock(Target target, double ppm) {
        requireNonNull(target, "target");
        Arguments.requireRange(ppm, -1_000, 1_000, "ppm");
        return of(
                ActionKind.CLOCK,
                t -> new Action.Clock(
                        t.servers(target),
                        OptionalLong.empty(),
                        OptionalDouble.of(ppm),
                        OptionalLong.empty(),
                        Optional.empty()),
                "drift clock of %s by %s ppm",
                target,
                ppm);
    }

    /**
     * Makes the wall clocks of servers jump forward and back periodically.
     *
     * @param target the servers
     * @param amplitude the size of each jump; positive
     * @param period the length of one cycle, at least 1 ms
     * @return the action
     */
    public static ClusterAction strobeClock(Target target, Duration amplitude, Duration period) {
        requireNonNull(target, "target");
        Action.ClockOscillation strobe = new Action.ClockOscillation(
                Arguments.positiveMicros(amplitude, "amplitude"), Arguments.micros(period, "period"));
        Arguments.requireAtLeast(period.toMillis(), 1, "period in milliseconds");
        return of(
                ActionKind.CLOCK,
                t -> new Action.Clock(
                        t.servers(target),
                        OptionalLong.empty(),
                        OptionalDouble.empty(),
                        OptionalLong.empty(),
                        Optional.of(strobe)),
                "strobe clock of %s by %s every %s",
                target,
                amplitude,
                period);
    }

    // Network

    /**
     * Separates servers from all other servers by dropping their traffic silently. Clients still reach both sides.
     *
     * @param target the servers on one side
     * @return the action
     */
    public static ClusterAction partition(Target target) {
        return partition(target, Direction.BOTH, PartitionMode.BLACKHOLE);
    }

    /**
     * Separates servers from all other servers. Clients still reach both sides.
     *
     * @param target the servers on one side
     * @param direction the traffic to block: in both directions, only to the servers, or only from them
     * @param mode whether the connections stay open while traffic is dropped, or are closed at once
     * @return the action
     */
    public static ClusterAction partition(Target target, Direction direction, PartitionMode mode) {
        requireNonNull(target, "target");
        requireNonNull(direction, "direction");
        requireNonNull(mode, "mode");
        return of(
                ActionKind.PARTITION,
                t -> new Action.Partition(new PartitionLayout.Separated(t.side(target)), direction, mode),
                "partition %s from the rest%s",
                target,
                options(direction, mode));
    }

    /**
     * Splits the servers into sides that cannot reach each other. The servers that no side selects form one more side.
     *
     * @param sides at least one side; a server that several sides select belongs to the first
     * @return the action
     */
    public static ClusterAction partition(List<Target> sides) {
        List<Target> copy = List.copyOf(requireNonNull(sides, "sides"));
        Arguments.requireAtLeast(copy.size(), 1, "the number of sides");
        return of(
                ActionKind.PARTITION,
                t -> new Action.Partition(
                        new PartitionLayout.Groups(t.sides(copy)), Direction.BOTH, PartitionMode.BLACKHOLE),
                "partition into %s and the rest",
                copy);
    }

    /**
     * Partitions the servers in a predefined shape, such as two halves joined by a bridge. The seed of the cluster
     * determines the position of each server.
     *
     * @param shape the shape
     * @return the action
     */
    public static ClusterAction partition(PartitionShape shape) {
        requireNonNull(shape, "shape");
        return of(
                ActionKind.PARTITION,
                t -> new Action.Partition(new PartitionLayout.Named(shape), Direction.BOTH, PartitionMode.BLACKHOLE),
                "partition in the shape %s",
                shape);
    }

    /**
     * Disconnects servers from the other servers and from clients by dropping their traffic silently. The selected
     * servers still reach each other.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction isolate(Target target) {
        return isolate(target, Direction.BOTH, PartitionMode.BLACKHOLE);
    }

    /**
     * Disconnects servers from the other servers and from clients. To keep the clients connected, use
     * {@link #partition(Target, Direction, PartitionMode) partition}.
     *
     * @param target the servers
     * @param direction the traffic to block: in both directions, only to the servers, or only from them
     * @param mode whether the connections stay open while traffic is dropped, or are closed at once
     * @return the action
     */
    public static ClusterAction isolate(Target target, Direction direction, PartitionMode mode) {
        requireNonNull(target, "target");
        requireNonNull(direction, "direction");
        requireNonNull(mode, "mode");
        return of(
                ActionKind.ISOLATE,
                t -> new Action.Isolate(t.servers(target), direction, mode, false),
                "isolate %s%s",
                target,
                options(direction, mode));
    }

    /**
     * Cuts the gateway between two clusters of a supercluster.
     *
     * @param first a server of the first cluster, or {@link Target#cluster(String)}
     * @param second a server of the second cluster; the action does not apply if both clusters are the same
     * @param direction the traffic to block: in both directions, only to the first cluster, or only from it
     * @return the action
     */
    public static ClusterAction cutGateway(Target first, Target second, Direction direction) {
        requireNonNull(first, "first");
        requireNonNull(second, "second");
        requireNonNull(direction, "direction");
        return of(
                ActionKind.CUT_GATEWAY,
                t -> t.cutGateway(first, second, direction),
                "cut gateway between %s and %s%s",
                first,
                second,
                options(direction, PartitionMode.BLACKHOLE));
    }

    /**
     * Sets the latency of all links between the selected servers and any other server.
     *
     * @param target the servers
     * @param latency the one-way latency
     * @return the action
     */
    public static ClusterAction slowLinks(Target target, Duration latency) {
        requireNonNull(target, "target");
        LatencySpec fixed = new LatencySpec.Fixed(Arguments.micros(latency, "latency"));
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.OfServers(t.servers(target)),
                        Optional.of(fixed),
                        OptionalLong.empty(),
                        OptionalDouble.empty()),
                "slow links of %s to %s",
                target,
                latency);
    }

    /**
     * Gives all links between the selected servers and any other server a uniformly distributed latency.
     *
     * @param target the servers
     * @param min the lowest one-way latency
     * @param max the highest one-way latency, at least {@code min}
     * @return the action
     */
    public static ClusterAction slowLinks(Target target, Duration min, Duration max) {
        requireNonNull(target, "target");
        Arguments.requireOrdered(min, max);
        LatencySpec uniform = new LatencySpec.Uniform(Arguments.micros(min, "min"), Arguments.micros(max, "max"));
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.OfServers(t.servers(target)),
                        Optional.of(uniform),
                        OptionalLong.empty(),
                        OptionalDouble.empty()),
                "slow links of %s to %s..%s",
                target,
                min,
                max);
    }

    /**
     * Sets the latency of the links from some servers to others, in that direction only.
     *
     * @param from the senders
     * @param to the receivers
     * @param latency the one-way latency
     * @return the action
     */
    public static ClusterAction slowLinks(Target from, Target to, Duration latency) {
        requireNonNull(from, "from");
        requireNonNull(to, "to");
        LatencySpec fixed = new LatencySpec.Fixed(Arguments.micros(latency, "latency"));
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.Single(t.servers(from), t.servers(to), false),
                        Optional.of(fixed),
                        OptionalLong.empty(),
                        OptionalDouble.empty()),
                "slow links from %s to %s to %s",
                from,
                to,
                latency);
    }

    /**
     * Limits the bandwidth of all links between the selected servers and any other server.
     *
     * @param target the servers
     * @param bytesPerSecond the bandwidth of each link, at least 1
     * @return the action
     */
    public static ClusterAction limitBandwidth(Target target, long bytesPerSecond) {
        requireNonNull(target, "target");
        Arguments.requireAtLeast(bytesPerSecond, 1, "bytesPerSecond");
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.OfServers(t.servers(target)),
                        Optional.empty(),
                        OptionalLong.of(bytesPerSecond),
                        OptionalDouble.empty()),
                "limit links of %s to %s bytes/s",
                target,
                bytesPerSecond);
    }

    /**
     * Limits the bandwidth of the links from some servers to others, in that direction only.
     *
     * @param from the senders
     * @param to the receivers
     * @param bytesPerSecond the bandwidth of each link, at least 1
     * @return the action
     */
    public static ClusterAction limitBandwidth(Target from, Target to, long bytesPerSecond) {
        requireNonNull(from, "from");
        requireNonNull(to, "to");
        Arguments.requireAtLeast(bytesPerSecond, 1, "bytesPerSecond");
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.Single(t.servers(from), t.servers(to), false),
                        Optional.empty(),
                        OptionalLong.of(bytesPerSecond),
                        OptionalDouble.empty()),
                "limit links from %s to %s to %s bytes/s",
                from,
                to,
                bytesPerSecond);
    }

    /**
     * Loses packets on all links between the selected servers and any other server. TCP retransmits them, so messages
     * arrive late but in order.
     *
     * @param target the servers
     * @param probability the probability per message, from 0 to 1
     * @return the action
     */
    public static ClusterAction losePackets(Target target, double probability) {
        requireNonNull(target, "target");
        Arguments.requireRange(probability, 0, 1, "probability");
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.OfServers(t.servers(target)),
                        Optional.empty(),
                        OptionalLong.empty(),
                        OptionalDouble.of(probability)),
                "lose packets of %s with probability %s",
                target,
                probability);
    }

    /**
     * Loses packets on the links from some servers to others, in that direction only.
     *
     * @param from the senders
     * @param to the receivers
     * @param probability the probability per message, from 0 to 1
     * @return the action
     */
    public static ClusterAction losePackets(Target from, Target to, double probability) {
        requireNonNull(from, "from");
        requireNonNull(to, "to");
        Arguments.requireRange(probability, 0, 1, "probability");
        return of(
                ActionKind.SLOW_LINKS,
                t -> new Action.SlowLinks(
                        new LinkSelector.Single(t.servers(from), t.servers(to), false),
                        Optional.empty(),
                        OptionalLong.empty(),
                        OptionalDouble.of(probability)),
                "lose packets from %s to %s with probability %s",
                from,
                to,
                probability);
    }

    /**
     * Holds all traffic between the selected servers and any other server, and delivers it when the fault ends. The
     * fault lasts 5 s unless {@link #lasting} changes that.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction clog(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.CLOG, t -> new Action.Clog(t.servers(target)), "clog %s", target)
                .lasting(DEFAULT_CLOG);
    }

    /**
     * Clogs each server at a random time within a period, and releases each at a random time within
     * a second period of the same length.
     *
     * @param target the servers
     * @param period the length of each period; positive
     * @return the action
     */
    public static ClusterAction swizzle(Target target, Duration period) {
        requireNonNull(target, "target");
        long periodMicros = Arguments.positiveMicros(period, "period");
        return of(ActionKind.SWIZZLE, t -> new Action.Swizzle(t.servers(target), periodMicros), "swizzle %s", target)
                .endingAfter(2 * periodMicros);
    }

    /**
     * Drops messages of certain types without closing a connection.
     *
     * @param from the senders
     * @param to the receivers
     * @param probability the probability per message, from 0 to 1
     * @param messages at least one type of message
     * @return the action
     */
    public static ClusterAction drop(Target from, Target to, double probability, MessageKind... messages) {
        requireNonNull(from, "from");
        requireNonNull(to, "to");
        Arguments.requireRange(probability, 0, 1, "probability");
        Arguments.requireAtLeast(requireNonNull(messages, "messages").length, 1, "the number of message types");
        List<MessageKind> kinds = List.copyOf(EnumSet.copyOf(Arguments.listOf(messages, "messages")));
        return of(
                ActionKind.DROP,
                t -> new Action.Drop(kinds, t.servers(from), t.servers(to), probability),
                "drop %s from %s to %s with probability %s",
                kinds,
                from,
                to,
                probability);
    }

    /** {@return an action that ends all network faults} It does not start or resume servers. */
    public static ClusterAction heal() {
        return of(ActionKind.HEAL, t -> new Action.Heal(new HealTarget.All()), "heal network");
    }

    /**
     * Ends every network fault that affects a link of the selected servers.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction heal(Target target) {
        requireNonNull(target, "target");
        return of(
                ActionKind.HEAL,
                t -> new Action.Heal(new HealTarget.Servers(t.servers(target))),
                "heal network of %s",
                target);
    }

    // Disks

    /**
     * Multiplies the latency of disks.
     *
     * @param target the servers
     * @param factor the multiplier, from 1 to 1,000,000
     * @return the action
     */
    public static ClusterAction slowDisk(Target target, double factor) {
        requireNonNull(target, "target");
        Arguments.requireRange(factor, 1, MAX_COUNT, "factor");
        return of(
                ActionKind.SLOW_DISK,
                t -> new Action.SlowDisk(t.servers(target), factor, Optional.empty()),
                "slow disk of %s by a factor of %s",
                target,
                factor);
    }

    /**
     * Sets the latency of disks.
     *
     * @param target the servers
     * @param latency the time that a disk operation takes
     * @return the action
     */
    public static ClusterAction slowDisk(Target target, Duration latency) {
        requireNonNull(target, "target");
        LatencySpec fixed = new LatencySpec.Fixed(Arguments.micros(latency, "latency"));
        return of(
                ActionKind.SLOW_DISK,
                t -> new Action.SlowDisk(t.servers(target), 100, Optional.of(fixed)),
                "slow disk of %s to %s",
                target,
                latency);
    }

    /**
     * Fills disks, so that writes fail. When the fault ends, the space is freed and the servers restart, because a
     * server does not retry a failed write.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction fillDisk(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.FILL_DISK, t -> new Action.FillDisk(t.servers(target)), "fill disk of %s", target);
    }

    /**
     * Cuts the power of servers, which lose all writes that they have not synced. When the fault ends, the servers
     * start again.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction powerOff(Target target) {
        return powerOff(target, UnsyncedWrites.LOSE, Duration.ZERO);
    }

    /**
     * Cuts the power of each server at a random time within a period. When the fault ends, the servers start again.
     *
     * @param target the servers
     * @param unsynced what happens to the writes that a server has not synced
     * @param within the length of the period; zero to cut the power of all servers at once
     * @return the action
     */
    public static ClusterAction powerOff(Target target, UnsyncedWrites unsynced, Duration within) {
        requireNonNull(target, "target");
        requireNonNull(unsynced, "unsynced");
        long withinMicros = Arguments.micros(within, "within");
        return of(
                ActionKind.POWER_OFF,
                t -> new Action.PowerOff(t.servers(target), withinMicros, unsynced, Optional.empty()),
                "power off %s%s (unsynced writes: %s)",
                target,
                withinMicros == 0 ? "" : " within " + Arguments.format(within),
                unsynced);
    }

    /**
     * Cuts the power of each server when it reaches a point in its execution.
     *
     * @param target the servers
     * @param unsynced what happens to the writes that a server has not synced
     * @param point the point between two disk operations
     * @param occurrence which visit of the point triggers the fault, counted from 1
     * @return the action
     */
    public static ClusterAction powerOffAt(Target target, UnsyncedWrites unsynced, CrashPoint point, int occurrence) {
        requireNonNull(target, "target");
        requireNonNull(unsynced, "unsynced");
        requireNonNull(point, "point");
        Arguments.requireAtLeast(occurrence, 1, "occurrence");
        Optional<Action.CrashTrigger> trigger = Optional.of(new Action.CrashTrigger(point, occurrence));
        return of(
                ActionKind.POWER_OFF,
                t -> new Action.PowerOff(t.servers(target), 0, unsynced, trigger),
                "power off %s %s (occurrence %s, unsynced writes: %s)",
                target,
                point,
                occurrence,
                unsynced);
    }

    /**
     * Deletes the whole store of servers that are down.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction wipe(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.WIPE, t -> new Action.Wipe(t.servers(target), false), "wipe %s", target);
    }

    /**
     * Deletes the meta group's directory on servers that are down, and keeps their streams.
     *
     * @param target the servers
     * @return the action
     */
    public static ClusterAction wipeMeta(Target target) {
        requireNonNull(target, "target");
        return of(ActionKind.WIPE, t -> new Action.Wipe(t.servers(target), true), "wipe meta group of %s", target);
    }

    /**
     * Flips bits in files.
     *
     * @param target the servers
     * @param file the kind of files
     * @param bits the number of bits per file, from 1 to 1,000,000
     * @param region {@code RANDOM}, {@code HEAD} or {@code TAIL}
     * @return the action
     */
    public static ClusterAction flipBits(Target target, FileKind file, int bits, FileRegion region) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        requireNonNull(region, "region");
        Arguments.requireRange(bits, 1, MAX_COUNT, "bits");
        if (region == FileRegion.RECORD) {
            throw new IllegalArgumentException("region must be RANDOM, HEAD or TAIL; use flipBitsInRecord for RECORD");
        }
        return of(
                ActionKind.FLIP_BITS,
                t -> new Action.FlipBits(t.servers(target), file, bits, region, OptionalLong.empty()),
                "flip %s bits in %s of %s (%s)",
                bits,
                file,
                target,
                region);
    }

    /**
     * Flips bits in one record of each file.
     *
     * @param target the servers
     * @param file the kind of files
     * @param bits the number of bits per file, from 1 to 1,000,000
     * @param record the number of the record, counted from 1
     * @return the action
     */
    public static ClusterAction flipBitsInRecord(Target target, FileKind file, int bits, long record) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        Arguments.requireRange(bits, 1, MAX_COUNT, "bits");
        Arguments.requireAtLeast(record, 1, "record");
        return of(
                ActionKind.FLIP_BITS,
                t -> new Action.FlipBits(t.servers(target), file, bits, FileRegion.RECORD, OptionalLong.of(record)),
                "flip %s bits in %s of %s (record %s)",
                bits,
                file,
                target,
                record);
    }

    /**
     * Removes a random amount from the end of files. Small amounts are the most likely.
     *
     * @param target the servers
     * @param file the kind of files
     * @return the action
     */
    public static ClusterAction truncate(Target target, FileKind file) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        return of(
                ActionKind.TRUNCATE,
                t -> new Action.Truncate(t.servers(target), file, OptionalLong.empty()),
                "truncate %s of %s",
                file,
                target);
    }

    /**
     * Removes the end of files.
     *
     * @param target the servers
     * @param file the kind of files
     * @param bytes the number of bytes to remove, at least 1
     * @return the action
     */
    public static ClusterAction truncate(Target target, FileKind file, long bytes) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        Arguments.requireAtLeast(bytes, 1, "bytes");
        return of(
                ActionKind.TRUNCATE,
                t -> new Action.Truncate(t.servers(target), file, OptionalLong.of(bytes)),
                "truncate %s of %s by %s bytes",
                file,
                target,
                bytes);
    }

    /**
     * Leaves the last record of files partially written.
     *
     * @param target the servers
     * @param file the kind of files
     * @return the action
     */
    public static ClusterAction tearTail(Target target, FileKind file) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        return of(
                ActionKind.TEAR_TAIL,
                t -> new Action.TearTail(t.servers(target), file),
                "tear tail of %s of %s",
                file,
                target);
    }

    /**
     * Reverts chunks of files to older contents.
     *
     * @param target the servers
     * @param file {@code MESSAGE_BLOCKS} or {@code RAFT_LOG}
     * @param chunkBytes the size of a chunk, at least 1
     * @param probability the probability per chunk, from 0 to 1
     * @return the action
     */
    public static ClusterAction staleChunks(Target target, FileKind file, long chunkBytes, double probability) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        Arguments.requireAtLeast(chunkBytes, 1, "chunkBytes");
        Arguments.requireRange(probability, 0, 1, "probability");
        requireSimulated(file, f -> new Action.StaleChunks(new ServerSelector.All(), f, chunkBytes, probability));
        return of(
                ActionKind.STALE_CHUNKS,
                t -> new Action.StaleChunks(t.servers(target), file, chunkBytes, probability),
                "revert chunks of %s bytes in %s of %s with probability %s",
                chunkBytes,
                file,
                target,
                probability);
    }

    /**
     * Makes writes go to the wrong offset in their file.
     *
     * @param target the servers
     * @param file {@code MESSAGE_BLOCKS} or {@code RAFT_LOG}
     * @param writes the number of writes, from 1 to 1,000,000
     * @return the action
     */
    public static ClusterAction misdirectWrites(Target target, FileKind file, int writes) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        Arguments.requireRange(writes, 1, MAX_COUNT, "writes");
        requireSimulated(file, f -> new Action.MisdirectWrites(new ServerSelector.All(), f, writes));
        return of(
                ActionKind.MISDIRECT_WRITES,
                t -> new Action.MisdirectWrites(t.servers(target), file, writes),
                "misdirect %s writes to %s of %s",
                writes,
                file,
                target);
    }

    /**
     * Makes the next fsyncs succeed without persisting anything. A later {@link #powerOff} loses that data.
     *
     * @param target the servers
     * @param file {@code MESSAGE_BLOCKS}, {@code RAFT_LOG} or {@code VOTE_FILE}
     * @param count the number of operations, from 1 to 1,000,000
     * @return the action
     */
    public static ClusterAction loseFsync(Target target, FileKind file, int count) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        Arguments.requireRange(count, 1, MAX_COUNT, "count");
        requireSimulated(file, f -> new Action.LoseFsync(new ServerSelector.All(), f, count));
        return of(
                ActionKind.LOSE_FSYNC,
                t -> new Action.LoseFsync(t.servers(target), file, count),
                "lose %s fsyncs of %s of %s",
                count,
                file,
                target);
    }

    /**
     * Makes disk operations fail. When a write fault ends, the disk is repaired and the servers restart. A read error
     * makes the Raft logs unreadable at the next start, and a sync error acts like {@link #loseFsync}.
     *
     * @param target the servers
     * @param file for {@code READ}: {@code RAFT_LOG}; for {@code WRITE}: {@code RAFT_LOG}, {@code VOTE_FILE} or
     *     {@code RAFT_SNAPSHOT}; for {@code SYNC}: {@code MESSAGE_BLOCKS}, {@code RAFT_LOG} or {@code VOTE_FILE}
     * @param operation the operation that fails
     * @param count the number of operations, from 1 to 1,000,000
     * @return the action
     */
    public static ClusterAction ioError(Target target, FileKind file, DiskOperation operation, int count) {
        requireNonNull(target, "target");
        requireNonNull(file, "file");
        requireNonNull(operation, "operation");
        Arguments.requireRange(count, 1, MAX_COUNT, "count");
        requireSimulated(file, f -> new Action.IoError(new ServerSelector.All(), f, operation, count));
        return of(
                ActionKind.IO_ERROR,
                t -> new Action.IoError(t.servers(target), file, operation, count),
                "fail %s %s operations on %s of %s",
                count,
                operation,
                file,
                target);
    }

    // Operators and clients

    /**
     * Asks the leader of a group to step down. Unlike {@link GroupHandle#stepDown()}, it sends the request and does not
     * wait, so the next action can interfere with the election.
     *
     * @param group the meta group, a stream or a consumer
     * @return the action
     */
    public static ClusterAction stepDown(GroupTarget group) {
        requireNonNull(group, "group");
        return of(ActionKind.STEP_DOWN, t -> new Action.StepDown(t.group(group)), "step down leader of %s", group);
    }

    /**
     * Changes the replica count of a stream. It waits for the response, but not for new replicas to catch up.
     *
     * @param stream a stream
     * @param replicas the new count, from 1 to 5; the action does not apply if the stream's cluster has fewer servers
     * @return the action
     */
    public static ClusterAction scale(GroupTarget stream, int replicas) {
        requireNonNull(stream, "stream");
        requireStream(stream);
        Arguments.requireRange(replicas, 1, ClusterTopology.MAX_REPLICAS, "replicas");
        return of(ActionKind.SCALE, t -> t.scale(stream, replicas), "scale %s to %s replicas", stream, replicas);
    }

    /**
     * Moves a stream by changing its placement. It waits for the response, but not for the end of the move.
     *
     * @param stream a stream
     * @param placement the cluster and tags that the new servers must have
     * @return the action
     */
    public static ClusterAction move(GroupTarget stream, Placement placement) {
        requireNonNull(stream, "stream");
        requireNonNull(placement, "placement");
        requireStream(stream);
        return of(
                ActionKind.MOVE,
                t -> t.move(stream, placement),
                "move %s to cluster '%s' with tags %s",
                stream,
                placement.cluster(),
                placement.tags());
    }

    /**
     * Moves a stream to another cluster of a supercluster. It waits for the response, but not for the end of the move.
     *
     * @param stream a stream
     * @param destination a server of the new cluster, or {@link Target#cluster(int)}; the action does not apply if the
     *     stream is already there
     * @return the action
     */
    public static ClusterAction moveToClusterOf(GroupTarget stream, Target destination) {
        requireNonNull(stream, "stream");
        requireNonNull(destination, "destination");
        requireStream(stream);
        return of(
                ActionKind.MOVE,
                t -> t.moveToClusterOf(stream, destination),
                "move %s to the cluster of %s",
                stream,
                destination);
    }

    /**
     * Removes a replica from a stream, as {@code nats stream cluster peer-remove} does. The meta leader chooses a
     * replacement. The action waits for the response, but not for the replacement to catch up.
     *
     * @param stream a stream
     * @param peer the server to remove; of several, the first that hosts a replica
     * @return the action
     */
    public static ClusterAction removePeer(GroupTarget stream, Target peer) {
        requireNonNull(stream, "stream");
        requireNonNull(peer, "peer");
        requireStream(stream);
        return of(ActionKind.REMOVE_PEER, t -> t.removePeer(stream, peer), "remove peer %s from %s", peer, stream);
    }

    /**
     * Removes a server from the meta group, as {@code nats server cluster peer-remove} does. The meta leader reassigns
     * its replicas, and the server disables JetStream. The action waits for the response.
     *
     * @param server the server to remove; of several, the first
     * @return the action
     */
    public static ClusterAction removeServer(Target server) {
        requireNonNull(server, "server");
        return of(ActionKind.REMOVE_SERVER, t -> t.removeServer(server), "remove %s from the meta group", server);
    }

    /**
     * Starts a new server, which is named like the others of its cluster and has the next free number. It does not
     * apply to a standalone server, or if there are 64 servers.
     *
     * @param cluster a server of the cluster to join, or {@link Target#cluster(String)}
     * @param tags the placement tags of the new server
     * @return the action
     */
    public static ClusterAction addServer(Target cluster, String... tags) {
        requireNonNull(cluster, "cluster");
        List<String> copy = Arguments.listOf(tags, "tags").stream()
                .map(tag -> Arguments.requireWord(tag, "tag"))
                .toList();
        return of(
                ActionKind.ADD_SERVER,
                t -> t.addServer(cluster, copy),
                "add a server to %s%s",
                cluster,
                copy.isEmpty() ? "" : " with tags " + copy);
    }

    /**
     * Publishes one small message to the first subject of a stream, and waits for the acknowledgment. Each wildcard in
     * the subject is replaced with {@code new}.
     *
     * @param stream a stream
     * @return the action
     */
    public static ClusterAction publish(GroupTarget stream) {
        requireNonNull(stream, "stream");
        requireStream(stream);
        return of(ActionKind.PUBLISH, t -> t.publish(stream), "publish to %s", stream);
    }

    /**
     * Makes a fault end by itself: a server starts or resumes, a link is healed, a disk or a clock is restored.
     *
     * @param duration the virtual time from the start of the fault to its end; positive
     * @return a copy with this duration
     * @throws IllegalStateException if the action is not {@linkplain ActionKind#isReversible reversible}
     */
    public ClusterAction lasting(Duration duration) {
        long micros = Arguments.positiveMicros(duration, "duration");
        if (!kind.isReversible()) {
            throw new IllegalStateException("'" + this + "' cannot be reverted, so it cannot have a duration");
        }
        return endingAfter(micros);
    }

    /** {@return the kind of this action} */
    public ActionKind kind() {
        return kind;
    }

    /** {@return the time after which the fault ends by itself, or empty if it does not} */
    public Optional<Duration> duration() {
        return Optional.ofNullable(duration);
    }

    Action translate(ActionTranslator translator) throws NotApplicableException {
        return translation.apply(translator);
    }

    /** Returns the factory's arguments, with each list replaced by its elements. */
    Stream<?> arguments() {
        return arguments.stream()
                .flatMap(argument -> argument instanceof List<?> list ? list.stream() : Stream.of(argument));
    }

    private ClusterAction endingAfter(long micros) {
        return new ClusterAction(kind, template, arguments, translation, Arguments.duration(micros));
    }

    private static void requireStream(GroupTarget stream) {
        if (!stream.isStream()) {
            throw new IllegalArgumentException("stream must refer to a stream, but refers to " + stream);
        }
    }

    /** Rejects a kind of file for which the harness cannot simulate a disk fault, and names the kinds that it can. */
    private static void requireSimulated(FileKind file, Function<FileKind, Action> fault) {
        if (!FaultInjector.supports(fault.apply(file))) {
            List<FileKind> supported = Arrays.stream(FileKind.values())
                    .filter(f -> FaultInjector.supports(fault.apply(f)))
                    .toList();
            throw new IllegalArgumentException("file must be one of " + supported + " for this fault, but is " + file);
        }
    }

    /** Describes the options of a network fault that differ from the defaults. */
    private static String options(Direction direction, PartitionMode mode) {
        String traffic =
                switch (direction) {
                    case BOTH -> "";
                    case TO -> " (inbound only)";
                    case FROM -> " (outbound only)";
                };
        return traffic + (mode == PartitionMode.RESET ? " with connection resets" : "");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterAction that
                && template.equals(that.template)
                && arguments.equals(that.arguments)
                && Objects.equals(duration, that.duration);
    }

    @Override
    public int hashCode() {
        return Objects.hash(template, arguments, duration);
    }

    /** Returns a description such as {@code kill leader of ORDERS for 5s}. */
    @Override
    public String toString() {
        Object[] texts = arguments.stream().map(ClusterAction::describe).toArray();
        return String.format(Locale.ROOT, template, texts)
                + (duration == null ? "" : " for " + Arguments.format(duration));
    }

    private static String describe(Object argument) {
        if (argument instanceof Duration time) {
            return Arguments.format(time);
        } else if (argument instanceof Keyword keyword) {
            return keyword.keyword();
        } else if (argument instanceof Double number) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        } else if (argument instanceof List<?> list) {
            return list.stream().map(ClusterAction::describe).collect(joining(", ", "[", "]"));
        }
        return argument.toString();
    }
}
