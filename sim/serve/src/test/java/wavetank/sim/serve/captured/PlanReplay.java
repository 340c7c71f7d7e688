package wavetank.sim.serve.captured;

import static wavetank.core.kernel.Micros.SECOND;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.captured.SessionActions;
import wavetank.sim.serve.RealNatsCli;
import wavetank.sim.serve.ServedRun;

/**
 * Replays a capture plan, a list of CLI commands whose output was captured from real servers, with the real CLI against
 * simulated servers. The plans are in {@code sim/conformance/natscli}, whose README describes the format.
 */
final class PlanReplay {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");
    private static final Pattern CLUSTER = Pattern.compile("(\\w+):(\\d+)");

    /** Age of the captured clusters at their first command. */
    private static final long INITIAL_AGE = 6 * SECOND;

    private static final long SETUP_MILLIS = 40_000;
    private static final int ZONES = 3;

    /**
     * By plan name, a scenario line that selects the same meta leader as in the capture. Only plans whose output shows
     * the meta leader need one.
     */
    private static final Map<String, String> META_LEADER_SCENARIO_LINES = Map.of("servers", "meta leader: n2-c1\n");

    private final String folder;
    private final ClusterFixture fixture;
    private final ServedRun served;
    private final RealNatsCli cli;
    private final ExchangeReplay.CliDriver driver;

    /** Capture names of the commands running in the background. */
    private final List<String> backgroundCommands = new ArrayList<>();

    private @Nullable Instant firstStartTime;
    private long start;

    private PlanReplay(String folder, ClusterFixture fixture, RealNatsCli cli, ExchangeReplay.CliDriver driver) {
        this.folder = folder;
        this.fixture = fixture;
        this.served = new ServedRun(fixture.run());
        this.cli = cli;
        this.driver = driver;
    }

    /**
     * Replays a plan.
     *
     * @param folder the folder of its captures
     * @param driver runs and compares the commands for which it has a capture
     */
    static void replay(String plan, String folder, RealNatsCli cli, ExchangeReplay.CliDriver driver) {
        List<String> lines = lines(plan);
        ClusterFixture fixture = ClusterFixture.startUnchecked(
                scenario(lines.get(0)) + META_LEADER_SCENARIO_LINES.getOrDefault(plan, ""), 1);
        fixture.advance(INITIAL_AGE);
        PlanReplay replay = new PlanReplay(folder, fixture, cli, driver);
        try (replay.served) {
            lines.stream().skip(1).forEach(replay::replayLine);
            replay.interruptBackgroundCommands();
        }
    }

    /**
     * Builds the scenario for a line such as {@code topology C1:3,C2:3}, with the tags that the capture script assigns.
     * The epoch is the current time, because the CLI computes ages from its own clock.
     */
    private static String scenario(String topology) {
        StringBuilder text = new StringBuilder(
                "scenario: captured plan\nepoch: " + Instant.now().minusMillis(SETUP_MILLIS) + "\nclusters:\n");
        Matcher cluster = CLUSTER.matcher(topology);
        int serverIndex = 0;
        while (cluster.find()) {
            String name = cluster.group(1);
            text.append("  - {name: ").append(name).append(", servers: [");
            for (int n = 1; n <= Integer.parseInt(cluster.group(2)); n++) {
                String server = "n" + n + "-" + name.toLowerCase(Locale.ROOT);
                text.append("{name: ")
                        .append(server)
                        .append(", tags: ['az:")
                        .append(serverIndex++ % ZONES + 1)
                        .append("']}, ");
            }
            text.append("]}\n");
        }
        return text.toString();
    }

    private static List<String> lines(String plan) {
        try {
            return Files.readAllLines(Path.of("sim", "conformance", "natscli", plan + ".plan")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void replayLine(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            words.add(word.group(1) != null ? word.group(1) : word.group(2) != null ? word.group(2) : word.group(3));
        }
        switch (words.get(0)) {
            case "wait" -> fixture.advance(Long.parseLong(words.get(1)) * SECOND);
            case "start", "stop", "kill" ->
                words.stream()
                        .skip(1)
                        .forEach(name -> SessionActions.apply(fixture, words.get(0), fixture.server(name)));
            case "&" -> {
                served.startInBackground(command(words.get(2), words.subList(3, words.size())));
                backgroundCommands.add(words.get(1));
            }
            case "end" -> interruptBackgroundCommands();
            case "-" -> served.run(command(words.get(1), words.subList(2, words.size())), "");
            default -> replayCommand(folder + "/" + words.get(0), words);
        }
    }

    private void replayCommand(String capture, List<String> words) {
        if (driver.hasCapture(capture)) {
            advanceToCapturedTime(driver.startTime(capture));
            driver.run(capture, words.get(1), served, firstRunningServer());
        } else {
            served.run(command(words.get(1), words.subList(2, words.size())), "");
        }
    }

    /** Advances the cluster to the age that the real cluster had when the command was captured. */
    private void advanceToCapturedTime(Instant startTime) {
        if (firstStartTime == null) {
            firstStartTime = startTime;
            start = fixture.now();
        }
        fixture.advance(Math.max(
                0,
                start
                        + Duration.between(firstStartTime, startTime).toNanos() / Micros.NANOS_PER_MICRO
                        - fixture.now()));
    }

    /** Interrupts the background commands and passes their output to the driver. */
    private void interruptBackgroundCommands() {
        List<String> captures =
                backgroundCommands.stream().map(name -> folder + "/" + name).toList();
        List<RealNatsCli.Result> results = served.stopBackgroundProcesses(captures.stream()
                .map(capture -> driver.hasCapture(capture) ? driver.lineCount(capture) : 0)
                .toList());
        for (int i = 0; i < results.size(); i++) {
            if (driver.hasCapture(captures.get(i))) {
                driver.onInterrupted(captures.get(i), results.get(i));
            }
        }
        backgroundCommands.clear();
    }

    private ProcessBuilder command(String user, List<String> arguments) {
        return cli.command(served.url(firstRunningServer().index()), user, arguments);
    }

    private SimServer firstRunningServer() {
        return fixture.run().cluster().servers().stream()
                .filter(SimServer::isRunning)
                .findFirst()
                .orElseThrow();
    }
}
