package wavetank.sim.cluster.cron;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.core.stream.schedule.CronEvaluator;
import wavetank.core.stream.schedule.SchedulePattern;

/** Tests the next occurrence of schedule patterns. 1 January 2026 is a Thursday. */
final class SchedulePatternTest {
    private static final CronEvaluator CRON = new CronUtilsEvaluator();
    private static final Instant NOW = Instant.parse("2026-01-01T12:34:56.789Z");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@at 2030-01-01T02:00:00+02:00 | 2030-01-01T00:00:00Z",
                "@every 1m30s | 2026-01-01T12:36:27Z",
                "@hourly | 2026-01-01T13:00:00Z",
                "@weekly | 2026-01-04T00:00:00Z",
                "@yearly | 2027-01-01T00:00:00Z",
                "57 34 12 * * * | 2026-01-01T12:34:57Z",
                "56 34 12 * * * | 2026-01-02T12:34:56Z",
                "0 */15 * * * * | 2026-01-01T12:45:00Z",
                "0 0 0 23 * 1,* | 2026-01-23T00:00:00Z",
                "0 */60 * * * * | 2026-01-01T13:00:00Z",
                "0 0 5/24 * * * | 2026-01-02T05:00:00Z",
                "0 5-30/100 * * * * | 2026-01-01T13:05:00Z",
                "0 0 5 * * Mon-Tue | 2026-01-05T05:00:00Z",
                "0 0 0 13 * fri | 2026-01-02T00:00:00Z",
                "0 0 0 29 feb ? | 2028-02-29T00:00:00Z",
                "30 10/20 8,18 * * * | 2026-01-01T18:10:30Z"
            })
    void computesNextOccurrence(String pattern, Instant next) {
        assertThat(SchedulePattern.next(pattern, "", NOW, CRON)).contains(next);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-01-01T13:00:00Z",
                "@at tomorrow",
                "0 /5 * * * *",
                "0 0 0 * * 7",
                "0 0 0 L * *",
                "0 0 0 * * 1#2",
                "@every 900ms",
                "@every x1s",
                "@sometimes",
                "* * * * *",
                "60 * * * * *",
                "0 0 0 5-3 * *",
                "0 5-99/100 * * * *",
                "0 30-5/100 * * * *",
                "0 99,* * * * *",
                "0 */0 * * * *",
                "0 0 0 30 2 *"
            })
    void rejectsInvalidPattern(String pattern) {
        assertThat(SchedulePattern.next(pattern, "", NOW, CRON)).isEmpty();
    }

    /** The cases include the end of daylight saving time, and an interval, for which a time zone is invalid. */
    @ParameterizedTest
    @CsvSource({
        "@daily, Europe/Berlin, 2026-01-01T12:00:00Z, 2026-01-01T23:00:00Z",
        "@daily, Europe/Berlin, 2026-07-01T12:00:00Z, 2026-07-01T22:00:00Z",
        "@hourly, Europe/Berlin, 2026-10-25T00:30:00Z, 2026-10-25T01:00:00Z",
        "@hourly, Europe/Berlin, 2026-10-25T01:30:00Z, 2026-10-25T02:00:00Z",
        "@every 1h, Europe/Berlin, 2026-01-01T12:00:00Z,"
    })
    void evaluatesPatternInTimeZone(String pattern, String zone, Instant from, @Nullable Instant next) {
        assertThat(SchedulePattern.next(pattern, zone, from, CRON)).isEqualTo(Optional.ofNullable(next));
    }
}
