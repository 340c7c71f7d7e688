package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;

/**
 * Tests a server that returns after it was removed from a leaderless stream.
 *
 * <p>It can start its old replica before it learns of the removal. The leader then catches that replica up and adds it
 * to the group. Real 2.14.5 servers did this in four of seven attempts: {@code /raftz} showed four members, one of them
 * long inactive.
 */
final class ReturningPeerTest {
    private static final int SEEDS = 10;

    private static ClusterFixture clusterAfterPeerReturns(long seed) {
        ClusterFixture fixture = ClusterFixture.startUnchecked(
                ClusterFixture.FIVE_SERVERS
                        + """
                        meta leader: n5-c1
                        streams: [{name: ORDERS, subjects: [o.*], replicas: 3, placed on: [n2-c1, n3-c1, n4-c1], leader: n3-c1, messages: 2000 x 16KiB, consumers: [{name: NEW}]}]
                        """,
                seed);
        fixture.kill(fixture.server("n3-c1"), fixture.server("n2-c1"));
        fixture.advance(38 * SECOND);
        assertThat(fixture.nats("stream cluster peer-remove ORDERS n3-c1 --force")
                        .exit())
                .isZero();
        fixture.advance(6 * SECOND);
        fixture.run().cluster().start(fixture.server("n2-c1"));
        fixture.run().cluster().start(fixture.server("n3-c1"));
        fixture.advance(30 * SECOND);
        return fixture;
    }

    private static RaftView leaderView(ClusterFixture fixture) {
        return Objects.requireNonNull(fixture.run().inspector().leaderView(ClusterFixture.ORDERS));
    }

    @Test
    void removedPeerCanRemainInRaftGroupWithoutBeingReported() {
        ClusterFixture fixture = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(ReturningPeerTest::clusterAfterPeerReturns)
                .filter(candidate -> leaderView(candidate).clusterSize() > 3)
                .findFirst()
                .orElseThrow();
        SimServer removed = fixture.server("n3-c1");
        SimServer other = fixture.server("n2-c1");
        assertThat(leaderView(fixture).peers() >> removed.index() & 1).isOne();
        assertThat(fixture.run().inspector().view(removed, ClusterFixture.ORDERS))
                .isNull();
        assertThat(fixture.nats("stream info ORDERS").text())
                .contains("n2-c1", "n4-c1")
                .doesNotContain("n3-c1");

        String nextLeader =
                fixture.leader(ClusterFixture.ORDERS).filter(other::equals).isPresent() ? "n4-c1" : "n2-c1";
        assertThat(fixture.nats("stream cluster step-down ORDERS --preferred " + nextLeader)
                        .exit())
                .isZero();
        assertThat(fixture.leader(ClusterFixture.ORDERS)).contains(fixture.server(nextLeader));
    }
}
