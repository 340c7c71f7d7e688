package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.nats.Capture;
import wavetank.sim.nats.PromptSession;
import wavetank.sim.nats.Screen;
import wavetank.sim.report.Style;
import wavetank.sim.serve.RealTool;
import wavetank.sim.serve.ServedRun;

/**
 * The captured sessions again, with the real tool at simulated servers: what it prints there is what it printed at real ones, but for what {@link Masks}
 * leaves out. What else may differ is in {@code exchanges/tool.txt} with its reason. Without the tool a line says so; {@code .ci/run} installs it.
 */
@Tag("campaign")
final class CapturedToolTest {
    private static final int EQUAL_AT_LEAST = 830;

    /** A busy machine lets the tool come late, and then what has just changed looks different. */
    private static final int DIFFERENT_AT_MOST = 15;

    private static final Pattern JSON = Pattern.compile("\\{|\\[\\s*[]\\[{\"]");

    /** Messages as the tool keeps them, one after the other: as good as text. */
    private static final Pattern DUMP = Pattern.compile("\\{\"Subject\"");

    /** Of {@code sim/conformance/tool}, with the folders of their captures. */
    private static final Map<String, String> PLANS = Map.of(
            "servers", "15-servers-and-accounts",
            "streams", "16-streams-and-consumers",
            "events", "17-events",
            "errors", "18-errors",
            "alone", "19-alone",
            "consumers", "20-consumers",
            "messages", "21-messages",
            "buckets", "23-buckets",
            "bucket-checks", "26-bucket-checks");

    /** {@code -Dcaptured=15} plays the folders that it finds alone, and prints known differences, too. */
    private static final String ONLY = System.getProperty("captured", "");

    /** They begin first, so that nobody waits for one of them alone. */
    private static final Set<String> LONG = Set.of(
            "01-docs-supercluster", "02-admin-five-servers", "03-reports-many-streams", "05-errors", "18-errors");

    private static final int SESSIONS_AT_ONCE = 6;

    /** For answers at a terminal, of which a busy machine may lose one. */
    private static final int TRIES = 4;

    /** Exit statuses above it are the numbers of signals; captures have 0 there. */
    private static final int SIGNALLED = 128;

    @TempDir
    @SuppressWarnings("NullAway.Init") // made before all tests
    static Path home;

    /** A command that printed something else. */
    private record Different(String capture, List<String> lines) {
        boolean isKnown(List<Pattern> known) {
            return lines.stream().allMatch(line -> known.stream()
                    .anyMatch(pattern -> pattern.matcher(capture + " " + line).find()));
        }

        @Override
        public String toString() {
            return capture + "\n  " + String.join("\n  ", lines);
        }
    }

    /** Runs what was captured of the tool of our days, and compares. */
    static final class Player implements ExchangeSession.Tool {
        private final RealTool tool;
        private final Map<String, Capture> captures;

        /** Those in which the tool asked, by the names of their captures. */
        private final Map<String, PromptSession> sessions = PromptSession.all().stream()
                .collect(Collectors.toMap(session -> session.capture().name(), session -> session));

        private final List<Different> differences = new ArrayList<>();
        private int equal;
        private int notCompared;

        /** Whether something has happened to the cluster that had not happened to the real one. */
        private boolean strayed;

        Player(RealTool tool, Map<String, Capture> captures) {
            this.tool = tool;
            this.captures = captures;
        }

        @Override
        public boolean plays(String capture) {
            return captures.containsKey(capture);
        }

        @Override
        public void missed(String action, String why) {
            System.out.println("another way than the captured one: " + action + ": " + why);
            strayed = true;
        }

        @Override
        public void run(String name, String user, ServedRun served, SimServer server) {
            Capture capture = Objects.requireNonNull(captures.get(name));
            ProcessBuilder command = tool.command(served.url(server.index()), user, capture.args());
            PromptSession session = sessions.get(name);
            if (session != null) {
                atATerminal(command, capture.columns());
                Typist typist = new Typist(session, capture.columns());
                RealTool.Ran ran = served.run(command, typist);
                for (int i = 0; i < TRIES && typist.isLost(); i++) {
                    typist = new Typist(session, capture.columns());
                    ran = served.run(command, typist);
                }
                String wanted = PromptSession.masked(capture.printed());
                judge(capture, ran.exit(), wanted, PromptSession.masked(Screen.after(ran.text())));
            } else if (capture.keys() != null) {
                atATerminal(command, capture.columns());
                RealTool.Ran ran = served.run(command, capture.input());
                judge(capture, ran.exit(), capture.printed().stripTrailing(), Screen.after(ran.text()));
            } else {
                RealTool.Ran ran = served.run(command, capture.input());
                judge(capture, ran.exit(), capture.printed(), ran.text());
            }
        }

        @Override
        public Instant began(String name) {
            return Objects.requireNonNull(captures.get(name)).began();
        }

        @Override
        public long lines(String name) {
            return Objects.requireNonNull(captures.get(name)).printed().lines().count();
        }

