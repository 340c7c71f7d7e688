package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.raft.RaftProfile.TEXTBOOK;
import static wavetank.core.raft.RaftProfile.V2_12_1;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.FileCorruption;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.raft.storage.WriteKind;

/** Tests the types of file corruption and how a Raft node handles corrupt files on its next start. */
class FileCorruptionTest {
    private static final DoubleSupplier CONSTANT_RANDOM_HALF = () -> 0.5;

    // ---- damaged records, in a file of ten 100-byte records (11 to 20) from which record 13 was removed

    private static final FileCorruption.RecordFile FILE = new FileCorruption.RecordFile() {
        @Override
        public long first() {
            return 11;
        }

        @Override
        public long last() {
            return 20;
        }

        @Override
        public long size(long record) {
            return record == 13 ? 0 : 100;
        }
    };

    private static List<String> damagedRecords(FileCorruption corruption) {
        List<String> damaged = new ArrayList<>();
        corruption.apply(
                FILE,
                CONSTANT_RANDOM_HALF,
                (record, position) -> damaged.add(record + (position == 0 ? "" : " from " + position)));
        return damaged;
    }

    @Test
    void bitFlipsHitRandomOrSpecifiedRecord() {
        assertThat(damagedRecords(new FileCorruption.BitFlips(2, 0))).containsExactly("16 from 0.5", "16 from 0.5");
        assertThat(damagedRecords(new FileCorruption.BitFlips(1, 1))).containsExactly("11 from 0.5");
        assertThat(damagedRecords(new FileCorruption.BitFlips(1, -1))).containsExactly("20 from 0.5");
        assertThat(damagedRecords(new FileCorruption.BitFlips(1, 11))).isEmpty();
    }

    @Test
    void truncationDamagesRecordAtCutPoint() {
        assertThat(damagedRecords(new FileCorruption.Truncation(1))).containsExactly("20");
        assertThat(damagedRecords(new FileCorruption.Truncation(200))).containsExactly("19");
        assertThat(damagedRecords(new FileCorruption.Truncation(201))).containsExactly("18");
        assertThat(damagedRecords(new FileCorruption.Truncation(5000))).containsExactly("11");
        assertThat(damagedRecords(new FileCorruption.Truncation(0)))
                .as("random length: 900^0.5 = 30 bytes")
                .containsExactly("20");
    }

    /**
     * The stale version of the file had 450 of the 900 bytes, so it ended in the middle of the fifth remaining record.
     */
    @Test
    void staleChunksDamageRecordsBeyondOldFileEnd() {
        assertThat(damagedRecords(new FileCorruption.StaleChunks(500, 1))).containsExactly("16 from 0.5", "17", "18");
    }

    @Test
    void misdirectedWriteDamagesSourceAndTargetRecords() {
        assertThat(damagedRecords(new FileCorruption.MisdirectedWrites(2))).containsExactly("20", "16", "19", "16");
    }

    // ---- logs

    @Test
    void recoveryTruncatesLogAtUnreadableEntry() {
        NodeFixture fixture = new NodeFixture().log(4, 1, 1, 1, 1, 1);
        assertThat(fixture.storage.corruptLog(new FileCorruption.BitFlips(1, 3), CONSTANT_RANDOM_HALF))
                .isTrue();
        fixture.recordEffects().started();
        assertThat(fixture.effects()).first().isEqualTo("WARN Could not load 3 from WAL");
        assertThat(fixture.node().lastIndex()).isEqualTo(2);
    }

    @Test
    void tornEntryIsTruncatedOnStart() {
        NodeFixture fixture = new NodeFixture().log(1, 1, 1, 1);
        fixture.storage.powerOff(1, UnsyncedWritePolicy.TORN, -1L);
        assertThat(fixture.storage.lastIndex()).isEqualTo(3);
        fixture.started();
        assertThat(fixture.node().lastIndex()).isEqualTo(2);
    }

