package wavetank.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.model.FaultOptions;

class ClusterLeadershipTest {
    private final Cluster cluster = Cluster.builder().servers(5).seed(7).build();
    private final StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
    private final String leader = orders.leader().orElseThrow();

    @Test
    void electsAnotherLeaderAfterAKill() {
        assertThat(cluster.publish("orders.new", new byte[16])).isEqualTo(new PublishAck("ORDERS", 1, false));
        long term = orders.status().term();
        cluster.kill(leader);
        assertThat(orders.leader()).isEmpty();
        assertThat(orders.status().peer(leader).running()).isFalse();

        cluster.runUntil(() -> orders.leader().isPresent(), ofSeconds(30));
        assertThat(orders.leader().orElseThrow()).isNotEqualTo(leader);
        assertThat(orders.status().term()).isGreaterThan(term);
        assertThat(cluster.publish("orders.new", new byte[16]).sequence()).isEqualTo(2);
        assertThat(orders.status().peer(leader).lag()).isPositive();

        cluster.healAndSettle();
        assertThat(orders.status().isCurrent()).isTrue();
        assertThat(orders.peers())
                .allSatisfy(peer -> assertThat(orders.messagesOn(peer)).hasSize(2));
    }

    @Test
    void hasNoLeaderWhileTheLeaderIsPaused() {
        cluster.pause(leader);
        assertThat(orders.leader()).isEmpty();
        cluster.resume(leader);
        assertThat(orders.leader()).contains(leader);
    }

    @Test
    void hasNoLeaderAsSoonAsTheLeaderIsIsolated() {
        cluster.isolate(leader);
        assertThat(orders.leader()).isEmpty();
        assertThat(orders.status().peers()).noneMatch(PeerStatus::leader);
    }

    @Test
    void hasNoLeaderAsSoonAsTheMajorityIsDown() {
        List<String> followers = orders.followers();
        cluster.kill(followers.get(0));
        assertThat(orders.leader()).contains(leader);
        cluster.pause(followers.get(1));
        assertThat(orders.leader()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(FaultOptions.Direction.class)
    void hasNoLeaderIfAnyDirectionIsCut(FaultOptions.Direction direction) {
        cluster.perform(
                ClusterAction.partition(Target.server(leader), direction, FaultOptions.PartitionMode.BLACKHOLE));
        assertThat(orders.leader()).isEmpty();
    }

    @Test
    void unreplicatedStreamHasNoLeaderWhileItsServerIsIsolated() {
        StreamHandle single = cluster.addStream("SINGLE", 1);
        String server = single.leader().orElseThrow();
        assertThat(single.stepDown()).isEqualTo(server);
        cluster.isolate(server);
        assertThat(single.leader()).isEmpty();
    }

    @Test
    void stepsDownAllKindsOfGroup() {
        for (GroupHandle group : List.of(cluster.meta(), orders, orders.addConsumer("WORKER"))) {
            cluster.runFor(ofSeconds(2));
            String before = group.leader().orElseThrow();
            assertThat(group.stepDown()).as(group.groupName()).isNotEqualTo(before);
            cluster.runFor(ofSeconds(2));
            assertThat(group.stepDown(before)).as(group.groupName()).isEqualTo(before);
        }
    }

    @Test
    void scalesRemovesPeersAndMoves() {
        cluster.publish("orders.new", new byte[1]);
        orders.scale(5);
        assertThat(orders.peers()).hasSize(5);
        cluster.runUntil(() -> orders.status().isCurrent(), ofSeconds(30));
        orders.scale(3);
        cluster.healAndSettle();

        String removed = orders.followers().get(0);
        orders.removePeer(removed);
        assertThat(orders.peers()).hasSize(3).doesNotContain(removed);
        cluster.healAndSettle();

        String source = orders.followers().get(0);
        orders.moveFrom(source);
        assertThat(orders.isMoving()).isTrue();
        cluster.healAndSettle();
        assertThat(orders.peers()).hasSize(3).doesNotContain(source);
        assertThat(orders.peers())
                .allSatisfy(peer -> assertThat(orders.messagesOn(peer)).hasSize(1));
    }

    @Test
    void replacesAServer() {
        String old = orders.followers().get(0);
        cluster.addServer("n6", "C1", "ssd");
        cluster.runUntil(() -> cluster.meta().peers().contains("n6"), ofSeconds(30));
        cluster.kill(old);
        cluster.runUntil(() -> cluster.meta().leader().isPresent(), ofSeconds(30));
        cluster.removeServer(old);
        cluster.healAndSettle();
        assertThat(cluster.meta().peers()).hasSize(5).doesNotContain(old);
        assertThat(orders.peers()).hasSize(3).doesNotContain(old);
        assertThat(cluster.server("n6").tags()).containsExactly("ssd");
    }

    @Test
    void movesBetweenClusters() {
        Cluster superCluster =
                Cluster.builder().topology(ClusterTopology.supercluster(2, 3)).build();
        StreamHandle stream = superCluster.addStream(StreamConfig.builder("S")
                .numReplicas(3)
                .placement(Placement.inCluster("C2"))
                .build());
        superCluster.publish("S", new byte[1]);
        assertThat(stream.peers()).containsExactly("n1-c2", "n2-c2", "n3-c2");
        stream.moveTo("C1");
        superCluster.healAndSettle();
        assertThat(stream.peers()).containsExactly("n1-c1", "n2-c1", "n3-c1");
        assertThat(stream.messages()).hasSize(1);
    }

    @Test
    void settlesAfterAllServersWereDown() {
        ConsumerHandle worker = orders.addConsumer("WORKER");
        cluster.publish("orders.new", new byte[1]);
        cluster.servers().forEach(cluster::kill);
        assertThat(cluster.stream("ORDERS").consumer("WORKER")).isEqualTo(worker);
        assertThatThrownBy(orders::info).hasMessageContaining("stream is offline (10118)");
        cluster.healAndSettle();
        assertThat(orders.status().isCurrent()).isTrue();
        assertThat(worker.fetch(5)).hasSize(1);
    }
}
