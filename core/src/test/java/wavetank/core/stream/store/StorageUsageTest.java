package wavetank.core.stream.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;

/** Tests that the total always equals the sum of its stores' bytes. */
class StorageUsageTest {
    private static StreamStore store() {
        StreamConfigBuilder config = StreamConfig.builder().maxMsgs(3);
        return new StreamStore(config.build());
    }

    private static void append(StreamStore store, int size) {
        long seq = store.lastSeq() + 1;
        store.append(new StoredMessage(seq, "orders.new", Headers.NONE, Payload.sized("m", size), seq));
    }

    @Test
    void tracksAppendsAndRemovals() {
        StorageUsage usage = new StorageUsage(new StorageQuota(Long.MAX_VALUE, () -> {}));
        StreamStore full = store();
        append(full, 100);
        full.setUsageTracker(usage);
        StreamStore other = store();
        other.setUsageTracker(usage);
        for (int i = 1; i <= 5; i++) {
            append(full, 100 * i);
            append(other, 10 * i);
            assertThat(usage.totalBytes()).isEqualTo(full.bytes() + other.bytes());
        }
        full.remove(full.lastSeq());
        assertThat(usage.totalBytes()).isEqualTo(full.bytes() + other.bytes());
    }

    @Test
    void excludesStoreMovedToAnotherTracker() {
        StorageUsage before = new StorageUsage(new StorageQuota(Long.MAX_VALUE, () -> {}));
        StorageUsage after = new StorageUsage(new StorageQuota(Long.MAX_VALUE, () -> {}));
        StreamStore store = store();
        store.setUsageTracker(before);
        append(store, 100);
        store.setUsageTracker(after);
        assertThat(before.totalBytes()).isZero();
        assertThat(after.totalBytes()).isEqualTo(store.bytes()).isPositive();
        store.setUsageTracker(null);
        assertThat(after.totalBytes()).isZero();
    }
}
