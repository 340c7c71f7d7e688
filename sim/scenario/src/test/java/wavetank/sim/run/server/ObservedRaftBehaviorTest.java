package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.LogLevel;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;

/** Reproduces Raft behavior that was observed on real clusters. */
final class ObservedRaftBehaviorTest {
    private static String replicaLine(String report, SimServer server) {
        Matcher row = Pattern.compile("Replica: (" + server.name() + ", .*)").matcher(report);
        assertThat(row.find()).as(report).isTrue();
        return row.group(1);
    }

    /** A killed follower is reported as outdated with its lag, not as offline. */
    @Test
    void deadFollowerIsReportedOutdatedWithItsLag() {
        ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 6);
        SimServer dead = fixture.followers(ClusterFixture.ORDERS).get(0);
        SimServer alive = fixture.followers(ClusterFixture.ORDERS).get(1);
        fixture.kill(dead);
        long killedAt = fixture.now();
        fixture.nats("pub orders.new x --jetstream --count 900 --quiet");
        fixture.advance(Math.max(0, killedAt + 1_900 * MILLISECOND - fixture.now()));
        String report = fixture.nats("stream info ORDERS").text();
        assertThat(replicaLine(report, dead))
                .matches(dead.name() + ", outdated, seen [0-9.]+m?s ago, 900 operations behind");
        assertThat(replicaLine(report, alive)).matches(alive.name() + ", current, seen [0-9.]+(ms|µs|s) ago");
    }

    /** With both followers dead and no writes, they are reported as current for 10 s. Then the leader steps down. */
    @Test
    void leaderWithoutQuorumReportsDeadFollowersAsCurrentForTenSeconds() {
        ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 8);
        List<SimServer> dead = fixture.followers(ClusterFixture.ORDERS);
        SimServer leader = fixture.leaderOf(ClusterFixture.ORDERS);
        long killedAt = fixture.now();
        dead.forEach(fixture::kill);
        fixture.advance(8 * SECOND);
        String reportBeforeStepDown = fixture.nats("stream info ORDERS").text();
        dead.forEach(server -> assertThat(replicaLine(reportBeforeStepDown, server))
                .matches(server.name() + ", current, seen [89][0-9.]*s ago"));
        fixture.await("no leader of ORDERS", 13 * SECOND, () -> fixture.leader(ClusterFixture.ORDERS)
                .isEmpty());
        assertThat(fixture.now() - killedAt).isBetween(9 * SECOND, 20 * SECOND);
        String reportAfterStepDown = fixture.nats("stream info ORDERS").text();
        dead.forEach(server ->
                assertThat(replicaLine(reportAfterStepDown, server)).matches(server.name() + ", outdated, .*"));
        assertThat(reportAfterStepDown).contains("Replica: " + leader.name() + ", ");
        fixture.advance(killedAt + 32 * SECOND - fixture.now());
        String reportWhileCandidate = fixture.nats("stream info ORDERS").text();
        assertThat(replicaLine(reportWhileCandidate, leader)).startsWith(leader.name() + ", current, ");
        dead.forEach(server -> assertThat(replicaLine(reportWhileCandidate, server))
                .isEqualTo(server.name() + ", outdated, not seen"));
        assertThat(fixture.nats("stream report").text())
                .contains(dead.get(0).name() + "!", dead.get(1).name() + "!");
    }

    /**
     * With five replicas, a follower has contact only with the leader, so it treats a leadership transfer as a loss of
     * quorum.
     */
    @Test
    void leadershipTransferAmongFiveReplicasLogsQuorumLossOnAllOtherServers() {
        ClusterFixture fixture = ClusterFixture.start(
                ClusterFixture.FIVE_SERVERS + "streams: [{name: ORDERS, subjects: [orders.>], replicas: 5}]\n", 9);
        List<String> serversReportingQuorumLoss = new ArrayList<>();
        fixture.run().cluster().setObserver(new ClusterObserver() {
            @Override
            public void onLog(long now, String server, LogLevel level, String line) {
                if (line.equals("JetStream cluster stream 'APP > ORDERS' has NO quorum, stalled")) {
                    serversReportingQuorumLoss.add(server);
                }
            }
        });
        fixture.nats("stream cluster step-down ORDERS");
        fixture.advance(2 * SECOND);
        String leader = fixture.leaderOf(ClusterFixture.ORDERS).name();
        assertThat(serversReportingQuorumLoss)
                .containsExactlyInAnyOrderElementsOf(fixture.run().cluster().servers().stream()
                        .map(SimServer::name)
                        .filter(name -> !name.equals(leader))
                        .toList());
    }
}
