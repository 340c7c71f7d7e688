package wavetank.core.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DurationStringsTest {
    @ParameterizedTest
    @CsvSource({
        "1h30m, 5400000000000",
        "2.3s, 2300000000",
        "1m0.5s, 60500000000",
        "12µs, 12000",
        "7us, 7000",
        "3ns, 3",
        "99999999999h, 9223372036854775807",
        "5, -1",
        "5s later, -1",
        "1.s, -1",
        "'', -1"
    })
    void parsesGoDurations(String text, long nanos) {
        assertThat(DurationStrings.parse(text)).isEqualTo(nanos);
    }
}
