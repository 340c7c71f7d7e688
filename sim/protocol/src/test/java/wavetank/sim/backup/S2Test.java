package wavetank.sim.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Base64;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class S2Test {
    private static final String ORDERS = "orders.1 orders.2 orders.3 ";

    /**
     * The blocks come from the Go library that nats-server uses. Both contain repeat codes, and one repeat is about
     * 70,000 bytes long.
     */
    @Test
    void decodesBlocksFromTheGoLibrary() {
        assertThat(decode("9aIEAGERAR0AYxEAEGhlbGxv")).isEqualTo("a".repeat(70_000) + "hello");
        assertThat(decode("oAUgb3JkZXJzLjEgDQkAMhEABDMgRhsAAHgRARkAHwBqWQEkMDEyMzQ1Njc4OREKGQAWAA=="))
                .isEqualTo(ORDERS + "orders.1 orders.2 " + "x".repeat(300) + ORDERS + "0123456789".repeat(30));
    }

    private static String decode(String block) {
        byte[] text = S2Block.decode(Base64.getDecoder().decode(block));
        return text == null ? "corrupt" : new String(text, UTF_8);
    }

    /** A smaller {@code alphabetSize} makes the data more compressible. */
    @Property(tries = 200)
    void roundTripsRandomData(
            @ForAll long seed,
            @ForAll @IntRange(max = 300_000) int size,
            @ForAll @IntRange(min = 1, max = 256) int alphabetSize)
            throws IOException {
        byte[] data = new byte[size];
        Random random = new Random(seed);
        for (int i = 0; i < size; i++) {
            data[i] = (byte) random.nextInt(alphabetSize);
        }
        S2Reader reader = new S2Reader();
        assertThat(reader.feed(BackupArchive.compress(data))).isEmpty();
        assertThat(reader.finish()).isEmpty();
        assertThat(reader.content().readAllBytes()).isEqualTo(data);
    }

    @Property(tries = 2_000)
    void corruptBlockNeverThrows(@ForAll byte[] block) {
        byte[] decoded = S2Block.decode(block);
        assertThat(decoded == null || decoded.length <= S2Block.MAX_SIZE).isTrue();
    }
}
