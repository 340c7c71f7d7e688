package wavetank.core.meta;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;

/**
 * Tests that in the {@code textbook} profile (standard Raft), a peer keeps its replica until the Raft group has
 * committed the peer's removal.
 */
class ReplicaMigrationTest {
    private static final ClientInfo CLIENT = new ClientInfo("APP", "app", "C1", List.of());

    private final MetaState state = new MetaState();

    private static GroupAssignment group(String name, Integer... peers) {
        return new GroupAssignment(name, List.of(peers), Storage.FILE, "C1");
    }

    private static StreamAssignment stream(GroupAssignment group) {
        StreamConfigBuilder config = StreamConfig.builder().name("ORDERS");
        return new StreamAssignment(CLIENT, Instant.EPOCH, config.build(), group, "$JSC.SYNC.x", Inbox.NONE);
    }

    /** Applies an update that assigns the stream to a group, and returns the resulting group. */
    private GroupAssignment assign(GroupAssignment next) {
        return apply(new MetaEntry.UpdateStream(stream(next)));
    }

    private GroupAssignment apply(MetaEntry entry) {
        if (ReplicaMigration.resolve(state, entry) instanceof MetaEntry.UpdateStream update) {
            state.put(update.assignment());
        }
        StreamAssignment current = state.stream("APP", "ORDERS");
        assert current != null;
        return current.group();
    }

    private static MetaEntry advanceMigration(GroupAssignment assigned) {
        return new MetaEntry.AdvanceMigration("APP", "ORDERS", "", assigned, assigned);
    }

    @Test
    void removedPeerKeepsReplicaUntilMigrationCompletes() {
        assertThat(assign(group("S", 0, 1, 2)).leaving()).isEmpty();
        GroupAssignment next = assign(group("S", 0, 3, 4));
        assertThat(next.peers()).containsExactly(0, 3, 4);
        assertThat(next.leaving()).containsExactly(1, 2);
        assertThat(next.hasReplicaOn(1)).isTrue();
        assertThat(next.bootstrapPeers()).as("initial membership of a new peer").isEqualTo(0b11111);
        assertThat(apply(advanceMigration(next)).hasReplicaOn(1)).isFalse();
    }

    @Test
    void leavingPeerCanBeAssignedAgain() {
        assign(group("S", 0, 1, 2));
        assign(group("S", 0, 3, 4));
        assertThat(assign(group("S", 0, 1, 3)).leaving()).containsExactly(4, 2);
    }

    @Test
    void staleMigrationCompletionIsIgnored() {
        assign(group("S", 0, 1, 2, 3, 4));
        GroupAssignment assigned = assign(group("S", 0, 1, 2));
        assign(group("S", 0, 1, 3));
        assertThat(apply(advanceMigration(assigned)).leaving()).containsExactly(2, 4);
    }

    @Test
    void groupScaledToOnePeerStaysReplicatedUntilMigrationCompletes() {
        assign(group("S-R3F-a", 0, 1, 2));
        GroupAssignment finalGroup = assign(group("S-R1F-b", 0));
        assertThat(finalGroup.name()).isEqualTo("S-R3F-a");
        assertThat(finalGroup.isReplicated()).isTrue();
        assertThat(apply(advanceMigration(finalGroup)).isReplicated()).isFalse();
    }

    /** If all three peers bootstrapped together, the two empty new peers could elect a leader without the data. */
    @Test
    void soleReplicaBootstrapsScaledUpGroup() {
        assign(group("S-R1F-a", 2));
        GroupAssignment grown = assign(group("S-R3F-b", 2, 0, 1));
        assertThat(grown.bootstrapPeers()).isEqualTo(0b100);
        assertThat(assign(group("S-R3F-b", 2, 0, 3)).bootstrapPeers()).isEqualTo(0b100);
        GroupAssignment finalGroup = assign(group("S-R3F-b", 2, 0, 1));
        assertThat(apply(advanceMigration(finalGroup)).bootstrapPeers()).isEqualTo(0b111);
    }

    @Test
    void soleReplicaIsKeptUntilNewPeersHaveItsData() {
        assign(group("S-R1F-a", 2));
        GroupAssignment next = assign(group("S-R1F-a", 0));
        assertThat(next.bootstrapPeers()).isEqualTo(0b100);
        assertThat(next.leaving()).containsExactly(2);
        assertThat(next.name()).as("a group name without an old log").isEqualTo("S-R1F-a.2");
        assertThat(assign(next.withPeers(List.of(0))).name()).isEqualTo("S-R1F-a.2");
        assertThat(apply(advanceMigration(next)).isReplicated()).isFalse();
        assertThat(assign(group("S-R1F-a.2", 1)).name()).isEqualTo("S-R1F-a.3");
    }

    @Test
    void completedMoveMarksOldPeersAsLeavingUnlessStreamWasReassigned() {
        assign(group("S", 0, 1, 2));
        GroupAssignment moving = assign(group("S", 0, 1, 2, 3, 4));
        MetaEntry moveCompleted =
                new MetaEntry.AdvanceMigration("APP", "ORDERS", "", moving, moving.withPeers(List.of(2, 3, 4)));
        GroupAssignment moved = apply(moveCompleted);
        assertThat(moved.peers()).containsExactly(2, 3, 4);
        assertThat(moved.leaving()).containsExactly(0, 1);
        assign(group("S", 0, 1, 2));
        assertThat(apply(moveCompleted).peers()).containsExactly(0, 1, 2);
    }
}
