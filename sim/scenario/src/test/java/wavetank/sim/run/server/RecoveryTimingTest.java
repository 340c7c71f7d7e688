package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.command.CommandResult;

/**
 * Compares recovery times over many seeds with those of a real cluster: five nats-server 2.14.5 servers with default
 * timers.
 */
final class RecoveryTimingTest {
    private static final int SMALL_SEED_COUNT = 10;
    private static final int LARGE_SEED_COUNT = 100;

    @Test
    void differentSeedsElectDifferentLeaders() {
        SortedSet<String> leaders = new TreeSet<>();
        for (long seed = 1; seed <= LARGE_SEED_COUNT; seed++) {
            ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS, seed);
            fixture.nats("stream add ORDERS --subjects orders.> --replicas 3 --defaults");
            leaders.add(fixture.leaderOf(ClusterFixture.ORDERS).name());
        }
        assertThat(leaders).hasSizeGreaterThanOrEqualTo(2);
    }

    // ---- stream leader failure

    private static DurationSamples measureElections(int seeds) {
        DurationSamples samples = new DurationSamples();
        for (long seed = 1; seed <= seeds; seed++) {
            ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, seed);
            fixture.advance(seed * 370 * MILLISECOND % SECOND);
            SimServer oldLeader = fixture.leaderOf(ClusterFixture.ORDERS);
            fixture.kill(oldLeader);
            samples.add(fixture.await("a new leader of ORDERS", 60 * SECOND, () -> fixture.leader(ClusterFixture.ORDERS)
                    .isPresent()));
            assertThat(fixture.leaderOf(ClusterFixture.ORDERS)).isNotEqualTo(oldLeader);
        }
        return samples;
    }

    @Test
    void killedLeaderIsReplacedWithinOneElectionRound() {
        DurationSamples samples = measureElections(SMALL_SEED_COUNT);
        assertThat(samples.min()).as("%s", samples).isGreaterThanOrEqualTo(3 * SECOND);
        assertThat(samples.max()).as("%s", samples).isLessThanOrEqualTo(9 * SECOND);
    }

    /** Real cluster: min 3.09 s, median 5.3 s, max 7.9 s (44 samples). */
    @Tag("campaign")
    @Test
    void failoverTimesMatchRealCluster() {
        DurationSamples samples = measureElections(3 * LARGE_SEED_COUNT);
        print("stream leader killed -> new leader", samples, "3.09 / 5.3 / 7.9 s");
        assertThat(samples.min()).isGreaterThanOrEqualTo(3 * SECOND);
        assertThat(samples.median()).isBetween(4_500 * MILLISECOND, 5_800 * MILLISECOND);
        assertThat(samples.countAbove(9 * SECOND)).as("split votes").isLessThanOrEqualTo(2);
    }

    // ---- leader step-down

    private static DurationSamples measureStepDowns(int seeds) {
        DurationSamples samples = new DurationSamples();
        for (long seed = 1; seed <= seeds; seed++) {
            ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, seed);
            SimServer oldLeader = fixture.leaderOf(ClusterFixture.ORDERS);
            long requestedAt = fixture.now();
            String response = fixture.request(oldLeader, "$JS.API.STREAM.LEADER.STEPDOWN.ORDERS", "");
            assertThat(response).contains("\"success\":true");
            fixture.await("a new leader of ORDERS", SECOND, () -> fixture.leader(ClusterFixture.ORDERS)
                    .filter(leader -> leader != oldLeader)
                    .isPresent());
            samples.add(fixture.now() - requestedAt);
        }
        return samples;
    }

    @Test
    void leadershipTransferTakesMilliseconds() {
        DurationSamples samples = measureStepDowns(SMALL_SEED_COUNT);
        assertThat(samples.min()).as("%s", samples).isGreaterThanOrEqualTo(10 * MILLISECOND);
        assertThat(samples.max()).as("%s", samples).isLessThanOrEqualTo(50 * MILLISECOND);
    }

    /**
     * Real cluster: min 16.8 ms, median 19.9 ms, max 29.9 ms (40 samples). Transfers in other Raft groups took up to 75
     * ms.
     */
    @Tag("campaign")
    @Test
    void leadershipTransferTimesMatchRealCluster() {
        DurationSamples samples = measureStepDowns(LARGE_SEED_COUNT);
        print("stream step-down -> new leader", samples, "0.0168 / 0.0199 / 0.0299 s");
        assertThat(samples.min()).isGreaterThanOrEqualTo(10 * MILLISECOND);
        assertThat(samples.max()).isLessThanOrEqualTo(75 * MILLISECOND);
    }

    @Test
    void cliShowsNewLeaderAtItsNextPoll() {
        for (long seed = 1; seed <= SMALL_SEED_COUNT; seed++) {
            ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, seed);
            SimServer oldLeader = fixture.leaderOf(ClusterFixture.ORDERS);
            long requestedAt = fixture.now();
            CommandResult result = fixture.nats("stream cluster step-down ORDERS");
            assertThat(result.exit()).isZero();
            assertThat(result.text())
                    .contains("Requesting leader step down of \"" + oldLeader.name()
                            + "\" for stream \"ORDERS\" in a 3 peer cluster group\n")
                    .contains("New leader elected \""
                            + fixture.leaderOf(ClusterFixture.ORDERS).name() + "\"\n");
            assertThat(fixture.leaderOf(ClusterFixture.ORDERS)).isNotEqualTo(oldLeader);
            assertThat(fixture.now() - requestedAt).isBetween(500 * MILLISECOND, 510 * MILLISECOND);
        }
    }

    // ---- stream peer-remove

    private static DurationSamples measureStreamPeerRemovals(int seeds) {
        DurationSamples samples = new DurationSamples();
        for (long seed = 1; seed <= seeds; seed++) {
            ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, seed);
            fixture.advance(seed * 370 * MILLISECOND % SECOND);
            List<SimServer> peersBefore = fixture.run().inspector().peers(ClusterFixture.ORDERS);
            SimServer removed = fixture.followers(ClusterFixture.ORDERS).get((int) (seed % 2));
            long requestedAt = fixture.now();
            CommandResult result = fixture.nats("stream cluster peer-remove ORDERS " + removed.name() + " --force");
            assertThat(result.exit()).as(result.text()).isZero();
            fixture.await(
                    "three current replicas elsewhere",
                    60 * SECOND,
                    () -> !fixture.run()
                                    .inspector()
                                    .peers(ClusterFixture.ORDERS)
                                    .contains(removed)
                            && fixture.isFullyReplicated(ClusterFixture.ORDERS, 3));
            samples.add(fixture.now() - requestedAt);
            List<SimServer> peersAfter = fixture.run().inspector().peers(ClusterFixture.ORDERS);
            assertThat(peersAfter).hasSize(3);
            assertThat(peersAfter.stream().filter(s -> !peersBefore.contains(s)))
                    .hasSize(1);
        }
        return samples;
    }

    @Test
    void removedReplicaIsReplacedOnNonMemberServer() {
        DurationSamples samples = measureStreamPeerRemovals(SMALL_SEED_COUNT);
        assertThat(samples.max()).as("%s", samples).isLessThanOrEqualTo(4 * SECOND);
    }

    /**
     * Real cluster: min 1.06 s, median 1.74 s, max 3.0 s (30 samples). Some simulated replicas catch up within
     * milliseconds, because their Raft node already exists when the leader's add-peer entry arrives. At that point, a
     * real server is still creating the node.
     */
    @Tag("campaign")
    @Test
    void replacementCatchUpTimesMatchRealCluster() {
        DurationSamples samples = measureStreamPeerRemovals(LARGE_SEED_COUNT);
        print("stream peer-remove -> replacement current", samples, "1.06 / 1.74 / 3.0 s");
        assertThat(samples.median()).isBetween(SECOND, 2_500 * MILLISECOND);
        assertThat(samples.count() - samples.countAbove(SECOND))
                .as("current within one second")
                .isLessThanOrEqualTo(LARGE_SEED_COUNT / 4);
        assertThat(samples.max()).isLessThanOrEqualTo(4 * SECOND);
    }

    // ---- server peer-remove

    private static DurationSamples measureServerRemovals(int seeds) {
        DurationSamples samples = new DurationSamples();
        for (long seed = 1; seed <= seeds; seed++) {
            ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, seed);
            SimServer removed = seed % 2 == 0
                    ? fixture.leaderOf(ClusterFixture.ORDERS)
                    : fixture.followers(ClusterFixture.ORDERS).get(0);
            fixture.run().cluster().stop(removed);
            fixture.await(
                    "a meta leader and a leader of ORDERS",
                    30 * SECOND,
                    () -> fixture.run().inspector().isOffline(removed)
                            && fixture.leader(ClusterFixture.ORDERS).isPresent());
            long requestedAt = fixture.now();
            CommandResult result = fixture.nats("server cluster peer-remove " + removed.name() + " --force");
            assertThat(result.exit()).as(result.text()).isZero();
            fixture.await(
                    "three current replicas elsewhere",
                    60 * SECOND,
                    () -> fixture.run().inspector().replicaCountOn(removed) == 0
                            && fixture.isFullyReplicated(ClusterFixture.ORDERS, 3));
            samples.add(fixture.now() - requestedAt);
            assertThat(fixture.run().inspector().peers(ClusterFixture.META))
                    .hasSize(4)
                    .doesNotContain(removed);
        }
        return samples;
    }

    @Test
    void streamsMoveOffRemovedServer() {
        assertThat(measureServerRemovals(SMALL_SEED_COUNT).max()).isLessThanOrEqualTo(10 * SECOND);
    }

    @Tag("campaign")
    @Test
    void streamsOfRemovedServerMoveForAllSeeds() {
        DurationSamples samples = measureServerRemovals(LARGE_SEED_COUNT);
        print("server peer-remove -> streams fully replicated", samples, "not measured");
        assertThat(samples.max()).isLessThanOrEqualTo(20 * SECOND);
    }

    private static void print(String label, DurationSamples samples, String realClusterTimes) {
        System.out.println(label + ": " + samples + "; real cluster (min / median / max) " + realClusterTimes);
    }
}
