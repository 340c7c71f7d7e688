package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.raft.RaftProfile.TEXTBOOK;
import static wavetank.core.raft.RaftProfile.V2_12_1;
import static wavetank.core.raft.RaftProfile.V2_14_5;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftMessage;
import wavetank.core.raft.RaftMessage.AppendEntry;
import wavetank.core.raft.RaftMessage.AppendResponse;
import wavetank.core.raft.RaftMessage.VoteRequest;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/**
 * Tests the Raft behavior that differs between the profiles: nats-server v2.14.5, nats-server v2.12.1 and
 * {@code textbook}, which follows the Raft dissertation.
 */
class RaftProfileTest {
    private static final EntryBatch PEERS = EntryBatch.of(new Entry.PeerState(0b111, 3));

    private static NodeFixture fixtureFor(RaftProfile profile) {
        return new NodeFixture().profile(profile);
    }

    private static RaftProfile profileNamed(String name) {
        return switch (name) {
            case "2.14.5" -> V2_14_5;
            case "2.12.1" -> V2_12_1;
            default -> TEXTBOOK;
        };
    }

    private static MembershipResult remove(NodeFixture fixture, int peer) {
        MembershipResult[] result = new MembershipResult[1];
        fixture.call((node, out) -> result[0] = node.proposeRemovePeer(fixture.now(), peer, out));
        return result[0];
    }

    private static void add(NodeFixture fixture, int peer) {
        fixture.call((node, out) -> node.proposeAddPeer(fixture.now(), peer, out));
    }

    // ---- corrupt snapshot

    private static NodeFixture startWithCorruptSnapshot(RaftProfile profile) {
        NodeFixture fixture = fixtureFor(profile).recovering().snapshot(5, 2).log(7, 2, 2);
        fixture.storage.corruptSnapshot();
        return fixture.started();
    }

    @Test
    void version2145DoesNotStartWithCorruptSnapshot() {
        NodeFixture fixture = startWithCorruptSnapshot(V2_14_5);
        assertThat(fixture.effects()).contains("closed");
        assertThat(fixture.node().role()).isEqualTo(Role.CLOSED);
        assertThat(fixture.storage.snapshotIndex()).isEqualTo(5);
    }

    @Test
    void version2121IgnoresCorruptSnapshotAndUsesLog() {
        NodeFixture fixture = startWithCorruptSnapshot(V2_12_1);
        assertThat(fixture.node().lastIndex()).isEqualTo(7);
        assertThat(fixture.node().firstIndex()).isEqualTo(6);
        assertThat(fixture.storage.snapshotIndex()).isZero();
        fixture.recordEffects().receive(new VoteRequest(0, 3, 2, 7));
        assertThat(fixture.effects()).contains("-> 0 vote granted term=3");
    }

    @Test
    void textbookDiscardsReplicaAndFlagsVoteAsEmpty() {
        NodeFixture fixture = startWithCorruptSnapshot(TEXTBOOK);
        assertThat(fixture.node().lastIndex()).isZero();
        fixture.recordEffects().receive(new VoteRequest(0, 3, 2, 7));
        assertThat(fixture.effects()).contains("-> 0 vote granted (empty) term=3");
    }

    // ---- vote that cannot be persisted

    @ParameterizedTest
    @CsvSource({"2.14.5, false", "2.12.1, true", "textbook, false"})
    void onlyVersion2121GrantsUnpersistedVote(String version, boolean granted) {
        NodeFixture fixture =
                fixtureFor(profileNamed(version)).log(1, 1).started().recordEffects();
        fixture.storage.failWrites("no space left on device");
        fixture.receive(new VoteRequest(0, 2, 1, 1));
        assertThat(fixture.effects().contains("-> 0 vote granted term=2")).isEqualTo(granted);
    }

    // ---- overrun (too many committed but unapplied entries)

    @ParameterizedTest
    @CsvSource({"2.14.5, true", "2.12.1, false", "textbook, false"})
    void onlyVersion2145PausesQuorumWhenOverrun(String version, boolean overrun) {
        long[] terms = new long[100_002];
        java.util.Arrays.fill(terms, 1);
        NodeFixture fixture = fixtureFor(profileNamed(version))
                .log(100_002, terms)
                .holdApplies()
                .started();
        fixture.receive(new AppendEntry(0, 1, 100_002, 1, 100_002, EntryBatch.EMPTY));
        fixture.recordEffects().receive(new AppendEntry(0, 1, 100_002, 1, 100_002, EntryBatch.EMPTY));
        assertThat(fixture.node().isOverrun()).isEqualTo(overrun);
        assertThat(fixture.effects().contains("-> 0 ack 1:100002")).isEqualTo(!overrun);
    }

    // ---- durability

    @Test
    void onlyTextbookSyncsEveryWrite() {
        assertThat(V2_14_5.syncsEveryWrite()).isFalse();
        assertThat(V2_12_1.syncsEveryWrite()).isFalse();
        assertThat(TEXTBOOK.syncsEveryWrite()).isTrue();
    }

