package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.run.CompletedRun;

/** Checks that the end of a fault does not undo later actions on the same server. */
final class SuccessiveFaultsTest {
    private static final String SCENARIO_HEADER = "scenario: faults of one server\nservers: 3\nsettle: no\ntimeline:\n";

    private static CompletedRun run(String timeline) {
        return CompletedRun.run(SCENARIO_HEADER + timeline);
    }

    /** The last timeline entry fails if the server has recovered too early. */
    @ParameterizedTest
    @CsvSource({
        "kill, start, kill, start",
        "stop, start, power off, start",
        "pause, resume, pause, resume",
        "pause, resume, kill, start",
        "kill, start, pause, resume",
        "lame duck, restart, kill, start"
    })
    void endOfFaultLeavesLaterFaultActive(
            String firstFault, String firstRecovery, String secondFault, String secondRecovery) {
        CompletedRun outcome = run(
                """
                  - {at: 5s, %s: n1, for: 10s}
                  - {at: 7s, %s: n1}
                  - {at: 9s, %s: n1}
                  - {at: 17s, %s: n1}
                """
                        .formatted(firstFault, firstRecovery, secondFault, secondRecovery));
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void poweredOffServerStaysDownWhenEarlierFaultEnds() {
        assertThat(run("  - {at: 5s, kill: n1, for: 5s}\n  - {at: 7s, power off: n1, for: 10s}\n"
                                + "  - {at: 16s, start: n1}\n")
                        .failures())
                .isEmpty();
    }

    @Test
    void powerOffCancelsPendingRestart() {
        assertThat(run("  - {at: 5s, restart: {target: n1, down for: 5s}}\n  - {at: 7s, power off: n1}\n"
                                + "  - {at: 16s, start: n1}\n")
                        .failures())
                .isEmpty();
    }

    @Test
    void endOfFaultRestartsOnlyServersWithoutLaterActions() {
        CompletedRun outcome = run(
                """
                  - {at: 5s, kill: [n1, n2], for: 10s}
                  - {at: 7s, start: n1}
                  - {at: 9s, kill: n1}
                  - {at: 16s, pause: n2}
                  - {at: 17s, start: n1}
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    /** n1 receives no vote request until n3 dies. The final {@code start} fails unless n1 has crashed by then. */
    @Test
    void crashPointOfLaterFaultStaysArmed() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a server crashes when it votes
                servers: 3
                meta leader: n3
                settle: no
                timeline:
                  - {at: 1s, kill: {target: n1, during: after vote written}, for: 5s}
                  - {at: 2s, kill: {target: n1, during: after vote written}}
                  - {at: 7s, kill: n3}
                  - {at: 30s, start: n1}
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void startingServerEndsItsFault() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a server acknowledges after it was killed
                servers: 3
                streams: [{name: ORDERS, subjects: [orders], leader: n1}]
                workload: [{publish: {to: orders, rate: 10/s}, from: 3s}]
                timeline: [{at: 1s, kill: n1, for: 10s}, {at: 2s, start: n1}]
                run for: 12s
                expect: ['acked by n1 during F1: 0', 'acked > 0']
                """);
        assertThat(outcome.failures()).isEmpty();
    }
}
