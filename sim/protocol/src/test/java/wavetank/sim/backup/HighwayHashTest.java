package wavetank.sim.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HighwayHashTest {
    /**
     * The vectors come from the Go library that nats-server uses, for the bytes 1, 8, 15, … and the key {@code ORDERS}.
     */
    @ParameterizedTest
    @CsvSource({
        "0, 09cc9df4fa96a66a",
        "1, 83d15baaa9346fe6",
        "3, ed4907ab74614e42",
        "4, 8781cfdd26a2962d",
        "15, 75ba2327e70579f7",
        "16, dc7c0a85be1c4692",
        "17, 55eecec1dde4e615",
        "31, 7a601b835ae33b61",
        "32, 70ae0d879d95f8ef",
        "33, ac9d578d756edb1a",
        "63, 1de5af2af488785c",
        "100, ed7ab89920fa5b4b"
    })
    void matchesReferenceVectors(int length, String expected) {
        byte[] data = new byte[length];
        for (int i = 0; i < length; i++) {
            data[i] = (byte) (7 * i + 1);
        }
        byte[] firstHalf = Arrays.copyOf(data, length / 2);
        byte[] secondHalf = Arrays.copyOfRange(data, length / 2, length);
        assertThat(new HighwayHash("ORDERS").checksum(firstHalf, secondHalf))
                .isEqualTo(HexFormat.of().parseHex(expected));
    }
}
