package wavetank.sim.run.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Tests subscribing commands, which keep running in the background while the timeline continues. */
final class BackgroundCommandsTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: background commands
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
            timeline:
            """;

    @Test
    void eventsContinueAfterConnectedServerIsKilled() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats events --js-advisory --no-srv-advisory --short --filter elected, via: n1}
                  - {kill: n1}
                  - {when: ORDERS has a leader, within: 20s}
                  - {run: nats stream cluster step-down ORDERS}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput())
                .containsPattern(
                        """
                \\d\\d:\\d\\d:\\d\\d >>> Disconnected due to: EOF, will attempt reconnect
                (?s:.*)\\[RAFT] Stream ORDERS elected n[23] of 3 peers
                """);
    }

    @Test
    void watchRefreshesAfterAllServersReport() {
        CompletedRun outcome =
                CompletedRun.run(SCENARIO_HEADER + "  - {run: nats server watch jetstream}\n  - {wait: 35s}\n");
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput()
                        .lines()
                        .filter(line -> line.contains("Top 3 Server activity by HA Asset at")))
                .hasSizeGreaterThan(2);
    }

    @Test
    void storedMessagesAreReadBeforeNextStep() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: "nats pub orders.new 'order {{Count}}' --count 3"}
                  - {run: nats sub --stream ORDERS --raw, expect: ['output of last command contains: order 3']}
                  - {run: nats sub orders.new --start-sequence 2 -T --raw, expect: ['output of last command contains: order 2']}
                  - {run: nats events --stream ORDERS --json, expect: ['output of last command contains: order 1']}
                  - {run: "nats pub orders.new --force-stdin --send-on newline", answers: [four, five]}
                  - {wait: 1s}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput().lines()).containsExactlyInAnyOrder("four", "five", "four", "five");
    }

    @Test
    void subscriptionContinuesAfterConnectedServerIsKilled() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats consumer add ORDERS C --pull --ack explicit --replicas 3 --defaults}
                  - {run: nats sub --stream ORDERS --durable C --raw, via: n1}
                  - {run: nats events --stream ORDERS --json, via: n1}
                  - {kill: n1}
                  - {wait: 20s}
                  - {run: nats pub orders.new later -J}
                  - {wait: 60s}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput().lines().filter("later"::equals)).hasSize(2);
    }

    @Test
    void batchIsStoredAtomically() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats stream add BATCH --subjects batch --replicas 3 --allow-batch --defaults}
                  - run: nats pub batch --atomic --force-stdin --send-on newline
                    answers: [one, two, three]
                    expect: ['output of last command contains: Messages: 3 Sequence: 3']
                  - run: nats pub batch --atomic --force-stdin --send-on newline -H Nats-Expected-Last-Sequence:1
                    answers: [four, five]
                    expect: [command fails: 10071]
                  - {run: nats sub --stream BATCH --all --raw, expect: ['output of last command contains: three']}
                  - {run: nats pub batch last}
                  - {wait: 1s}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput()).isEqualTo("last\n");
    }

    @Test
    void scheduledMessagesArePublishedOnTimeAcrossLeaderChange() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats stream add LATER --subjects later.* --replicas 3 --allow-schedules --defaults}
                  - {run: nats sub later.out --all --raw}
                  - {run: nats pub later.often often --schedule-every 10s --schedule-dest later.out}
                  - {run: "nats pub later.once once --schedule-at 2026-01-01T00:01:00Z --schedule-dest later.out"}
                  - {run: "nats pub later.cron cron --schedule-cron='30 * * * * *' --schedule-dest later.out"}
                  - {run: nats pub later.bad x --schedule-after 1h --schedule-dest later.out, expect: [command fails: 10189]}
                  - {run: nats pub orders.new x --schedule-every 10s --schedule-dest orders.old, expect: [command fails: 10188]}
                  - {kill: leader of LATER}
                  - {wait: 60s}
                  - {run: nats stream subjects LATER, expect: ['output of last command contains: later.often', 'output of last command contains: later.cron']}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput().lines())
                .startsWith("often", "cron", "often", "often", "often", "once", "often", "often");
    }

    @Test
    void requestsAreShownWithTheirReplies() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats sub orders.new --match-replies --raw}
                  - {run: nats request orders.new question}
                  - {run: nats sub unused --wait 2s --report-subjects}
                  - {wait: 5s}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput())
                .contains("question\n{\"stream\":\"ORDERS\",")
                .containsOnlyOnce("Active Subjects Report");
    }

    @Test
    void subscriptionEndsAfterRequestedCount() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                  - {run: nats subscribe orders.> --count 2 --subjects-only}
                  - {run: nats subscribe orders.new --queue q --raw}
                  - {run: "nats pub orders.new 'order {{Count}}' --count 3"}
                  - {wait: 1s}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.backgroundOutput().lines())
                .containsExactlyInAnyOrder(
                        "[#1] Received on \"orders.new\"",
                        "[#2] Received on \"orders.new\"",
                        "order 1",
                        "order 2",
                        "order 3");
    }
}
