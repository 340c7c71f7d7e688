package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftMessage.AppendEntry;
import wavetank.core.raft.RaftMessage.CatchupEntry;
import wavetank.core.raft.RaftMessage.VoteRequest;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftSnapshot;

/** Tests how a single node handles append entries, log conflicts and catch-up. */
class AppendEntryHandlerTest {
    private static AppendEntry heartbeat(int leader, long term, long commit, long prevTerm, long prevIndex) {
        return new AppendEntry(leader, term, commit, prevTerm, prevIndex, EntryBatch.EMPTY);
    }

    @Test
    void matchingEntryIsStoredAndAcknowledgedAndAdvancesCommit() {
        assertThat(new NodeFixture()
                        .log(0, 1)
                        .started()
                        .receive(heartbeat(2, 1, 0, 1, 1))
                        .recordEffects()
                        .receive(new AppendEntry(2, 1, 1, 1, 1, TestOperation.batch("a", "b")))
                        .effects())
                .containsExactly("store 2 (85 B)", "commit 1", "-> 2 ack 1:2", "apply 1 [e1]");
    }

    @Test
    void notifiesStateMachineOfNewLeader() {
        NodeFixture fixture = new NodeFixture()
                .log(0, 1)
                .started()
                .advanceMillis(500)
                .recordEffects()
                .receive(heartbeat(2, 3, 0, 1, 1));
        assertThat(fixture.effects())
                .containsExactly(
                        "persist term=3 vote=-", "does not lead in term 3", "-> 2 ack 1:1", "election in 4000 ms");
        assertThat(fixture.node().leader()).isEqualTo(2);
        assertThat(fixture.node().lastContact(2)).isEqualTo(500_000);
    }

    @Test
    void staleEntryIsRejectedButResetsElectionTimer() {
        assertThat(new NodeFixture()
                        .log(0, 4)
                        .started()
                        .advanceMillis(500)
                        .recordEffects()
                        .receive(heartbeat(2, 3, 0, 1, 1))
                        .effects())
                .containsExactly("-> 2 reject stale term, at 4:1", "election in 4000 ms");
    }

    @Test
    void leaderRejectsEntryFromOlderTerm() {
        NodeFixture fixture = new NodeFixture()
                .voted(4, RaftView.NO_PEER)
                .leading()
                .recordEffects()
                .receive(heartbeat(0, 3, 0, 0, 0));
        assertThat(fixture.effects()).containsExactly("-> 0 reject stale term, at 5:1");
        assertThat(fixture.node().isLeader()).isTrue();
    }

