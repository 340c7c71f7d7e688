package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.Size;

/** Tests that sessions with several clients and faults replay byte for byte from their recording. */
final class RecordedSessionTest {
    private static final int SERVERS = 3;

    /**
     * One step of a session.
     *
     * @param actor a client index, or {@code operator} for a control command
     * @param input protocol text, a monitoring path or a control command; empty to disconnect
     * @param delayMicros virtual µs until the next step
     */
    private record SessionStep(String actor, String input, long delayMicros) {}

    @Property(tries = 40, shrinking = ShrinkingMode.BOUNDED)
    void replayMatchesOriginalSession(
            @ForAll("steps") @Size(min = 5, max = 60) List<SessionStep> steps, @ForAll long seed)
            throws SessionRecording.InvalidRecordingException {
        StringBuilder original = new StringBuilder();
        ProtocolHarness harness = ProtocolHarness.of("C1:" + SERVERS, seed, Optional.of(original::append));
        harness.execute("nats stream add S --subjects s.> --replicas 3 --defaults");
        List<Long> clients = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            clients.add(harness.login(i, ProtocolHarness.APP_CONNECT));
            clients.add(harness.login(i, ProtocolHarness.ADMIN_CONNECT));
        }
        for (SessionStep step : steps) {
            perform(harness, clients, step);
        }
        StringBuilder replayed = new StringBuilder();
        SessionRecording.ReplayResult outcome =
                SessionRecording.replay(harness.recording(), Optional.of(replayed::append));
        assertThat(firstDifference(original.toString(), replayed.toString())).isEmpty();
        assertThat(outcome.matches()).isTrue();
    }

    /** Returns the first differing line, because a full trace is too long to print. */
    private static String firstDifference(String original, String replayed) {
        List<String> originalLines = original.lines().toList();
        List<String> replayedLines = replayed.lines().toList();
        for (int i = 0; i < Math.max(originalLines.size(), replayedLines.size()); i++) {
            String expected = i < originalLines.size() ? originalLines.get(i) : "(nothing)";
            String actual = i < replayedLines.size() ? replayedLines.get(i) : "(nothing)";
            if (!expected.equals(actual)) {
                return "line " + i + " was  " + expected + "\nand now is " + actual;
            }
        }
        return "";
    }

    private static void perform(ProtocolHarness harness, List<Long> clients, SessionStep step) {
        if (step.actor().equals("operator")) {
            harness.execute(step.input());
        } else if (step.input().isEmpty()) {
            harness.disconnect(clients.get(Integer.parseInt(step.actor())));
        } else if (step.input().startsWith("/")) {
            harness.handle(new ExternalInput.MonitoringRequest(-1, Integer.parseInt(step.actor()) / 2, step.input()));
        } else {
            int clientIndex = Integer.parseInt(step.actor());
            if (harness.isClosed(clients.get(clientIndex))) {
                clients.set(clientIndex, harness.connect(clientIndex / 2));
                harness.send(
                        clients.get(clientIndex),
                        clientIndex % 2 == 0 ? ProtocolHarness.APP_CONNECT : ProtocolHarness.ADMIN_CONNECT);
            }
            harness.send(clients.get(clientIndex), step.input());
        }
        // Advance in small steps, as `wavetank serve` does.
        long end = harness.driver().now() + step.delayMicros();
        while (harness.driver().now() < end) {
            harness.runFor(Math.min(500, end - harness.driver().now()));
        }
    }

    @Provide
    Arbitrary<List<SessionStep>> steps() {
        Arbitrary<Long> delays = Arbitraries.frequencyOf(
                net.jqwik.api.Tuple.of(6, Arbitraries.just(0L)),
                net.jqwik.api.Tuple.of(3, Arbitraries.longs().between(1, 3_000)),
                net.jqwik.api.Tuple.of(1, Arbitraries.longs().between(3_000, 900_000)));
        Arbitrary<SessionStep> clientSteps = Combinators.combine(
                        Arbitraries.integers().between(0, 2 * SERVERS - 1),
                        Arbitraries.of(
                                "PING\r\n",
                                "SUB in 1\r\nPUB s.a in 2\r\nhi\r\n",
                                "PUB s.a in 1\r\n1\r\nPUB s.b in 1\r\n2\r\nPUB s.c 1\r\n3\r\n",
                                "SUB s.* 2\r\nSUB s.> q 3\r\n",
                                "UNSUB 2\r\nUNSUB 1 3\r\n",
                                "PUB $JS.API.STREAM.INFO.S in 0\r\n\r\n",
                                "PUB $JS.API.STREAM.LEADER.STEPDOWN.S in 0\r\n\r\n",
                                "PUB $SYS.REQ.SERVER.PING in 0\r\n\r\n",
                                "PUB $WAVETANK.CTL.STATUS in 0\r\n\r\n",
                                "PUB $WAVETANK.CTL.PAUSE in 5\r\nn1-c1\r\n",
                                "PUB $WAVETANK.CTL.RESUME in 5\r\nn1-c1\r\n",
                                "PUB $WAVETANK.CTL.KILL in 5\r\nn2-c1\r\n",
                                "PUB $WAVETANK.CTL.START in 5\r\nn2-c1\r\n",
                                "nonsense\r\n",
                                "/jsz?streams=true",
                                ""),
                        delays)
                .as((actor, input, delayMicros) -> new SessionStep(Integer.toString(actor), input, delayMicros));
        Arbitrary<SessionStep> operatorSteps = Combinators.combine(
                        Arbitraries.of(
                                "pause n2-c1",
                                "resume n2-c1",
                                "kill n3-c1",
                                "start n3-c1",
                                "isolate n1-c1",
                                "heal all",
                                "nats stream info S",
                                "advance 100ms"),
                        delays)
                .as((input, delayMicros) -> new SessionStep("operator", input, delayMicros));
        return Arbitraries.frequencyOf(net.jqwik.api.Tuple.of(5, clientSteps), net.jqwik.api.Tuple.of(1, operatorSteps))
                .list();
    }
}
