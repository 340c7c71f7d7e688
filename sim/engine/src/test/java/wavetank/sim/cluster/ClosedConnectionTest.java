package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.raft.SimGroup;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;

/** Tests that messages in flight on a closed connection are lost and do not delay the next connection. */
final class ClosedConnectionTest {
    private static final String ORDERS = "{\"name\":\"ORDERS\",\"subjects\":[\"orders.>\"],\"num_replicas\":3,"
            + "\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}";

    private final SimCluster cluster = new SimCluster(ClusterSpec.of(
            11,
            IntStream.rangeClosed(1, 3)
                    .mapToObj(i -> ClusterSpec.server("n" + i, "C1"))
                    .toList()));

    ClosedConnectionTest() {
        cluster.startAll();
        runFor(12 * SECOND);
        SimClient client = client(cluster.servers().get(0));
        client.request("$JS.API.STREAM.CREATE.ORDERS", Headers.NONE, Payload.of(ORDERS), ResponseListener.IGNORE);
        runFor(12 * SECOND);
        client.close();
    }

    private void runFor(long micros) {
        cluster.loop().runUntil(cluster.now() + micros);
    }

    private SimClient client(SimServer server) {
        return cluster.connect(server, "APP", "app");
    }

    private StreamNode orders(SimServer server) {
        ServerInspector inspector =
                Objects.requireNonNull(server.serverOrNull(), server.name()).inspector();
        return Objects.requireNonNull(inspector.stream("APP", "ORDERS"), server.name());
    }

    private SimServer leader() {
        return cluster.servers().stream()
                .filter(s -> orders(s).isLeader())
                .findFirst()
                .orElseThrow();
    }

    private SimServer follower() {
        return cluster.servers().stream()
                .filter(s -> !orders(s).isLeader())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void inFlightClientMessageDoesNotReachRestartedServer() {
        SimServer server = follower();
        cluster.clientLinks().impair(new Impairment(0, 0, 0, 500, Impairment.UNLIMITED));
        client(server).publish("orders.new", Headers.NONE, Payload.sized("late", 1_000));
        cluster.kill(server);
        cluster.start(server);
        runFor(20 * SECOND);
        assertThat(orders(leader()).store().messages()).isZero();
    }

    @Test
    void slowMessagesOnClosedConnectionDoNotDelayNewConnection() {
        SimServer leader = leader();
        SimServer follower = follower();
        long term = orders(leader).member().view().term();
        Latency original = cluster.linkFaults().latency(leader, follower);
        cluster.linkFaults().setLatency(leader, follower, Latency.fixed(30 * SECOND));
        runFor(2 * SECOND);
        cluster.linkFaults().setLatency(leader, follower, original);
        cluster.kill(follower);
        cluster.start(follower);
        runFor(20 * SECOND);
        assertThat(orders(leader).member().view().term()).isEqualTo(term);
        assertThat(orders(leader).isLeader()).isTrue();
    }

    @Test
    void noMessageStaysInFlightAfterServerStopsBehindCutLink() {
        SimServer follower = follower();
        SimServer leader = leader();
        cluster.linkFaults().cut(leader, follower);
        runFor(2 * SECOND);
        cluster.stop(follower);
        runFor(SECOND);
        cluster.linkFaults().heal(leader, follower);
        cluster.start(follower);
        runFor(60 * SECOND);
        List<String> groupsWithMessagesInFlight = new ArrayList<>();
        cluster.runtime().quiescence().unquiesceAll();
        runFor(500_000);
        for (SimGroup group : cluster.runtime().allGroups()) {
            if (group.inFlight != 0) {
                groupsWithMessagesInFlight.add(group.name + " " + group.inFlight);
            }
        }
        assertThat(groupsWithMessagesInFlight).isEmpty();
    }

    @Test
    void resumedServerClosesConnectionToPausedPeer() {
        SimServer one = cluster.servers().get(0);
        SimServer other = cluster.servers().get(1);
        cluster.pause(one);
        cluster.pause(other);
        runFor(120 * SECOND);
        assertThat(cluster.isConnected(one, other)).isTrue();
        cluster.resume(other);
        runFor(120 * SECOND);
        assertThat(cluster.isConnected(one, other)).isFalse();
        cluster.resume(one);
        runFor(SECOND);
        assertThat(cluster.isConnected(one, other)).isTrue();
    }
}
