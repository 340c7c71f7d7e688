package wavetank.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static wavetank.testkit.ClusterAssertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.sim.check.Invariant;

/** Shows that each assertion passes and fails when it should. */
final class ClusterAssertionsTest {
    private final Cluster cluster = Cluster.builder()
            .topology(ClusterTopology.ofServers(3)
                    .withTags("n1", "az:1", "rack:1", "ssd")
                    .withTags("n2", "az:2", "rack:1")
                    .withTags("n3", "az:3"))
            .seed(7)
            .allow(Invariant.values())
            .build();
    private final StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private void publish(String... payloads) {
        for (String payload : payloads) {
            cluster.publish("orders.new", bytes(payload));
        }
    }

    private static void assertFails(ThrowingCallable assertion, String summary) {
        assertThatThrownBy(assertion)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(summary)
                .hasMessageContainingAll("\n\nSeed 7, virtual time ", "writeScenario(file)");
    }

    @Test
    void lostMessages() {
        publish("a", "b");
        assertThat(cluster).hasNoLostMessages().hasLostMessagesBetween(0, 0);
        cluster.servers().forEach(cluster::kill);
        assertThat(orders).hasNoLostMessages();
        assertFails(
                () -> assertThat(cluster).hasLostMessages(),
                "Expected lost messages, but none is lost among 2 acknowledged messages (2 unavailable).");

        cluster.servers().forEach(cluster::wipe);
        assertThat(cluster).hasLostMessages().hasLostMessagesBetween(2, 2).hasNoUnavailableMessages();
        assertFails(
                () -> assertThat(cluster).hasNoLostMessages(),
                "Expected no lost messages, but 2 acknowledged messages are lost:\n  ORDERS: 2 of 2");
        assertFails(() -> assertThat(orders).hasNoLostMessages(), "Expected stream ORDERS to have no lost messages");
        assertFails(() -> assertThat(cluster).hasLostMessagesBetween(0, 1), "Expected between 0 and 1 lost message,");
        assertFails(() -> assertThat(cluster).hasLostMessagesBetween(3, 3), "Expected 3 lost messages, but 2");
    }

    @Test
    void anEqualMessageAtTheSameSequenceDoesNotHideALoss() {
        StreamHandle single = cluster.addStream("SINGLE", 1, "single");
        cluster.publish("single", new byte[16]);
        assertThat(cluster).hasNoAnomalies();
        String server = single.leader().orElseThrow();
        cluster.kill(server);
        cluster.wipe(server);
        cluster.healAndSettle();
        assertThat(cluster.publish("single", new byte[16]).sequence()).isEqualTo(1);

        assertThat(orders).hasNoLostMessages();
        assertFails(
                () -> assertThat(single).hasNoLostMessages(),
                "Expected stream SINGLE to have no lost messages, but 1 acknowledged message is lost:\n  SINGLE: 1 of 2");
        assertFails(
                () -> assertThat(cluster).hasNoAnomalies(),
                "Expected no anomalies, but these invariants were broken:\n  D2 (acknowledged messages survive)");
    }

    @Test
    void unavailableMessages() {
        publish("a");
        assertThat(cluster).hasNoUnavailableMessages();
        assertThat(orders).hasNoUnavailableMessages();
        cluster.isolate(orders.leader().orElseThrow());
        assertThat(cluster).hasNoLostMessages();
        assertFails(
                () -> assertThat(cluster).hasNoUnavailableMessages(),
                "Expected no unavailable messages, but 1 acknowledged message cannot be read");
        assertFails(
                () -> assertThat(orders).hasNoUnavailableMessages(),
                "Expected stream ORDERS to have no unavailable messages");
    }

