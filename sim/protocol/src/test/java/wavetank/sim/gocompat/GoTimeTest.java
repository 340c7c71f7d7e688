package wavetank.sim.gocompat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.ApiTime;

class GoTimeTest {
    /** Covers the years 1 to 9999. */
    @Property
    void roundTripsAnyTime(
            @ForAll @LongRange(min = -62_135_596_800L, max = 253_402_300_799L) long seconds,
            @ForAll @IntRange(max = 999_999_999) int nanos) {
        Instant time = Instant.ofEpochSecond(seconds, nanos);
        assertThat(GoTime.parse(ApiTime.format(time))).isEqualTo(time);
    }

    @Test
    void writesAsManyDigitsAsAreNeeded() {
        assertThat(ApiTime.format(ApiTime.ZERO)).isEqualTo("0001-01-01T00:00:00Z");
        assertThat(ApiTime.format(Instant.ofEpochSecond(0, 500_000_000))).isEqualTo("1970-01-01T00:00:00.5Z");
        assertThat(ApiTime.format(Instant.ofEpochSecond(0, 10))).isEqualTo("1970-01-01T00:00:00.00000001Z");
    }

    @Test
    void readsTimesOfOtherZones() {
        assertThat(GoTime.parse("2026-01-02T03:04:05+02:00")).isEqualTo(Instant.parse("2026-01-02T01:04:05Z"));
    }

    /** Changes one character of a UTC timestamp; the fast path must accept or reject it exactly as the JDK does. */
    @Property
    void fastPathAgreesWithJdkParser(
            @ForAll @IntRange(max = 29) int index,
            @ForAll @Chars({'0', '3', '9', '.', '-', 'T', 'Z', 'z', ':', '+'}) char c) {
        StringBuilder text = new StringBuilder("2026-01-28T03:04:05.123456789Z");
        text.setCharAt(index, c);
        Instant expected;
        try {
            expected = OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            expected = null;
        }
        assertThat(GoTime.tryParse(text.toString())).isEqualTo(expected);
    }

    @Test
    void rejectsInvalidTimeWithGoErrorMessage() {
        assertThatThrownBy(() -> GoTime.parse("noon"))
                .isInstanceOf(JsonException.class)
                .hasMessage(
                        "parsing time \"noon\" as \"2006-01-02T15:04:05Z07:00\": cannot parse \"noon\" as \"2006\"");
    }
}
