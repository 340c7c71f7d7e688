package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.cli.support.SubprocessRunner;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.client.Dialer;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Replays every command captured from the real {@code nats} CLI in the simulated CLI, and compares the requests (order
 * and bodies), the output and the exit status.
 */
class CapturedCommandsTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Pattern RTT_CELL = Pattern.compile("^│ (\\S+) .* │ (\\d+)ms +│$", Pattern.MULTILINE);

    private static final Pattern PING_LINE = Pattern.compile("^(\\S+) +rtt=([0-9.]+)ms$", Pattern.MULTILINE);

    private static final Pattern HEADERS = Pattern.compile("(?m)(^[A-Z][\\w-]*: .*\n)+");

    private static final List<String> CONNECT_ERRORS =
            List.of("nats: Authorization Violation", "nats: no servers available for connection");

    /** Replays a capture and returns the differences; empty if there are none. */
    private static List<String> replayAndCompare(CommandCapture capture) {
        StringBuilder out = new StringBuilder();
        boolean strict = capture.style() == CliStyle.MODERN;
        ReplayConnection connection = new ReplayConnection(capture, strict, parseRtts(capture));
        List<String> keys = capture.keys();
        Prompter prompter = keys == null ? pipedPrompter(capture.input()) : new FinalScreenPrompter(keys, out::append);
        CommandIo io = new CommandIo(out::append, out::append, prompter, capture.columns(), false);
        CliEnvironment environment = CliEnvironment.of(
                        capture.style(), ZoneOffset.UTC, new TreeMap<>(), target -> dial(capture, connection))
                .withTieBreakOrder(names -> inCapturedOrder(names, capture.output()))
                .withPrograms(new SubprocessRunner())
                .withFiles(new CapturedFiles());
        int exit = NatsCli.run(capture.args(), io, environment);
        List<String> differences = new ArrayList<>(connection.deviations());
        if (exit != capture.exit()) {
            differences.add("exit status " + exit + " instead of " + capture.exit());
        }
        if (!matchesOutput(capture, out.toString())) {
            differences.add("actual output:\n" + out + "expected:\n" + capture.output());
        }
        return differences;
    }

    private static Prompter pipedPrompter(String input) {
        Iterator<String> lines = List.of(input.split("(?<=\n)")).iterator();
        return Prompter.piped(() -> lines.hasNext() ? lines.next() : "");
    }

    /**
     * Sorts names in the order in which the captured output mentions them, to reproduce the real CLI's random choices.
     */
    private static List<String> inCapturedOrder(List<String> names, String output) {
        return names.stream()
                .sorted(Comparator.comparingInt(name -> firstMention(name, output)))
                .toList();
    }

    private static int firstMention(String name, String output) {
        Matcher mention = Pattern.compile("(?m)(server '|Moving )" + Pattern.quote(name) + "['\\s]")
                .matcher(output);
        return mention.find() ? mention.start() : Integer.MAX_VALUE;
    }

    private static CliConnection dial(CommandCapture capture, CliConnection connection) throws Dialer.RefusedException {
        for (String error : CONNECT_ERRORS) {
            if (capture.output().contains(error)) {
                throw new Dialer.RefusedException(error);
            }
        }
        return connection;
    }

    private static boolean matchesOutput(CommandCapture capture, String output) {
        String expected = capture.output();
        if (expected.startsWith("{") && output.startsWith("{") && expected.endsWith("\n")) {
            return parseJsonLines(expected).equals(parseJsonLines(output));
        }
        if (capture.keys() != null) {
            return normalizeScreen(mask(expected)).equals(normalizeScreen(mask(output)));
        }
        if (capture.args().get(0).equals("sub")) {
            return sortHeaders(mask(expected)).equals(sortHeaders(mask(output)));
        }
        return mask(expected).equals(mask(output));
    }

    /**
     * Masks the time since the last update in bucket lists. The real CLI computes it from its own clock, the simulated
     * one from the response.
     */
    private static String maskBucketAges(String text) {
        boolean isList = text.contains("Key-Value Buckets") || text.contains("Object Store Buckets");
        return isList ? text.replaceAll("(?m)[\\d.]+m?s +│$", "<age>") : text;
    }

    /** Sorts message headers, which the real CLI prints in random order. */
    private static String sortHeaders(String text) {
        return HEADERS.matcher(text)
                .replaceAll(block -> Matcher.quoteReplacement(
                        block.group().lines().sorted().collect(Collectors.joining("\n", "", "\n"))));
    }

    /** Removes trailing spaces and blank lines, which a captured screen does not preserve. */
    private static String normalizeScreen(String text) {
        return text.replaceAll("(?m) +$", "").replaceAll("\n+", "\n");
    }

    /**
     * Parses JSON output for structural comparison, because the captures store responses as trees rather than bytes.
     */
    private static List<JsonNode> parseJsonLines(String lines) {
        List<JsonNode> trees = new ArrayList<>();
        JSON.readerFor(JsonNode.class).<JsonNode>readValues(lines).forEachRemaining(trees::add);
        return trees;
    }

    private static String mask(String text) {
        return maskBucketAges(text)
                .replaceAll("(?m)^\\d\\d:\\d\\d:\\d\\d ", "HH:MM:SS ")
                .replaceAll("(?m)^\\[\\d\\d:\\d\\d:\\d\\d\\]", "[HH:MM:SS]")
                .replaceAll("(?m)^(\\[#\\d+]) @ (\\w{3} [ \\d]\\d [\\d:.]+|[\\d.]+s)", "$1 @ <time>")
                .replaceAll("(in stream EVENTS since) .*", "$1 <time>")
                .replaceAll("_INBOX\\.\\w{22}\\.\\w{8}", "_INBOX.<id>")
                .replaceAll("batch ID: \\w{22}", "batch ID: <id>")
                .replaceAll("\\(\\S+\\) on Subject", "(<age>) on Subject")
                .replaceAll("(Wrote: .* in) .*", "$1 <time>")
                .replaceAll("(stream \"\\w+\" in )[^,]*ms", "$1<time>")
                .replaceAll(" in \\S+; \\S+( \\w+)?/s]", " in <time>; <speed>]")
                .replaceAll("(Modification Time: .*):\\d\\d", "$1")
                .replaceAll("with rtt \\S+", "with rtt <rtt>")
                .replaceAll("(\"time\": )\\S+(\\s+\"address\": \\S+\\s+\"rtt\": )\\d+", "$1<time>$2<rtt>")
                .replaceAll("\\b(age|time)=-?[0-9.]+s", "$1=<seconds>")
                .replaceAll("rtt=\\S+", "rtt=<rtt>")
                .replaceAll("max: [0-9.]+ min: [0-9.]+ avg: [0-9.]+", "max: <ms> min: <ms> avg: <ms>")
                .replaceAll("(?m)^nats-(classic|ascii): error", "nats: error")
                .replaceAll(
                        "(?s)Differences \\(-old \\+new\\):\n.*?(?=Stream |nats: error|\\? Really|\\z)",
                        "<differences>\n");
    }

    /**
     * Extracts each server's round-trip time (µs) from the captured output, the only place that records it. Each table
     * row gets 1 µs more than the previous one, so that rows with equal times keep their order.
     */
    private static Map<String, Long> parseRtts(CommandCapture capture) {
        Map<String, Long> rtts = new TreeMap<>();
        if (capture.args().subList(0, Math.min(2, capture.args().size())).equals(List.of("server", "list"))) {
            Matcher row = RTT_CELL.matcher(capture.output());
            while (row.find()) {
                rtts.put(row.group(1), Long.parseLong(row.group(2)) * 1_000 + rtts.size());
            }
        } else {
            Matcher line = PING_LINE.matcher(capture.output());
            while (line.find()) {
                rtts.put(line.group(1), Math.round(Double.parseDouble(line.group(2)) * 1_000));
            }
        }
        return rtts;
    }

    @Test
    void reproducesEveryCapturedCommand() {
        Map<String, String> knownDifferences = KnownCaptureDifferences.reasonsByCapture();
        List<String> failures = new ArrayList<>();
        List<String> nowMatching = new ArrayList<>();
        int compared = 0;
        for (CommandCapture capture : CommandCapture.all()) {
            List<String> differences;
            try {
                differences = replayAndCompare(capture);
            } catch (RuntimeException e) {
                throw new AssertionError(capture.toString(), e);
            }
            boolean knownDifference = knownDifferences.containsKey(capture.name());
            compared += knownDifference ? 0 : 1;
            if (knownDifference && differences.isEmpty()) {
                nowMatching.add(capture.toString());
            } else if (!knownDifference && !differences.isEmpty()) {
                failures.add(capture + ": " + String.join("\n", differences));
            }
        }
        System.out.println("captured commands compared: " + compared + ", known differences: " + knownDifferences.size()
                + ", different: " + failures.size());
        assertThat(compared).isGreaterThan(800);
        assertThat(failures).isEmpty();
        assertThat(nowMatching)
                .as("captures listed in exceptions.tsv that now match")
                .isEmpty();
    }
}
