package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import wavetank.sim.model.ScenarioException;

/**
 * A line of interactive input from which YAML nodes with source locations can be built. This lets the scenario file
 * parsers process the line and report errors at the right column.
 */
public final class InputLine {
    private static final String YAML_START_CHARS = "[{\"'";

    private final String source;
    private final int line;
    private final String text;
    private final ParseContext context;

    /** Creates a line. {@code source} and the 1-based {@code line} number appear in error messages. */
    public InputLine(String source, int line, String text) {
        this.source = source;
        this.line = line;
        this.text = text;
        this.context = new ParseContext(source, linePadding() + text);
    }

    private String linePadding() {
        return "\n".repeat(line - 1);
    }

    public String text() {
        return text;
    }

    public ParseContext context() {
        return context;
    }

    /**
     * Returns a node for a range of the line: flow-style YAML if it starts with a bracket or quote, otherwise a string.
     */
    public YamlNode value(int from, int to) {
        int start = skipSpace(from, to);
        int end = to;
        while (end > start && Character.isWhitespace(text.charAt(end - 1))) {
            end--;
        }
        return start < end && YAML_START_CHARS.indexOf(text.charAt(start)) >= 0
                ? parseYaml(start, end)
                : text(start, end);
    }

    private int skipSpace(int from, int to) {
        int start = from;
        while (start < to && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        return start;
    }

    private YamlNode parseYaml(int from, int to) {
        String padded = linePadding() + " ".repeat(text.codePointCount(0, from)) + text.substring(from, to);
        YamlNode parsed = YamlReader.read(source, padded).orElseThrow(() -> error(from, "expected a value"));
        return new YamlNode(parsed.node(), context);
    }

    /** Returns a string node for a range of the line, without interpreting it. */
    public YamlNode text(int from, int to) {
        return text(text.substring(from, to), from, to);
    }

    /** Returns a string node with the given contents, located at a range of the line. */
    public YamlNode text(String replacement, int from, int to) {
        return new YamlNode(
                new ScalarNode(Tag.STR, true, replacement, ScalarStyle.PLAIN, mark(from), mark(to)), context);
    }

    public YamlNode list(List<YamlNode> items, int from, int to) {
        List<Node> nodes = items.stream().map(YamlNode::node).toList();
        return new YamlNode(new SequenceNode(Tag.SEQ, true, nodes, FlowStyle.FLOW, mark(from), mark(to)), context);
    }

    /** Returns a map node. Each key is located at the start of its value. */
    public YamlNode map(Map<String, YamlNode> pairs) {
        List<NodeTuple> tuples = new ArrayList<>();
        for (Map.Entry<String, YamlNode> pair : new LinkedHashMap<>(pairs).entrySet()) {
            Optional<Mark> start = pair.getValue().node().getStartMark();
            tuples.add(new NodeTuple(
                    new ScalarNode(Tag.STR, true, pair.getKey(), ScalarStyle.PLAIN, start, start),
                    pair.getValue().node()));
        }
        return new YamlNode(
                new MappingNode(Tag.MAP, true, tuples, FlowStyle.FLOW, mark(0), mark(text.length())), context);
    }

    /** Creates an exception located at an offset in the line. */
    public ScenarioException error(int offset, String problem) {
        return text(offset, offset).error(problem);
    }

    private Optional<Mark> mark(int offset) {
        int column = text.codePointCount(0, offset);
        return Optional.of(new Mark(source, offset, line - 1, column, new int[0], 0));
    }
}
