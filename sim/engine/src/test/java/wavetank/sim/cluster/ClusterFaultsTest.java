package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.host.ServerState;

/** Tests each fault against the R3 stream ORDERS in a cluster of five servers. */
final class ClusterFaultsTest {
    private static final String ORDERS_CONFIG = "{\"name\":\"ORDERS\",\"subjects\":[\"orders.>\"],\"num_replicas\":3,"
            + "\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}";

    private final SimCluster cluster = new SimCluster(ClusterSpec.of(
            11,
            IntStream.rangeClosed(1, 5)
                    .mapToObj(i -> ClusterSpec.server("n" + i + "-c1", "C1"))
                    .toList()));

    /** Responses in arrival order. */
    private final List<String> responses = new ArrayList<>();

    private final ResponseListener listener = new ResponseListener() {
        @Override
        public void onResponse(Headers headers, Payload payload) {
            responses.add(payload.text());
        }

        @Override
        public void onNoResponders() {
            responses.add("no responders");
        }
    };

    ClusterFaultsTest() {
        cluster.startAll();
        runFor(12 * SECOND);
        client(cluster.servers().get(0))
                .request("$JS.API.STREAM.CREATE.ORDERS", Headers.NONE, Payload.of(ORDERS_CONFIG), listener);
        runFor(12 * SECOND);
        assertThat(responses).singleElement().asString().contains("\"did_create\":true");
        responses.clear();
    }

    // ---- helpers

    private void runFor(long micros) {
        cluster.loop().runUntil(cluster.now() + micros);
    }

    private void await(String description, long limit, BooleanSupplier condition) {
        assertThat(cluster.loop().runUntil(cluster.now() + limit, condition))
                .as(description)
                .isTrue();
    }

    private SimClient client(SimServer server) {
        return cluster.connect(server, "APP", "app");
    }

    /** Publishes {@code count} messages without waiting for acks. */
    private void publish(SimClient client, int count) {
        for (int i = 0; i < count; i++) {
            client.request("orders.new", Headers.NONE, Payload.of("message " + i), listener);
        }
    }

    private static String ack(int seq) {
        return "{\"stream\":\"ORDERS\",\"seq\":" + seq + "}";
    }

    private static ServerInspector inspector(SimServer server) {
        return Objects.requireNonNull(server.serverOrNull(), server.name()).inspector();
    }

    private static StreamNode ordersReplicaOn(SimServer server) {
        return Objects.requireNonNull(inspector(server).stream("APP", "ORDERS"), server.name());
    }

    private boolean hasReplica(SimServer server) {
        return server.isRunning() && inspector(server).stream("APP", "ORDERS") != null;
    }

    private List<SimServer> replicas() {
        return cluster.servers().stream().filter(this::hasReplica).toList();
    }

    private List<SimServer> leaders() {
        return replicas().stream().filter(s -> ordersReplicaOn(s).isLeader()).toList();
    }

    private SimServer leader() {
        assertThat(leaders()).hasSize(1);
        return leaders().get(0);
    }

    private SimServer follower() {
        return replicas().stream()
                .filter(s -> !ordersReplicaOn(s).isLeader())
                .findFirst()
                .orElseThrow();
    }

    private SimServer serverWithoutReplica() {
        return cluster.servers().stream()
                .filter(s -> !hasReplica(s))
                .findFirst()
                .orElseThrow();
    }

    private SimServer metaLeader() {
        return cluster.servers().stream()
                .filter(s -> s.isRunning() && inspector(s).isMetaLeader())
                .findFirst()
                .orElseThrow();
    }

    private boolean isOffline(SimServer server) {
        return inspector(metaLeader()).considersOffline(server.index());
    }

    private SimServer followerThatIsNotMetaLeader() {
        SimServer meta = metaLeader();
        return replicas().stream()
                .filter(s -> !ordersReplicaOn(s).isLeader() && s != meta)
                .findFirst()
                .orElseThrow();
    }

    // ---- kill, stop