    // ---- reads

    @Test
    void onlyTextbookConfirmsLeadershipBeforeReads() {
        assertThat(V2_14_5.confirmsReads()).isFalse();
        assertThat(V2_12_1.confirmsReads()).isFalse();
        assertThat(TEXTBOOK.confirmsReads()).isTrue();
    }

    // ---- membership changes: 2.12.1

    @Test
    void version2121RemovesPeerAtProposalTime() {
        NodeFixture fixture = fixtureFor(V2_12_1).leading();
        assertThat(remove(fixture, 0)).isEqualTo(MembershipResult.PROPOSED);
        assertThat(fixture.node().peers()).isEqualTo(0b110);
        assertThat(fixture.node().quorumSize()).isEqualTo(2);
    }

    @Test
    void version2121AcceptsConcurrentRemovals() {
        NodeFixture fixture = fixtureFor(V2_12_1).leading();
        assertThat(remove(fixture, 0)).isEqualTo(MembershipResult.PROPOSED);
        assertThat(remove(fixture, 2)).isEqualTo(MembershipResult.PROPOSED);
        assertThat(fixture.node().quorumSize()).isEqualTo(1);
    }

    @Test
    void version2121AddsPeerOnCommit() {
        NodeFixture fixture = fixtureFor(V2_12_1).leading();
        add(fixture, 3);
        assertThat(fixture.node().clusterSize()).isEqualTo(3);
        fixture.acknowledge(2);
        assertThat(fixture.node().peers()).isEqualTo(0b1111);
        assertThat(fixture.node().quorumSize()).isEqualTo(3);
    }

    @Test
    void version2121FollowerAppliesChangeOnCommit() {
        NodeFixture fixture = fixtureFor(V2_12_1).started();
        fixture.receive(new AppendEntry(0, 1, 0, 0, 0, PEERS));
        fixture.receive(new AppendEntry(0, 1, 1, 1, 1, EntryBatch.of(new Entry.RemovePeer(2))));
        assertThat(fixture.node().peers()).isEqualTo(0b111);
        fixture.receive(new AppendEntry(0, 1, 2, 1, 2, EntryBatch.EMPTY));
        assertThat(fixture.node().peers()).isEqualTo(0b011);
    }

