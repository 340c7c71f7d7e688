package wavetank.bench.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Verifies that MicroRaft elects, replicates and is deterministic in virtual time, so that the baselines measure real
 * work.
 */
class MicroRaftGroupTest {
    private static final int PEERS = 5;

    private static List<Long> countersAfterFailovers(long seed) {
        MicroRaftGroup group = new MicroRaftGroup(seed, PEERS);
        for (int i = 0; i < 20; i++) {
            int oldLeader = group.leader();
            group.disconnect(oldLeader);
            group.awaitLeaderOtherThan(oldLeader);
            group.reconnect(oldLeader);
            group.awaitMemberFollowsLeader(oldLeader);
        }
        return List.of(group.now(), group.executedTasks(), group.deliveredMessages());
    }

    @Test
    void seedDeterminesRun() {
        assertThat(countersAfterFailovers(1))
                .isEqualTo(countersAfterFailovers(1))
                .isNotEqualTo(countersAfterFailovers(2));
    }

    @Test
    void followersDetectLeaderLossAfterTimeout() {
        MicroRaftGroup group = new MicroRaftGroup(1, PEERS);
        int oldLeader = group.leader();
        long before = group.now();
        group.disconnect(oldLeader);
        assertThat(group.awaitLeaderOtherThan(oldLeader)).isNotEqualTo(oldLeader);
        assertThat(group.now() - before).isBetween(3_000_000L, 10_000_000L);
    }

    @Test
    void allMembersApplyReplicatedEntries() {
        MicroRaftGroup group = new MicroRaftGroup(1, PEERS);
        for (int i = 1; i <= 64; i++) {
            group.replicate(new byte[128]);
        }
        group.awaitApplied(64L * PEERS);
        assertThat(group.applied()).isEqualTo(64L * PEERS);
    }

    @Test
    void transfersLeadership() {
        MicroRaftGroup group = new MicroRaftGroup(1, PEERS);
        int target = (group.leader() + 1) % PEERS;
        group.transferLeadership(target);
        assertThat(group.leader()).isEqualTo(target);
    }
}
