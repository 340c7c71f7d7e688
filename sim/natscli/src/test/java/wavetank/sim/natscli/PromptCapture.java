package wavetank.sim.natscli;

import static java.util.stream.Collectors.joining;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.testdata.GoldenFiles;

/**
 * A captured terminal session of the real CLI.
 *
 * @param screens the screen at each prompt, then the final screen
 * @param keys the keys sent at each screen except the last
 */
public record PromptCapture(CommandCapture capture, List<String> screens, List<String> keys) {
    private static final Pattern SCREEN_HEADER =
            Pattern.compile("(?m)^===== (?:screen before answer \\d+; keys sent: '(.*)'|final screen)\n");

    /**
     * Matches a screen at which the capture sent a key although the last prompt had already been completed. The
     * terminal echoed that key as a blank line.
     */
    private static final Pattern AFTER_LAST_PROMPT = Pattern.compile("HH:MM:SS Requesting leader step down of .*\\z");

    private static final Pattern ECHOED_BLANK_LINE =
            Pattern.compile("(?<=HH:MM:SS Requesting leader step down of .{1,99}\n)\n");

    public static List<PromptCapture> all() {
        return CommandCapture.all().stream()
                .filter(c -> GoldenFiles.exists(resource(c, ".prompts.txt")))
                .map(PromptCapture::load)
                .toList();
    }

    private static PromptCapture load(CommandCapture capture) {
        String text = GoldenFiles.read(resource(capture, ".prompts.txt"));
        List<String> screens = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        Matcher header = SCREEN_HEADER.matcher(text);
        int start = -1;
        while (header.find()) {
            if (start >= 0) {
                screens.add(text.substring(start, header.start()).stripTrailing());
            }
            start = header.end();
            if (header.group(1) != null) {
                keys.add(header.group(1).replace("\\r", "\r").replace("\\x03", "\u0003"));
            }
        }
        screens.add(text.substring(start).stripTrailing());
        return new PromptCapture(capture, screens, keys);
    }

    private static String resource(CommandCapture capture, String suffix) {
        return "natscli/oracle/" + capture.name() + suffix;
    }

    /** Returns the real CLI's raw output, including escape sequences. */
    String rawOutput() {
        return GoldenFiles.read(resource(capture, ".tty.raw"));
    }

    /** Runs the captured command against the captured responses, with input from the prompter. */
    void replay(Prompter prompter, Consumer<String> output) {
        ReplayConnection connection = new ReplayConnection(capture, false, Map.of());
        NatsCli.run(
                capture.args(),
                new CommandIo(output, output, prompter, 0, false),
                CliEnvironment.of(capture.style(), ZoneOffset.UTC, new TreeMap<>(), target -> connection));
    }

    /** Masks the parts of a screen that differ between runs. */
    public static String mask(String screen) {
        String text = screen.replaceAll("(?m)^\\d\\d:\\d\\d:\\d\\d ", "HH:MM:SS ")
                .replaceAll("(?m)^nats-(classic|ascii): error", "nats: error")
                .replaceAll(
                        "(?s)Differences \\(-old \\+new\\):\n.*?(?=Stream |nats: error|\\? Really|\\z)",
                        "<differences>\n");
        return ECHOED_BLANK_LINE.matcher(text).replaceFirst("");
    }

    /** Returns whether the keys for this screen were sent after the last prompt. */
    static boolean isAfterLastPrompt(String screen) {
        return AFTER_LAST_PROMPT.matcher(mask(screen)).find();
    }

    /**
     * Joins and masks screens for comparison. Drops the final screen if the capture is listed in
     * {@link KnownCaptureDifferences}.
     */
    String normalize(List<String> rawScreens) {
        boolean includeLast = !KnownCaptureDifferences.reasonsByCapture().containsKey(capture.name());
        return rawScreens.subList(0, rawScreens.size() - (includeLast ? 0 : 1)).stream()
                .filter(screen -> !isAfterLastPrompt(screen))
                .map(PromptCapture::mask)
                .collect(joining("\n=====\n"));
    }

    @Override
    public String toString() {
        return capture.name();
    }
}
