package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.RaftView;

/** The state of a running interaction script (its harness and output), with helpers that parse command arguments. */
final class InteractionContext {
    private RaftHarness harness = RaftHarness.group(1, 3);
    private final List<String> printed = new ArrayList<>();

    RaftHarness harness() {
        return harness;
    }

    void setHarness(RaftHarness newHarness) {
        harness = newHarness;
    }

    // ---- output

    void print(String line) {
        printed.add(line);
    }

    /** Moves the harness's pending trace lines to the output. */
    void printTrace() {
        printed.addAll(harness.trace);
        harness.trace.clear();
    }

    List<String> takePrinted() {
        List<String> lines = List.copyOf(printed);
        printed.clear();
        return lines;
    }

    // ---- arguments

    /** Returns the server index for a name: {@code n1} is 0, and {@code leader} is the current leader. */
    int id(String name) {
        return name.equals("leader") ? leader() : parseServerIndex(name);
    }

    static int parseServerIndex(String name) {
        return Integer.parseInt(name.substring(1)) - 1;
    }

    int leader() {
        int leader = harness.leader();
        if (leader == RaftView.NO_PEER) {
            throw new IllegalArgumentException("the group has no leader\n" + String.join("\n", printed));
        }
        return leader;
    }

    List<Integer> ids(List<String> names) {
        return names.stream().map(this::id).toList();
    }

    long peerSet(List<String> names) {
        return ids(names).stream().mapToLong(PeerSets::of).reduce(0, (a, b) -> a | b);
    }

    static long parseDuration(String text) {
        if (text.endsWith("ms")) {
            return (long) (Double.parseDouble(text.substring(0, text.length() - 2)) * Micros.MILLISECOND);
        }
        double number = Double.parseDouble(text.substring(0, text.length() - 1));
        return (long) (number * (text.endsWith("m") ? Micros.MINUTE : Micros.SECOND));
    }

    static String option(List<String> args, String name, String fallback) {
        return args.stream()
                .filter(word -> word.startsWith(name + "="))
                .map(word -> word.substring(name.length() + 1))
                .findFirst()
                .orElse(fallback);
    }

    static long numberOption(List<String> args, String name, long fallback) {
        return Long.parseLong(option(args, name, Long.toString(fallback)));
    }
}