    @Test
    void killedServerIsReportedOfflineOnlyAfterMinutes() {
        SimServer victim = followerThatIsNotMetaLeader();
        SimClient client = client(victim);
        cluster.kill(victim);
        assertThat(victim.state()).isEqualTo(ServerState.KILLED);
        assertThat(victim.isRunning()).isFalse();
        assertThat(client.isConnected()).isFalse();
        long killedAt = cluster.now();
        await("reported offline", 250 * SECOND, () -> isOffline(victim));
        assertThat(cluster.now() - killedAt).isBetween(150 * SECOND, 240 * SECOND);
    }

    @Test
    void killedFollowerDoesNotBlockPublishing() {
        cluster.kill(follower());
        publish(client(leader()), 3);
        runFor(100 * MILLISECOND);
        assertThat(responses).containsExactly(ack(1), ack(2), ack(3));
    }

    @Test
    void stoppedServerIsOfflineAtOnce() {
        SimServer victim = followerThatIsNotMetaLeader();
        cluster.stop(victim);
        assertThat(victim.acceptsClients()).isFalse();
        runFor(50 * MILLISECOND);
        assertThat(victim.state()).isEqualTo(ServerState.DOWN);
        assertThat(isOffline(victim)).isTrue();
    }

    @Test
    void stoppedLeaderTransfersLeadership() {
        SimServer victim = leader();
        cluster.stop(victim);
        await("another leader", SECOND, () -> leaders().stream().anyMatch(s -> s != victim));
    }

    @Test
    void poweredOffServerForwardsNoResponse() {
        SimServer clientServer = serverWithoutReplica();
        publish(client(clientServer), 1);
        await(
                "the leader has the message",
                SECOND,
                () -> ordersReplicaOn(leader()).store().messages() == 1);

        cluster.powerOff(clientServer, UnsyncedWritePolicy.KEEP);
        runFor(SECOND);

        assertThat(responses).isEmpty();
    }

    @Test
    void subjectsOfAKilledLeaderHaveNoInterestUntilANewLeaderSubscribes() {
        SimClient client = client(serverWithoutReplica());
        cluster.kill(leader());

        publish(client, 1);
        await("a new leader", 30 * SECOND, () -> leaders().size() == 1);
        publish(client, 1);
        runFor(SECOND);

        assertThat(responses).containsExactly("no responders", ack(1));
    }

    // ---- pause

    @Test
    void pausedLeaderAcknowledgesInOrderAfterResume() {
        SimServer paused = leader();
        SimClient client = client(serverWithoutReplica());
        cluster.pause(paused);
        publish(client, 5);
        runFor(2 * SECOND);
        assertThat(responses).isEmpty();
        cluster.resume(paused);
        runFor(100 * MILLISECOND);
        assertThat(responses).containsExactly(ack(1), ack(2), ack(3), ack(4), ack(5));
        assertThat(leader()).isEqualTo(paused);
    }

    @Test
    void leaderBecomesFollowerAfterLongPause() {
        SimServer paused = leader();
        cluster.pause(paused);
        runFor(15 * SECOND);
        List<SimServer> others = leaders().stream().filter(s -> s != paused).toList();
        assertThat(others).hasSize(1);
        publish(client(others.get(0)), 2);
        runFor(100 * MILLISECOND);
        assertThat(responses).containsExactly(ack(1), ack(2));
        cluster.resume(paused);
        await(
                "one leader, and the resumed server has caught up",
                20 * SECOND,
                () -> leaders().size() == 1 && ordersReplicaOn(paused).store().messages() == 2);
    }

    // ---- partition

    private void cut(SimServer server, List<SimServer> others) {
        for (SimServer other : others) {
            cluster.linkFaults().cut(server, other);
            cluster.linkFaults().cut(other, server);
        }
    }

    private void heal(SimServer server, List<SimServer> others) {
        for (SimServer other : others) {
            cluster.linkFaults().heal(server, other);
            cluster.linkFaults().heal(other, server);
        }
    }

    private List<SimServer> allBut(SimServer server) {
        return cluster.servers().stream().filter(s -> s != server).toList();
    }

    @Test
    void messagesWaitOnCutLinksAndAreDeliveredInOrderWhenHealed() {
        SimServer isolated = leader();
        SimClient client = client(serverWithoutReplica());
        cut(isolated, allBut(isolated));
        publish(client, 4);
        runFor(SECOND);
        assertThat(responses).isEmpty();
        heal(isolated, allBut(isolated));
        await("all acks", 5 * SECOND, () -> responses.size() == 4);
        assertThat(responses).containsExactly(ack(1), ack(2), ack(3), ack(4));
        assertThat(leader()).isEqualTo(isolated);
    }

