package wavetank.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;

class ClusterBadInputTest {
    private final Cluster cluster = Cluster.builder()
            .topology(ClusterTopology.ofServers(4).withZones(2))
            .build();
    private final StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
    private final ConsumerHandle worker = orders.addConsumer("WORKER");

    private void assertRejected(Runnable call, String message) {
        int actions = cluster.harness().recording().size();
        assertThatIllegalArgumentException().isThrownBy(call::run).withMessageContaining(message);
        assertThat(cluster.harness().recording()).hasSize(actions);
    }

    @Test
    void unknownNamesListTheChoices() {
        List<Consumer<String>> serverCalls = List.of(
                cluster::server,
                cluster::kill,
                cluster::stop,
                cluster::start,
                cluster::restart,
                cluster::pause,
                cluster::resume,
                cluster::powerOff,
                cluster::lameDuck,
                cluster::wipe,
                cluster::isolate,
                cluster::partition,
                cluster::removeServer,
                cluster.client()::via,
                orders::removePeer,
                orders::moveFrom,
                orders::messagesOn,
                orders::stepDown);
        serverCalls.forEach(
                call -> assertRejected(() -> call.accept("n9"), "unknown server 'n9': expected one of n1, n2, n3, n4"));
        assertRejected(() -> cluster.stream("ORDER"), "unknown stream 'ORDER': expected one of ORDERS");
        assertRejected(() -> orders.consumer("W"), "unknown consumer 'W': expected one of WORKER");
        assertRejected(() -> cluster.account("X"), "expected one of $SYS, APP");
        assertRejected(() -> orders.moveTo("C9"), "unknown cluster 'C9': expected one of C1");
        assertRejected(() -> orders.moveTo("", "az:3"), "unknown tag 'az:3': expected one of az:1, az:2");
        assertRejected(() -> cluster.start(Workload.consume("ORDERS", "W")), "expected one of WORKER");
        assertRejected(() -> cluster.start(Workload.read("X")), "expected one of ORDERS");
        assertRejected(() -> cluster.start(Workload.publish("order.new")), "expected a match of orders.>");
        String outsider = cluster.servers().stream()
                .filter(server -> !orders.peers().contains(server))
                .findFirst()
                .orElseThrow();
        assertRejected(() -> orders.removePeer(outsider), "expected one of " + String.join(", ", orders.peers()));
    }

    @Test
    void nullInAConfigurationOrHeaderNamesTheField() {
        Map<String, Runnable> calls = Map.of(
                "retention", () -> StreamConfig.builder("S").retention(null).build(),
                "sources", () -> StreamConfig.builder("S").sources(null).build(),
                "ackPolicy", () -> ConsumerConfig.builder("C").ackPolicy(null).build(),
                "filterSubject",
                        () -> ConsumerConfig.builder("C").filterSubject(null).build(),
                "cluster", () -> Placement.inCluster(null),
                "value", () -> Headers.of("Nats-Msg-Id", null));
        calls.forEach((field, call) ->
                assertThatNullPointerException().isThrownBy(call::run).withMessage(field));
    }