    @Test
    void leaders() {
        String leader = orders.leader().orElseThrow();
        String follower = orders.followers().get(0);
        assertThat(cluster).hasMetaLeader().hasLeaderInEveryGroup();
        assertThat(cluster.meta()).hasLeader().hasReplicas(3);
        assertThat(orders).hasLeader().hasLeader(leader).hasLeaderOtherThan(follower);
        assertFails(
                () -> assertThat(orders).hasLeader(follower),
                "Expected stream ORDERS to be led by " + follower + ", but its leader is " + leader + ".");
        assertFails(
                () -> assertThat(orders).hasLeaderOtherThan(leader), "Expected stream ORDERS to have a leader other");
        assertFails(() -> assertThat(cluster.meta()).hasNoLeader(), "Expected the meta group to have no leader");

        orders.followers().forEach(cluster::pause);
        assertThat(orders).hasNoLeader();
        assertFails(
                () -> assertThat(orders).hasLeader(),
                "Expected stream ORDERS to have a leader, but no leader can commit.");
        assertFails(() -> assertThat(orders).hasLeaderOtherThan(follower), "Expected stream ORDERS to have a leader");
        assertFails(() -> assertThat(orders).hasMessageCount(0), "Expected stream ORDERS to have 0 messages, but no");
        assertFails(() -> assertThat(cluster).hasMetaLeader(), "Expected a meta leader");
        assertFails(
                () -> assertThat(cluster).hasLeaderInEveryGroup(),
                "Expected a leader in every group, but no leader can commit in:\n  the meta group\n  stream ORDERS");
    }

    private void assertNotConverged(String reason) {
        assertFails(
                () -> assertThat(orders).hasConverged(),
                "Expected stream ORDERS to have converged, but it has not:\n  " + reason);
        assertThatThrownBy(() -> assertThat(cluster).hasConverged()).hasMessageContaining("\n  ORDERS: " + reason);
    }

    @Test
    void convergence() {
        String follower = orders.followers().get(0);
        cluster.pause(follower);
        assertNotConverged(follower + " is paused");
        cluster.resume(follower);
        cluster.isolate(follower);
        assertNotConverged(follower + " cannot communicate with the leader");
        publish("a");
        cluster.kill(follower);
        assertNotConverged(follower + " is not running");
        cluster.healAndSettle();
        assertThat(cluster).hasConverged();
        assertThat(orders).hasConverged();
        cluster.kill(orders.leader().orElseThrow());
        assertNotConverged("no leader can commit");
    }

    @Test
    void placement() {
        assertThat(orders)
                .hasReplicas(3)
                .isPlacedOn("n3", "n1", "n2")
                .isSpreadAcross("AZ:")
                .isPlacedInCluster(cluster.server("n1").cluster());
        assertFails(() -> assertThat(orders).hasReplicas(1), "Expected stream ORDERS to have 1 replica, but it has 3");
        assertFails(
                () -> assertThat(orders).isPlacedOn("n1", "n2"),
                "Expected stream ORDERS to be placed on [n1, n2], but it is on [n1, n2, n3].");
        assertFails(() -> assertThat(orders).isNotPlacedOn("n2"), "Expected stream ORDERS not to be placed on n2");
        assertFails(
                () -> assertThat(orders).isPlacedOnServersTagged("ssd"),
                "Expected stream ORDERS to be placed on servers tagged ssd, but the tag is missing on [n2, n3].");
        assertFails(
                () -> assertThat(orders).isSpreadAcross("rack:"),
                "Expected stream ORDERS to have a different 'rack:' tag for each replica, but n3 has none, and"
                        + " [n1, n2] share rack:1.");

        cluster.healAndSettle();
        if (!orders.leader().orElseThrow().equals("n1")) {
            orders.stepDown("n1");
        }
        orders.scale(1);
        cluster.healAndSettle();
        assertThat(orders).isNotPlacedOn("n2", "n3").isPlacedOnServersTagged("SSD");
        orders.delete();
        assertFails(
                () -> assertThat(orders).isNotPlacedOn("n2"),
                "Expected stream ORDERS not to be placed on n2, but it does not exist.");
    }

    @Test
    void placementInASupercluster() {
        ClusterTopology topology = ClusterTopology.supercluster(2, 3);
        Cluster supercluster = Cluster.builder().topology(topology).seed(7).build();
        StreamHandle stream = supercluster.addStream("S", 1, "s");
        String home = supercluster.server(stream.peers().get(0)).cluster();
        String other = topology.clusterNames().get(1 - topology.clusterNames().indexOf(home));
        assertFails(
                () -> assertThat(stream).isPlacedInCluster(other),
                "Expected stream S to be placed in cluster " + other);
    }

