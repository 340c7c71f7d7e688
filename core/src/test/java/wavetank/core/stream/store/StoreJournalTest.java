package wavetank.core.stream.store;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;

/** Tests which messages a crash removes from a file store. The first sync happens after five seconds. */
class StoreJournalTest {
    private long now;

    private StreamStore store(int replicas, int maxMsgs) {
        StreamConfigBuilder config =
                StreamConfig.builder().numReplicas(replicas).maxMsgs(maxMsgs);
        StreamStore store = new StreamStore(config.build());
        store.enableJournal(() -> now);
        store.setSyncSchedule(SyncSchedule.every(10 * SECOND, now, 0));
        return store;
    }

    private static void append(StreamStore store, int messages) {
        for (int i = 0; i < messages; i++) {
            append(store, "orders.new", 100);
        }
    }

    private static void append(StreamStore store, String subject, int size) {
        long lastSeqOnSubject = store.lastSeq();
        store.append(new StoredMessage(
                lastSeqOnSubject + 1, subject, Headers.NONE, Payload.sized("m", size), lastSeqOnSubject));
    }

    @Test
    void runsOverdueSyncOnResume() {
        StreamStore store = store(3, 0);
        append(store, 3);
        store.pauseSyncs();
        now = 20 * SECOND;
        store.powerOff(UnsyncedWritePolicy.LOSE, 0);
        assertThat(store.messages()).isZero();

        StreamStore resumed = store(3, 0);
        append(resumed, 3);
        resumed.pauseSyncs();
        now = 40 * SECOND;
        resumed.resumeSyncs();
        resumed.powerOff(UnsyncedWritePolicy.LOSE, 0);
        assertThat(resumed.messages()).isEqualTo(3);
    }

    @Test
    void killLosesWritesBufferedForLessThanEightMilliseconds() {
        StreamStore store = store(3, 0);
        append(store, 3);
        now += 8 * MILLISECOND;
        append(store, 2);
        now += MILLISECOND;
        store.onProcessKilled();
        assertThat(store.lastSeq()).isEqualTo(3);
        assertThat(store.messages()).isEqualTo(3);
    }

    @Test
    void flushesBufferAtSixteenKibibytes() {
        StreamStore store = store(3, 0);
        append(store, 200);
        store.onProcessKilled();
        assertThat(store.lastSeq()).isBetween(100L, 199L);
    }

    @Test
    void killLosesNothingFromUnreplicatedStream() {
        StreamStore unreplicated = store(1, 0);
        append(unreplicated, 3);
        unreplicated.onProcessKilled();
        assertThat(unreplicated.lastSeq()).isEqualTo(3);
    }

    @Test
    void powerFailureLosesUnsyncedWrites() {
        StreamStore store = store(3, 0);
        append(store, 3);
        now += 5 * SECOND;
        append(store, 2);
        now += SECOND;
        store.onProcessKilled();
        assertThat(store.powerOff(UnsyncedWritePolicy.LOSE, 0)).isTrue();
        assertThat(store.lastSeq()).isEqualTo(3);
        assertThat(store.get(4)).isNull();
    }

    @Test
    void losesNothingWhenEveryWriteIsSynced() {
        StreamStore store = store(3, 0);
        store.setSyncSchedule(SyncSchedule.ALWAYS);
        append(store, 3);
        store.onProcessKilled();
        assertThat(store.powerOff(UnsyncedWritePolicy.LOSE, 0)).isFalse();
        assertThat(store.lastSeq()).isEqualTo(3);
    }

    @Test
    void keepPolicyRetainsPageCacheWrites() {
        StreamStore store = store(3, 0);
        append(store, 3);
        now += SECOND;
        store.onProcessKilled();
        assertThat(store.powerOff(UnsyncedWritePolicy.KEEP, 0)).isFalse();
        assertThat(store.lastSeq()).isEqualTo(3);
    }

    @Property(tries = 500)
    void powerFailureRevertsStoreToLastSync(
            @ForAll @Size(max = 60) int[] before,
            @ForAll @Size(max = 60) int[] after,
            @ForAll @IntRange(max = 30) int maxMsgs) {
        now = 0;
        StreamStore store = store(3, maxMsgs);
        applyOperations(store, before);
        StreamSnapshot synced = store.snapshot(0);
        long lastSeqOnSubject = store.lastSeqOf("orders.1");
        now += 5 * SECOND;
        applyOperations(store, after);
        store.onProcessKilled();
        store.powerOff(UnsyncedWritePolicy.LOSE, 0);
        assertThat(store.snapshot(0)).isEqualTo(synced);
        assertThat(store.lastSeqOf("orders.1")).isEqualTo(lastSeqOnSubject);
        applyOperations(store, after);
        assertThat(store.lastSeq()).isGreaterThanOrEqualTo(synced.lastSeq());
    }

    @Property(tries = 500)
    void killRevertsStoreToLastFlush(
            @ForAll @Size(max = 60) int[] before,
            @ForAll @Size(max = 60) int[] after,
            @ForAll @IntRange(max = 30) int maxMsgs) {
        now = 0;
        StreamStore store = store(3, maxMsgs);
        applyOperations(store, before);
        store.flush();
        StreamSnapshot written = store.snapshot(0);
        long time = store.lastTimeMicros();
        long lastSeqOnSubject = store.lastSeqOf("orders.1");
        applyOperations(store, after);
        store.onProcessKilled();
        assertThat(store.snapshot(0)).isEqualTo(written);
        assertThat(store.lastTimeMicros()).isEqualTo(time);
        assertThat(store.lastSeqOf("orders.1")).isEqualTo(lastSeqOnSubject);
    }

    private static void applyOperations(StreamStore store, int[] operationCodes) {
        for (int code : operationCodes) {
            long seq = store.firstSeq() + Math.floorMod(code / 10, 20);
            switch (Math.floorMod(code, 10)) {
                case 0 -> store.remove(seq);
                case 1 -> store.compact(seq);
                case 2 -> store.skipTo(store.lastSeq() + 2);
                case 3 -> store.purge("orders.1", Long.MAX_VALUE, 1);
                default -> {
                    String subject = "orders." + Math.floorMod(code, 3);
                    append(store, subject, 50);
                }
            }
        }
    }
}
