package wavetank.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that each mutant (a bug deliberately inserted into the JetStream code) is detected by the invariant that it
 * violates. All mutants are compiled and loaded once, and a system property selects the active one.
 */
@Tag("slow")
class ClusterMutantsTest {
    private static final String MUTANT_PROPERTY = "wavetank.mutant";

    private static final String MIXED_WORKLOAD_SCENARIO =
            """
            scenario: Mixed workload with administrative commands
            servers: 5
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, allow_direct: yes, consumers: [{name: WORK}]}]
            workload:
              - publish: {to: orders.new, rate: 2/s}
              - consume: {stream: ORDERS, consumer: WORK}
              - get: {stream: ORDERS, rate: 10/s}
            timeline:
              - {at: 5s, run: nats consumer cluster step-down ORDERS WORK}
              - {after: 1s, run: nats stream rmm ORDERS 3 --force}
              - {after: 1s, show: nats stream ls}
              - {after: 1s, show: 'nats pub orders.new late --jetstream -H Nats-Expected-Last-Sequence:1'}
            run for: 10s
            """;

    /**
     * The partition isolates the leader, n1. A new leader is elected after 4 to 9 s, but n1 considers itself the leader
     * for 10 s.
     */
    private static final String STALE_LEADER_SCENARIO =
            """
            scenario: Reads from a stale leader
            server: textbook
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
            workload: [{publish: {to: orders.new, rate: 5/s, publishers: 3}}, {get: {stream: ORDERS, rate: 15/s}}]
            timeline: [{partition: [[n1], [n2, n3]], for: 12s}]
            run for: 13s
            """;

    private static final ClassLoader MUTATED_CLASSES = new Mutant()
            .with(
                    "stream.StreamNode",
                    "        boolean isProposed = raft.propose(term, op);\n",
                    "        boolean isProposed = raft.propose(term, op);\n            if (isProposed && "
                            + isActive("early ack")
                            + ") { env.outbox().reply(op.reply(), new ApiResponse.PubAck(config.name(), \"\", op.message().seq(), false)); }\n")
            .with(
                    "stream.RemovalHandler",
                    "boolean removed = store.remove(op.seq());",
                    "boolean removed = (stream.isResponder() || !" + isActive("delete applied only on the leader")
                            + ") && store.remove(op.seq());")
            .with(
                    "stream.StreamReadBarrier",
                    "} else if (isLeader) {",
                    "} else if (" + isActive("unconfirmed read")
                            + ") {\n            callback.run();\n        } else if (isLeader) {")
            .with(
                    "stream.DirectGetHandler",
                    "\"Nats-Sequence\", Long.toString(message.seq())",
                    "\"Nats-Sequence\", Long.toString(message.seq() + (" + isActive("direct get reports wrong sequence")
                            + " ? 1 : 0))")
            .with(
                    "server.replica.DirectGetService",
                    "handler.handle(call.request());",
                    "handler.handle(" + isActive("follower returns stale message") + " && !hosted.node.isLeader()"
                            + " && server.env().now() % 2 == 0 ? new wavetank.core.api.ApiRequest.MessageGet(1, \"\", \"\") : call.request());")
            .with(
                    "consumer.PullRequestHandler",
                    ": env.outbox().isConnected(reply)",
                    ": env.outbox().isConnected(reply) && !(" + isActive("new leader ignores pull requests")
                            + " && node.memberOrNull().view().term() > 1)")
            .with(
                    "server.handler.StreamApi",
                    "api.listResponsePage(responsePage)",
                    "(" + isActive("endless stream list")
                            + " ? new Page(assignments.size() + page.offset() + LIST_PAGE_SIZE, page.offset(), LIST_PAGE_SIZE)"
                            + " : api.listResponsePage(responsePage))")
            .with(
                    "stream.PublishValidator",
                    "if (parseSequence(expected) != lastSeq) {",
                    "if (!" + isActive("expected sequence ignored") + " && parseSequence(expected) != lastSeq) {")
            .with(
                    "consumer.ConsumerNode",
                    "        state.applyAck(ack,",
                    "        if (isLeader() || !" + isActive("ack applied only on the leader")
                            + ") state.applyAck(ack,")
            .with(
                    "server.meta.MetaController",
                    "            state.put(op.assignment());\n            applyToStreamReplica(op.assignment(), false);",
                    "            state.put(" + isActive("server-specific assignment")
                            + " ? op.assignment().withGroup(op.assignment().group()"
                            + ".withPreferred(server.self())) : op.assignment());\n            applyToStreamReplica(op.assignment(), false);")
            .with(
                    "server.meta.LeaderClusterView",
                    "        return override.servers().isEmpty() ? servers : filterByOverride(servers);",
                    "        java.util.Map<Object, ServerView> known = new java.util.HashMap<>();\n"
                            + "        servers.forEach(server -> known.put(" + isActive("identity hash order")
                            + " ? new Object() : server.peer(), server));\n        return new ArrayList<>(known.values());")
            .loader();

    private static String isActive(String mutant) {
        return "\"" + mutant + "\".equals(System.getProperty(\"" + MUTANT_PROPERTY + "\"))";
    }

    private static Object invokeRunner(String method, Class<?>[] types, Object... arguments)
            throws ReflectiveOperationException {
        return MUTATED_CLASSES
                .loadClass(MutantScenarioRunner.class.getName())
                .getMethod(method, types)
                .invoke(null, arguments);
    }

    private static boolean satisfies(String invariant, String scenario) throws ReflectiveOperationException {
        return (boolean) invokeRunner(
                "satisfies", new Class<?>[] {String.class, String.class, long.class}, invariant, scenario, 1);
    }

    private static boolean isDeterministic(long seed) throws ReflectiveOperationException {
        return (boolean) invokeRunner(
                "isDeterministic", new Class<?>[] {String.class, long.class}, MIXED_WORKLOAD_SCENARIO, seed);
    }

    @AfterEach
    void deactivateMutant() {
        System.clearProperty(MUTANT_PROPERTY);
    }

    @ParameterizedTest
    @CsvSource({
        "early ack, D1",
        "ack applied only on the leader, C1",
        "delete applied only on the leader, D4",
        "server-specific assignment, M1",
        "expected sequence ignored, H2",
        "direct get reports wrong sequence, H1",
        "follower returns stale message, H1",
        "new leader ignores pull requests, L3",
        "endless stream list, L5",
    })
    void invariantDetectsMutant(String mutant, String invariant) throws ReflectiveOperationException {
        assertThat(satisfies(invariant, MIXED_WORKLOAD_SCENARIO)).isTrue();
        System.setProperty(MUTANT_PROPERTY, mutant);
        assertThat(satisfies(invariant, MIXED_WORKLOAD_SCENARIO)).isFalse();
    }

    @Test
    void detectsLeaderReadWithoutReadBarrier() throws ReflectiveOperationException {
        assertThat(satisfies("H1", STALE_LEADER_SCENARIO)).isTrue();
        System.setProperty(MUTANT_PROPERTY, "unconfirmed read");
        assertThat(satisfies("H1", STALE_LEADER_SCENARIO)).isFalse();
    }

    /**
     * Iterating a map keyed by identity hash codes gives a different order each time, so equal seeds produce different
     * runs.
     */
    @Test
    void detectsIdentityHashOrderByRunningTwice() throws ReflectiveOperationException {
        assertThat(isDeterministic(1)).isTrue();
        System.setProperty(MUTANT_PROPERTY, "identity hash order");
        assertThat(isDeterministic(1) && isDeterministic(2) && isDeterministic(3))
                .isFalse();
    }
}
