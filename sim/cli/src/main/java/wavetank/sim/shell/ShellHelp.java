package wavetank.sim.shell;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import wavetank.sim.scenario.file.ActionLineParser;

/** The text of the shell's {@code help} command. */
final class ShellHelp {
    /** Usage examples, by verb. */
    private static final ImmutableMap<String, String> EXAMPLES = ImmutableMap.ofEntries(
            Map.entry("nats", "nats stream report"),
            Map.entry("advance", "advance 5s"),
            Map.entry("until", "until ORDERS has a leader within 20s"),
            Map.entry("partition", "partition n1-c1 n2-c1 --from n3-c1"),
            Map.entry("isolate", "isolate leader of ORDERS --for 10s"),
            Map.entry("cut gateway", "cut gateway c1 c2"),
            Map.entry("slow", "slow n1-c1 -> n2-c1 --latency 200ms"),
            Map.entry("heal", "heal; heal F1"),
            Map.entry("kill", "kill leader of ORDERS --as victim"),
            Map.entry("power off", "power off all --within 2s"),
            Map.entry("restart", "restart n1-c1 --down-for 2s"),
            Map.entry("start", "start $victim"),
            Map.entry("show", "show nats stream report"),
            Map.entry("api", "api $JS.API.INFO"),
            Map.entry("explain", "explain leader ORDERS"),
            Map.entry("mark", "mark before the upgrade"));

    private ShellHelp() {}

    static String overview() {
        StringBuilder text = new StringBuilder();
        text.append("Actions (the one-line form of a scenario's timeline entries):\n");
        for (String verb : ActionLineParser.verbs()) {
            text.append(formatLine(EXAMPLES.getOrDefault(verb, verb), summary(verb)));
        }
        text.append("Options follow the action as --key value, with hyphens for spaces:"
                + " kill n1-c1 --for 10s --as victim\n");
        text.append("Selectors: n1-c1; n1-c1, n2-c1; leader of X; one follower of X; replicas of X;"
                + " one; minority; all but n1-c1\n");
        text.append("Shell commands:\n");
        ShellSession.BUILTINS.forEach((command, description) -> text.append(formatLine(command, description)));
        return text.toString();
    }

    private static String summary(String verb) {
        return switch (verb) {
            case "nats" -> "Runs a nats CLI command.";
            case "advance" -> "Advances virtual time.";
            case "until" -> "Waits for a condition, by default for up to 60s.";
            default -> ActionLineParser.describe(verb).orElse("");
        };
    }

    private static String formatLine(String usage, String description) {
        return String.format(Locale.ROOT, "  %-38s %s", usage, description).stripTrailing() + "\n";
    }

    static Optional<String> forVerb(String verb) {
        if (ActionLineParser.verbs().contains(verb)) {
            return Optional.of(formatLine(EXAMPLES.getOrDefault(verb, verb), summary(verb)));
        }
        List<String> commands = ShellSession.BUILTINS.keySet().stream()
                .filter(command -> command.split(" ", 2)[0].equals(verb))
                .toList();
        return commands.stream()
                .findFirst()
                .map(command -> formatLine(command, ShellSession.BUILTINS.getOrDefault(command, "")));
    }
}
