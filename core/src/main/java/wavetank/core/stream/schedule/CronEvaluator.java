package wavetank.core.stream.schedule;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * Evaluator of the cron expressions in message schedules. The host supplies it, so that {@code core} needs no cron
 * library. Implementations must be deterministic.
 */
public interface CronEvaluator {
    /**
     * Returns the first whole second after {@code after} that matches the expression in that time's zone. The result is
     * empty if the expression is invalid or never matches.
     *
     * @param expression six fields: second, minute, hour, day of month, month and day of week (0 is Sunday). If both
     *     day fields are restricted, a day that matches either one is selected.
     */
    Optional<Instant> next(String expression, ZonedDateTime after);
}