    @Test
    void leaderFollowsALeaderOfAHigherTerm() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects().receive(heartbeat(0, 3, 1, 1, 1));
        assertThat(fixture.effects())
                .containsExactly(
                        "does not lead in term 3", "persist term=3 vote=-", "-> 0 ack 1:1", "election in 4000 ms");
    }

    @Test
    void logGapStartsCatchupThatIgnoresLiveEntries() {
        assertThat(new NodeFixture()
                        .log(0, 1)
                        .started()
                        .receive(heartbeat(2, 1, 0, 1, 1))
                        .recordEffects()
                        .receive(heartbeat(2, 1, 5, 1, 5))
                        .receive(new AppendEntry(2, 1, 5, 1, 5, TestOperation.batch("x")))
                        .effects())
                .containsExactly("-> 2 request catch-up after 1:1");
    }

    @Test
    void catchupEntriesAreStoredAndCommittedButNeverAcknowledged() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().receive(heartbeat(2, 1, 2, 1, 2));
        long inbox = inbox(fixture);
        fixture.recordEffects().receive(new CatchupEntry(2, inbox, 1, 1, 1, 1, TestOperation.batch("b"), 1));
        assertThat(fixture.effects())
                .containsExactly("store 2 (79 B)", "catching up: true", "commit 1", "apply 1 [e1]");
        assertThat(fixture.node().isCatchingUp()).isTrue();
        fixture.recordEffects().receive(heartbeat(2, 1, 2, 1, 2));
        assertThat(fixture.effects()).containsExactly("catching up: false", "commit 2", "-> 2 ack 1:2", "apply 2 [b]");
        assertThat(fixture.node().isCatchingUp()).isFalse();
    }

    private static long inbox(NodeFixture fixture) {
        assertThat(fixture.node().isCatchingUp()).isTrue();
        return fixture.node().catchup.inbox();
    }

    @Test
    void stalledCatchupIsRequestedAgainOnNextLiveEntry() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().receive(heartbeat(2, 1, 0, 1, 9));
        long firstInbox = inbox(fixture);
        fixture.advanceMillis(1_900).recordEffects().receive(heartbeat(2, 1, 0, 1, 9));
        assertThat(fixture.effects()).containsExactly("election in 4000 ms");
        fixture.advanceMillis(200).recordEffects().receive(heartbeat(2, 1, 0, 1, 9));
        assertThat(fixture.effects()).containsExactly("-> 2 request catch-up after 1:1", "election in 4000 ms");
        assertThat(inbox(fixture)).isNotEqualTo(firstInbox);
        fixture.recordEffects().receive(new CatchupEntry(2, firstInbox, 1, 0, 1, 1, TestOperation.batch("late"), 1));
        assertThat(fixture.effects()).isEmpty();
    }

    @Test
    void snapshotReplacesLog() {
        NodeFixture fixture = new NodeFixture().log(1, 1, 1).started().receive(heartbeat(2, 3, 9, 3, 9));
        EntryBatch snapshot =
                EntryBatch.of(List.of(new Entry.Snapshot(new TextSnapshot("s9")), new Entry.PeerState(0b1111, 4)));
        fixture.recordEffects().receive(new CatchupEntry(2, inbox(fixture), 3, 9, 3, 9, snapshot, 0));
        assertThat(fixture.effects())
                .containsExactly(
                        "persist peers={0,1,2,3} size=4",
                        "persist snapshot 9",
                        "catching up: true",
                        "restore snapshot: 9 s9");
        assertThat(fixture.node().commit()).isEqualTo(9);
        assertThat(fixture.node().applied()).isEqualTo(9);
        assertThat(fixture.node().lastTerm()).isEqualTo(3);
        assertThat(fixture.node().firstIndex()).isEqualTo(10);
    }

    @Test
    void replacementSnapshotIsDeliveredBeforeCatchupSignal() {
        NodeFixture fixture = new NodeFixture().snapshot(2, 1).started().receive(heartbeat(2, 3, 9, 3, 9));
        EntryBatch snapshot =
                EntryBatch.of(List.of(new Entry.Snapshot(new TextSnapshot("s9")), new Entry.PeerState(0b111, 3)));
        fixture.recordEffects().receive(new CatchupEntry(2, inbox(fixture), 3, 9, 3, 9, snapshot, 0));
        assertThat(fixture.effects())
                .containsExactly("persist snapshot 9", "restore snapshot: 9 s9", "catching up: true");
    }

    @Test
    void cancelsCatchupThatStartsBeyondLogWithoutSnapshot() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().receive(heartbeat(2, 1, 0, 1, 9));
        fixture.recordEffects().receive(new CatchupEntry(2, inbox(fixture), 1, 0, 1, 7, TestOperation.batch("x"), 1));
        assertThat(fixture.effects())
                .contains("WARN Expected first catchup entry to be a snapshot and peerstate, will retry");
        assertThat(fixture.node().isCatchingUp()).isFalse();
    }

    @Test
    void voteRequestOfAHigherTermCancelsTheCatchup() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().receive(heartbeat(2, 1, 0, 1, 9));
        fixture.receive(new VoteRequest(0, 2, 1, 9));
        assertThat(fixture.node().isCatchingUp()).isFalse();
    }

    @Test
    void overwritesOldLeaderEntriesAfterMatchingPredecessor() {
        assertThat(new NodeFixture()
                        .log(0, 1, 1, 1)
                        .started()
                        .receive(heartbeat(2, 2, 1, 1, 3))
                        .recordEffects()
                        .receive(new AppendEntry(2, 2, 1, 1, 1, TestOperation.batch("new")))
                        .effects())
                .containsExactly("truncate to 1", "store 2 (81 B)", "-> 2 ack 2:2");
    }

    @Test
    void truncatesConflictingEntryWithoutResponding() {
        NodeFixture fixture = new NodeFixture()
                .log(0, 1, 2, 2)
                .started()
                .advanceMillis(10)
                .recordEffects()
                .receive(heartbeat(2, 3, 0, 3, 3));
        assertThat(fixture.effects())
                .containsExactly(
                        "persist term=3 vote=-", "does not lead in term 3", "truncate to 2", "election in 4000 ms");
        assertThat(fixture.node().lastTerm()).isEqualTo(2);
    }

    @Test
    void lateEntryNeverTruncatesCommittedEntries() {
        NodeFixture fixture = new NodeFixture().log(3, 1, 1, 1, 1).started().receive(heartbeat(2, 1, 3, 1, 4));
        fixture.recordEffects().receive(new AppendEntry(2, 1, 0, 1, 1, TestOperation.batch("e2")));
        assertThat(fixture.effects()).isEmpty();
        assertThat(fixture.node().lastIndex()).isEqualTo(4);
    }

    @Test
    void unknownPredecessorResetsLog() {
        NodeFixture fixture =
                new NodeFixture().snapshot(5, 2).log(5, 2, 2).started().receive(heartbeat(2, 3, 5, 2, 7));
        fixture.recordEffects().receive(new AppendEntry(2, 3, 5, 3, 5, TestOperation.batch("x")));
        assertThat(fixture.effects()).containsExactly("WARN Resetting WAL state", "truncate to 0");
        assertThat(fixture.node().commit()).isZero();
        assertThat(fixture.node().term()).isEqualTo(3);
        assertThat(fixture.node().needsSnapshot()).isFalse();
    }

    @Test
    void entryFollowingSnapshotTruncatesLogToSnapshot() {
        NodeFixture fixture =
                new NodeFixture().snapshot(5, 2).log(5, 3, 3).started().receive(heartbeat(2, 4, 5, 3, 7));
        fixture.recordEffects().receive(new AppendEntry(2, 4, 5, 2, 5, TestOperation.batch("x")));
        assertThat(fixture.effects()).containsExactly("truncate to 5", "store 6 (79 B)", "-> 2 ack 4:6");
    }

    @Test
    void truncationUndoesUncommittedMembershipChange() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().receive(heartbeat(2, 1, 0, 1, 1));
        fixture.receive(new AppendEntry(2, 1, 0, 1, 1, EntryBatch.of(new Entry.AddPeer(3))));
        assertThat(fixture.node().peers()).isEqualTo(0b1111);
        assertThat(fixture.node().hasPendingChange(3)).isTrue();
        fixture.recordEffects().receive(new AppendEntry(0, 2, 0, 1, 1, TestOperation.batch("x")));
        assertThat(fixture.node().peers()).isEqualTo(0b111);
        assertThat(fixture.node().clusterSize()).isEqualTo(3);
        assertThat(fixture.node().hasPendingChange(3)).isFalse();
    }

    @Test
    void pausedNodeDefersCommits() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().call((node, out) -> node.pauseApply(0, out));
        fixture.recordEffects().receive(new AppendEntry(2, 1, 1, 1, 1, TestOperation.batch("b")));
        assertThat(fixture.effects()).doesNotContain("commit 1").contains("-> 2 ack 1:2");
        assertThat(fixture.node().isCurrent(fixture.now())).isFalse();
        fixture.recordEffects().call((node, out) -> node.resumeApply(0, out));
        assertThat(fixture.effects()).containsExactly("commit 1", "apply 1 [e1]");
    }

    @Test
    void leaderTransferMakesTheNamedNodeCampaignAndLaterEntriesDoNotStopIt() {
        NodeFixture fixture = new NodeFixture()
                .log(0, 1)
                .started()
                .receive(heartbeat(2, 1, 0, 1, 1))
                .recordEffects();
        fixture.receive(new AppendEntry(2, 1, 1, 1, 1, EntryBatch.of(new Entry.LeaderTransfer(NodeFixture.SELF))));
        assertThat(fixture.effects()).contains("election in 10 ms");
        fixture.advanceMillis(5).receive(heartbeat(2, 1, 2, 1, 2));
        assertThat(fixture.node().deadline()).isEqualTo(10_000);
    }

    @Test
    void leaderTransferToAnotherPeerOrToAnObserverStartsNoCampaign() {
        NodeFixture other = new NodeFixture()
                .started()
                .receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.of(new Entry.LeaderTransfer(0))));
        assertThat(other.node().deadline()).isEqualTo(4_000_000);
        NodeFixture observer = new NodeFixture()
                .observer()
                .started()
                .receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.of(new Entry.LeaderTransfer(NodeFixture.SELF))));
        assertThat(observer.node().deadline()).isEqualTo(4_000_000);
    }

    @Test
    void pausedTransferTargetCampaignsWhenItIsResumed() {
        NodeFixture fixture = new NodeFixture().started().call((node, out) -> node.pauseApply(0, out));
        fixture.receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.of(new Entry.LeaderTransfer(NodeFixture.SELF))));
        fixture.call((node, out) -> node.resumeApply(0, out));
        assertThat(fixture.node().deadline()).isEqualTo(10_000);
    }

    @Test
    void overrunFollowerDropsEntriesUntilBacklogShrinks() {
        NodeFixture fixture = new NodeFixture().holdApplies().started();
        for (int i = 0; i < 100_001; i++) {
            fixture.receive(new AppendEntry(2, 1, i, i == 0 ? 0 : 1, i, TestOperation.batch("x")));
        }
        fixture.recordEffects().receive(heartbeat(2, 1, 100_001, 1, 100_001));
        assertThat(fixture.node().commit()).isEqualTo(100_001);
        assertThat(fixture.node().isOverrun()).isFalse();
        fixture.recordEffects().receive(heartbeat(2, 1, 100_001, 1, 100_001));
        assertThat(fixture.effects()).hasSize(1).first().asString().startsWith("WARN Quorum paused, falling behind");
        fixture.call((node, out) -> node.applied(0, 90_000, out))
                .recordEffects()
                .receive(heartbeat(2, 1, 100_001, 1, 100_001));
        assertThat(fixture.effects()).isEmpty();
        fixture.call((node, out) -> node.applied(0, 90_001, out))
                .recordEffects()
                .receive(heartbeat(2, 1, 100_001, 1, 100_001));
        assertThat(fixture.effects())
                .contains("-> 2 ack 1:100001")
                .anyMatch(line -> line.startsWith("WARN Quorum resumed"));
        assertThat(fixture.node().overrunCount()).isEqualTo(1);
    }

    @Test
    void overrunFollowerCancelsCatchup() {
        long[] terms = new long[100_001];
        Arrays.fill(terms, 1);
        NodeFixture fixture =
                new NodeFixture().log(100_000, terms).holdApplies().started();
        fixture.receive(heartbeat(2, 1, 100_000, 1, 200_000));
        long inbox = inbox(fixture);
        fixture.recordEffects()
                .receive(new CatchupEntry(2, inbox, 1, 100_001, 1, 100_001, TestOperation.batch("x"), 1));
        assertThat(fixture.effects()).containsExactly("store 100002 (79 B)", "catching up: true", "commit 100001");
        fixture.recordEffects()
                .receive(new CatchupEntry(2, inbox, 1, 100_002, 1, 100_002, TestOperation.batch("y"), 1));
        assertThat(fixture.effects())
                .hasSize(2)
                .anyMatch(line -> line.startsWith("WARN Quorum paused"))
                .contains("catching up: false");
        assertThat(fixture.node().lastIndex()).isEqualTo(100_002);
        assertThat(fixture.node().isCatchingUp()).isFalse();
    }

    @Test
    void logWriteFailureClosesNodeWithoutResponding() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started().receive(heartbeat(2, 1, 0, 1, 1));
        fixture.storage.failWrites("input/output error");
        fixture.recordEffects().receive(new AppendEntry(2, 1, 0, 1, 1, TestOperation.batch("x")));
        assertThat(fixture.effects()).containsExactly("ERROR Critical write error: input/output error", "closed");
    }

    @Test
    void nodeOutOfResourcesDropsEntries() {
        NodeFixture fixture = new NodeFixture().started();
        fixture.node().setOutOfResources(true);
        fixture.advanceMillis(10).recordEffects().receive(new AppendEntry(2, 1, 0, 0, 0, TestOperation.batch("x")));
        assertThat(fixture.effects()).isEmpty();
        fixture.electionTimeout();
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void nodeWithoutSnapshotInstallsSnapshotEntry() {
        NodeFixture fixture = new NodeFixture().log(1, 1, 1).started();
        fixture.receive(new AppendEntry(2, 1, 2, 1, 2, EntryBatch.of(new Entry.Snapshot(new TextSnapshot("scaled")))));
        fixture.recordEffects().receive(heartbeat(2, 1, 3, 1, 3));
        assertThat(fixture.effects())
                .containsExactly("commit 3", "-> 2 ack 1:3", "apply 3 [snapshot(scaled)]", "persist snapshot 2");
        assertThat(fixture.node().snapshot()).isEqualTo(new RaftSnapshot(2, 1, 0b111, 3, new TextSnapshot("scaled")));
    }
}
