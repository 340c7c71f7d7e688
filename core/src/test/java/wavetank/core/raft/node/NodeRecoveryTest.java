package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftMessage;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftStorage;

/** Tests recovery from storage, snapshots and health reporting on a single node. */
class NodeRecoveryTest {
    @Test
    void replayCommitsUpToCommitIndexStoredInEntries() {
        NodeFixture fixture =
                new NodeFixture().log(2, 1, 1, 1, 1).recordEffects().started();
        assertThat(fixture.effects()).containsExactly("commit 2", "apply 1 [e1]", "apply 2 [e2]");
        assertThat(fixture.node().lastIndex()).isEqualTo(4);
        assertThat(fixture.node().term()).isEqualTo(1);
    }

    @Test
    void snapshotIsAppliedBeforeLog() {
        NodeFixture fixture =
                new NodeFixture().snapshot(7, 2).log(8, 2, 2).recordEffects().started();
        assertThat(fixture.effects()).containsExactly("restore snapshot: 7 state7", "commit 8", "apply 8 [e8]");
        assertThat(fixture.node().firstIndex()).isEqualTo(8);
    }

    @Test
    void misalignedLogIsTruncated() {
        NodeFixture fixture = new NodeFixture().snapshot(7, 2).log(7, 2, 2);
        fixture.storage.loseSnapshot();
        fixture.recordEffects().started();
        assertThat(fixture.effects()).containsExactly("WARN Misaligned WAL, will truncate");
        assertThat(fixture.node().lastIndex()).isZero();
        assertThat(fixture.node().term()).isEqualTo(2);
    }

    @Test
    void uncommittedAdditionSurvivesRestart() {
        NodeFixture fixture = new NodeFixture().log(0, 1);
        fixture.storage.log().append(1, 0, 1, 1, EntryBatch.of(new Entry.AddPeer(3)));
        fixture.started();
        assertThat(fixture.node().clusterSize()).isEqualTo(4);
        assertThat(fixture.node().hasPendingChange(3)).isTrue();
    }

    @Test
    void powerLossDropsLogTailButKeepsVote() {
        NodeFixture fixture = new NodeFixture().voted(4, 2).log(0, 1, 1, 4);
        fixture.storage.loseEntriesAfter(1);
        fixture.started();
        assertThat(fixture.node().lastIndex()).isEqualTo(1);
        assertThat(fixture.node().votedFor()).isEqualTo(2);
    }

    @Test
    void snapshotIsTakenAtTheAppliedIndexAndTheLogIsCompacted() {
        NodeFixture fixture = new NodeFixture()
                .leading()
                .propose("a")
                .propose("b")
                .acknowledge(2)
                .propose("c")
                .recordEffects();
        fixture.call((node, out) ->
                assertThat(node.snapshot(0, new TextSnapshot("s3"), false, out)).isEqualTo(SnapshotResult.DONE));
        assertThat(fixture.effects()).containsExactly("persist snapshot 3");
        assertThat(fixture.node().firstIndex()).isEqualTo(4);
        assertThat(fixture.node().needsSnapshot()).isFalse();
    }

    @Test
    void snapshotNeedsAppliedEntriesAndMustBeForcedDuringCatchup() {
        NodeFixture idle = new NodeFixture().started();
        idle.call((node, out) -> assertThat(node.snapshot(0, new TextSnapshot("s"), true, out))
                .isEqualTo(SnapshotResult.NOTHING_APPLIED));
        NodeFixture leaderWithCatchup = new NodeFixture().leading();
        for (int i = 0; i < 30; i++) {
            leaderWithCatchup.call((node, out) -> node.propose(0, 1, new TestOperation("x", 100_000), out));
        }
        leaderWithCatchup.receive(new RaftMessage.AppendResponse(0, 1, 1, false, 77));
        leaderWithCatchup.call((node, out) -> assertThat(node.snapshot(0, new TextSnapshot("s"), false, out))
                .isEqualTo(SnapshotResult.CATCHUPS_RUNNING));
        leaderWithCatchup.call((node, out) ->
                assertThat(node.snapshot(0, new TextSnapshot("s"), true, out)).isEqualTo(SnapshotResult.DONE));
    }

