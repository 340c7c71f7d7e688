package wavetank.core.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.TestOperation;

/** Tests which log entries survive a power failure. */
class RaftStorageTest {
    private RaftStorage storage = RaftStorage.bootstrap(0b111, 3);

    private void append(long now, long term) {
        storage.syncIfDue(now);
        long lastIndex = storage.log().last();
        storage.log()
                .append(
                        term,
                        0,
                        storage.log().termAt(lastIndex),
                        lastIndex,
                        TestOperation.batch("e" + term + "." + (lastIndex + 1)));
    }

    private void truncate(long now, long index) {
        storage.syncIfDue(now);
        storage.log().truncateAfter(index);
    }

    private List<String> entries() {
        List<String> entries = new ArrayList<>();
        for (long index = storage.log().first(); index <= storage.log().last(); index++) {
            entries.add(index + ":" + storage.log().termAt(index) + ":"
                    + storage.log().entriesAt(index));
        }
        return entries;
    }

    @Test
    void losesEntriesWrittenAfterLastSync() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        append(9 * SECOND, 1);
        append(11 * SECOND, 1);
        assertThat(storage.powerOff(12 * SECOND, UnsyncedWritePolicy.LOSE, 0)).isEqualTo(1);
        assertThat(storage.lastIndex()).isEqualTo(1);
    }

    @Test
    void losesNothingRightAfterASync() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        append(9 * SECOND, 1);
        append(11 * SECOND, 1);
        assertThat(storage.powerOff(130 * SECOND, UnsyncedWritePolicy.LOSE, 0)).isZero();
        assertThat(storage.lastIndex()).isEqualTo(2);
    }

    @Test
    void losesNothingIfEachWriteIsSynced() {
        storage.setSyncSchedule(0, SyncSchedule.ALWAYS);
        append(1, 1);
        append(1, 1);
        assertThat(storage.powerOff(1, UnsyncedWritePolicy.LOSE, 0)).isZero();
    }

    /**
     * Concurrent membership changes, a known defect of NATS 2.14.5, can remove all peers. The empty set is persisted
     * like any other.
     */
    @Test
    void emptyPeerSetDiffersFromMissingPeerFile() {
        assertThat(RaftStorage.bootstrap(0, 0).needsBootstrap()).isFalse();
        storage.wipe();
        assertThat(storage.needsBootstrap()).isTrue();
    }

    @Test
    void syncsNothingWhileNoProcessRuns() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        append(9 * SECOND, 1);
        storage.setSyncSchedule(9 * SECOND, SyncSchedule.NONE);
        assertThat(storage.powerOff(MINUTE, UnsyncedWritePolicy.LOSE, 0)).isEqualTo(1);
    }

    @Test
    void runsOverdueSyncOnResume() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        append(9 * SECOND, 1);
        storage.pauseSyncs(9 * SECOND);
        assertThat(storage.unsyncedCount(20 * SECOND)).isEqualTo(1);

        storage.resumeSyncs(30 * SECOND);
        append(31 * SECOND, 1);
        assertThat(storage.unsyncedCount(31 * SECOND)).isEqualTo(1);
        assertThat(storage.unsyncedCount(150 * SECOND)).isZero();
    }

    @Test
    void shortPauseDoesNotShiftSyncTimes() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        append(SECOND, 1);
        storage.pauseSyncs(SECOND);
        storage.resumeSyncs(2 * SECOND);
        assertThat(storage.unsyncedCount(9 * SECOND)).isEqualTo(1);
        assertThat(storage.unsyncedCount(10 * SECOND)).isZero();
    }

    @Test
    void keepsTermAndVoteAlthoughItLosesTheLog() {
        append(1, 1);
        storage.writeVote(7, (byte) 2);
        storage.powerOff(2, UnsyncedWritePolicy.LOSE, 0);
        assertThat(storage.lastIndex()).isZero();
        assertThat(List.of(storage.term(), (long) storage.vote())).containsExactly(7L, 2L);
    }

    @Test
    void onlyAnUnsyncedEntryIsTorn() {
        append(1, 1);
        append(1, 1);
        storage.log().markSynced();
        truncate(2, 1);
        assertThat(storage.powerOff(3, UnsyncedWritePolicy.TORN, -1L)).isZero();
        assertThat(storage.firstUnreadableIndex()).isZero();
        assertThat(storage.lastIndex()).isEqualTo(1);
    }

    @Test
    void firstSyncIsInSecondHalfOfInterval() {
        assertThat(SyncSchedule.every(2 * MINUTE, 0, 0).nextAfter(0)).isEqualTo(MINUTE);
        assertThat(SyncSchedule.every(2 * MINUTE, 0, 0.5).nextAfter(0)).isEqualTo(90 * SECOND);
        assertThat(SyncSchedule.every(2 * MINUTE, 0, 0.5).nextAfter(90 * SECOND))
                .isEqualTo(210 * SECOND);
    }

    /** Each number is a step: 0 syncs, 1 to 4 truncate that many entries, and the others append. */
    @Property(tries = 500)
    void powerFailureRestoresStateOfLastSync(@ForAll @Size(max = 60) List<@IntRange(min = 0, max = 12) Integer> steps) {
        storage = RaftStorage.bootstrap(0b111, 3);
        storage.setSyncSchedule(0, new SyncSchedule(100, 100));
        List<String> entriesAtLastSync = entries();
        long now = 0;
        long term = 1;
        for (int step : steps) {
            if (step == 0) {
                now += 100 - now % 100;
                entriesAtLastSync = entries();
            } else if (step <= 4) {
                truncate(now, Math.max(0, storage.log().last() - step));
                term++;
            } else {
                append(now, term);
            }
        }
        storage.powerOff(now, UnsyncedWritePolicy.LOSE, 0);
        assertThat(entries()).isEqualTo(entriesAtLastSync);
    }

    /** A reset, a snapshot from the leader and a second reset all happen between two syncs. */
    @Test
    void entriesRemovedByResetAreRestoredAtOriginalIndexes() {
        append(1, 1);
        append(1, 1);
        storage.log().markSynced();
        truncate(2, 0);
        storage.log().compactTo(200);
        storage.log().append(2, 200, 2, 200, TestOperation.batch("e2.201"));
        truncate(3, 0);
        append(4, 3);
        storage.powerOff(5, UnsyncedWritePolicy.LOSE, 0);
        assertThat(entries())
                .containsExactly("1:1:" + TestOperation.batch("e1.1"), "2:1:" + TestOperation.batch("e1.2"));
    }

    /**
     * Each number is a step: 0 syncs, 1 to 3 truncate that many entries, 4 resets the log, 5 and 6 compact it, 7
     * installs a snapshot from the leader, and the others append.
     */
    @Property(tries = 1000)
    void powerFailureNeverMovesEntriesToOtherIndexes(
            @ForAll @Size(max = 60) List<@IntRange(min = 0, max = 16) Integer> steps,
            @ForAll UnsyncedWritePolicy policy,
            @ForAll long randomBits) {
        storage = RaftStorage.bootstrap(0b111, 3);
        storage.setSyncSchedule(0, new SyncSchedule(100, 100));
        long now = 0;
        long term = 1;
        for (int step : steps) {
            long lastIndex = storage.log().last();
            if (step == 0) {
                now += 100 - now % 100;
            } else if (step <= 4) {
                truncate(now, step == 4 ? 0 : Math.max(0, lastIndex - step));
                term++;
            } else if (step <= 6) {
                storage.log().compactTo(Math.max(storage.log().first() - 1, lastIndex - step + 4));
            } else if (step == 7) {
                storage.log().compactTo(lastIndex + step);
            } else {
                append(now, term);
            }
        }
        long unsyncedWrites = storage.unsyncedCount(now);
        long lostEntries = storage.powerOff(now, policy, randomBits);
        assertThat(lostEntries).isBetween(0L, policy == UnsyncedWritePolicy.KEEP ? 0L : unsyncedWrites);
        for (long index = storage.log().first(); index <= storage.log().last(); index++) {
            assertThat(storage.log().entriesAt(index))
                    .isEqualTo(TestOperation.batch("e" + storage.log().termAt(index) + "." + index));
        }
        assertThat(storage.unsyncedCount(now)).isZero();
    }

    /** An unsynced truncation becomes permanent when a snapshot covers all entries appended after it. */
    @Test
    void truncatedEntriesAreNotRestoredAfterSnapshot() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        for (int i = 0; i < 10; i++) {
            append(9 * SECOND, 1);
        }
        truncate(11 * SECOND, 7);
        append(12 * SECOND, 2);
        append(12 * SECOND, 2);
        storage.log().compactTo(9);
        storage.powerOff(13 * SECOND, UnsyncedWritePolicy.LOSE, 0);
        storage.log().compactTo(9); // recovery also compacts the log to the snapshot index
        assertThat(entries()).isEmpty();
    }

    /** An entry that replaces a corrupt, lost entry is readable. */
    @Test
    void losingEntriesClearsTheirCorruption() {
        storage.setSyncSchedule(0, new SyncSchedule(10 * SECOND, 2 * MINUTE));
        append(9 * SECOND, 1);
        append(11 * SECOND, 1);
        storage.corruptLog(new FileCorruption.BitFlips(1, -1), () -> 0);
        storage.powerOff(12 * SECOND, UnsyncedWritePolicy.LOSE, 0);
        append(13 * SECOND, 1);
        assertThat(storage.firstUnreadableIndex()).isZero();
    }
}
