package wavetank.core.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the formatting and parsing of the {@code Nats-Counter-Sources} header. */
final class CounterSourcesTest {
    @Property(tries = 200)
    void roundTripsThroughHeaderText(
            @ForAll @Size(min = 1, max = 6)
                    List<
                                    @AlphaChars @Chars({'"', '\\', '{', '}', '<', '&', ':', ',', 'é'})
                                    @StringLength(min = 1, max = 5) String>
                            names,
            @ForAll BigInteger sum) {
        CounterSources sources = CounterSources.NONE;
        for (int i = 0; i < names.size(); i++) {
            sources = sources.with(names.get(i), names.get(names.size() - 1 - i), sum.add(BigInteger.valueOf(i)));
        }
        assertThat(CounterSources.parse(sources.toString())).isEqualTo(sources);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x",
                "{",
                "{\"A\"}",
                "{\"A\":{}}x",
                "{\"A\":{\"b\":5}}",
                "{\"A\":{\"b\":\"5\"}",
                "{\"A\":{\"b\":\"5\"}},"
            })
    void rejectsMalformedHeader(String header) {
        assertThat(CounterSources.parse(header)).isNull();
    }
}
