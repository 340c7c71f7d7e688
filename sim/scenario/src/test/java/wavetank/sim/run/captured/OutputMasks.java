package wavetank.sim.run.captured;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Masks the parts of {@code nats} CLI output that vary between runs. */
public final class OutputMasks {
    /**
     * Matches lines whose order is arbitrary, because they come from iterating over a hash map or from several servers
     * that respond at the same time.
     */
    private static final Pattern UNORDERED_LINE = Pattern.compile("(Nats-[\\w-]+|Kind): |<clock> \\[|"
            + "│ n\\d-c\\d\\*? │|Replica: |(<id> )?n\\d-c\\d (rtt=|<measure>)|<clock> Nats server '|│ │ │ │ <gateway>");

    /**
     * Matches the traffic statistics of the CLI's own connection, which vary with timing and with the number of digits
     * in the counters that it receives.
     */
    private static final String CLI_CONNECTION_TRAFFIC =
            "(│ \\$SYS +│ +\\S+ +)(?:│ +\\d+ +){2}(?:│ +[\\d.]+ \\w+ +){2}│ +\\d+ +";

    private OutputMasks() {}

    /**
     * Masks times, IDs and request counters. Also collapses spaces and table borders, because column widths depend on
     * the masked values.
     */
    static List<String> maskTimesAndIds(String text) {
        return text.replaceAll("\\b\\d\\d:\\d\\d:\\d\\d\\b", "<clock>")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d <clock>", "<date>")
                .replaceAll("N[A-Z2-7]{55}", "<id>")
                .replaceAll("([SC])-R(\\d)([FM])-\\w{8}", "$1-R$2$3-<group>")
                .replaceAll("(?:\\d+[hm])*\\d+(?:\\.\\d+)?(?:µs|ms|s)\\b", "<duration>")
                .replaceAll("[╭├╰][─┬┼┴├┤╮╯]+", "<rule>")
                .replaceAll(" +", " ")
                .replaceAll("(?m)│ [\\d,]+ │ \\d+ │$", "│ <requests> │")
                .replaceAll("(?m)^(\\? .*) (?:\\(y/N\\) y|Yes)$", "$1 <yes>")
                .lines()
                .map(String::strip)
                .toList();
    }

