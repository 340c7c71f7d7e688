package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftMessage;
import wavetank.core.raft.RaftMessage.AppendEntry;
import wavetank.core.raft.RaftMessage.AppendResponse;
import wavetank.core.raft.RaftMessage.RemovePeer;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/** Tests membership changes on a single node with the profile of nats-server v2.14.5. */
class MembershipHandlerTest {
    private static MembershipResult remove(NodeFixture fixture, int peer) {
        MembershipResult[] result = new MembershipResult[1];
        fixture.call((node, out) -> result[0] = node.proposeRemovePeer(fixture.now(), peer, out));
        return result[0];
    }

    private static MembershipResult add(NodeFixture fixture, int peer) {
        MembershipResult[] result = new MembershipResult[1];
        fixture.call((node, out) -> result[0] = node.proposeAddPeer(fixture.now(), peer, out));
        return result[0];
    }

    @Test
    void additionTakesEffectOnAppendAndIsPersistedOnCommit() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects();
        assertThat(add(fixture, 3)).isEqualTo(MembershipResult.PROPOSED);
        assertThat(fixture.effects())
                .containsExactly("store 2 (86 B)", "-> all append [add(3)] term=1 prev=1:1 commit=1");
        assertThat(fixture.node().clusterSize()).isEqualTo(4);
        assertThat(fixture.node().quorumSize()).isEqualTo(3);
        assertThat(fixture.storage.clusterSize()).isEqualTo(3);
        fixture.acknowledge(2);
        assertThat(fixture.node().commit()).isEqualTo(1);
        fixture.recordEffects().acknowledge(3);
        assertThat(fixture.effects()).contains("persist peers={0,1,2,3} size=4", "commit 2", "apply 2 [add(3)]");
        assertThat(fixture.node().hasPendingChange(3)).isFalse();
    }

    @Test
    void removalTakesEffectOnAppendAndSendsHeartbeat() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects();
        assertThat(remove(fixture, 0)).isEqualTo(MembershipResult.PROPOSED);
        assertThat(fixture.effects())
                .containsExactly(
                        "store 2 (86 B)",
                        "-> all append [remove(0)] term=1 prev=1:1 commit=1",
                        "-> all heartbeat term=1 prev=1:2 commit=1");
        assertThat(fixture.node().peers()).isEqualTo(0b110);
        fixture.recordEffects().acknowledge(2);
        assertThat(fixture.effects()).contains("persist peers={1,2} size=2", "apply 2 [remove(0)]");
    }

    @Test
    void rejectsChangesWhileOneIsPending() {
        NodeFixture fixture = new NodeFixture().leading();
        remove(fixture, 0);
        assertThat(remove(fixture, 2)).isEqualTo(MembershipResult.IN_PROGRESS);
        assertThat(add(fixture, 5)).isEqualTo(MembershipResult.IN_PROGRESS);
    }

    @Test
    void rejectsInvalidChangesAndForwardsRemovalFromFollower() {
        NodeFixture fixture = new NodeFixture().leading();
        assertThat(remove(fixture, 9)).isEqualTo(MembershipResult.NOT_FOUND);
        NodeFixture singleNode = new NodeFixture().peers(0b010, 1).started().electionTimeout();
        assertThat(remove(singleNode, 1)).isEqualTo(MembershipResult.LAST_PEER);
        NodeFixture follower = new NodeFixture().started().recordEffects();
        assertThat(remove(follower, 0)).isEqualTo(MembershipResult.FORWARDED);
        assertThat(follower.effects()).containsExactly("-> leader remove 0");
        assertThat(add(follower, 4)).isEqualTo(MembershipResult.NOT_LEADER);
    }

    @Test
    void leaderProposesForwardedRemoval() {
        NodeFixture fixture = new NodeFixture().leading().receive(new RemovePeer(2, 0));
        assertThat(fixture.node().peers()).isEqualTo(0b110);
    }

    @Test
    void removedLeaderExcludesItselfTransfersLeadershipAndCloses() {
        NodeFixture fixture = new NodeFixture().leading().acknowledge(0).recordEffects();
        remove(fixture, NodeFixture.SELF);
        fixture.acknowledge(2);
        assertThat(fixture.node().commit()).isEqualTo(1);
        fixture.recordEffects().acknowledge(0);
        assertThat(fixture.effects())
                .contains("persist peers={0,2} size=2", "commit 2", "does not lead in term 1", "closed")
                .anyMatch(line -> line.startsWith("-> all append [transfer("));
        assertThat(fixture.node().role()).isEqualTo(Role.CLOSED);
        assertThat(fixture.node().deadline()).isEqualTo(wavetank.core.kernel.Micros.NEVER);
    }

    @Test
    void nodeWhoseOwnRemovalIsPendingDoesNotCampaign() {
        NodeFixture fixture = new NodeFixture().log(0, 1).started();
        fixture.receive(new AppendEntry(2, 1, 0, 1, 1, EntryBatch.of(new Entry.RemovePeer(NodeFixture.SELF))));
        fixture.recordEffects().electionTimeout();
        assertThat(fixture.effects()).containsExactly("election in 4000 ms");
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void respondingNonMemberIsAdded() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects().receive(new AppendResponse(5, 1, 1, true, 0));
        assertThat(fixture.effects()).contains("-> all append [add(5)] term=1 prev=1:1 commit=1");
    }

    @Test
    void removedPeerIsNotReaddedForFiveMinutes() {
        NodeFixture fixture = new NodeFixture().leading();
        remove(fixture, 0);
        fixture.acknowledge(2).recordEffects().receive(new AppendResponse(0, 1, 2, true, 0));
        assertThat(fixture.effects()).isEmpty();
        NodeFixture later = fixture.recordEffects();
        for (int second = 0; second < 300; second++) {
            later.advanceMillis(1_000).acknowledge(2);
        }
        later.recordEffects().receive(new AppendResponse(0, 1, 2, true, 0));
        assertThat(later.effects()).anyMatch(line -> line.contains("add(0)"));
    }

    @Test
    void finishedCatchupReaddsRemovedPeer() {
        NodeFixture fixture = new NodeFixture().leading();
        remove(fixture, 0);
        fixture.acknowledge(2).recordEffects().receive(new AppendResponse(0, 1, 1, false, 77));
        assertThat(fixture.effects()).anyMatch(line -> line.contains("add(0)"));
    }

    @Test
    void peerStateReplacesTheWholeSetWhenItIsCommitted() {
        NodeFixture fixture = new NodeFixture().started();
        fixture.receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.of(new Entry.PeerState(0b11110, 4))));
        assertThat(fixture.node().peers()).isEqualTo(0b111);
        fixture.recordEffects().receive(new AppendEntry(2, 1, 1, 1, 1, EntryBatch.EMPTY));
        assertThat(fixture.effects()).contains("persist peers={1,2,3,4} size=4");
        assertThat(fixture.node().lastContact(2)).isEqualTo(fixture.now());
    }

    @Test
    void proposeKnownPeersPersistsAndReplicatesPeerSet() {
        NodeFixture fixture = new NodeFixture().leading().recordEffects();
        fixture.call((node, out) -> node.proposeKnownPeers(fixture.now(), 0b1110, out));
        assertThat(fixture.effects())
                .containsExactly(
                        "persist peers={1,2,3} size=3",
                        "store 2 (112 B)",
                        "-> all append [peers{1,2,3}] term=1 prev=1:1 commit=1");
    }

    @Test
    void bootClusterSizeIsAdjustableOnlyBeforeALeaderIsKnown() {
        NodeFixture fixture = new NodeFixture().peers(0b010, 5).started();
        fixture.node().adjustBootClusterSize(1);
        assertThat(fixture.node().quorumSize()).isEqualTo(2);
        fixture.receive(new AppendEntry(2, 1, 0, 0, 0, EntryBatch.EMPTY));
        fixture.node().adjustBootClusterSize(5);
        assertThat(fixture.node().clusterSize()).isEqualTo(2);
    }

    @Test
    void snapshotCarriesTheCommittedMembership() {
        NodeFixture fixture = new NodeFixture().leading();
        add(fixture, 3);
        fixture.call((node, out) -> node.snapshot(fixture.now(), new TextSnapshot("s"), false, out));
        assertThat(fixture.node().snapshot().peers()).isEqualTo(0b111);
        assertThat(fixture.node().snapshot().clusterSize()).isEqualTo(3);
    }

    @Test
    void addingPeerSuspendsLostQuorumCheckForTenSeconds() {
        NodeFixture fixture = new NodeFixture().leading().advanceMillis(9_000);
        add(fixture, 3);
        fixture.advanceMillis(6_000);
        assertThat(fixture.node().role()).isEqualTo(Role.LEADER);
        fixture.advanceMillis(5_100);
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
    }

    /** Reproduces a known defect: entry 2 is committed although no quorum of {0, 1, 2, 3} or {0, 1, 2} has it. */
    @Test
    void ackFromBeforeRemovalStillCounts() {
        NodeFixture fixture = new NodeFixture().peers(0b1111, 4).started().electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, 1, true, false))
                .receive(new RaftMessage.VoteResponse(3, 1, true, false));
        fixture.acknowledge(2).acknowledge(3).propose("a").acknowledge(3);
        assertThat(fixture.node().commit()).isEqualTo(1);
        remove(fixture, 3);
        fixture.receive(new AppendResponse(3, 1, 2, true, 0));
        assertThat(fixture.node().commit()).isEqualTo(1);
        fixture.propose("b");
        fixture.call((node, out) -> Replicator.tryCommit(node, fixture.now(), 2, out));
        assertThat(fixture.node().commit()).isEqualTo(2);
    }
}
