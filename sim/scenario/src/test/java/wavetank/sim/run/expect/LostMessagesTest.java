package wavetank.sim.run.expect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.harness.invariant.MessageAudit;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

/** Tests which acknowledged messages a run counts as lost. */
final class LostMessagesTest {
    private static final String REMOVAL_BY_SUBJECT_LIMIT =
            """
            scenario: a stream keeps the last message of each subject
            servers: 1
            streams: [{name: KV, subjects: [kv.>], max_msgs_per_subject: 1}]
            workload: [{publish: {to: kv.a, rate: 10/s}, to time: 3s}]
            timeline: [{at: 0s, run: nats pub kv.b first}]
            run for: 4s
            expect: [lost: 0]
            """;

    private static final String REMOVAL_BY_WORK_QUEUE_ACK =
            """
            scenario: a work queue keeps a message that no consumer matches
            servers: 3
            streams: [{name: WORK, subjects: [work.>], replicas: 3, retention: workqueue, consumers: [{name: A, filter: work.a}]}]
            workload: [{publish: {to: work.a, rate: 10/s}, to time: 3s}, {consume: {stream: WORK, consumer: A}}]
            timeline: [{at: 0s, run: nats pub work.b first}]
            run for: 4s
            expect: [lost: 0]
            """;

    private static final String EXPLICIT_DELETION =
            """
            scenario: messages are deleted one by one
            servers: 3
            streams: [{name: ORDERS, subjects: [orders], replicas: 3}]
            workload: [{publish: {to: orders, rate: 10/s}, to time: 3s}, {delete messages: {stream: ORDERS, rate: 5/s}}]
            timeline: [{at: 4s, show: nats stream info ORDERS}]
            run for: 4s
            expect: [lost: 0]
            """;

    @ParameterizedTest
    @ValueSource(strings = {REMOVAL_BY_SUBJECT_LIMIT, REMOVAL_BY_WORK_QUEUE_ACK, EXPLICIT_DELETION})
    void removedMessagesAreNotLost(String scenario) {
        assertThat(CompletedRun.run(scenario).failures()).isEmpty();
    }

    @Test
    void removedMessagesAreNotLostWithChecksDisabled() {
        RunResult result = new ScenarioRun(
                        ScenarioReader.read("test.yaml", EXPLICIT_DELETION),
                        1,
                        CliStyle.MODERN,
                        new RecordingOutput(),
                        false)
                .run(OptionalLong.empty());
        assertThat(result.lost()).isZero();
        assertThat(result.unmetCount()).isZero();
    }

    /**
     * When the expectation is evaluated, the isolated old leader still considers itself the leader and lacks these
     * messages.
     */
    @Test
    void messagesOnNewLeaderAreNotLost() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: the old leader is cut off
                servers: 3
                streams: [{name: ORDERS, subjects: [orders], replicas: 3, leader: n1}]
                workload: [{publish: {to: orders, rate: 10/s, publishers: 3}}]
                timeline:
                  - {at: 1s, isolate: n1}
                  - {when: ORDERS leader changed}
                  - {after: 1500ms, mark: publishing continues, expect: [lost: 0]}
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    /** Runs a timeline up to its last entry on servers n1 to n4, of which the first three hold the stream S. */
    private static MessageAudit audit(String settings, String stream, String timeline) {
        String yaml = "scenario: t\nservers: 4\nrun for: 10m\n" + settings + "\nstreams: [{name: S, subjects: [s], "
                + stream + "}]\ntimeline: [" + timeline + "]\n";
        RecordingOutput output = new RecordingOutput();
        ScenarioRun run = new ScenarioRun(ScenarioReader.read("test.yaml", yaml), 1, CliStyle.MODERN, output, false);
        run.startInteractive();
        run.scenario().timeline().forEach(run::execute);
        assertThat(output.failures()).isEmpty();
        MessageAudit audit = run.auditMessages();
        assertThat(run.result().lost()).isEqualTo(audit.lost());
        return audit;
    }

    private static final String R1 = "placed on: [n1], messages: 10 x 10B";
    private static final String R3 = "replicas: 3, placed on: [n1, n2, n3], leader: n1, messages: 10 x 10B";
    private static final String WIPE_N1 = "{stop: n1}, {after: 2s, wipe: n1}, {start: n1}, {after: 20s, mark: back}";
    private static final String DELETE = "{run: nats stream rm S --force}";

    static Stream<Arguments> timelines() {
        return Stream.of(
                arguments("healthy", R3, "{wait: 1s}", 0, 0),
                arguments("election in progress", R3, "{kill: n1}", 0, 10),
                arguments("leader without a quorum", R3, "{kill: [n2, n3]}", 0, 10),
                arguments("all servers stopped", R3, "{kill: all}", 0, 10),
                arguments("only replica paused", R1, "{pause: n1}", 0, 10),
                arguments("one stopped copy left", R3, "{kill: all}, {wipe: [n1, n2]}", 0, 10),
                arguments("no copy left", R3, "{kill: all}, {wipe: [n1, n2, n3]}", 10, 0),
                arguments("memory storage", R1 + ", storage: memory", "{kill: n1}", 10, 0),
                arguments(
                        "corrupt file that no server has read",
                        R1,
                        "{kill: n1}, {truncate: {servers: n1, file: message blocks, bytes: 1}}",
                        1,
                        9),
                arguments("only in the Raft logs", R3, "{run: nats req s x}, {kill: all}", 0, 11),
                arguments("acknowledged to the CLI", R1, "{run: nats req s x --count 3}, " + WIPE_N1, 13, 0),
                arguments("published without an acknowledgment", R1, "{run: nats pub s x}, " + WIPE_N1, 10, 0),
                arguments("sequences reused", R1, WIPE_N1 + ", {run: nats req s x --count 12}", 10, 0),
                arguments(
                        "a limit does not excuse a loss",
                        R1 + ", max_msgs: 4",
                        WIPE_N1 + ", {run: nats req s x --count 20}",
                        4,
                        0),
                arguments("expired", R3 + ", max_age: 20s", "{after: 20s, kill: all}, {wipe: all}", 0, 0),
                arguments("purged", R1, "{run: nats stream purge S --keep 3 --force}, " + WIPE_N1, 3, 0),
                arguments("stream deleted", R3, DELETE, 0, 0),
                arguments("deleted after the loss", R1, WIPE_N1 + ", " + DELETE, 10, 0),
                arguments(
                        "stream recreated",
                        R3,
                        DELETE
                                + ", {run: nats stream add S --subjects s --replicas 3 --defaults}, {run: nats req s x}, {restart: all}, {after: 30s, kill: all}",
                        0,
                        1),
                arguments(
                        "only on a server that was replaced",
                        R1,
                        "{kill: n1}, {after: 20s, run: nats server cluster peer-remove n1 --force}, {wait: 20s}",
                        10,
                        0));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("timelines")
    void distinguishesLostFromUnavailable(String name, String stream, String timeline, long lost, long unavailable) {
        MessageAudit audit = audit("", stream, timeline);
        assertThat(List.of(audit.lost(), audit.unavailable()))
                .as("lost, unavailable")
                .containsExactly(lost, unavailable);
    }

    @Test
    void acknowledgmentThatNeverArrivedPromisesNothing() {
        MessageAudit audit = audit(
                "workload: [{publish: {to: s, rate: 10/s}, from: 1s, to time: 2s}]",
                R1,
                "{drop: {messages: puback, probability: 1}}, {after: 5s, mark: published, expect: [S has at least 11 messages]}, "
                        + WIPE_N1);
        assertThat(audit.lost()).isEqualTo(10);
    }
}