    @Test
    void rewrittenEntryIsReadable() {
        NodeFixture fixture = new NodeFixture().log(0, 1, 1, 1, 1);
        fixture.storage.corruptLog(new FileCorruption.TornTail(), CONSTANT_RANDOM_HALF);
        fixture.storage.truncateLog(3);
        fixture.storage.log().append(2, 0, 1, 3, TestOperation.batch("new"));
        assertThat(fixture.started().node().lastIndex()).isEqualTo(4);
    }

    @Test
    void textbookProfileDiscardsCorruptLog() {
        NodeFixture fixture = new NodeFixture().profile(TEXTBOOK).recovering().log(4, 1, 1, 1, 1, 1);
        fixture.storage.corruptLog(new FileCorruption.TornTail(), CONSTANT_RANDOM_HALF);
        fixture.started();
        assertThat(fixture.node().lastIndex()).isZero();
        assertThat(fixture.storage.isIntact()).isFalse();
    }

    /**
     * Entries 6 and 7 carry the commit indexes 3 and 5, but the entries up to index 5 exist only in the corrupt
     * snapshot.
     */
    @Test
    void version2121ResetsLogWhenCommittedEntriesAreMissing() {
        NodeFixture fixture = new NodeFixture().profile(V2_12_1).recovering().snapshot(5, 2);
        fixture.storage.log().append(2, 3, 2, 5, TestOperation.batch("e6"));
        fixture.storage.log().append(2, 5, 2, 6, TestOperation.batch("e7"));
        fixture.storage.corruptSnapshot();
        assertThat(fixture.started().node().lastIndex()).isZero();
    }

    // ---- votes

    @ParameterizedTest
    @CsvSource({"7, 7, -1", "8, 7, -1", "9, 0, -1", "16, 0, -1"})
    void truncatedTermVoteFileIsPartiallyRead(long truncatedBytes, long term, int vote) {
        NodeFixture fixture = new NodeFixture().voted(7, 2).log(0, 1);
        fixture.storage.corruptTermVote(new FileCorruption.Truncation(truncatedBytes), CONSTANT_RANDOM_HALF);
        fixture.started();
        assertThat(fixture.node().term()).isEqualTo(term);
        assertThat(fixture.node().votedFor()).isEqualTo(vote);
    }

    @Test
    void bitFlipChangesTermOrInvalidatesVote() {
        NodeFixture fixture = new NodeFixture().voted(7, 2).log(0, 1);
        fixture.storage.corruptTermVote(new FileCorruption.BitFlips(1, 0), () -> 0);
        assertThat(fixture.started().node().term()).isEqualTo(6);
        NodeFixture other = new NodeFixture().voted(7, 2).log(0, 1);
        other.storage.corruptTermVote(new FileCorruption.BitFlips(1, 0), () -> 0.9);
        assertThat(other.started().node().votedFor()).isEqualTo(NodeFixture.SELF);
    }

    @Test
    void rewritingVoteClearsCorruption() {
        NodeFixture fixture = new NodeFixture().voted(7, 2).log(0, 1);
        fixture.storage.corruptTermVote(new FileCorruption.TornTail(), CONSTANT_RANDOM_HALF);
        fixture.storage.writeVote(8, (byte) 1);
        assertThat(fixture.started().node().votedFor()).isEqualTo(1);
    }

    // ---- peer file layout: cluster size (4 bytes), peer count (4 bytes), peer ids (8 bytes each), domain extension (2
    // bytes)

    private static NodeFixture withCorruptPeerFile(FileCorruption corruption, double random) {
        NodeFixture fixture = new NodeFixture();
        fixture.storage.corruptPeers(corruption, () -> random);
        return fixture;
    }

    @ParameterizedTest
    @CsvSource({
        "cluster size,       0, 2, 0b111",
        "number of peers,   33, 3, 0b001",
        "first peer id, 64, 3, 0b110",
        "domain,           264, 3, 0b111"
    })
    void bitFlipChangesPeerSet(String field, int bit, int size, String peers) {
        NodeFixture fixture = withCorruptPeerFile(new FileCorruption.BitFlips(1, 0), (bit + 0.5) / (34 * 8));
        assertThat(fixture.started().node().clusterSize()).as(field).isEqualTo(size);
        assertThat("0b%3s"
                        .formatted(Long.toBinaryString(fixture.node().peers()))
                        .replace(' ', '0'))
                .as(field)
                .isEqualTo(peers);
    }