    /**
     * Masks everything that {@link #maskTimesAndIds} masks, and also values that depend on random choices, process load
     * and catch-up speed.
     */
    public static List<String> maskNondeterministic(String text) {
        return sortUnorderedBlocks(maskTimesAndIds(maskProcessStats(
                        maskConnections(maskIds(text.replace('\u00a0', ' '))))
                .replaceAll("New leader elected \"\\S+\"", "New leader elected \"<server>\"")
                .replaceAll("elected \\S+ (of|in cluster)", "elected <server> $1")
                .replaceAll("(?m)(│ (?:true|false) +│ (?:true|false) +│ \\S+ +│) +[1-9][\\d,]* +│$", "$1 <lag> │")
                .replaceAll("(?m)^(x{100,}|\u0000{100,})$", "<payload>")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "<time>")
                .replaceAll("(<date>|:\\d\\d)\\.\\d+ \\+0000 UTC", "$1 UTC")
                .replaceAll("max: [0-9.]+ min: [0-9.]+ avg: [0-9.]+", "<rtts>")
                .replaceAll("[\\d,]+ operations? behind", "<lag>")));
    }

    /** Masks random IDs and the timestamp in ack subjects. */
    private static String maskIds(String text) {
        return text.replaceAll("(: pinned|Unpinned client|batch ID:) \\w{22}", "$1 <id>")
                .replaceAll("\\[\\w{22}]", "[<id>]")
                .replaceAll("_INBOX\\.\\w{22}(\\.\\w{8})?", "<inbox>")
                .replaceAll("(\\$JS\\.ACK\\.\\w+)\\.\\w+((?:\\.\\d+){3})\\.\\d{19}", "$1.<consumer>$2.<time>")
                .replaceAll("@ \\w{3} +\\d+ [\\d:.]+", "@ <time>");
    }

    /** Masks connection IDs, addresses and traffic. */
    private static String maskConnections(String text) {
        return text.replaceAll("(?:127\\.0\\.0\\.1|n\\d-c\\d):\\d+", "<address>")
                .replaceAll("(?m)^│ +\\d+ +│ NATS CLI", "│ <cid> │ NATS CLI")
                .replaceAll("Client ID: \\d+", "Client ID: <cid>")
                .replaceAll("cid: \\d+", "cid: <cid>")
                .replaceAll(CLI_CONNECTION_TRAFFIC, "$1│ <traffic> ")
                .replaceAll("(?m)(│ Totals for \\d+ connections +│).*", "$1 <traffic>")
                .replaceAll("(?m)(│ az:\\d +│ \\d+ +│).*", "$1 <traffic>")
                .replaceAll("(?m)^(│ \\d+ +│)( +│){3} \\d+ .*", "$1 <traffic>")
                .replaceAll("(?m)│ +(?:\\$SYS)? +│ <address> +│ rid:\\d+ .*", "│ <route>")
                .replaceAll("(?m)│ +(?:Inbound|Outbound)? +│ (c\\d) <address> +│ gid:\\d+ .*", "│ <gateway> $1")
                .replaceAll("(?m)^(│ n\\d-c\\d +│ c\\d +│) \\d+ +│( +│)+$", "$1 <port> │")
                .replaceAll("(?m)(│ \\d+ +│ \\d+ +│ +│ +│ \\d+ +│ +│ +│).*", "$1 <traffic>");
    }

    /** Masks the memory, load and counters of a process, and its configuration digest. */
    private static String maskProcessStats(String text) {
        return text.replaceAll("(?m)(│ 2\\.14\\.5 +│ yes +│).*", "$1 <load>")
                .replaceAll(
                        "(?m)^(│ +│ \\d+ +│ \\d+ +│ +│ \\d+ +│) \\d+ +│ [\\d,]+ +│ +│ +│ [\\d.]+ \\w+ .*", "$1 <load>")
                .replaceAll("sha256:\\w{64}", "<digest>")
                .replaceAll("(?m)^( *(?:Memory: \\d\\d MiB|API Requests: \\d+|Subscriptions: [1-9]\\d*))$", "<counter>")
                .replaceAll("(?m)^( +(?:Messages|Bytes)): .* in .* out$", "$1: <traffic>")
                .replaceAll("(?m)^ *(n\\d-c\\d): [▏▎▍▌▋▊▉█]+ \\(.*\\)$", "$1 <measure>")
                .replaceAll("(?m)(^ *(?:\\d+\\.\\d\\d)? +[┤┼].*\n(?: *\n)*)+", "<graph>\n")
                .replaceAll("CPU [\\d.]+|cpu=\\d+|mem=\\d+|subscriptions=\\d+", "<measure>");
    }

    /** Masks the names of leaders and replicas, for CLI sessions that do not specify which servers host them. */
    public static List<String> maskPlacement(List<String> lines) {
        return sortUnorderedBlocks(lines.stream()
                .map(line -> line.replaceAll("^(Leader|Replica): n\\d-c1", "$1: <server>"))
                .toList());
    }

    /** Sorts each block of adjacent lines whose order is arbitrary. */
    private static List<String> sortUnorderedBlocks(List<String> lines) {
        List<String> sorted = new ArrayList<>(lines);
        int start = 0;
        for (int i = 0; i <= sorted.size(); i++) {
            if (i == sorted.size() || !UNORDERED_LINE.matcher(sorted.get(i)).lookingAt()) {
                Collections.sort(sorted.subList(Math.min(start, i), i));
                start = i + 1;
            }
        }
        return sorted;
    }
}