    @Test
    void version2121RemovedLeaderCountsItselfAndBecomesFollower() {
        NodeFixture fixture = fixtureFor(V2_12_1).leading();
        remove(fixture, NodeFixture.SELF);
        fixture.recordEffects().acknowledge(2);
        assertThat(fixture.node().commit()).isEqualTo(2);
        assertThat(fixture.node().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void version2121CountsAcksFromNonMembers() {
        NodeFixture fixture = fixtureFor(V2_12_1).leading();
        fixture.propose("a");
        fixture.receive(new AppendResponse(5, 1, 2, true, 0));
        assertThat(fixture.node().commit()).isEqualTo(2);
    }

    // ---- membership changes: textbook

    private static NodeFixture newlyElectedLeader(RaftProfile profile) {
        NodeFixture fixture = fixtureFor(profile).started().electionTimeout();
        return fixture.receive(new RaftMessage.VoteResponse(2, fixture.node().term(), true, false));
    }

    @Test
    void textbookLeaderDefersChangesUntilFirstCommit() {
        assertThat(remove(newlyElectedLeader(V2_14_5), 0)).isEqualTo(MembershipResult.PROPOSED);
        NodeFixture fixture = newlyElectedLeader(TEXTBOOK);
        assertThat(remove(fixture, 0)).isEqualTo(MembershipResult.IN_PROGRESS);
        fixture.acknowledge(2);
        assertThat(remove(fixture, 0)).isEqualTo(MembershipResult.PROPOSED);
    }

    /**
     * The votes of new members do not count until they have caught up, so two of them added immediately could prevent
     * the others from electing a leader.
     */
    @ParameterizedTest
    @CsvSource({"2.14.5, true", "textbook, false"})
    void textbookLeaderAddsPeerOnlyAfterCatchup(String version, boolean addedImmediately) {
        NodeFixture fixture = fixtureFor(profileNamed(version)).leading();
        fixture.acknowledge(0);
        add(fixture, 3);
        assertThat(fixture.node().peers() == 0b1111).isEqualTo(addedImmediately);
        fixture.receive(new AppendResponse(3, 1, fixture.node().lastIndex(), true, 0));
        assertThat(fixture.node().peers()).isEqualTo(0b1111);
    }

    /** A meta group member initially knows only itself. */
    @Test
    void textbookBootstrapNeedsQuorumOfFullClusterSize() {
        NodeFixture fixture =
                fixtureFor(TEXTBOOK).peers(1L << NodeFixture.SELF, 5).started().electionTimeout();
        for (int voter : new int[] {0, 2, 3, 4}) {
            fixture.receive(new RaftMessage.VoteResponse(voter, fixture.node().term(), true, true));
        }
        assertThat(fixture.node().role()).isEqualTo(Role.LEADER);
        fixture.acknowledge(2);
        assertThat(fixture.node().commit()).isZero();
        fixture.acknowledge(3);
        assertThat(fixture.node().commit()).isEqualTo(1);
        add(fixture, 2);
        assertThat(fixture.node().clusterSize()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"2.14.5, 2", "textbook, 1"})
    void textbookLeaderIgnoresAcksFromRemovedPeer(String version, int replicas) {
        NodeFixture fixture = fixtureFor(profileNamed(version)).leading();
        fixture.propose("a");
        long index = fixture.node().lastIndex();
        fixture.node().leaderState.acks().add(index, 0, fixture.node().commit());
        remove(fixture, 0);
        assertThat(fixture.node().protocol.countReplicas(fixture.node(), index)).isEqualTo(replicas);
    }

    @ParameterizedTest
    @CsvSource({"2.14.5, 7", "textbook, 15"})
    void textbookKeepsChangeWhenOlderPeerStateCommits(String version, long peers) {
        NodeFixture fixture = fixtureFor(profileNamed(version)).started();
        fixture.receive(new AppendEntry(0, 1, 0, 0, 0, PEERS));
        fixture.receive(new AppendEntry(0, 1, 0, 1, 1, EntryBatch.of(new Entry.AddPeer(3))));
        fixture.receive(new AppendEntry(0, 1, 1, 1, 2, EntryBatch.EMPTY));
        assertThat(fixture.node().peers()).isEqualTo(peers);
    }

    @ParameterizedTest
    @CsvSource({"2.14.5, false", "textbook, true"})
    void textbookKeepsNextChangePendingWhenPreviousCommits(String version, boolean isChangePending) {
        NodeFixture fixture = fixtureFor(profileNamed(version)).started();
        fixture.receive(new AppendEntry(0, 1, 0, 0, 0, PEERS));
        fixture.receive(new AppendEntry(0, 1, 1, 1, 1, EntryBatch.of(new Entry.AddPeer(3))));
        fixture.receive(new AppendEntry(0, 1, 2, 1, 2, EntryBatch.of(new Entry.RemovePeer(2))));
        assertThat(fixture.node().hasPendingChange(2)).isEqualTo(isChangePending);
    }

    @ParameterizedTest
    @CsvSource({"2.14.5, FOLLOWER", "textbook, CANDIDATE"})
    void textbookMemberWithPendingRemovalCanCampaign(String version, Role role) {
        NodeFixture fixture = fixtureFor(profileNamed(version)).started();
        fixture.receive(new AppendEntry(0, 1, 0, 0, 0, PEERS));
        fixture.receive(new AppendEntry(0, 1, 1, 1, 1, EntryBatch.of(new Entry.RemovePeer(NodeFixture.SELF))));
        fixture.electionTimeout();
        assertThat(fixture.node().role()).isEqualTo(role);
    }

    // ---- log loss

    @Test
    void textbookFlagsVotesAsEmptyAfterLogLoss() {
        NodeFixture fixture = fixtureFor(TEXTBOOK).recovering().started().recordEffects();
        fixture.receive(new AppendEntry(0, 4, 5, 4, 7, EntryBatch.EMPTY));
        assertThat(fixture.effects()).anyMatch(line -> line.startsWith("-> 0 request catch-up"));
        fixture.recordEffects().receive(new VoteRequest(2, 5, 4, 7));
        assertThat(fixture.effects()).contains("-> 2 vote granted (empty) term=5");
    }

    @Test
    void textbookDoesNotCountOwnVoteAfterLogLoss() {
        NodeFixture fixture = fixtureFor(TEXTBOOK).recovering().started().electionTimeout();
        fixture.receive(new RaftMessage.VoteResponse(2, fixture.node().term(), true, false));
        assertThat(fixture.node().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void idleTextbookLeaderAppendsEntryForRecoveringPeer() {
        NodeFixture fixture = fixtureFor(TEXTBOOK).leading();
        RaftMessage recoveringAck = new AppendResponse(0, fixture.node().term(), 0, true, 0);
        fixture.receive(recoveringAck);
        assertThat(fixture.node().lastIndex()).as("the leader is not idle yet").isEqualTo(1);
        fixture.advanceMillis(1000).receive(recoveringAck);
        assertThat(fixture.node().lastIndex()).isEqualTo(2);
    }

    @Test
    void textbookDoesNotTreatFirstStartAsLogLoss() {
        NodeFixture fixture = fixtureFor(TEXTBOOK).started().recordEffects();
        fixture.receive(new VoteRequest(2, 5, 4, 7));
        assertThat(fixture.effects()).contains("-> 2 vote granted term=5");
    }
}
