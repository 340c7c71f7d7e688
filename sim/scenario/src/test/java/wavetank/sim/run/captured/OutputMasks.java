package wavetank.sim.run.captured;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** What the tool prints, without what hangs on the moment. */
final class OutputMasks {
    /** Lines that stand in the order of a hash table, or in which several servers told something at one moment. */
    private static final Pattern ANY_ORDER = Pattern.compile("(Nats-[\\w-]+|Kind): |<clock> \\[|"
            + "│ n\\d-c\\d\\*? │|Replica: |(<id> )?n\\d-c\\d (rtt=|<measure>)|<clock> Nats server '|│ │ │ │ <gateway>");

    /** What the tool's own connection has got hangs on the digits of counters, and on how much of it had come when it asked. */
    private static final String OWN_TRAFFIC = "(│ \\$SYS +│ +\\S+ +)(?:│ +\\d+ +){2}(?:│ +[\\d.]+ \\w+ +){2}│ +\\d+ +";

    private OutputMasks() {}

    /** Without what differs from run to run; widths of columns follow from it, so blanks and rules are left out too. */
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

    /** The same, and without what hangs on chance, on a process's load, and on how fast replicas catch up. */
    static List<String> maskNondeterministic(String text) {
        return sortUnorderedRuns(maskTimesAndIds(maskProcessStats(maskConnections(maskIds(text.replace('\u00a0', ' '))))
                .replaceAll("New leader elected \"\\S+\"", "New leader elected \"<server>\"")
                .replaceAll("elected \\S+ (of|in cluster)", "elected <server> $1")
                .replaceAll("(?m)(│ (?:true|false) +│ (?:true|false) +│ \\S+ +│) +[1-9][\\d,]* +│$", "$1 <lag> │")
                .replaceAll("(?m)^(x{100,}|\u0000{100,})$", "<payload>")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "<time>")
                .replaceAll("(<date>|:\\d\\d)\\.\\d+ \\+0000 UTC", "$1 UTC")
                .replaceAll("max: [0-9.]+ min: [0-9.]+ avg: [0-9.]+", "<rtts>")
                .replaceAll("[\\d,]+ operations? behind", "<lag>")));
    }

    /** Without what is called by chance, and the time in the subject of an acknowledgment. */
    private static String maskIds(String text) {
        return text.replaceAll("(: pinned|Unpinned client|batch ID:) \\w{22}", "$1 <id>")
                .replaceAll("\\[\\w{22}]", "[<id>]")
                .replaceAll("_INBOX\\.\\w{22}(\\.\\w{8})?", "<inbox>")
                .replaceAll("(\\$JS\\.ACK\\.\\w+)\\.\\w+((?:\\.\\d+){3})\\.\\d{19}", "$1.<consumer>$2.<time>")
                .replaceAll("@ \\w{3} +\\d+ [\\d:.]+", "@ <time>");
    }

    /** Without numbers, addresses and traffic of connections. */
    private static String maskConnections(String text) {
        return text.replaceAll("(?:127\\.0\\.0\\.1|n\\d-c\\d):\\d+", "<address>")
                .replaceAll("(?m)^│ +\\d+ +│ NATS CLI", "│ <cid> │ NATS CLI")
                .replaceAll("Client ID: \\d+", "Client ID: <cid>")
                .replaceAll("cid: \\d+", "cid: <cid>")
                .replaceAll(OWN_TRAFFIC, "$1│ <traffic> ")
                .replaceAll("(?m)(│ Totals for \\d+ connections +│).*", "$1 <traffic>")
                .replaceAll("(?m)(│ az:\\d +│ \\d+ +│).*", "$1 <traffic>")
                .replaceAll("(?m)^(│ \\d+ +│)( +│){3} \\d+ .*", "$1 <traffic>")
                .replaceAll("(?m)│ +(?:\\$SYS)? +│ <address> +│ rid:\\d+ .*", "│ <route>")
                .replaceAll("(?m)│ +(?:Inbound|Outbound)? +│ (c\\d) <address> +│ gid:\\d+ .*", "│ <gateway> $1")
                .replaceAll("(?m)^(│ n\\d-c\\d +│ c\\d +│) \\d+ +│( +│)+$", "$1 <port> │")
                .replaceAll("(?m)(│ \\d+ +│ \\d+ +│ +│ +│ \\d+ +│ +│ +│).*", "$1 <traffic>");
    }

    /** Without the memory, load and counters of a process, and the digest of its configuration. */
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

    /** Where nobody said who shall lead and who shall hold what: without the names of those who do. */
    static List<String> maskPlacement(List<String> lines) {
        return sortUnorderedRuns(lines.stream()
                .map(line -> line.replaceAll("^(Leader|Replica): n\\d-c1", "$1: <server>"))
                .toList());
    }

    /** Rows of servers stand in the order in which these answered: adjacent ones are sorted. */
    private static List<String> sortUnorderedRuns(List<String> lines) {
        List<String> all = new ArrayList<>(lines);
        int start = 0;
        for (int i = 0; i <= all.size(); i++) {
            if (i == all.size() || !ANY_ORDER.matcher(all.get(i)).lookingAt()) {
                Collections.sort(all.subList(Math.min(start, i), i));
                start = i + 1;
            }
        }
        return all;
    }
}
