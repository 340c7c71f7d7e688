package wavetank.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.raft.storage.FileCorruption;

/** Tests recovery from a corrupt consumer state file, in which most corruption goes undetected. */
final class ConsumerStateFileTest {
    /**
     * A file written by nats-server: 40 of 45 messages are acknowledged, and the rest were delivered in the same
     * second.
     */
    private static final String REAL_SERVER_FILE = "160228282d2d05d0b2bdb20d01016002026003036004046005056000";

    private static ConsumerState partlyAcknowledgedState() {
        ConsumerState state = new ConsumerState();
        ConsumerConfigBuilder config = ConsumerConfig.builder().ackPolicy(AckPolicy.EXPLICIT);
        for (long seq = 1; seq <= 45; seq++) {
            state.applyDelivered(new ConsumerOp.Delivered(seq, seq, 1, seq * 1_000_000), config.build(), 0);
        }
        state.applyDelivered(new ConsumerOp.Delivered(46, 43, 2, 60_000_000), config.build(), 0);
        for (long seq = 1; seq <= 40; seq++) {
            state.applyAck(new ConsumerOp.Ack(seq, seq), AckPolicy.EXPLICIT, 0);
        }
        return state;
    }

    private static @Nullable ConsumerState readAfterCorruption(FileCorruption corruption, double randomValue) {
        ConsumerState state = partlyAcknowledgedState();
        return ConsumerStateFile.corrupt(state, corruption, () -> randomValue).read(state);
    }

    /** Returns the random value that selects the given bit of the file. */
    private static double randomValueForBit(int byteIndex, int bit) {
        return (byteIndex + (bit + 0.5) / Byte.SIZE)
                / ConsumerStateFile.encode(partlyAcknowledgedState().snapshot()).length;
    }

    @Test
    void decodesFileOfRealServer() {
        ConsumerSnapshot state = ConsumerStateFile.decode(HexFormat.of().parseHex(REAL_SERVER_FILE));
        assertThat(state).isNotNull();
        assertThat(state.ackFloorStreamSeq()).isEqualTo(40);
        assertThat(state.deliveredConsumerSeq()).isEqualTo(45);
        assertThat(state.pending()).containsOnlyKeys(41L, 42L, 43L, 44L, 45L);
        assertThat(state.pending().get(44L).consumerSeq()).isEqualTo(44);
    }

    @Test
    void roundTripsIntactFile() {
        ConsumerSnapshot written = partlyAcknowledgedState().snapshot();
        assertThat(ConsumerStateFile.decode(ConsumerStateFile.encode(written))).isEqualTo(written);
    }

    /** The expected values match what nats-server recovered. */
    @Test
    void acceptsCorruptNumbersButRejectsCorruptHeader() {
        assertThat(readAfterCorruption(new FileCorruption.BitFlips(1, 0), randomValueForBit(3, 4))
                        .ackFloorStreamSeq())
                .isEqualTo(56);
        assertThat(readAfterCorruption(new FileCorruption.BitFlips(1, 0), randomValueForBit(5, 2))
                        .deliveredStreamSeq())
                .isEqualTo(41);
        assertThat(readAfterCorruption(new FileCorruption.BitFlips(1, 0), randomValueForBit(0, 3)))
                .isNull();
        assertThat(readAfterCorruption(new FileCorruption.TornTail(), 0)).isNull();
    }

    @Test
    void rewritingStateRepairsFile() {
        ConsumerState state = partlyAcknowledgedState();
        ConsumerStateFile file = ConsumerStateFile.corrupt(state, new FileCorruption.TornTail(), () -> 0);
        state.applyAck(new ConsumerOp.Ack(41, 41), AckPolicy.EXPLICIT, 0);
        assertThat(file.read(state)).isSameAs(state);
    }

    /** Decoding always terminates with either a state or a rejection. */
    @Property
    void anyCorruptFileIsDecodedOrRejected(@ForAll long seed, @ForAll @IntRange(min = 1, max = 40) int bits) {
        Random random = new Random(seed);
        ConsumerState state = partlyAcknowledgedState();
        FileCorruption corruption =
                bits % 2 == 0 ? new FileCorruption.BitFlips(bits, 0) : new FileCorruption.Truncation(bits);
        ConsumerState recovered =
                ConsumerStateFile.corrupt(state, corruption, random::nextDouble).read(state);
        assertThat(recovered == null || recovered.ackFloorStreamSeq() >= 0).isTrue();
    }
}
