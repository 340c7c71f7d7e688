package wavetank.core.stream.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.raft.storage.FileCorruption;

/** Tests recovery from corrupt message blocks. Messages are 1 MiB, so eight fill a block. */
final class MessageBlockCorruptionTest {
    private static final double IN_PAYLOAD = 0.5;
    private static final double IN_HEADER = 0;

    private final StreamStore store = new StreamStore(StreamConfig.builder().build());
    private final MessageBlockCorruption corruption = new MessageBlockCorruption();

    MessageBlockCorruptionTest() {
        for (int seq = 1; seq <= 20; seq++) {
            store.append(new StoredMessage(seq, "s", Headers.NONE, Payload.sized("x", 1 << 20), seq));
        }
    }

    /** Flips one bit per block, in the middle record, at the given fraction of the record's length. */
    private void flip(double offsetFraction) {
        int[] draw = {0};
        corruption.corrupt(store, new FileCorruption.BitFlips(1, 0), () -> draw[0]++ % 2 == 0 ? 0.5 : offsetFraction);
    }

    @Test
    void truncatesEachBlockBeforeFirstCorruptRecord() {
        flip(IN_PAYLOAD);
        assertThat(store.messages()).as("before recovery").isEqualTo(20);
        assertThat(corruption.recover(store, false)).isEqualTo(4 + 4 + 2);
        assertThat(store.get(4)).isNotNull();
        assertThat(store.get(5)).isNull();
        assertThat(store.get(8)).isNull();
        assertThat(store.get(9)).isNotNull();
        assertThat(store.lastSeq()).isEqualTo(18);
        assertThat(store.messages()).isEqualTo(10);
        assertThat(corruption.recover(store, false)).as("second recovery").isZero();
    }

    @Test
    void validIndexHidesPayloadCorruptionOnly() {
        flip(IN_PAYLOAD);
        assertThat(corruption.recover(store, true)).isZero();
        flip(IN_HEADER);
        assertThat(corruption.recover(store, true)).isEqualTo(10);
    }

    @Test
    void streamThatLosesAllMessagesResumesAtStartOfLastBlock() {
        corruption.corrupt(store, new FileCorruption.BitFlips(1, 0), () -> 0);
        assertThat(corruption.recover(store, false)).isEqualTo(20);
        assertThat(store.messages()).isZero();
        assertThat(store.lastSeq()).isEqualTo(16);
        assertThat(store.firstSeq()).isEqualTo(17);
    }
}