    @Test
    void snapshotReplayStepsDownAndRewindsCommit() {
        NodeFixture fixture = new NodeFixture().leading().propose("a").acknowledge(2);
        fixture.call((node, out) -> node.snapshot(0, new TextSnapshot("s2"), false, out))
                .propose("b")
                .acknowledge(2)
                .recordEffects();
        fixture.call((node, out) -> node.drainAndReplaySnapshot(fixture.now(), out));
        assertThat(fixture.effects())
                .contains("does not lead in term 1", "restore snapshot: 2 s2")
                .doesNotContain("apply 3 [b]");
        assertThat(fixture.node().commit()).isEqualTo(2);
        fixture.recordEffects().call((node, out) -> node.resumeApply(fixture.now(), out));
        assertThat(fixture.effects()).contains("commit 3");
    }

    @Test
    void nodeIsCurrentOnlyWithAppliedEntriesAndRecentLeaderContact() {
        NodeFixture fresh = new NodeFixture().started();
        assertThat(fresh.node().isCurrent(0)).isFalse();
        NodeFixture follower = new NodeFixture().log(1, 1, 1).started();
        assertThat(follower.node().isCurrent(0)).isTrue();
        follower.receive(new RaftMessage.AppendEntry(2, 1, 1, 1, 2, EntryBatch.EMPTY));
        assertThat(follower.node().isCurrent(2_000_000)).isTrue();
        assertThat(follower.node().isCurrent(2_000_001)).isFalse();
        assertThat(follower.node().isPeerCurrent(2, 2_000_000)).isTrue();
        assertThat(follower.node().isPeerCurrent(0, 0)).isFalse();
    }

    @Test
    void lagCountsCommittedEntriesThatPeerHasNotAcknowledged() {
        NodeFixture fixture = new NodeFixture()
                .leading()
                .propose("a")
                .propose("b")
                .acknowledge(2)
                .propose("c");
        assertThat(fixture.node().lag(0)).isEqualTo(3);
        assertThat(fixture.node().isPeerCurrent(0, fixture.now())).isFalse();
        assertThat(fixture.node().lag(2)).isZero();
        assertThat(fixture.node().isPeerCurrent(2, fixture.now())).isTrue();
    }

    @Test
    void formerLeaderResetsPeerProgressOnNextLeaderChange() {
        NodeFixture fixture = new NodeFixture().leading().acknowledge(0);
        fixture.call((node, out) -> node.stepDown(fixture.now(), RaftView.NO_PEER, 0, out));
        assertThat(fixture.node().lastContact(0)).isNotEqualTo(-1);
        fixture.electionTimeout();
        assertThat(fixture.node().lastContact(0)).isEqualTo(-1);
        assertThat(fixture.node().replicated(0)).isZero();
    }

    @Test
    void inMemoryLogIsLostOnRestart() {
        RaftStorage storage = RaftStorage.bootstrap(0b111, 3);
        storage.assignToDisk(0, false);
        storage.log().append(1, 0, 0, 0, TestOperation.batch("a"));
        RaftOptions options = new RaftOptions(0, 1, RaftProfile.V2_14_5, RaftTimings.PRODUCTION, true, false, false);
        RaftNode node = new RaftNode(options, storage, new wavetank.core.kernel.RandomSource(1));
        node.start(0, new RecordingEffects(storage));
        assertThat(node.lastIndex()).isZero();
    }

    @Test
    void storageCopyIsIndependent() {
        RaftStorage storage = new NodeFixture().snapshot(2, 1).log(2, 1, 1).storage;
        RaftStorage copy = storage.copy();
        copy.wipe();
        assertThat(copy.needsBootstrap()).isTrue();
        assertThat(storage.lastIndex()).isEqualTo(4);
        assertThat(storage.snapshotIndex()).isEqualTo(2);
    }
}
