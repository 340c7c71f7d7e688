package wavetank.sim.run;

import static wavetank.core.kernel.Micros.SECOND;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import wavetank.sim.serve.RealTool;
import wavetank.sim.serve.ServedRun;

/**
 * A plan of {@code sim/conformance/tool}, by which the real tool was captured at real servers, carried out at simulated ones. Its README tells what the lines
 * mean.
 */
final class PlanSession {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");
    private static final Pattern CLUSTER = Pattern.compile("(\\w+):(\\d+)");

    /** The captured clusters were so old when the first command came. */
    private static final long AGE = 6 * SECOND;

    private static final long SETUP_MILLIS = 40_000;
    private static final int ZONES = 3;

    /** Who led the meta group in the capture, where what was printed tells. */
    private static final Map<String, String> META_LEADERS = Map.of("servers", "meta leader: n2-c1\n");

    private final String folder;
    private final Lab lab;
    private final ServedRun served;
    private final RealTool tool;
    private final ExchangeSession.Tool player;

    /** Names of those that run beside others. */
    private final List<String> beside = new ArrayList<>();

    private @Nullable Instant first;
    private long start;

    private PlanSession(String folder, Lab lab, RealTool tool, ExchangeSession.Tool player) {
        this.folder = folder;
        this.lab = lab;
        this.served = new ServedRun(lab.run());
        this.tool = tool;
        this.player = player;
    }

    /** {@code folder}: of the captures; {@code player}: runs those that it knows, and compares. */
    static void play(String plan, String folder, RealTool tool, ExchangeSession.Tool player) {
        List<String> lines = lines(plan);
        Lab lab = Lab.unchecked(scenario(lines.get(0)) + META_LEADERS.getOrDefault(plan, ""), 1);
        lab.pass(AGE);
        PlanSession session = new PlanSession(folder, lab, tool, player);
        try (session.served) {
            lines.stream().skip(1).forEach(session::line);
            session.end();
        }
    }

    /** {@code topology C1:3,C2:3}: servers with the tags that {@code capture} gives them, at the present time, as the tool tells ages by its own clock. */
    private static String scenario(String topology) {
        StringBuilder text = new StringBuilder(
                "scenario: captured plan\nepoch: " + Instant.now().minusMillis(SETUP_MILLIS) + "\nclusters:\n");
        Matcher cluster = CLUSTER.matcher(topology);
        int servers = 0;
        while (cluster.find()) {
            String name = cluster.group(1);
            text.append("  - {name: ").append(name).append(", servers: [");
            for (int n = 1; n <= Integer.parseInt(cluster.group(2)); n++) {
                String server = "n" + n + "-" + name.toLowerCase(Locale.ROOT);
                text.append("{name: ")
                        .append(server)
                        .append(", tags: ['az:")
                        .append(servers++ % ZONES + 1)
                        .append("']}, ");
            }
            text.append("]}\n");
        }
        return text.toString();
    }

    private static List<String> lines(String plan) {
        try {
            return java.nio.file.Files.readAllLines(Path.of("sim", "conformance", "tool", plan + ".plan")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void line(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            words.add(word.group(1) != null ? word.group(1) : word.group(2) != null ? word.group(2) : word.group(3));
        }
        switch (words.get(0)) {
            case "wait" -> lab.pass(Long.parseLong(words.get(1)) * SECOND);
            case "start", "stop", "kill" ->
                words.stream().skip(1).forEach(name -> SessionActions.act(lab, words.get(0), lab.server(name)));
            case "&" -> {
                served.begin(command(words.get(2), words.subList(3, words.size())));
                beside.add(words.get(1));
            }
            case "end" -> end();
            case "-" -> served.run(command(words.get(1), words.subList(2, words.size())), "");
            default -> play(folder + "/" + words.get(0), words);
        }
    }

    private void play(String capture, List<String> words) {
        if (player.plays(capture)) {
            keepPace(player.began(capture));
            player.run(capture, words.get(1), served, door());
        } else {
            served.run(command(words.get(1), words.subList(2, words.size())), "");
        }
    }

    /** The captured cluster was as much older with each command as it took then. */
    private void keepPace(Instant began) {
        if (first == null) {
            first = began;
            start = lab.now();
        }
        lab.pass(Math.max(0, start + Duration.between(first, began).toNanos() / Micros.NANOS - lab.now()));
    }

    /** Those that run beside others are interrupted, and show what they have heard. */
    private void end() {
        List<String> captures = beside.stream().map(name -> folder + "/" + name).toList();
        List<RealTool.Ran> ran = served.end(captures.stream()
                .map(capture -> player.plays(capture) ? player.lines(capture) : 0)
                .toList());
        for (int i = 0; i < ran.size(); i++) {
            if (player.plays(captures.get(i))) {
                player.ended(captures.get(i), ran.get(i));
            }
        }
        beside.clear();
    }

    private ProcessBuilder command(String user, List<String> arguments) {
        return tool.command(served.url(door().index()), user, arguments);
    }

    private SimServer door() {
        return lab.run().cluster().servers().stream()
                .filter(SimServer::isRunning)
                .findFirst()
                .orElseThrow();
    }
}
