package wavetank.core.api.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that only plain ASCII digits are accepted as a number. */
class DigitParserTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "007, 7",
        "999999999999999999, 999999999999999999",
        "1000000000000000000, -1",
        "'', -1",
        "-5, -1",
        "+5, -1",
        "5x, -1",
        "٣, -1"
    })
    void acceptsOnlyAsciiDigits(String text, long value) {
        assertThat(DigitParser.parse(text, DigitParser.MAX_LONG_DIGITS, -1)).isEqualTo(value);
    }
}