    @Test
    void isolatedLeaderIsReplacedAndBecomesFollowerAfterHeal() {
        SimServer isolated = leader();
        cut(isolated, allBut(isolated));
        publish(client(isolated), 1);
        runFor(20 * SECOND);
        assertThat(responses).isEmpty();
        List<SimServer> others = leaders().stream().filter(s -> s != isolated).toList();
        assertThat(others).hasSize(1);
        publish(client(others.get(0)), 2);
        runFor(100 * MILLISECOND);
        assertThat(responses).containsExactly(ack(1), ack(2));
        heal(isolated, allBut(isolated));
        await(
                "one leader, and all replicas have its messages",
                60 * SECOND,
                () -> leaders().size() == 1
                        && replicas().stream()
                                .allMatch(s -> ordersReplicaOn(s).store().messages()
                                        == ordersReplicaOn(leaders().get(0))
                                                .store()
                                                .messages()));
        assertThat(Objects.requireNonNull(ordersReplicaOn(isolated).store().get(1))
                        .payload()
                        .text())
                .isEqualTo("message 0");
    }

    @Test
    void oneWayCutDoesNotBlockOtherDirection() {
        SimServer isolated = follower();
        SimServer leader = leader();
        cluster.linkFaults().cut(isolated, leader);
        publish(client(leader), 2);
        runFor(100 * MILLISECOND);
        assertThat(responses).containsExactly(ack(1), ack(2));
        assertThat(ordersReplicaOn(isolated).store().messages()).isGreaterThan(0);
    }

    // ---- restart

    private SimServer killFollowerBetweenPublishes(int before, int after) {
        SimServer victim = followerThatIsNotMetaLeader();
        SimClient client = client(leader());
        publish(client, before);
        runFor(2 * SECOND);
        cluster.kill(victim);
        publish(client, after);
        runFor(SECOND);
        assertThat(responses).hasSize(before + after).doesNotContain("no responders");
        return victim;
    }

    @Test
    void restartedServerRecoversFromDiskAndCatchesUp() {
        SimServer victim = killFollowerBetweenPublishes(10, 5);
        cluster.start(victim);
        await("the replica is restored", 5 * SECOND, () -> hasReplica(victim));
        assertThat(ordersReplicaOn(victim).store().messages()).isBetween(1L, 10L);
        await("all messages", 30 * SECOND, () -> ordersReplicaOn(victim).store().messages() == 15);
        assertThat(ordersReplicaOn(victim).store().snapshot(0))
                .isEqualTo(ordersReplicaOn(leader()).store().snapshot(0));
    }

    @Test
    void wipedServerStartsEmptyAndCatchesUp() {
        SimServer victim = killFollowerBetweenPublishes(10, 5);
        cluster.wipe(victim);
        cluster.start(victim);
        runFor(MILLISECOND);
        assertThat(hasReplica(victim)).isFalse();
        await("the replica is restored", 60 * SECOND, () -> hasReplica(victim));
        assertThat(ordersReplicaOn(victim).store().messages()).isZero();
        await("all messages", 60 * SECOND, () -> ordersReplicaOn(victim).store().messages() == 15);
        assertThat(ordersReplicaOn(victim).store().snapshot(0))
                .isEqualTo(ordersReplicaOn(leader()).store().snapshot(0));
        assertThat(leaders()).hasSize(1);
    }

    @Test
    void acknowledgedMessagesSurviveFullClusterRestart() {
        publish(client(leader()), 20);
        runFor(SECOND);
        assertThat(responses).hasSize(20);
        cluster.servers().forEach(cluster::kill);
        runFor(5 * SECOND);
        cluster.servers().forEach(cluster::start);
        await("a leader of ORDERS", 30 * SECOND, () -> leaders().size() == 1);
        for (SimServer server : replicas()) {
            assertThat(ordersReplicaOn(server).store().messages()).isEqualTo(20);
        }
    }
}
