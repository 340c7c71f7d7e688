package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.raft.RaftView.NO_PEER;

import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftMessage;
import wavetank.core.raft.RaftMessage.AppendEntry;
import wavetank.core.raft.RaftMessage.AppendResponse;
import wavetank.core.raft.RaftMessage.Proposal;
import wavetank.core.raft.Role;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.EntryBatch;

/** Tests replication, commit counting, catch-up and stepping down on a single leader. */
class LeaderHandlerTest {
    @Test
    void queuedProposalsAreSentAsOneAppendEntry() {
        assertThat(new NodeFixture()
                        .leading()
                        .recordEffects()
                        .propose("a", "b", "c")
                        .effects())
                .containsExactly("store 2 (91 B)", "-> all append [a b c] term=1 prev=1:1 commit=1");
    }

    @Test
    void batchesHoldAtMost512Entries() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects();
        String[] names = new String[1_100];
        java.util.Arrays.fill(names, "x");
        fixture.propose(names);
        assertThat(fixture.node().lastIndex()).isEqualTo(4);
        assertThat(fixture.node().entriesAt(2).entryCount()).isEqualTo(512);
        assertThat(fixture.node().entriesAt(4).entryCount()).isEqualTo(76);
    }

    @Test
    void batchEndsWithEntryThatReachesSizeLimit() {
        NodeFixture fixture = new NodeFixture().leading().call((node, out) -> {
            for (int i = 0; i < 3; i++) {
                node.propose(0, 1, new TestOperation("big", 131_071), out);
            }
        });
        assertThat(fixture.node().entriesAt(2).entryCount()).isEqualTo(2);
        assertThat(fixture.node().entriesAt(3).entryCount()).isEqualTo(1);
    }

    @Test
    void rejectsProposalsFromAnotherTermOrOnFollower() {
        NodeFixture fixture = new NodeFixture().leading();
        assertThat(fixture.node().propose(0, 2, new TestOperation("x"), new RecordingEffects(fixture.storage)))
                .isFalse();
        assertThat(new NodeFixture()
                        .started()
                        .node()
                        .propose(0, 0, new TestOperation("x"), new RecordingEffects(fixture.storage)))
                .isFalse();
    }

    @Test
    void forwardedProposalsAreIgnoredUntilLeadershipIsAnnounced() {
        NodeFixture fixture = new NodeFixture().started().electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, 1, true, false)).recordEffects();
        fixture.receive(new Proposal(0, TestOperation.batch("early")));
        assertThat(fixture.effects()).isEmpty();
        fixture.acknowledge(2).recordEffects().receive(new Proposal(0, TestOperation.batch("now")));
        assertThat(fixture.effects()).contains("-> all append [now] term=1 prev=1:1 commit=1");
    }

    @Test
    void followerForwardsProposalToLeader() {
        assertThat(new NodeFixture()
                        .started()
                        .recordEffects()
                        .call((node, out) -> node.forward(0, new TestOperation("x"), out))
                        .effects())
                .containsExactly("-> leader propose [x]");
    }

    @Test
    void ackCountsOnlyForItsIndexButCommitIncludesEarlierEntries() {
        NodeFixture fixture = new NodeFixture().peers(0b11111, 5).started().electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, 1, true, false))
                .receive(new RaftMessage.VoteResponse(3, 1, true, false));
        fixture.acknowledge(2).acknowledge(3).propose("a").propose("b");
        fixture.receive(new AppendResponse(2, 1, 2, true, 0)).receive(new AppendResponse(3, 1, 3, true, 0));
        assertThat(fixture.node().commit()).isEqualTo(1);
        fixture.recordEffects().receive(new AppendResponse(2, 1, 3, true, 0));
        assertThat(fixture.effects())
                .containsExactly("commit 3", "-> all heartbeat term=1 prev=1:3 commit=3", "apply 2 [a]", "apply 3 [b]");
    }

    @Test
    void earlierTermEntriesCommitOnlyWithCurrentTermEntry() {
        NodeFixture fixture =
                new NodeFixture().log(0, 1, 2).voted(3, NO_PEER).started().electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, 4, true, false));
        fixture.receive(new AppendResponse(2, 2, 2, true, 0));
        assertThat(fixture.node().commit()).isZero();
        fixture.receive(new AppendResponse(2, 4, 3, true, 0));
        assertThat(fixture.node().commit()).isEqualTo(3);
    }

    @Test
    void acknowledgementsFromBeforeAStepDownDoNotCount() {
        NodeFixture fixture = new NodeFixture().peers(0b11111, 5).started().electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, 1, true, false))
                .receive(new RaftMessage.VoteResponse(3, 1, true, false));
        fixture.receive(new AppendResponse(2, 1, 1, true, 0));
        fixture.call((node, out) -> node.stepDown(fixture.now(), NO_PEER, 0, out))
                .electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, 2, true, false))
                .receive(new RaftMessage.VoteResponse(3, 2, true, false));
        fixture.receive(new AppendResponse(3, 1, 1, true, 0));
        assertThat(fixture.node().commit()).isZero();
    }

    @Test
    void sendsHeartbeatOnlyWhenIdle() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects().advanceMillis(999);
        assertThat(fixture.effects()).isEmpty();
        fixture.advanceMillis(1);
        assertThat(fixture.effects()).containsExactly("-> all heartbeat term=1 prev=1:1 commit=1");
        fixture.advanceMillis(500).recordEffects().propose("a").advanceMillis(500);
        assertThat(fixture.effects()).noneMatch(line -> line.contains("heartbeat"));
        fixture.advanceMillis(1_000);
        assertThat(fixture.effects()).contains("-> all heartbeat term=1 prev=1:2 commit=1");
    }

    @Test
    void heartbeatTimerSkipsMissedTicksAndKeepsItsPhase() {
        NodeFixture fixture = new NodeFixture().leading();
        long firstDeadline = fixture.node().deadline();
        fixture.node().tick(firstDeadline + 3_400_000, new RecordingEffects(fixture.storage));
        assertThat(fixture.node().deadline()).isEqualTo(firstDeadline + 4_000_000);
    }

    @Test
    void leaderStepsDownAfterTenSecondsWithoutQuorum() {
        NodeFixture fixture = new NodeFixture()
                .leading()
                .recordEffects()
                .advanceMillis(9_900)
                .acknowledge(2)
                .advanceMillis(10_000);
        assertThat(fixture.node().role()).isEqualTo(Role.LEADER);
        fixture.recordEffects().advanceMillis(100);
        assertThat(fixture.effects()).contains("does not lead in term 1");
        assertThat(fixture.node().leader()).isEqualTo(NO_PEER);
        assertThat(fixture.node().lastContact(2)).isPositive();
    }

    @Test
    void sendsCatchupEntriesInOneBurst() {
        NodeFixture fixture = new NodeFixture()
                .leading()
                .propose("a")
                .propose("b")
                .acknowledge(2)
                .recordEffects();
        fixture.receive(new AppendResponse(0, 1, 1, false, 77));
        assertThat(fixture.effects())
                .containsExactly(
                        "-> 0 catchup [a] term=1 prev=1:1 commit=1 leaderTerm=1",
                        "-> 0 catchup [b] term=1 prev=1:2 commit=1 leaderTerm=1");
        assertThat(fixture.node().activeCatchupCount()).isZero();
    }

    @Test
    void catchupBurstStopsAtTwoMebibytesAndTimesOutAfterTwoSeconds() {
        NodeFixture fixture = new NodeFixture().leading();
        for (int i = 0; i < 30; i++) {
            fixture.call((node, out) -> node.propose(fixture.now(), 1, new TestOperation("x", 100_000), out));
        }
        fixture.acknowledge(2).recordEffects().receive(new AppendResponse(0, 1, 1, false, 77));
        assertThat(fixture.effects()).hasSize(21);
        assertThat(fixture.node().activeCatchupCount()).isEqualTo(1);
        fixture.receive(new AppendResponse(0, 1, 2, true, 0));
        assertThat(fixture.effects()).hasSize(22);
        fixture.advanceMillis(1_999);
        assertThat(fixture.node().activeCatchupCount()).isEqualTo(1);
        fixture.advanceMillis(1);
        assertThat(fixture.node().activeCatchupCount()).isZero();
    }

    @Test
    void followerThatNeedsCompactedEntriesIsSentSnapshotAndPeerSet() {
        NodeFixture fixture = new NodeFixture().leading().propose("a").acknowledge(2);
        fixture.call((node, out) -> node.snapshot(0, new TextSnapshot("two"), false, out))
                .propose("b")
                .recordEffects();
        fixture.receive(new AppendResponse(0, 0, 0, false, 77));
        assertThat(fixture.effects())
                .containsExactly(
                        "-> 0 catchup [snapshot(two) peers{0,1,2}] term=1 prev=1:2 commit=2 leaderTerm=0",
                        "-> 0 catchup [b] term=1 prev=1:2 commit=2 leaderTerm=1");
    }

    @Test
    void leaderWithoutTheSnapshotStepsDown() {
        NodeFixture fixture = new NodeFixture().leading().propose("a").acknowledge(2);
        fixture.call((node, out) -> node.snapshot(0, new TextSnapshot("two"), false, out));
        fixture.storage.loseSnapshot();
        fixture.recordEffects().receive(new AppendResponse(0, 0, 0, false, 77));
        assertThat(fixture.effects())
                .containsExactly(
                        "does not lead in term 1",
                        "ERROR Error sending snapshot to follower [0]: raft: no snapshot available",
                        "election in 4000 ms");
    }

    @Test
    void leaderStepsDownWhenFollowerHasLongerLog() {
        NodeFixture fixture =
                new NodeFixture().leading().recordEffects().receive(new AppendResponse(0, 1, 9, false, 77));
        assertThat(fixture.effects()).contains("does not lead in term 1");
    }

    @Test
    void stepDownTransfersLeadershipToPreferredPeer() {
        NodeFixture fixture = new NodeFixture().leading().acknowledge(0).recordEffects();
        fixture.call((node, out) -> node.stepDown(fixture.now(), 0, -1L, out));
        assertThat(fixture.effects())
                .containsExactly(
                        "store 2 (86 B)",
                        "-> all append [transfer(0)] term=1 prev=1:1 commit=1",
                        "does not lead in term 1",
                        "election in 4000 ms");
        assertThat(fixture.node().votedFor()).isEqualTo(NodeFixture.SELF);
    }

    @Test
    void stepDownIgnoresPreferredPeerThatIsOfflineOrUnresponsive() {
        NodeFixture offline = new NodeFixture().leading().acknowledge(0).recordEffects();
        offline.call((node, out) -> node.stepDown(offline.now(), 0, 0b100, out));
        assertThat(offline.effects()).contains("-> all append [transfer(2)] term=1 prev=1:1 commit=1");
        NodeFixture unresponsive = new NodeFixture().leading().recordEffects();
        unresponsive.call((node, out) -> node.stepDown(unresponsive.now(), 0, -1L, out));
        assertThat(unresponsive.effects()).contains("-> all append [transfer(2)] term=1 prev=1:1 commit=1");
    }

    @Test
    void stepDownWithoutHealthyPeerDoesNotTransferLeadership() {
        NodeFixture fixture = new NodeFixture().leading().advanceMillis(3_000).recordEffects();
        fixture.call((node, out) -> node.stepDown(fixture.now(), NO_PEER, -1L, out));
        assertThat(fixture.effects()).containsExactly("does not lead in term 1", "election in 4000 ms");
        assertThat(fixture.node().stepDown(fixture.now(), NO_PEER, -1L, new RecordingEffects(fixture.storage)))
                .isFalse();
    }

    @Test
    void overrunLeaderStepsDownWithoutTransfer() {
        NodeFixture fixture = new NodeFixture().leading();
        for (int i = 0; i < 100_001; i++) {
            fixture.propose("x");
        }
        assertThat(fixture.node().lastIndex() - fixture.node().commit()).isEqualTo(100_001);
        fixture.recordEffects().propose("one more");
        assertThat(fixture.effects()).hasSize(3).contains("does not lead in term 1", "election in 4000 ms");
        assertThat(fixture.effects())
                .first()
                .asString()
                .startsWith("WARN Leader falling behind, stepping down: pindex");
    }

    @Test
    void stepDownDropsQueuedProposals() {
        NodeFixture fixture = new NodeFixture().leading();
        fixture.call((node, out) -> {
            node.propose(fixture.now(), 1, new TestOperation("lost"), out);
            node.stepDown(fixture.now(), NO_PEER, 0, out);
        });
        assertThat(fixture.node().lastIndex()).isEqualTo(1);
    }

    @Test
    void followerIgnoresAppendResponses() {
        NodeFixture fixture = new NodeFixture().started().recordEffects().receive(new AppendResponse(0, 9, 9, true, 0));
        assertThat(fixture.effects()).isEmpty();
    }

    /** Every append entry resets the election timer, but that timer must not determine a leader's deadline. */
    @Test
    void staleAppendEntryDoesNotDelayLeaderHeartbeat() {
        RaftNode node = new NodeFixture()
                .log(0, 1)
                .leading()
                .receive(new AppendEntry(2, 1, 0, 1, 1, EntryBatch.EMPTY))
                .node();
        assertThat(node.role()).isEqualTo(Role.LEADER);
        assertThat(node.isDueBefore(node.deadline() + 1)).isTrue();
    }
}
