package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.raft.RaftProfile.TEXTBOOK;
import static wavetank.core.raft.RaftProfile.V2_14_5;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.raft.RaftMessage.AppendEntry;
import wavetank.core.raft.RaftMessage.AppendResponse;
import wavetank.core.raft.RaftMessage.CatchupEntry;
import wavetank.core.raft.RaftMessage.VoteRequest;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.CatchupState;

/**
 * Tests that a leader with the {@code textbook} profile converges on the desired peer set by replicating one membership
 * change at a time.
 */
class MembershipReconcilerTest {
    private static NodeFixture leaderWithDesiredPeers(long peers) {
        NodeFixture fixture = new NodeFixture().profile(TEXTBOOK).leading();
        return fixture.call((node, out) -> node.updateKnownPeers(fixture.now(), peers, out));
    }

    @ParameterizedTest
    @CsvSource({"2.14.5, 2", "textbook, 7"})
    void onlyNatsProfileAppliesDesiredPeersImmediately(String version, long peers) {
        NodeFixture fixture = new NodeFixture()
                .profile(version.equals("textbook") ? TEXTBOOK : V2_14_5)
                .started();
        fixture.call((node, out) -> node.updateKnownPeers(fixture.now(), 0b010, out));
        assertThat(fixture.node().peers()).isEqualTo(peers);
        assertThat(fixture.node().desiredPeers()).isEqualTo(0b010);
    }

    @Test
    void removesPeersOutsideDesiredSetOneAtATime() {
        NodeFixture fixture = leaderWithDesiredPeers(0b010).advanceMillis(1000);
        assertThat(fixture.node().peers()).isEqualTo(0b110);
        fixture.advanceMillis(1000);
        assertThat(fixture.node().peers())
                .as("the first removal is not committed")
                .isEqualTo(0b110);
        fixture.acknowledge(2).advanceMillis(1000);
        assertThat(fixture.node().peers()).isEqualTo(0b010);
    }

    @Test
    void addsCaughtUpPeerBeforeRemovingAny() {
        NodeFixture fixture = leaderWithDesiredPeers(0b1110);
        long term = fixture.node().term();
        fixture.receive(new AppendResponse(3, term, 0, true, 0)).advanceMillis(1000);
        assertThat(fixture.node().peers()).as("the new peer has not caught up").isEqualTo(0b111);
        fixture.acknowledge(3);
        assertThat(fixture.node().peers()).isEqualTo(0b1111);
        fixture.acknowledge(2).acknowledge(3).advanceMillis(1000);
        assertThat(fixture.node().peers()).isEqualTo(0b1110);
    }

    @Test
    void doesNotAddPeerOutsideDesiredSet() {
        assertThat(leaderWithDesiredPeers(0b111).acknowledge(4).node().peers()).isEqualTo(0b111);
    }

    @Test
    void leaderOutsideDesiredSetTransfersLeadershipInsteadOfRemovingItself() {
        NodeFixture fixture =
                leaderWithDesiredPeers(0b101).acknowledge(2).recordEffects().advanceMillis(1000);
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
        assertThat(fixture.node().peers()).isEqualTo(0b111);
    }

    @Test
    void removedPeerDoesNotCampaign() {
        NodeFixture fixture = new NodeFixture().profile(TEXTBOOK).started();
        fixture.call((node, out) -> node.updateKnownPeers(fixture.now(), 0b101, out));
        fixture.receive(new AppendEntry(0, 1, 0, 0, 0, EntryBatch.of(new Entry.PeerState(0b111, 3))));
        fixture.receive(new AppendEntry(0, 1, 1, 1, 1, EntryBatch.of(new Entry.RemovePeer(NodeFixture.SELF))));
        fixture.receive(new AppendEntry(0, 1, 2, 1, 2, EntryBatch.EMPTY));
        assertThat(fixture.electionTimeout().node().role()).isEqualTo(Role.FOLLOWER);
    }

    /**
     * If the votes of joining peers counted normally, a quorum of new members could elect a leader with an empty log.
     */
    @Test
    void joiningPeerFlagsItsVoteAsFromEmptyLog() {
        NodeFixture fixture =
                new NodeFixture().profile(TEXTBOOK).scaleUp().started().recordEffects();
        fixture.receive(new VoteRequest(2, 5, 0, 0));
        assertThat(fixture.effects()).contains("-> 2 vote granted (empty) term=5");
    }

    /**
     * When a group is scaled up, the data of its original member is in a snapshot, which a joining peer may still have
     * to fetch.
     */
    @ParameterizedTest
    @CsvSource({"true, 5", "false, 0"})
    void joiningPeerAcknowledgesOnlyAfterApplyingInitialState(boolean autoApply, long ackedIndex) {
        NodeFixture fixture =
                new NodeFixture().profile(TEXTBOOK).peers(0b100, 1).scaleUp();
        (autoApply ? fixture : fixture.holdApplies()).started().advanceMillis(20_000);
        for (long index = 0; index < 5; index++) {
            fixture.recordEffects();
            fixture.receive(new AppendEntry(
                    2, 1, index, index == 0 ? 0 : 1, index, EntryBatch.of(new Entry.PeerState(0b100, 1))));
        }
        assertThat(fixture.effects()).contains("-> 2 ack 1:" + ackedIndex);
    }

    @Test
    void nonMemberIsAddedOnlyAfterRecoveringFromLogLoss() {
        NodeFixture fixture = new NodeFixture().profile(TEXTBOOK).leading();
        fixture.receive(new AppendResponse(4, fixture.node().term(), 0, true, 0));
        assertThat(fixture.node().peers()).isEqualTo(0b111);
        assertThat(fixture.acknowledge(4).node().peers()).isEqualTo(0b10111);
    }

    @Test
    void snapshotClearsPendingChange() {
        NodeFixture fixture = new NodeFixture().profile(TEXTBOOK).log(1, 1).started();
        fixture.receive(new AppendEntry(2, 1, 1, 1, 1, EntryBatch.of(new Entry.RemovePeer(0))));
        assertThat(fixture.node().hasPendingChange()).isTrue();
        fixture.receive(new AppendEntry(2, 3, 9, 3, 9, EntryBatch.EMPTY));
        CatchupState catchup = fixture.node().catchup;
        assertThat(catchup.isActive()).isTrue();
        EntryBatch snapshot =
                EntryBatch.of(List.of(new Entry.Snapshot(new TextSnapshot("s9")), new Entry.PeerState(0b111, 3)));
        fixture.receive(new CatchupEntry(2, catchup.inbox(), 3, 9, 3, 9, snapshot, 0));
        assertThat(fixture.node().hasPendingChange()).isFalse();
    }
}