        @Override
        public void ended(String name, RealTool.Ran ran) {
            int exit = ran.exit() > SIGNALLED ? 0 : ran.exit();
            Capture capture = Objects.requireNonNull(captures.get(name));
            judge(capture, exit, capture.printed(), ran.text());
        }

        private void judge(Capture capture, int exit, String wanted, String text) {
            if (strayed) {
                notCompared++;
                return;
            }
            List<String> found = differences(capture, exit, wanted, text);
            if (found.isEmpty()) {
                equal++;
            } else {
                differences.add(new Different(capture.name(), found));
            }
        }

        private static void atATerminal(ProcessBuilder command, int columns) {
            String line = command.command().stream()
                    .map(word -> "'" + word.replace("'", "'\\''") + "'")
                    .collect(Collectors.joining(" "));
            command.command("script", "-qec", "stty cols " + columns + " rows 400; exec " + line, "/dev/null");
            command.environment().put("TERM", "xterm");
        }

        private static List<String> differences(Capture capture, int exit, String wanted, String text) {
            List<String> found = new ArrayList<>();
            if (exit != capture.exit()) {
                found.add("exit status " + exit + " instead of " + capture.exit());
            }
            if (JSON.matcher(wanted).lookingAt() && !DUMP.matcher(wanted).lookingAt()) {
                found.addAll(fields(wanted, text));
                return found;
            }
            List<String> lines = Masks.chance(wanted);
            List<String> got = Masks.chance(text);
            if (PLANS.containsValue(capture.name().split("/", 2)[0])) {
                lines = Masks.places(lines);
                got = Masks.places(got);
            }
            if (!lines.equals(got)) {
                missing(lines, got).forEach(line -> found.add("- " + line));
                missing(got, lines).forEach(line -> found.add("+ " + line));
                if (found.isEmpty()) {
                    found.add("another order of lines");
                }
            }
            return found;
        }

        private static List<String> missing(List<String> lines, List<String> others) {
            List<String> missing = new ArrayList<>(lines);
            others.forEach(missing::remove);
            return missing;
        }

        private static List<String> fields(String wanted, String got) {
            try {
                Differences differences = new Differences();
                differences.compare("", CapturedJson.lines(wanted), CapturedJson.lines(got));
                return differences.found();
            } catch (JacksonException e) {
                return List.of("no JSON: " + got);
            }
        }
    }

    @Test
    void printsWhatItPrintedAtRealServers() throws Exception {
        Optional<RealTool> tool = RealTool.find(home, "CapturedToolTest");
        Assumptions.assumeTrue(tool.isPresent(), "no nats tool");
        Map<String, Capture> captures = Capture.all().stream()
                .filter(capture -> capture.style() == Style.MODERN)
                .collect(Collectors.toMap(Capture::name, capture -> capture, (one, other) -> one, TreeMap::new));
        List<Pattern> known = Files.resource("exchanges/tool.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Pattern::compile)
                .toList();
        int equal = 0;
        int notCompared = 0;
        List<Different> explained = new ArrayList<>();
        List<Different> different = new ArrayList<>();
        for (Player player : playAll(tool.get(), captures)) {
            equal += player.equal;
            notCompared += player.notCompared;
            for (Different each : player.differences) {
                (each.isKnown(known) ? explained : different).add(each);
            }
        }
        different.forEach(System.out::println);
        if (!ONLY.isEmpty()) {
            explained.forEach(each -> System.out.println("known: " + each));
        }
        System.out.printf(
                "the real tool at simulated servers: %d commands print what was captured, %d differ for a known reason, %d differ, %d not compared%n",
                equal, explained.size(), different.size(), notCompared);
        assertThat(equal).isGreaterThanOrEqualTo(ONLY.isEmpty() ? EQUAL_AT_LEAST : 1);
        assertThat(different).hasSizeLessThanOrEqualTo(DIFFERENT_AT_MOST);
    }

    private static List<Player> playAll(RealTool tool, Map<String, Capture> captures)
            throws InterruptedException, ExecutionException {
        SortedMap<String, Consumer<Player>> sessions =
                new TreeMap<>(Comparator.comparing((String folder) -> !LONG.contains(folder))
                        .thenComparing(Comparator.naturalOrder()));
        CapturedApiTest.SEEDS.forEach(
                (folder, seed) -> sessions.put(folder, player -> ExchangeSession.play(folder, seed, player)));
        PLANS.forEach((plan, folder) -> sessions.put(folder, player -> PlanSession.play(plan, folder, tool, player)));
        sessions.keySet()
                .removeIf(folder -> !Pattern.compile(ONLY).matcher(folder).find());
        ExecutorService threads = Executors.newFixedThreadPool(SESSIONS_AT_ONCE);
        List<Future<Player>> playing = new ArrayList<>();
        for (Consumer<Player> session : sessions.values()) {
            playing.add(threads.submit(() -> {
                Player player = new Player(tool, captures);
                session.accept(player);
                return player;
            }));
        }
        threads.shutdown();
        List<Player> players = new ArrayList<>();
        for (Future<Player> each : playing) {
            players.add(each.get());
        }
        return players;
    }
}
