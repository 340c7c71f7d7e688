package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static wavetank.core.raft.RaftView.NO_PEER;

import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftMessage.AppendEntry;
import wavetank.core.raft.RaftMessage.AppendResponse;
import wavetank.core.raft.RaftMessage.VoteRequest;
import wavetank.core.raft.RaftMessage.VoteResponse;
import wavetank.core.raft.Role;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.EntryBatch;

/** Tests campaigning, voting and vote counting on a single node. */
class ElectionHandlerTest {
    @Test
    void candidatePersistsTermAndVoteBeforeRequestingVotes() {
        assertThat(new NodeFixture()
                        .log(0, 1, 1)
                        .started()
                        .recordEffects()
                        .electionTimeout()
                        .effects())
                .containsExactly(
                        "persist term=2 vote=-",
                        "persist term=2 vote=1",
                        "-> all vote? term=2 last=1:2",
                        "election in 4000 ms");
    }

    @Test
    void rejectsSecondVoteInSameTerm() {
        assertThat(new NodeFixture()
                        .started()
                        .recordEffects()
                        .receive(new VoteRequest(2, 5, 0, 0))
                        .receive(new VoteRequest(0, 5, 0, 0))
                        .effects())
                .containsExactly(
                        "persist term=5 vote=-",
                        "persist term=5 vote=2",
                        "-> 2 vote granted term=5",
                        "-> 0 vote refused (empty) term=5");
    }

    @Test
    void grantsVoteToSameCandidateAgain() {
        assertThat(new NodeFixture()
                        .voted(5, 2)
                        .started()
                        .recordEffects()
                        .receive(new VoteRequest(2, 5, 0, 0))
                        .effects())
                .containsExactly("-> 2 vote granted term=5");
    }

    @Test
    void rejectsStaleTermWithoutResettingTimer() {
        NodeFixture fixture = new NodeFixture().log(0, 3).started();
        long deadline = fixture.node().deadline();
        fixture.advanceMillis(1_000).recordEffects().receive(new VoteRequest(2, 2, 2, 9));
        assertThat(fixture.effects()).containsExactly("-> 2 vote refused term=3");
        assertThat(fixture.node().deadline()).isEqualTo(deadline);
    }

    @Test
    void nodeWithNewerLogRejectsVoteAdoptsTermAndCampaignsEarly() {
        NodeFixture fixture = new NodeFixture()
                .log(0, 1, 1)
                .started()
                .advanceMillis(100)
                .recordEffects()
                .receive(new VoteRequest(2, 2, 1, 1));
        assertThat(fixture.effects()).hasSize(3).startsWith("persist term=2 vote=-", "-> 2 vote refused term=2");
        assertThat(fixture.node().deadline() - fixture.now()).isBetween(100_000L, 799_999L);
    }

    @Test
    void candidateWithNewerLogKeepsItsTimer() {
        NodeFixture fixture = new NodeFixture().log(0, 1, 1).started().electionTimeout();
        long deadline = fixture.node().deadline();
        fixture.advanceMillis(10).recordEffects().receive(new VoteRequest(2, 2, 1, 1));
        assertThat(fixture.effects()).containsExactly("-> 2 vote refused term=2");
        assertThat(fixture.node().deadline()).isEqualTo(deadline);
    }

    @Test
    void longerLogOfAnOlderTermDoesNotWinTheVote() {
        assertThat(new NodeFixture()
                        .log(0, 1, 2)
                        .started()
                        .recordEffects()
                        .receive(new VoteRequest(2, 3, 1, 9))
                        .effects())
                .contains("-> 2 vote refused term=3");
    }

    @Test
    void electedLeaderAppendsPeerState() {
        assertThat(new NodeFixture()
                        .log(0, 1)
                        .started()
                        .electionTimeout()
                        .recordEffects()
                        .receive(new VoteResponse(2, 2, true, false))
                        .effects())
                .containsExactly("store 2 (112 B)", "-> all append [peers{0,1,2}] term=2 prev=1:1 commit=0");
    }

    @Test
    void leadershipIsAnnouncedWhenTheFirstEntryOfTheTermIsProcessed() {
        assertThat(new NodeFixture()
                        .log(0, 1)
                        .started()
                        .electionTimeout()
                        .receive(new VoteResponse(2, 2, true, false))
                        .recordEffects()
                        .acknowledge(2)
                        .effects())
                .containsExactly(
                        "commit 2",
                        "-> all heartbeat term=2 prev=2:2 commit=2",
                        "apply 1 [e1]",
                        "apply 2 [peers{0,1,2}]",
                        "leads in term 2");
    }

