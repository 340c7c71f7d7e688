package wavetank.sim.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.TextOutput;
import wavetank.sim.scenario.file.ScenarioReader;

class ShellSessionTest {
    private static final String BASE =
            "scenario: base\nservers: 5\nstreams: [{name: ORDERS, replicas: 3, messages: 20 x 100B, consumers: [{name: NEW}]}]\n";

    private final StringBuilder out = new StringBuilder();
    private final Map<String, String> files = new LinkedHashMap<>();
    private final Deque<String> answers = new ArrayDeque<>();

    private ShellSession session(String text) {
        Scenario scenario = ScenarioReader.read("base.yaml", text);
        ShellSession session = new ShellSession(
                "shell", scenario, text, 7, CliStyle.MODERN, output(scenario, out), out::append, files::put);
        session.setPrompter(new LinePrompter(() -> Optional.ofNullable(answers.poll())));
        return session;
    }

    private static TextOutput output(Scenario scenario, StringBuilder sink) {
        return new TextOutput(scenario, "v", CliStyle.MODERN, false, sink::append);
    }

    private static ShellSession execute(ShellSession session, String... lines) {
        for (String line : lines) {
            session.execute(line);
        }
        return session;
    }

    private static String runScenario(String file) {
        Scenario scenario = ScenarioReader.read("saved.yaml", file);
        StringBuilder text = new StringBuilder();
        new ScenarioRun(
                        scenario,
                        scenario.seeds().stream().findFirst().orElseThrow(),
                        CliStyle.MODERN,
                        output(scenario, text))
                .run(OptionalLong.empty());
        return text.toString();
    }

    /** Returns the output without its header and result lines. */
    private static List<String> body(String text) {
        return text.lines()
                .filter(line -> !line.startsWith("v") && !line.startsWith("wavetank "))
                .filter(line -> !line.matches("(PASS|FAIL|INCONCLUSIVE) .*"))
                .toList();
    }

    @Test
    void savedScenarioReproducesTheSession() {
        answers.add("y");
        ShellSession session = execute(
                session(BASE),
                "kill leader of ORDERS --as victim",
                "until ORDERS has a leader within 30s",
                "nats stream report",
                "nats stream rm NOPE --force",
                "partition n1 n2 --from n3 n4 n5 --for 2s",
                "advance 5s",
                "explain leader ORDERS",
                "nats stream rm ORDERS",
                "start $victim",
                "slow n1 -> n2 --latency 20ms",
                "mark faults injected",
                "api $JS.API.STREAM.NAMES {\"subject\": \"x\"}");
        String sessionOutput = out.toString();
        execute(session, "save again.yaml");

        assertThat(sessionOutput).contains("? Really delete Stream ORDERS (y/N) y");
        String saved = Objects.requireNonNull(files.get("again.yaml"));
        assertThat(saved).contains("seed: 7", "as: victim", "expect: command fails", "answers: [y]");
        assertThat(body(runScenario(saved))).isEqualTo(body(sessionOutput));
        assertThat(runScenario(saved)).contains("\nPASS seed=7 ");
        assertThat(session.status()).isEqualTo(ShellSession.Status.FAILED);
    }

    @Test
    void rewoundSessionMatchesAFreshOne() {
        ShellSession rewound = session(BASE);
        execute(rewound, "advance 3s", "kill n1", "advance 20s", "nats stream ls");
        execute(rewound, "rewind " + DurationFormat.format(rewound.time() - 2_000_000));
        assertThat(rewound.time()).isEqualTo(2_000_000);
        assertThat(out).endsWith("now at 2s; 4 of 4 lines undone\n");
        execute(rewound, "kill n2", "advance 10s");
        out.setLength(0);
        execute(rewound, "nats server report jetstream", "nats consumer report ORDERS");
        String afterRewind = out.toString();

        ShellSession direct = execute(session(BASE), "advance 2s", "kill n2", "advance 10s");
        out.setLength(0);
        execute(direct, "nats server report jetstream", "nats consumer report ORDERS");
        assertThat(afterRewind).isEqualTo(out.toString());
    }

    @Test
    void undoAfterStepsRestoresTimeAndHistory() {
        ShellSession session = execute(session(BASE), "partition n5", "heal F1", "advance 1s", "step 3");
        long timeAfterSteps = session.time();
        assertThat(timeAfterSteps).isGreaterThan(1_000_000);
        execute(session, "kill n1", "undo");
        assertThat(out).endsWith("undone: kill n1; now at " + DurationFormat.format(timeAfterSteps) + "\n");
        assertThat(session.status()).isEqualTo(ShellSession.Status.OK);
        execute(session, "save s.yaml");
        assertThat(files.get("s.yaml")).doesNotContain("kill");
    }

