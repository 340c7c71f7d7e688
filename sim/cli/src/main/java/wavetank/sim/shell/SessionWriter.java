package wavetank.sim.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.scenario.yaml.InputLine;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Converts a shell session to a scenario file that reproduces it. */
final class SessionWriter {
    /** Keys of the base scenario that the session replaces or that do not apply to it. */
    private static final List<String> OMITTED_KEYS =
            List.of("seed", "timeline", "nemesis", "run for", "settle", "expect", "show");

    private SessionWriter() {}

    /**
     * Returns the scenario file's text.
     *
     * @param base YAML text of the scenario that the session started from
     * @param now the session's current time, in µs since the start of the timeline
     */
    static String toYaml(String base, long seed, List<HistoryItem> history, long now) {
        YamlNode root = YamlReader.read("base", base).orElseThrow();
        List<YamlNode> entries = new ArrayList<>();
        for (HistoryItem item : history) {
            entries.add(toNode(item));
        }
        Map<String, YamlNode> extraKeys = new LinkedHashMap<>();
        extraKeys.put("seed", YamlWriter.parse(Long.toString(seed)));
        extraKeys.put("timeline", YamlWriter.blockList(entries, root.context()));
        if (now > 0) {
            extraKeys.put("run for", YamlWriter.parse(DurationFormat.format(now).replace("µ", "u")));
        }
        extraKeys.put("settle", YamlWriter.parse("false"));
        if (entries.isEmpty()) {
            extraKeys.remove("timeline");
        }
        return YamlWriter.write(root, OMITTED_KEYS, extraKeys);
    }

    private static YamlNode toNode(HistoryItem item) {
        YamlNode value = item.node();
        if (!item.answers().isEmpty()) {
            List<YamlNode> answers = new ArrayList<>();
            for (String answer : item.answers()) {
                InputLine line = new InputLine("answer", 1, answer);
                answers.add(line.text(0, answer.length()));
            }
            value = YamlWriter.with(value, "answers", new InputLine("answers", 1, "").list(answers, 0, 0));
        }
        boolean hasExpectation = value.find("expect").isPresent();
        return item.isCommand() && item.failed() && value.find("run").isPresent() && !hasExpectation
                ? YamlWriter.with(value, "expect", YamlWriter.parse("command fails"))
                : value;
    }
}