    @Test
    void truncatedPeerFileIsRebuiltFromAssignmentOnlyIfUnreadable() {
        NodeFixture fixture = withCorruptPeerFile(new FileCorruption.TornTail(), 0);
        fixture.storage.rewriteUnreadablePeers(0b1011, 4);
        assertThat(fixture.started().node().clusterSize()).isEqualTo(4);
        NodeFixture stillReadable = withCorruptPeerFile(new FileCorruption.Truncation(2), 0);
        stillReadable.storage.rewriteUnreadablePeers(0b1011, 4);
        assertThat(stillReadable.started().node().clusterSize()).isEqualTo(3);
    }

    /** Observed on a real server: a peer state entry in the log overrides the peer file. */
    @Test
    void peerStateInLogOverridesCorruptPeerFile() {
        NodeFixture fixture = withCorruptPeerFile(new FileCorruption.BitFlips(1, 0), 0);
        fixture.storage.log().append(1, 0, 0, 0, EntryBatch.of(new Entry.PeerState(0b111, 3)));
        fixture.storage.log().append(1, 1, 1, 1, TestOperation.batch("e2"));
        assertThat(fixture.started().node().clusterSize()).isEqualTo(3);
        assertThat(fixture.storage.isIntact()).isTrue();
    }

    @Test
    void textbookProfileDetectsCorruptPeerFileAndDiscardsLog() {
        NodeFixture fixture = new NodeFixture().profile(TEXTBOOK).recovering().log(1, 1, 1);
        fixture.storage.corruptPeers(new FileCorruption.BitFlips(1, 0), () -> 0);
        assertThat(fixture.started().node().clusterSize()).isEqualTo(3);
        assertThat(fixture.node().lastIndex()).isZero();
    }

    // ---- lost syncs (an fsync that reports success without persisting the data)

    @Test
    void powerFailureLosesEntriesAfterLostSync() {
        RaftStorage storage = new NodeFixture().voted(7, 2).log(0, 1, 1).storage;
        storage.setSyncSchedule(0, SyncSchedule.ALWAYS);
        storage.loseSyncs(0, WriteKind.LOG, 1);
        storage.log().append(1, 0, 1, 2, TestOperation.batch("a"));
        assertThat(storage.copy().powerOff(1, UnsyncedWritePolicy.LOSE, 0)).isEqualTo(1);
        storage.syncIfDue(2);
        storage.log().append(1, 0, 1, 3, TestOperation.batch("b"));
        assertThat(storage.powerOff(3, UnsyncedWritePolicy.LOSE, 0))
                .as("the next sync persists everything")
                .isZero();
    }

    @Test
    void powerFailureLosesVoteAfterLostSync() {
        NodeFixture fixture = new NodeFixture().voted(7, 2).log(0, 1);
        fixture.storage.loseSyncs(0, WriteKind.VOTE, 1);
        fixture.storage.writeVote(8, (byte) 1);
        fixture.storage.powerOff(1, UnsyncedWritePolicy.LOSE, 0);
        fixture.started();
        assertThat(fixture.node().term()).isEqualTo(7);
        assertThat(fixture.node().votedFor()).isEqualTo(2);
    }

    // ---- write failures

    @Test
    void failedLogWriteClosesNodeButFailedSnapshotDoesNot() {
        NodeFixture fixture = new NodeFixture().leading().propose("a").acknowledge(2);
        fixture.storage.failNext(WriteKind.SNAPSHOT, 1);
        fixture.call((node, out) -> {
            assertThat(node.snapshot(0, new TextSnapshot("s"), false, out)).isEqualTo(SnapshotResult.NOT_WRITTEN);
            assertThat(node.snapshot(0, new TextSnapshot("s"), false, out)).isEqualTo(SnapshotResult.DONE);
        });
        fixture.storage.failNext(WriteKind.LOG, 1);
        fixture.recordEffects().propose("b");
        assertThat(fixture.effects()).contains("ERROR Critical write error: input/output error", "closed");
    }
}
