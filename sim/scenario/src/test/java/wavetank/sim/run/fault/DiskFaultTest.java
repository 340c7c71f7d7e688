package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Tests file corruption, which a server detects at its next start. The profiles that model NATS releases keep running
 * with the damaged state; the {@code textbook} profile repairs it.
 */
final class DiskFaultTest {
    private static final String BIT_FLIP_SCENARIO =
            """
            scenario: flipped bits
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, messages: 300 x 100KiB}]
            timeline:
              - {at: 5s, flip bits: {servers: n2, file: message blocks, bits: 4}, expect: ['replicas of ORDERS: equal']}
              - {after: 1s, kill: n2}
              - {after: 1s, start: n2}
            """;

    @Test
    void replicaWithMissingMessagesIsReportedCurrent() {
        assertThat(CompletedRun.run(BIT_FLIP_SCENARIO + "run for: 60s\nallow: [D2, D5]\nexpect: [ORDERS is current]\n")
                        .failures())
                .isEmpty();
        assertThat(CompletedRun.run(BIT_FLIP_SCENARIO
                                + "run for: 60s\nallow: [D2, D5]\nexpect: ['replicas of ORDERS: equal']\n")
                        .failures())
                .isNotEmpty();
    }

    @Test
    void textbookProfileResyncsDamagedReplica() {
        assertThat(CompletedRun.run(BIT_FLIP_SCENARIO
                                + "server: textbook\nrun for: 2m\nexpect: ['replicas of ORDERS: equal']\n")
                        .failures())
                .isEmpty();
    }

    @Test
    void unsupportedFaultIsRejectedWithItsLocation() {
        String yaml = BIT_FLIP_SCENARIO + "  - misdirect: {servers: n2, file: peers file}\n";
        assertThatThrownBy(() -> ScenarioRun.requireSupported(ScenarioReader.read("flip.yaml", yaml)))
                .isInstanceOf(ScenarioException.class)
                .hasMessage("flip.yaml:8:5: 'misdirect peers file of n2' is not supported with these parameters"
                        + " (supported alternative: misdirect: {servers: n2, file: raft log})");
    }

    // ---- consumer state and stream metadata files, as handled by a real 2.14.5 server

    /** Runs a scenario that applies {@code fault} to the files of one of the stream's servers. */
    private static CompletedRun runWithConsumerFault(int replicas, String server, String fault) {
        return CompletedRun.run(
                """
                scenario: corrupt consumer state
                servers: 3
                streams:
                  - name: ORDERS
                    subjects: [orders.>]
                    replicas: %d
                    messages: 100 x 100B
                    consumers: [{name: C, ack: explicit}]
                timeline:
                  - {at: 1s, run: nats consumer next ORDERS C --count 40 --ack}
                  - {after: 1s, kill: %s, as: victim}
                  - {after: 1s, %s}
                  - {after: 1s, start: $victim}
                  - {after: 30s, run: 'nats consumer cluster step-down ORDERS C --preferred ${victim}', expect: %s}
                  - {after: 1s, run: nats consumer info ORDERS C}
                run for: 35s
                allow: [C1, C2, C3, C4]
                """
                        .formatted(replicas, server, fault, replicas == 1 ? "[command fails]" : "[]"));
    }

    private static String ackFloor(CompletedRun outcome) {
        return outcome.lines("nats consumer info ORDERS C", "Acknowledgment Floor")
                .toString();
    }

    @Test
    void singleReplicaConsumerLosesStateWhenItsFileIsCorrupt() {
        assertThat(ackFloor(runWithConsumerFault(
                        1, "leader of ORDERS", "tear tail: {servers: $victim, file: consumer state}")))
                .contains("Consumer sequence: 0 Stream sequence: 0");
    }

    @Test
    void replicatedConsumerRecoversStateFromRaftLog() {
        assertThat(ackFloor(runWithConsumerFault(
                        3, "one follower of ORDERS", "tear tail: {servers: $victim, file: consumer state}")))
                .contains("Consumer sequence: 40 Stream sequence: 40");
    }

    @Test
    void configurationIsRecoveredFromMetaGroup() {
        CompletedRun outcome =
                runWithConsumerFault(1, "leader of ORDERS", "flip bits: {servers: $victim, file: stream meta}");
        assertThat(ackFloor(outcome)).contains("Consumer sequence: 40 Stream sequence: 40");
    }

    /**
     * A stream that has lost its newest messages reuses sequence numbers that the consumer has already delivered. Only
     * versions after 2.12.1 rewind the consumer (NATS {@code reconcileStateWithStream}).
     */
    @Test
    void consumerReceivesMessagesThatReuseLostSequences() {
        String yaml =
                """
                scenario: a stream loses its tail
                server: %s
                servers: 3
                streams:
                  - {name: ORDERS, subjects: [orders.>], replicas: 1, placed on: [n2], messages: 50 x 100B, consumers: [{name: C, ack: explicit}]}
                timeline:
                  - {at: 1s, run: nats consumer next ORDERS C --count 45 --ack}
                  - {after: 1s, kill: n2}
                  - {truncate: {servers: n2, file: message blocks, bytes: 3000}}
                  - {after: 1s, start: n2}
                  - {after: 10s, run: nats pub orders.new again}
                  - {run: nats consumer next ORDERS C --ack --timeout 2s%s}
                run for: 30s
                allow: [C1, C2, C3, C4, D2, D6, L3]
                """;
        assertThat(CompletedRun.run(yaml.formatted("2.14.5", "")).failures()).isEmpty();
        assertThat(CompletedRun.run(yaml.formatted("2.12.1", ", expect: [command fails]"))
                        .failures())
                .isEmpty();
    }

    @Test
    void streamMetaCorruptionIsRejectedOnStandaloneServer() {
        String yaml =
                """
                scenario: standalone server
                servers: 1
                streams: [{name: ORDERS, subjects: [orders.>]}]
                timeline: [{at: 1s, flip bits: {servers: n1, file: stream meta}}]
                """;
        assertThat(CompletedRun.run(yaml).failures())
                .singleElement()
                .asString()
                .contains("corrupt stream metadata is not simulated on a standalone server");
    }
}
