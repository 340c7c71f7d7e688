package wavetank.core.stream.schedule;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import wavetank.core.kernel.DurationStrings;
import wavetank.core.kernel.Micros;

/**
 * Parser for message schedule patterns: a single time, an interval or a cron expression (NATS
 * {@code parseMsgSchedule}).
 */
public final class SchedulePattern {
    private static final String AT_PREFIX = "@at ";
    private static final String EVERY_PREFIX = "@every ";

    /** Zone names that Go accepts but Java does not list. The local zone of simulated servers is UTC. */
    private static final Map<String, String> ZONE_ALIASES = Map.of(
            "Local",
            "UTC",
            "GMT+0",
            "UTC",
            "GMT-0",
            "UTC",
            "EST",
            "-05:00",
            "MST",
            "-07:00",
            "HST",
            "-10:00",
            "ROC",
            "Asia/Taipei");

    private SchedulePattern() {}

    /** Returns whether nats-server accepts the time zone name. Unlike Java, it rejects plain offsets. */
    public static boolean isTimeZone(String name) {
        return ZONE_ALIASES.containsKey(name) || ZoneId.getAvailableZoneIds().contains(name);
    }

    /**
     * Returns the next occurrence after {@code from}, or the fixed time of an {@code @at} pattern. The result is empty
     * if the pattern is invalid.
     *
     * @param timeZone the zone of a cron expression, or empty for UTC; must be empty for a single time or an
     *     interval
     */
    public static Optional<Instant> next(String pattern, String timeZone, Instant from, CronEvaluator cron) {
        if (!timeZone.isEmpty() && (pattern.startsWith(AT_PREFIX) || pattern.startsWith(EVERY_PREFIX))) {
            return Optional.empty();
        }
        if (pattern.startsWith(AT_PREFIX)) {
            try {
                return Optional.of(OffsetDateTime.parse(pattern.substring(AT_PREFIX.length()))
                        .toInstant());
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        }
        if (pattern.startsWith(EVERY_PREFIX)) {
            long interval = DurationStrings.parse(pattern.substring(EVERY_PREFIX.length()));
            long second = from.plusMillis(500).getEpochSecond();
            return interval < Micros.SECOND * Micros.NANOS_PER_MICRO
                    ? Optional.empty()
                    : Optional.of(Instant.ofEpochSecond(second, interval));
        }

        ZoneId zone = timeZone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(timeZone, ZONE_ALIASES);
        return cron.next(expandShorthand(pattern), from.atZone(zone));
    }

    /** Returns whether the pattern fires only once. */
    public static boolean isOneShot(String pattern) {
        return pattern.startsWith(AT_PREFIX);
    }

    private static String expandShorthand(String pattern) {
        return switch (pattern) {
            case "@yearly", "@annually" -> "0 0 0 1 1 *";
            case "@monthly" -> "0 0 0 1 * *";
            case "@weekly" -> "0 0 0 * * 0";
            case "@daily", "@midnight" -> "0 0 0 * * *";
            case "@hourly" -> "0 0 * * * *";
            default -> pattern;
        };
    }
}
