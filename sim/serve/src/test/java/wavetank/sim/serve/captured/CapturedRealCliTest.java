package wavetank.sim.serve.captured;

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
import wavetank.sim.natscli.CommandCapture;
import wavetank.sim.natscli.PromptCapture;
import wavetank.sim.natscli.ScreenEmulator;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.captured.JsonDiff;
import wavetank.sim.run.captured.OutputMasks;
import wavetank.sim.serve.RealNatsCli;
import wavetank.sim.serve.ServedRun;

/**
 * Replays the captured sessions with the real {@code nats} CLI against simulated servers, and compares its output
 * except for what {@link OutputMasks} hides. {@code exchanges/real-cli.txt} lists other known differences with reasons. The
 * test is skipped if the CLI is not installed; {@code .ci/run} installs it.
 */
@Tag("campaign")
final class CapturedRealCliTest {
    private static final int MIN_MATCHING_COMMANDS = 830;

    /**
     * Number of unexplained mismatches that is tolerated, because on a busy machine the CLI can start late and see a
     * different state.
     */
    private static final int MAX_UNEXPLAINED_MISMATCHES = 15;

    private static final Pattern JSON_START = Pattern.compile("\\{|\\[\\s*[]\\[{\"]");

    /** Matches a message dump, which is compared as text rather than as JSON. */
    private static final Pattern MESSAGE_DUMP = Pattern.compile("\\{\"Subject\"");

    /**
     * Maps each capture plan (a list of CLI commands in {@code sim/conformance/natscli}) to the folder of its captures.
     */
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

    /** {@code -Dcaptured=15} replays only the matching folders and also prints the known differences. */
    private static final String FOLDER_FILTER = System.getProperty("captured", "");

    /**
     * The capture folders that take longest to replay. They start first, so that none of them is left running alone at
     * the end.
     */
    private static final Set<String> SLOWEST_FOLDERS = Set.of(
            "01-docs-supercluster", "02-admin-five-servers", "03-reports-many-streams", "05-errors", "18-errors");

    private static final int PARALLEL_SESSIONS = 6;

    /** Maximum number of retries of an interactive command. A busy machine can lose a keystroke. */
    private static final int MAX_RETRIES = 4;

    /**
     * An exit status above this value means that a signal terminated the process. The captures record status 0 in that
     * case.
     */
    private static final int SIGNAL_EXIT_BASE = 128;

    @TempDir
    @SuppressWarnings("NullAway.Init") // injected by JUnit
    static Path home;

    /** A command whose output differs from the capture. */
    private record Mismatch(String capture, List<String> lines) {
        boolean isKnown(List<Pattern> knownDifferences) {
            return lines.stream().allMatch(line -> knownDifferences.stream()
                    .anyMatch(pattern -> pattern.matcher(capture + " " + line).find()));
        }

        @Override
        public String toString() {
            return capture + "\n  " + String.join("\n  ", lines);
        }
    }

    /** Runs the commands captured from the current CLI version and compares their output. */
    static final class CliRunner implements ExchangeReplay.CliDriver {
        private final RealNatsCli cli;
        private final Map<String, CommandCapture> captures;

        /** The captures of commands that prompt for input, by capture name. */
        private final Map<String, PromptCapture> promptCaptures = PromptCapture.all().stream()
                .collect(Collectors.toMap(session -> session.capture().name(), session -> session));

        private final List<Mismatch> differences = new ArrayList<>();
        private int matchCount;
        private int skippedCount;

        /** Whether the simulated cluster has diverged from the captured one. */
        private boolean diverged;

        CliRunner(RealNatsCli cli, Map<String, CommandCapture> captures) {
            this.cli = cli;
            this.captures = captures;
        }

        @Override
        public boolean hasCapture(String capture) {
            return captures.containsKey(capture);
        }

        @Override
        public void onActionFailed(String action, String reason) {
            System.out.println("diverged from the capture: " + action + ": " + reason);
            diverged = true;
        }

        @Override
        public void run(String name, String user, ServedRun served, SimServer server) {
            CommandCapture capture = Objects.requireNonNull(captures.get(name));
            ProcessBuilder command = cli.command(served.url(server.index()), user, capture.args());
            PromptCapture session = promptCaptures.get(name);
            if (session != null) {
                wrapInTerminal(command, capture.columns());
                TerminalEmulator terminal = new TerminalEmulator(session, capture.columns());
                RealNatsCli.Result result = served.run(command, terminal);
                for (int i = 0; i < MAX_RETRIES && terminal.hasLostKey(); i++) {
                    terminal = new TerminalEmulator(session, capture.columns());
                    result = served.run(command, terminal);
                }
                String expected = PromptCapture.mask(capture.output());
                compareOutput(
                        capture, result.exit(), expected, PromptCapture.mask(ScreenEmulator.render(result.text())));
            } else if (capture.keys() != null) {
                wrapInTerminal(command, capture.columns());
                RealNatsCli.Result result = served.run(command, capture.input());
                compareOutput(
                        capture, result.exit(), capture.output().stripTrailing(), ScreenEmulator.render(result.text()));
            } else {
                RealNatsCli.Result result = served.run(command, capture.input());
                compareOutput(capture, result.exit(), capture.output(), result.text());
            }
        }

        @Override
        public Instant startTime(String name) {
            return Objects.requireNonNull(captures.get(name)).startTime();
        }

        @Override
        public long lineCount(String name) {
            return Objects.requireNonNull(captures.get(name)).output().lines().count();
        }

        @Override
        public void onInterrupted(String name, RealNatsCli.Result result) {
            int exit = result.exit() > SIGNAL_EXIT_BASE ? 0 : result.exit();
            CommandCapture capture = Objects.requireNonNull(captures.get(name));
            compareOutput(capture, exit, capture.output(), result.text());
        }