    @Test
    void standaloneServerRejectsClusterOperationsAtOnce() {
        Cluster standalone = Cluster.builder().servers(1).build();
        StreamHandle stream = standalone.addStream("S", 1);
        Duration start = standalone.now();
        List<Runnable> calls =
                List.of(standalone.meta()::stepDown, () -> standalone.removeServer("n1"), () -> stream.moveFrom("n1"));
        calls.forEach(call -> assertThatIllegalStateException()
                .isThrownBy(call::run)
                .withMessageContaining("a standalone server has no meta group"));
        assertThat(standalone.now()).isEqualTo(start);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> stream.scale(3))
                .withMessage("replicas must be 1 (the cluster has 1 server), but is 3");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterAssertions.assertThat(stream).isPlacedInCluster("C1"))
                .withMessage("unknown cluster 'C1': there are none");
    }

    @Test
    void assertionsOnADeletedGroupSayThatItDoesNotExist() {
        orders.delete();
        assertThatThrownBy(() -> ClusterAssertions.assertThat(orders).hasReplicas(3))
                .hasMessageContainingAll("but it does not exist.", "Stream ORDERS: does not exist");
        assertThatThrownBy(() -> ClusterAssertions.assertThat(worker).hasNoBacklog())
                .hasMessageContainingAll("but it does not exist.", "Consumer ORDERS > WORKER: does not exist");
    }

    @Test
    void impossibleValuesNameTheRange() {
        for (int replicas : new int[] {-1, 0, 5}) {
            assertRejected(() -> cluster.addStream("S", replicas), "between 1 and 4 (the cluster has 4 servers)");
            assertRejected(() -> orders.scale(replicas), "between 1 and 4");
        }
        assertRejected(() -> Cluster.builder().servers(7).build().addStream("S", 6), "JetStream allows at most 5");
        assertRejected(
                () -> orders.addConsumer(
                        ConsumerConfig.builder("C").numReplicas(4).build()),
                "between 1 and 3");
        assertRejected(() -> Cluster.builder().servers(0), "between 1 and 64");
        assertRejected(() -> Cluster.builder().packetLoss(Double.NaN), "between 0 and 1");
        assertRejected(() -> cluster.addStream("A.B", 1), "invalid stream name");
        assertRejected(() -> cluster.addServer("n1"), "already exists");
        assertRejected(() -> cluster.partition(), "some but not all");
        assertRejected(() -> cluster.publish("orders.*", new byte[0]), "without wildcards");
        assertRejected(() -> cluster.publish("orders.new", new byte[(1 << 20) + 1]), "max_payload");
        assertRejected(() -> cluster.runFor(ofSeconds(-1)), "must not be negative");
        assertRejected(() -> cluster.runUntil(() -> true, ofSeconds(Long.MAX_VALUE)), "must not exceed");
        assertRejected(() -> worker.fetch(0), "at least 1");
    }

    @Test
    void faultThatDoesNotApplyChangesNothing() {
        cluster.kill("n1");
        int actions = cluster.harness().recording().size();
        assertThatIllegalStateException().isThrownBy(() -> cluster.kill("n1")).withMessageContaining("n1 is killed");
        assertThat(cluster.harness().recording()).hasSize(actions);
    }

    @Test
    void acknowledgingWithoutAnAckPolicyExplainsTheCause() {
        cluster.publish("orders.new", new byte[1]);
        ReceivedMessage message = orders.addConsumer(
                        ConsumerConfig.builder().durableName("C").build())
                .fetch(1)
                .get(0);
        assertThatIllegalStateException().isThrownBy(message::ack).withMessageContaining("ack policy is NONE");
    }

    @Test
    void everyNullArgumentIsNamed() {
        int checked = 0;
        for (Object target : List.of(cluster, cluster.client(), orders, worker, Cluster.builder())) {
            for (Method method : target.getClass().getMethods()) {
                if (!method.getName().equals("equals")) {
                    checked += checkNullArguments(target, method);
                }
            }
        }
        assertThat(checked).isGreaterThan(80);
    }

    private static int checkNullArguments(Object target, Method method) {
        Class<?>[] types = method.getParameterTypes();
        int checked = 0;
        for (int i = 0; i < types.length; i++) {
            if (!types[i].isPrimitive()) {
                Object[] arguments = Arrays.stream(types)
                        .map(ClusterBadInputTest::validValue)
                        .toArray();
                if (method.getName().equals("addServer") && types.length > 1) {
                    arguments[1] = "C1";
                } else if (method.getName().equals("moveTo")) {
                    arguments[0] = "C1";
                }
                arguments[i] = null;
                assertThatThrownBy(() -> method.invoke(target, arguments), "%s, argument %d", method, i)
                        .cause()
                        .as("%s, argument %d", method, i)
                        .isInstanceOf(NullPointerException.class)
                        .hasMessageMatching("[a-zA-Z]+");
                checked++;
            }
        }
        return checked;
    }

    private static Object validValue(Class<?> type) {
        if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        }
        Map<Class<?>, Object> values = Map.of(
                String.class,
                "n1",
                int.class,
                1,
                long.class,
                1L,
                Duration.class,
                ofSeconds(1),
                Headers.class,
                Headers.NONE,
                AccountLimits.class,
                AccountLimits.UNLIMITED,
                BooleanSupplier.class,
                (BooleanSupplier) () -> true);
        return values.get(type);
    }
}