    @Test
    void changingTheSeedReplaysTheHistory() {
        ShellSession session = execute(
                session(BASE), "kill leader of ORDERS", "until ORDERS has a leader", "seed 8", "seed", "history");
        assertThat(out).contains("seed 8: history replayed", "seed 8\n", "kill leader of ORDERS\n");
        execute(session, "save eight.yaml");
        assertThat(files.get("eight.yaml")).contains("seed: 8");
    }

    @Test
    void savedFileNameMayContainSpaces() {
        execute(session(BASE), "save 'my own.yaml'", "save my own.yaml");
        assertThat(files).containsOnlyKeys("my own.yaml");
        assertThat(out).endsWith("saved: ./wavetank run 'my own.yaml'\n");
    }

    @Test
    void timelineRunsOnlyOnPlay() {
        String withTimeline =
                BASE + "timeline:\n  - {at: 5s, kill: n1}\n  - {after: 5s, start: n1}\n  - {when: ORDERS is current}\n";
        ShellSession session = session(withTimeline);
        assertThat(session.time()).isZero();
        execute(session, "play 7s");
        assertThat(session.time()).isEqualTo(7_000_000);
        assertThat(out).contains("kill n1 (F1)").doesNotContain("start n1");
        execute(session, "play");
        assertThat(out).contains("── 12s start n1", "when ORDERS is current", "end of timeline\n");
    }

    @Test
    void invalidLineIsRejectedWithoutEffect() {
        ShellSession session = execute(session(BASE), "advance 1s");
        assertRejected(session, "kil n1", "shell:2:1: unknown action 'kil' (did you mean 'kill'?)");
        assertRejected(session, "kill n9", "shell:3:6: unknown server 'n9' (known: n1, n2, n3, n4, n5)");
        assertRejected(session, "rewind 2s", "shell:4:8: cannot rewind past the start: the current time is 1s");
        assertRejected(session, "rewind soon", "shell:5:8: invalid duration 'soon'");
        assertRejected(
                session, "explain leader ODERS", "shell:6:1: explain: unknown stream 'ODERS' (did you mean 'ORDERS'?)");
        assertRejected(
                session,
                "explain lag ORDERS n77",
                "shell:7:1: explain: unknown server 'n77' (known: n1, n2, n3, n4, n5)");
        assertRejected(session, "play", "shell:8:1: there is no timeline to run");
        assertRejected(session, "save", "shell:9:5: 'save' requires a file");
        assertRejected(session, "help nothing", "shell:10:6: unknown command 'nothing'");
        assertRejected(session, "undo 5", "shell:11:6: 'undo' takes no argument");
        assertRejected(session, "heal F1", "shell:12:6: unknown fault F1");
        assertThat(session.time()).isEqualTo(1_000_000);
        assertThat(session.status()).isEqualTo(ShellSession.Status.OK);
        assertThat(session.execute("quit")).isFalse();
    }

    private static void assertRejected(ShellSession session, String line, String message) {
        assertThatThrownBy(() -> session.execute(line))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void dryRunsDoNotChangeTheCluster() {
        ShellSession session = session(BASE);
        answers.add("y");
        execute(session, "nats consumer rm ORDERS NEW", "kill one follower of ORDERS", "until meta has a leader");
        execute(session, "explain peer-remove n1", "explain placement --replicas 5");
        assertThat(out).contains("This was a dry run; the cluster is unchanged.");
        out.setLength(0);
        execute(session, "nats server report jetstream", "nats stream ls");
        assertThat(out).contains("n1").doesNotContain("EXPLAIN");
    }

    @Test
    void helpLinesHaveAtMost110Columns() {
        execute(session(BASE), "help", "help kill", "help explain", "help rewind");
        assertThat(out.toString().lines().filter(line -> line.length() > 110)).isEmpty();
        assertThat(out).contains("kill leader of ORDERS", "rewind T", "peer-remove stream STREAM SERVER");
    }

    @Test
    void completesVerbsAndNames() {
        ShellSession session = session(BASE);
        assertThat(ShellSession.verbs()).contains("nats", "kill", "lame duck", "rewind", "explain", "quit");
        assertThat(session.completions("nats")).contains("stream", "consumer", "server");
        assertThat(session.completions("nats stream")).contains("report", "info");
        assertThat(session.completions("nats stream info")).contains("ORDERS");
        assertThat(session.completions("kill")).contains("n1", "leader of");
        assertThat(session.completions("explain")).contains("placement", "peer-remove");
    }
}
