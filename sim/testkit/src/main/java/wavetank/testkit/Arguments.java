package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.text.DurationFormat;

/** Validates the arguments of public methods. Each message names the parameter and the values that it accepts. */
final class Arguments {
    /** The longest duration that a scenario file accepts. It keeps sums of virtual times far from overflow. */
    private static final Duration MAX_DURATION = Duration.ofDays(100 * 365);

    private static final Duration MIN_DURATION = MAX_DURATION.negated();

    private static final Pattern SERVER_NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.-]*");

    private static final Pattern WILDCARD = Pattern.compile("(?<![^.])[*>](?![^.])");

    private Arguments() {}

    /** Converts a non-negative duration to µs, the resolution of virtual time, rounding down. */
    static long micros(Duration duration, String name) {
        if (requireNonNull(duration, name).isNegative()) {
            throw new IllegalArgumentException(name + " must not be negative, but is " + duration);
        }
        return signedMicros(duration, name);
    }

    /** Converts a duration of at least 1 µs to µs. */
    static long positiveMicros(Duration duration, String name) {
        long micros = signedMicros(duration, name);
        if (micros <= 0) {
            throw new IllegalArgumentException(name + " must be at least 1 microsecond, but is " + duration);
        }
        return micros;
    }

    /** Converts a duration of either sign to µs. */
    static long signedMicros(Duration duration, String name) {
        if (requireNonNull(duration, name).compareTo(MAX_DURATION) > 0 || duration.compareTo(MIN_DURATION) < 0) {
            throw new IllegalArgumentException(name + " must not exceed 100 years, but is " + duration);
        }
        return toMicros(duration);
    }

    private static long toMicros(Duration duration) {
        return duration.toSeconds() * Micros.SECOND + duration.toNanosPart() / Micros.NANOS_PER_MICRO;
    }

    static Duration duration(long micros) {
        return Duration.of(micros, ChronoUnit.MICROS);
    }

    /** Formats a duration as in a scenario file, such as {@code 250ms} or {@code 1m30s}. */
    static String format(Duration duration) {
        return DurationFormat.formatCompact(toMicros(duration));
    }

    /** Requires two non-negative durations, of which {@code max} is not the shorter. */
    static void requireOrdered(Duration min, Duration max) {
        if (micros(min, "min") > micros(max, "max")) {
            throw new IllegalArgumentException("min must not exceed max (" + format(max) + "), but is " + format(min));
        }
    }

    /** Returns a subject that a pattern matches, such as {@code orders.new} for {@code orders.>}. */
    static String literalSubject(String pattern) {
        return WILDCARD.matcher(pattern).replaceAll("new");
    }

    /** Copies a variable-length argument that must not be or contain null. */
    static <T> List<T> listOf(T[] values, String name) {
        for (T value : requireNonNull(values, name)) {
            requireNonNull(value, () -> name + " must not contain null");
        }
        return List.of(values);
    }

    static void requireAtLeast(long value, long min, String name) {
        if (value < min) {
            throw new IllegalArgumentException(name + " must be at least " + min + ", but is " + value);
        }
    }

    static void requireRange(double value, long min, long max, String name) {
        if (!(value >= min && value <= max)) {
            String text = value == (long) value ? Long.toString((long) value) : Double.toString(value);
            throw new IllegalArgumentException(name + " must be between " + min + " and " + max + ", but is " + text);
        }
    }

    /** Requires a name of a stream, consumer or tag: not empty and without white space. */
    static String requireWord(String value, String name) {
        if (requireNonNull(value, name).isEmpty() || value.chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException(
                    name + " must not be empty or contain white space, but is '" + value + "'");
        }
        return value;
    }

    /**
     * Requires one of the given names.
     *
     * @param kind what the name refers to, such as {@code server}
     */
    static String requireKnown(String value, Collection<String> choices, String kind) {
        if (!choices.contains(requireNonNull(value, kind))) {
            throw new IllegalArgumentException("unknown " + kind + " '" + value + "': "
                    + (choices.isEmpty() ? "there are none" : "expected one of " + String.join(", ", choices)));
        }
        return value;
    }

    /** Returns the distinct names in alphabetical order. Neither the array nor an element may be null. */
    static List<String> sortedNames(String[] names, String name) {
        return Arrays.stream(requireNonNull(names, name))
                .map(element -> requireNonNull(element, "element of " + name))
                .distinct()
                .sorted()
                .toList();
    }

    /** Requires a valid name for a new server or cluster. */
    static String requireServerName(String value, String name) {
        if (!SERVER_NAME.matcher(requireNonNull(value, name)).matches()) {
            throw new IllegalArgumentException(
                    name + " must consist of letters, digits, '_', '-' and '.', but is '" + value + "'");
        }
        return value;
    }
}