    @Test
    void leaderDoesNotAnnounceLeadershipUntilAllEntriesAreApplied() {
        NodeFixture fixture = new NodeFixture()
                .log(0, 1)
                .holdApplies()
                .started()
                .electionTimeout()
                .receive(new VoteResponse(2, 2, true, false))
                .acknowledge(2);
        assertThat(fixture.node().role()).isEqualTo(Role.LEADER);
        assertThat(fixture.node().isLeader()).isFalse();
        fixture.releaseApplies();
        assertThat(fixture.node().isLeader()).isTrue();
    }

    @Test
    void ignoresRejectionsAndVotesFromOtherTerms() {
        NodeFixture fixture = new NodeFixture()
                .started()
                .electionTimeout()
                .receive(new VoteResponse(2, 1, false, false))
                .receive(new VoteResponse(0, 0, true, false));
        assertThat(fixture.node().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void ignoresNonMemberVotesOnceAllPeersAreKnown() {
        NodeFixture fixture =
                new NodeFixture().log(0, 1).started().electionTimeout().receive(new VoteResponse(5, 2, true, false));
        assertThat(fixture.node().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void countsNonMemberVotesWhilePeerSetIsIncomplete() {
        NodeFixture fixture = new NodeFixture()
                .peers(0b010, 3)
                .started()
                .electionTimeout()
                .receive(new VoteResponse(2, 1, true, false));
        assertThat(fixture.node().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void emptyLogVotesCountOnlyWhenUnanimous() {
        NodeFixture fixture =
                new NodeFixture().log(0, 1).started().electionTimeout().receive(new VoteResponse(2, 2, true, true));
        assertThat(fixture.node().role()).isEqualTo(Role.CANDIDATE);
        fixture.receive(new VoteResponse(0, 2, true, true));
        assertThat(fixture.node().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void recoveredNodeFlagsEmptyLogInVote() {
        assertThat(new NodeFixture()
                        .recovering()
                        .started()
                        .recordEffects()
                        .receive(new VoteRequest(2, 1, 0, 0))
                        .effects())
                .contains("-> 2 vote granted (empty) term=1");
    }

    @Test
    void candidateBecomesFollowerOnHigherTermResponse() {
        assertThat(new NodeFixture()
                        .started()
                        .electionTimeout()
                        .recordEffects()
                        .receive(new VoteResponse(2, 7, false, false))
                        .effects())
                .containsExactly("persist term=7 vote=-");
    }

    @Test
    void leaderStepsDownOnHigherTermVoteResponseWithoutAdoptingTerm() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects().receive(new VoteResponse(0, 9, false, false));
        assertThat(fixture.effects()).containsExactly("does not lead in term 1", "election in 4000 ms");
        assertThat(fixture.node().term()).isEqualTo(1);
    }

    @Test
    void candidateFollowsALeaderOfItsTerm() {
        NodeFixture fixture = new NodeFixture()
                .started()
                .electionTimeout()
                .recordEffects()
                .receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.EMPTY));
        assertThat(fixture.effects()).containsExactly("-> 2 ack 0:0");
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
        assertThat(fixture.node().leader()).isEqualTo(2);
    }

    @Test
    void candidateRejectsLeaderOfOlderTerm() {
        NodeFixture fixture = new NodeFixture()
                .voted(4, NO_PEER)
                .started()
                .electionTimeout()
                .recordEffects()
                .receive(new AppendEntry(2, 4, 0, 0, 0, EntryBatch.EMPTY));
        assertThat(fixture.effects()).containsExactly("-> 2 reject stale term, at 5:0");
        assertThat(fixture.node().role()).isEqualTo(Role.CANDIDATE);
        assertThat(fixture.node().term()).isEqualTo(5);
    }

    @Test
    void leaderStepsDownOnHigherTermVoteRequest() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects().receive(new VoteRequest(0, 8, 1, 1));
        assertThat(fixture.effects())
                .containsExactly(
                        "does not lead in term 1",
                        "persist term=8 vote=-",
                        "persist term=8 vote=0",
                        "-> 0 vote granted term=8",
                        "election in 4000 ms");
    }

    @Test
    void nodeWithUnappliedCommitsDoesNotCampaign() {
        NodeFixture fixture = new NodeFixture()
                .log(1, 1, 1)
                .holdApplies()
                .started()
                .recordEffects()
                .electionTimeout();
        assertThat(fixture.effects()).containsExactly("election in 1000 ms");
        fixture.releaseApplies().electionTimeout();
        assertThat(fixture.node().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void observerNeverCampaigns() {
        NodeFixture fixture =
                new NodeFixture().observer().started().recordEffects().electionTimeout();
        assertThat(fixture.effects()).containsExactly("election in 172800000 ms");
    }

    @Test
    void pausedNodeVotesButDoesNotCampaign() {
        NodeFixture fixture = new NodeFixture()
                .log(0, 1)
                .started()
                .call((node, out) -> node.pauseApply(0, out))
                .recordEffects()
                .receive(new VoteRequest(2, 2, 1, 1));
        assertThat(fixture.effects()).contains("-> 2 vote granted term=2");
        fixture.electionTimeout();
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void singleNodeElectsItself() {
        assertThat(new NodeFixture()
                        .peers(0b010, 1)
                        .started()
                        .recordEffects()
                        .electionTimeout()
                        .effects())
                .containsExactly(
                        "persist term=1 vote=-",
                        "persist term=1 vote=1",
                        "-> all vote? term=1 last=0:0",
                        "store 1 (96 B)",
                        "-> all append [peers{1}] term=1 prev=0:0 commit=0",
                        "commit 1",
                        "apply 1 [peers{1}]",
                        "leads in term 1");
    }

    @Test
    void eachElectionTimeoutIncrementsTerm() {
        NodeFixture fixture =
                new NodeFixture().started().electionTimeout().electionTimeout().electionTimeout();
        assertThat(fixture.node().term()).isEqualTo(3);
        assertThat(fixture.node().votedFor()).isEqualTo(NodeFixture.SELF);
    }

    @Test
    void lostQuorumNotificationIsRateLimited() {
        NodeFixture fixture = new NodeFixture().started();
        fixture.recordEffects().advanceMillis(25_000);
        assertThat(fixture.effects().stream().filter(line -> line.startsWith("does not lead")))
                .hasSize(1);
    }

    @Test
    void voteThatCannotBeWrittenIsNotGrantedAndClosesTheNode() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started();
        fixture.storage.failWrites("no space left on device");
        fixture.recordEffects().receive(new VoteRequest(2, 2, 1, 1));
        assertThat(fixture.effects()).contains("ERROR Critical write error: no space left on device", "closed");
        assertThat(fixture.effects()).noneMatch(line -> line.contains("vote"));
        assertThat(fixture.node().role()).isEqualTo(Role.CLOSED);
    }

    @Test
    void doesNotRequestVotesWhenOwnVoteCannotBePersisted() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started();
        fixture.storage.failWrites("no space left on device");
        fixture.recordEffects().electionTimeout();
        assertThat(fixture.effects()).contains("closed").noneMatch(line -> line.contains("vote?"));
    }

    @Test
    void leaderAdoptsHigherTermFromRejectionAndStepsDown() {
        assertThat(new NodeFixture()
                        .leading()
                        .recordEffects()
                        .receive(new AppendResponse(2, 6, 3, false, 0))
                        .effects())
                .containsExactly(
                        "persist term=6 vote=-",
                        "WARN Detected another leader with higher term, will stepdown",
                        "does not lead in term 6",
                        "election in 4000 ms");
    }

    @Test
    void preferredLeaderCampaignsImmediatelyAndNotifiesStateMachineIfAnotherNodeWins() {
        NodeFixture fixture = new NodeFixture().started().call((node, out) -> node.campaignImmediately(0));
        assertThat(fixture.node().deadline()).isEqualTo(50_000);
        fixture.recordEffects().receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.EMPTY));
        assertThat(fixture.effects()).contains("does not lead in term 1");
    }

    @Test
    void scaledUpNodeIsAnObserverUntilItHasData() {
        NodeFixture fixture = new NodeFixture().scaleUp().started();
        assertThat(fixture.node().isObserver()).isTrue();
        fixture.receive(new AppendEntry(2, 1, 0, 0, 0, TestOperation.batch("a")));
        assertThat(fixture.node().isObserver()).isFalse();
    }

    @Test
    void leaderThatCannotPersistHigherTermClosesExactlyOnce() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects();
        fixture.storage.failWrites("input/output error");
        fixture.receive(new AppendResponse(2, 6, 3, false, 0));
        assertThat(fixture.effects()).containsOnlyOnce("closed");
        assertThat(fixture.node().role()).isEqualTo(Role.CLOSED);
    }

    @Test
    void followerCannotBecomeLeaderWithoutCampaigning() {
        NodeFixture fixture = new NodeFixture().started();
        assertThatThrownBy(() -> fixture.call((node, out) -> node.becomeLeader(0, 1, out)))
                .hasMessageContaining("illegal transition FOLLOWER -> LEADER");
    }
}