        private void compareOutput(CommandCapture capture, int exit, String expected, String text) {
            if (diverged) {
                skippedCount++;
                return;
            }
            List<String> found = differences(capture, exit, expected, text);
            if (found.isEmpty()) {
                matchCount++;
            } else {
                differences.add(new Mismatch(capture.name(), found));
            }
        }

        private static void wrapInTerminal(ProcessBuilder command, int columns) {
            String line = command.command().stream()
                    .map(word -> "'" + word.replace("'", "'\\''") + "'")
                    .collect(Collectors.joining(" "));
            command.command("script", "-qec", "stty cols " + columns + " rows 400; exec " + line, "/dev/null");
            command.environment().put("TERM", "xterm");
        }

        private static List<String> differences(CommandCapture capture, int exit, String expected, String text) {
            List<String> found = new ArrayList<>();
            if (exit != capture.exit()) {
                found.add("exit status " + exit + " instead of " + capture.exit());
            }
            if (JSON_START.matcher(expected).lookingAt()
                    && !MESSAGE_DUMP.matcher(expected).lookingAt()) {
                found.addAll(fieldDifferences(expected, text));
                return found;
            }
            List<String> lines = OutputMasks.maskNondeterministic(expected);
            List<String> actual = OutputMasks.maskNondeterministic(text);
            if (PLANS.containsValue(capture.name().split("/", 2)[0])) {
                lines = OutputMasks.maskPlacement(lines);
                actual = OutputMasks.maskPlacement(actual);
            }
            if (!lines.equals(actual)) {
                linesNotIn(lines, actual).forEach(line -> found.add("- " + line));
                linesNotIn(actual, lines).forEach(line -> found.add("+ " + line));
                if (found.isEmpty()) {
                    found.add("lines are in a different order");
                }
            }
            return found;
        }

        private static List<String> linesNotIn(List<String> lines, List<String> others) {
            List<String> missing = new ArrayList<>(lines);
            others.forEach(missing::remove);
            return missing;
        }

        private static List<String> fieldDifferences(String expected, String actual) {
            try {
                JsonDiff differences = new JsonDiff();
                differences.compare("", CapturedJson.parseAll(expected), CapturedJson.parseAll(actual));
                return differences.differences();
            } catch (JacksonException e) {
                return List.of("not JSON: " + actual);
            }
        }
    }

    @Test
    void realCliOutputMatchesCaptures() throws Exception {
        Optional<RealNatsCli> cli = RealNatsCli.find(home, "CapturedRealCliTest");
        Assumptions.assumeTrue(cli.isPresent(), "the nats CLI is not installed");
        Map<String, CommandCapture> captures = CommandCapture.all().stream()
                .filter(capture -> capture.style() == CliStyle.MODERN)
                .collect(Collectors.toMap(CommandCapture::name, capture -> capture, (one, other) -> one, TreeMap::new));
        List<Pattern> knownDifferences = RunResources.resource("exchanges/real-cli.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Pattern::compile)
                .toList();
        int matchCount = 0;
        int skippedCount = 0;
        List<Mismatch> knownMismatches = new ArrayList<>();
        List<Mismatch> unknownMismatches = new ArrayList<>();
        for (CliRunner runner : replayAll(cli.get(), captures)) {
            matchCount += runner.matchCount;
            skippedCount += runner.skippedCount;
            for (Mismatch item : runner.differences) {
                (item.isKnown(knownDifferences) ? knownMismatches : unknownMismatches).add(item);
            }
        }
        unknownMismatches.forEach(System.out::println);
        if (!FOLDER_FILTER.isEmpty()) {
            knownMismatches.forEach(item -> System.out.println("known: " + item));
        }
        System.out.printf(
                "real CLI against simulated servers: %d commands match the capture, %d differ for a known reason, %d differ, %d not compared%n",
                matchCount, knownMismatches.size(), unknownMismatches.size(), skippedCount);
        assertThat(matchCount).isGreaterThanOrEqualTo(FOLDER_FILTER.isEmpty() ? MIN_MATCHING_COMMANDS : 1);
        assertThat(unknownMismatches).hasSizeLessThanOrEqualTo(MAX_UNEXPLAINED_MISMATCHES);
    }

    private static List<CliRunner> replayAll(RealNatsCli cli, Map<String, CommandCapture> captures)
            throws InterruptedException, ExecutionException {
        SortedMap<String, Consumer<CliRunner>> sessions =
                new TreeMap<>(Comparator.comparing((String folder) -> !SLOWEST_FOLDERS.contains(folder))
                        .thenComparing(Comparator.naturalOrder()));
        CapturedApiTest.SEEDS.forEach(
                (folder, seed) -> sessions.put(folder, runner -> ExchangeReplay.replay(folder, seed, runner)));
        PLANS.forEach((plan, folder) -> sessions.put(folder, runner -> PlanReplay.replay(plan, folder, cli, runner)));
        sessions.keySet()
                .removeIf(folder ->
                        !Pattern.compile(FOLDER_FILTER).matcher(folder).find());
        ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_SESSIONS);
        List<Future<CliRunner>> futures = new ArrayList<>();
        for (Consumer<CliRunner> session : sessions.values()) {
            futures.add(threads.submit(() -> {
                CliRunner runner = new CliRunner(cli, captures);
                session.accept(runner);
                return runner;
            }));
        }
        threads.shutdown();
        List<CliRunner> runners = new ArrayList<>();
        for (Future<CliRunner> item : futures) {
            runners.add(item.get());
        }
        return runners;
    }
}