    @Test
    void storedMessages() {
        publish("a", "b", "c");
        orders.deleteMessage(2);
        assertThat(orders)
                .hasMessageCount(2)
                .hasMessageCountAtLeast(2)
                .hasMessageCountBetween(1, 2)
                .hasLastSequence(3)
                .containsMessage(1)
                .containsMessage(3, bytes("c"))
                .doesNotContainMessage(2)
                .containsExactlyPayloads(List.of(bytes("a"), bytes("c")))
                .hasNoLostMessages();
        String prefix = "Expected stream ORDERS to ";
        assertFails(() -> assertThat(orders).hasMessageCount(1), prefix + "have 1 message, but it has 2.");
        assertFails(() -> assertThat(orders).hasMessageCountAtLeast(3), prefix + "have at least 3 messages");
        assertFails(() -> assertThat(orders).hasMessageCountBetween(3, 5), prefix + "have between 3 and 5 messages");
        assertFails(() -> assertThat(orders).hasLastSequence(2), prefix + "end at sequence 2, but it ends at 3.");
        assertFails(() -> assertThat(orders).containsMessage(2), prefix + "contain a message at sequence 2, but that");
        assertFails(
                () -> assertThat(orders).containsMessage(4), prefix + "contain a message at sequence 4, but it ends");
        assertFails(
                () -> assertThat(orders).containsMessage(1, new byte[] {0, -1}),
                prefix + "contain 0x00ff at sequence 1, but it contains \"a\".");
        assertFails(() -> assertThat(orders).doesNotContainMessage(1), prefix + "contain no message at sequence 1");
        assertFails(
                () -> assertThat(orders).containsExactlyPayloads(List.of(bytes("a"))),
                prefix + "contain exactly the 1 given payload, but it has 2 messages and differs at index 1:\n"
                        + "  expected: no message\n  actual:   \"c\" at sequence 3");
    }

    @Test
    void duplicates() {
        Headers id = Headers.of("Nats-Msg-Id", "order-1");
        publish("a", "b");
        cluster.publish("orders.new", bytes("100%"), id);
        cluster.publish("orders.new", bytes("100%"), id);
        assertThat(orders).hasNoDuplicateMessageIds().hasNoDuplicatePayloads();

        cluster.runFor(Duration.ofMinutes(3));
        publish("c");
        cluster.publish("orders.new", bytes("100%"), id);
        assertFails(
                () -> assertThat(orders).hasNoDuplicateMessageIds(),
                "Expected stream ORDERS to have no duplicate message ids, but it stores these more than once:\n"
                        + "  \"order-1\" at sequences 3, 5");
        assertFails(
                () -> assertThat(orders).hasNoDuplicatePayloads(),
                "Expected stream ORDERS to have no duplicate payloads, but it stores these more than once:\n"
                        + "  \"100%\" at sequences 3, 5");
    }

    @Test
    void streamsAndConsumersByName() {
        orders.addConsumer("BILLING");
        assertThat(cluster).hasStreams("ORDERS");
        assertThat(orders).hasConsumers("BILLING");
        assertFails(() -> assertThat(cluster).hasStreams(), "Expected the streams [], but the cluster has [ORDERS].");
        assertFails(() -> assertThat(orders).hasConsumers(), "Expected stream ORDERS to have the consumers [], but it");
        cluster.servers().forEach(cluster::kill);
        assertFails(() -> assertThat(cluster).hasStreams(), "Expected the streams [], but no server");
        assertFails(() -> assertThat(orders).hasConsumers(), "Expected stream ORDERS to have the consumers [], but no");
    }

