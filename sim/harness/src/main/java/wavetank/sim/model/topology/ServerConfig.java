package wavetank.sim.model.topology;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.text.DurationFormat;

/**
 * Simulated nats-server options, named as in the server's configuration file. An empty value means that the option is
 * not set.
 *
 * @param uniqueTag a tag prefix, such as {@code az:}; the replicas of a stream must be on servers with different
 *     tags for this prefix
 * @param metaCompact number of meta log entries that triggers a snapshot
 * @param metaCompactSize size of the meta log, in bytes, that triggers a snapshot
 */
@RecordBuilder
public record ServerConfig(
        Optional<Sync> sync,
        OptionalLong pingIntervalMicros,
        OptionalLong lameDuckDurationMicros,
        OptionalLong lameDuckGracePeriodMicros,
        OptionalInt maxHaAssets,
        Optional<String> uniqueTag,
        OptionalLong metaCompact,
        OptionalLong metaCompactSize) {
    /** The fsync policy: after every write, or at a fixed interval. */
    public record Sync(boolean always, long intervalMicros) {
        public static final Sync ALWAYS = new Sync(true, 2 * Micros.MINUTE);
    }

    /** NATS {@code DEFAULT_LAME_DUCK_DURATION}, {@code DEFAULT_LAME_DUCK_GRACE_PERIOD}. */
    public static final long DEFAULT_LAME_DUCK_DURATION = 2 * Micros.MINUTE;

    public static final long DEFAULT_LAME_DUCK_GRACE_PERIOD = 10 * Micros.SECOND;

    /** A configuration with no option set. */
    public static final ServerConfig NONE = new ServerConfig(
            Optional.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalInt.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    /** Returns an error message if the options contradict each other. */
    public Optional<String> validate() {
        long duration = lameDuckDurationMicros.orElse(DEFAULT_LAME_DUCK_DURATION);
        long grace = lameDuckGracePeriodMicros.orElse(DEFAULT_LAME_DUCK_GRACE_PERIOD);
        return grace < duration
                ? Optional.empty()
                : Optional.of("lame_duck_grace_period " + DurationFormat.format(grace)
                        + " must be shorter than lame_duck_duration " + DurationFormat.format(duration));
    }

    /** Returns this configuration with its unset options taken from {@code other}. */
    public ServerConfig withDefaults(ServerConfig other) {
        return new ServerConfig(
                sync.or(() -> other.sync),
                firstPresent(pingIntervalMicros, other.pingIntervalMicros),
                firstPresent(lameDuckDurationMicros, other.lameDuckDurationMicros),
                firstPresent(lameDuckGracePeriodMicros, other.lameDuckGracePeriodMicros),
                maxHaAssets.isPresent() ? maxHaAssets : other.maxHaAssets,
                uniqueTag.or(() -> other.uniqueTag),
                firstPresent(metaCompact, other.metaCompact),
                firstPresent(metaCompactSize, other.metaCompactSize));
    }

    /** Returns only the options whose values differ from those in {@code other}. */
    public ServerConfig difference(ServerConfig other) {
        return new ServerConfig(
                sync.filter(value -> !sync.equals(other.sync)),
                ifDifferent(pingIntervalMicros, other.pingIntervalMicros),
                ifDifferent(lameDuckDurationMicros, other.lameDuckDurationMicros),
                ifDifferent(lameDuckGracePeriodMicros, other.lameDuckGracePeriodMicros),
                maxHaAssets.equals(other.maxHaAssets) ? OptionalInt.empty() : maxHaAssets,
                uniqueTag.filter(value -> !uniqueTag.equals(other.uniqueTag)),
                ifDifferent(metaCompact, other.metaCompact),
                ifDifferent(metaCompactSize, other.metaCompactSize));
    }

    private static OptionalLong ifDifferent(OptionalLong value, OptionalLong other) {
        return value.equals(other) ? OptionalLong.empty() : value;
    }

    private static OptionalLong firstPresent(OptionalLong preferred, OptionalLong other) {
        return preferred.isPresent() ? preferred : other;
    }
}
