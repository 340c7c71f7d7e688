package wavetank.sim.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.core.backup.BackupFormat;
import wavetank.core.backup.StreamBackup;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.store.StoredMessage;

/**
 * Tests against {@code shop.tar.s2}, a backup written by nats-server 2.14.5. The stream was limited to 12 messages in
 * total and 4 per subject. Twenty messages were published, and sequences 15 and 20 were then deleted. One consumer
 * received four messages, acknowledged the last, and received the first again.
 */
final class BackupArchiveTest {
    private static final WallClock CLOCK = new WallClock(Instant.parse("2026-12-24T19:12:00Z"));

    private static final byte[] SHOP = readRealBackup();

    private static byte[] readRealBackup() {
        try (InputStream in = BackupArchiveTest.class.getResourceAsStream("/backup/shop.tar.s2")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static BackupFormat.Content read(byte[] archive) {
        BackupFormat.Reader reader = new BackupArchive().reader(CLOCK);
        String error = reader.accept(archive);
        return error.isEmpty() ? reader.finish() : new BackupFormat.Content.Corrupt("while reading: " + error);
    }

    private static StreamBackup readIntact(byte[] archive) {
        return ((BackupFormat.Content.Valid) read(archive)).backup();
    }

    @Test
    void readsMessagesOfRealBackup() {
        StreamBackup shop = readIntact(SHOP);
        assertThat(shop.config().name()).isEqualTo("SHOP");
        assertThat(shop.created()).isEqualTo("2026-12-24T19:11:56.735955079Z");
        assertThat(shop.messages().stream().map(StoredMessage::seq))
                .containsExactly(9L, 10L, 11L, 12L, 13L, 14L, 16L, 17L, 18L, 19L);
        assertThat(shop.lastSeq()).isEqualTo(20);
        StoredMessage first = shop.messages().get(0);
        assertThat(first.subject()).isEqualTo("shop.4");
        assertThat(first.headers().get("Nr")).isEqualTo("9");
        assertThat(first.payload().text()).isEqualTo("{\"order\":9,\"note\":\"" + "la".repeat(63) + "\"}");
        assertThat(CLOCK.instant(first.timeMicros())).isEqualTo("2026-12-24T19:11:57.123793Z");
    }

    @Test
    void restoresConsumerState() {
        List<StreamBackup.Consumer> consumers = readIntact(SHOP).consumers();
        assertThat(consumers.stream().map(StreamBackup.Consumer::name)).containsExactly("IDLE", "PICK");
        StreamBackup.Consumer pick = consumers.get(1);
        assertThat(pick.config().ackWaitNanos()).isEqualTo(1_000_000_000);
        assertThat(pick.state().deliveredConsumerSeq()).isEqualTo(5);
        assertThat(pick.state().deliveredStreamSeq()).isEqualTo(12);
        assertThat(pick.state().ackFloorStreamSeq()).isEqualTo(8);
        assertThat(pick.state().pending().keySet()).containsExactly(9L, 10L, 11L);
        assertThat(pick.state().redelivered()).containsEntry(9L, 1);
    }

    @Test
    void roundTripsBackup() {
        StreamBackup shop = readIntact(SHOP);
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        new BackupArchive().write(shop, CLOCK, 0).forEachRemaining(archive::writeBytes);
        assertThat(readIntact(archive.toByteArray())).isEqualTo(shop);
    }

    /** Flips bits in the tar data and compresses it again, so that the outer checksums stay valid. */
    @Property(tries = 500)
    void readingCorruptFilesNeverThrows(@ForAll @Size(min = 1, max = 5) List<@IntRange(max = 1 << 20) Integer> bits)
            throws IOException {
        S2Reader reader = new S2Reader();
        reader.feed(SHOP);
        byte[] files = reader.content().readAllBytes();
        for (int bit : bits) {
            files[bit / Byte.SIZE % files.length] ^= (byte) (1 << bit % Byte.SIZE);
        }
        assertThat(read(BackupArchive.compress(files))).isNotNull();
    }

    static Stream<Arguments> corruptArchives() {
        return Stream.of(
                corruptArchive("empty", archive -> new byte[0], "open meta.inf: no such file or directory"),
                corruptArchive("truncated", archive -> Arrays.copyOf(archive, 900), "s2: corrupt input"),
                corruptArchive("flipped bit", archive -> flipBit(archive, 700), "s2: corrupt input"),
                corruptArchive(
                        "corrupt first frame", archive -> flipBit(archive, 0), "while reading: s2: corrupt input"));
    }

    private static Arguments corruptArchive(String description, UnaryOperator<byte[]> corruption, String error) {
        return Arguments.of(description, corruption, error);
    }

    private static byte[] flipBit(byte[] archive, int offset) {
        byte[] copy = archive.clone();
        copy[offset] ^= 4;
        return copy;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("corruptArchives")
    void reportsCorruptionAsTheRealServerDoes(String description, UnaryOperator<byte[]> corruption, String error) {
        assertThat(read(corruption.apply(SHOP))).isEqualTo(new BackupFormat.Content.Corrupt(error));
    }
}