    @Test
    void consumerProgress() {
        ConsumerHandle billing = orders.addConsumer("BILLING");
        assertThat(billing).hasNoBacklog().hasLeader().hasReplicas(3);
        publish("a", "b", "c", "d");
        List<ReceivedMessage> messages = billing.fetch(2);
        messages.get(0).ack();
        messages.get(1).nak();
        billing.fetch(1);
        assertThat(billing)
                .hasBacklog(3)
                .hasUndeliveredCount(2)
                .hasUnacknowledgedCount(1)
                .hasRedeliveredCount(1)
                .hasAckFloor(1);
        String prefix = "Expected consumer ORDERS > BILLING to have ";
        assertFails(
                () -> assertThat(billing).hasNoBacklog(),
                prefix + "no backlog, but it has 3 messages: 2 undelivered and 1 unacknowledged.");
        assertFails(() -> assertThat(billing).hasBacklog(2), prefix + "a backlog of 2 messages");
        assertFails(() -> assertThat(billing).hasUndeliveredCount(1), prefix + "1 undelivered message, but it has 2.");
        assertFails(() -> assertThat(billing).hasUnacknowledgedCount(2), prefix + "2 unacknowledged messages");
        assertFails(() -> assertThat(billing).hasRedeliveredCount(0), prefix + "0 redelivered messages");
        assertFails(() -> assertThat(billing).hasAckFloor(2), prefix + "its ack floor at stream sequence 2");
        cluster.kill(billing.leader().orElseThrow());
        assertFails(() -> assertThat(billing).hasBacklog(3), prefix + "a backlog of 3 messages, but no leader");
    }

    @Test
    void descriptionsAndOverriddenMessagesApply() {
        assertFails(() -> assertThat(orders).as("round %d", 2).hasNoLeader(), "[round 2] Expected stream ORDERS");
        assertFails(() -> assertThat(cluster).as("at the end").hasStreams(), "[at the end] Expected the streams");
        assertThatThrownBy(() -> assertThat(orders).withFailMessage("custom").hasNoLeader())
                .hasMessage("custom");
    }

    @Test
    void softAssertionsCollectEachFailureOnce() {
        ConsumerHandle billing = orders.addConsumer("BILLING");
        cluster.servers().forEach(cluster::kill);
        ClusterSoftAssertions softly = new ClusterSoftAssertions();
        softly.assertThat(cluster)
                .as("cluster")
                .hasNoLostMessages()
                .hasConverged()
                .hasMetaLeader();
        softly.assertThat(orders).hasMessageCount(0).isNotPlacedOn("n1").hasNoLeader();
        softly.assertThat(billing).hasNoBacklog();
        softly.assertThat(cluster.meta()).hasLeader().hasNoLeader();
        softly.assertThat(1).isEqualTo(1);
        assertThat(softly.errorsCollected())
                .extracting(error -> error.getMessage().split(",")[0])
                .containsExactly(
                        "[cluster] Expected the cluster to have converged",
                        "[cluster] Expected a meta leader",
                        "Expected stream ORDERS to have 0 messages",
                        "Expected stream ORDERS not to be placed on n1",
                        "Expected consumer ORDERS > BILLING to have no backlog",
                        "Expected the meta group to have a leader");
    }

    @Test
    void invalidArgumentsNameTheValidChoices() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> assertThat(orders).isNotPlacedOn("n9"))
                .withMessage("unknown server 'n9': expected one of n1, n2, n3");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> assertThat(orders).isSpreadAcross("zone:"))
                .withMessageContaining("az:1");
        assertThatIllegalArgumentException().isThrownBy(() -> assertThat(orders).hasLeaderOtherThan("n9"));
        assertThatIllegalArgumentException().isThrownBy(() -> assertThat(orders).isNotPlacedOn());
        assertThatIllegalArgumentException().isThrownBy(() -> assertThat(orders).isPlacedOnServersTagged("hdd"));
        assertThatIllegalArgumentException().isThrownBy(() -> assertThat(orders).hasMessageCountBetween(2, 1));
        assertThatNullPointerException().isThrownBy(() -> assertThat(orders).hasLeader(null));
        assertThatThrownBy(() -> assertThat((Cluster) null).hasConverged()).hasMessageContaining("not to be null");
        assertThatThrownBy(() -> assertThat((StreamHandle) null).hasLeader()).hasMessageContaining("not to be null");
    }
}
