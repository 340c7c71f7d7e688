package wavetank.sim.nats;

import static java.util.stream.Collectors.joining;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A captured session of the real tool at a terminal.
 *
 * @param screens at which somebody was asked, and the last one
 * @param keys that were sent at each screen but the last
 */
public record PromptSession(Capture capture, List<String> screens, List<String> keys) {
    private static final Pattern BLOCK =
            Pattern.compile("(?m)^===== (?:screen before answer \\d+; keys sent: '(.*)'|final screen)\n");

    /** A key that was sent when nobody asked any more: the terminal itself showed it, as an empty line. */
    private static final Pattern TOO_LATE = Pattern.compile("HH:MM:SS Requesting leader step down of .*\\z");

    private static final Pattern ECHO = Pattern.compile("(?<=HH:MM:SS Requesting leader step down of .{1,99}\n)\n");

    public static List<PromptSession> all() {
        return Capture.all().stream()
                .filter(c -> Capture.class.getResource(resource(c, ".prompts.txt")) != null)
                .map(PromptSession::of)
                .toList();
    }

    private static PromptSession of(Capture capture) {
        String text = Capture.text(resource(capture, ".prompts.txt"));
        List<String> screens = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        Matcher block = BLOCK.matcher(text);
        int start = -1;
        while (block.find()) {
            if (start >= 0) {
                screens.add(text.substring(start, block.start()).stripTrailing());
            }
            start = block.end();
            if (block.group(1) != null) {
                keys.add(block.group(1).replace("\\r", "\r").replace("\\x03", "\u0003"));
            }
        }
        screens.add(text.substring(start).stripTrailing());
        return new PromptSession(capture, screens, keys);
    }

    private static String resource(Capture capture, String ending) {
        return "/natscli/oracle/" + capture.name() + ending;
    }

    /** All that the real tool wrote, escape sequences included. */
    String written() {
        return Capture.text(resource(capture, ".tty.raw"));
    }

    /** The same command with the same answers of the servers; whoever sits behind {@code prompter} has the keys. */
    void play(Prompter prompter, Consumer<String> output) {
        ReplayConnection connection = new ReplayConnection(capture, false, Map.of());
        NatsTool.run(
                capture.args(),
                new ToolIo(output, output, prompter, 0, false),
                ToolEnvironment.of(capture.style(), ZoneOffset.UTC, new TreeMap<>(), target -> connection));
    }

    /** A screen without what differs from run to run. */
    public static String masked(String screen) {
        String text = screen.replaceAll("(?m)^\\d\\d:\\d\\d:\\d\\d ", "HH:MM:SS ")
                .replaceAll("(?m)^nats-(classic|ascii): error", "nats: error")
                .replaceAll(
                        "(?s)Differences \\(-old \\+new\\):\n.*?(?=Stream |nats: error|\\? Really|\\z)",
                        "<differences>\n");
        return ECHO.matcher(text).replaceFirst("");
    }

    /** Whether nobody asked any more when the keys of this screen were sent. */
    static boolean isTooLate(String screen) {
        return TOO_LATE.matcher(masked(screen)).find();
    }

    /** Where the requests are known to be others, the last screen shows another answer. */
    String compared(List<String> shown) {
        boolean all = !CaptureExceptions.all().containsKey(capture.name());
        return shown.subList(0, shown.size() - (all ? 0 : 1)).stream()
                .filter(screen -> !isTooLate(screen))
                .map(PromptSession::masked)
                .collect(joining("\n=====\n"));
    }

    @Override
    public String toString() {
        return capture.name();
    }
}
