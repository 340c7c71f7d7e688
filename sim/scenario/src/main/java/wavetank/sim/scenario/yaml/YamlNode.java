package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.SyntaxException;

/** A YAML node with its source location. Accessors throw {@link ScenarioException} if the node has the wrong type. */
public final class YamlNode {
    /** A key-value pair of a map. */
    public record Pair(YamlNode key, YamlNode value) {}

    private static final String MERGE = "<<";

    private final Node node;
    private final ParseContext context;

    YamlNode(Node node, ParseContext context) {
        this.node = node;
        this.context = context;
    }

    public ParseContext context() {
        return context;
    }

    Node node() {
        return node;
    }

    /** Returns the start of the node. */
    public SourceLocation location() {
        return YamlReader.toLocation(node.getStartMark());
    }

    /** Returns the end of the node. */
    public SourceLocation endLocation() {
        return YamlReader.toLocation(node.getEndMark());
    }

    public boolean isMap() {
        return node instanceof MappingNode;
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    public boolean isScalar() {
        return node instanceof ScalarNode && !isNull();
    }

    /** Returns whether the node is empty, {@code null} or {@code ~}. */
    public boolean isNull() {
        return node.getTag().equals(Tag.NULL);
    }

    /** Returns the last segment of the node's YAML tag, such as {@code int}. */
    public String tag() {
        String tag = node.getTag().getValue();
        return tag.substring(tag.lastIndexOf(':') + 1);
    }

    public ScenarioException error(String problem) {
        return context.error(location(), problem);
    }

    /** Converts a syntax error in the scalar's text to an exception located in the file. */
    public ScenarioException error(SyntaxException e) {
        return context.error(locationAt(e.offset()), String.valueOf(e.getMessage()));
    }

    /** Returns the scalar's text without quotes. */
    public String text() {
        if (node instanceof ScalarNode scalar && !isNull()) {
            return scalar.getValue();
        }
        throw error("expected a string, but found " + describeType());
    }

    /** Parses the scalar's text, converting syntax errors to exceptions located in the file. */
    public <T> T parse(Function<String, T> parser) {
        try {
            return parser.apply(text());
        } catch (SyntaxException e) {
            throw error(e);
        }
    }

    /**
     * Returns the location of an offset in the scalar's text. Falls back to the start of the node if the text does not
     * appear verbatim on one line.
     */
    public SourceLocation locationAt(int offset) {
        if (node instanceof ScalarNode scalar
                && offset > 0
                && offset <= scalar.getValue().length()) {
            int quoteWidth = scalar.getScalarStyle() == ScalarStyle.PLAIN ? 0 : 1;
            if (isVerbatim(scalar.getValue(), quoteWidth)) {
                int characters = scalar.getValue().codePointCount(0, offset);
                return new SourceLocation(location().line(), location().column() + quoteWidth + characters);
            }
        }
        return location();
    }

    private boolean isVerbatim(String value, int quoteWidth) {
        Optional<Mark> start = node.getStartMark();
        if (start.isEmpty()) {
            return false;
        }
        String line = context.line(start.get().getLine() + 1);
        int column = start.get().getColumn();
        if (column + quoteWidth > line.codePointCount(0, line.length())) {
            return false;
        }
        return line.startsWith(value, line.offsetByCodePoints(0, column + quoteWidth));
    }

    /** Returns the location of the first occurrence of a name in the scalar's text. */
    public SourceLocation locationOf(String name) {
        return node instanceof ScalarNode scalar
                ? locationAt(Math.max(0, scalar.getValue().indexOf(name)))
                : location();
    }

    public List<YamlNode> list() {
        if (node instanceof SequenceNode sequence) {
            return sequence.getValue().stream()
                    .map(n -> new YamlNode(n, context))
                    .toList();
        }
        throw error("expected a list, but found " + describeType());
    }

    /** Returns the pairs of a map with merge keys resolved. A duplicate key is an error. */
    public List<Pair> pairs() {
        if (node instanceof MappingNode) {
            return List.copyOf(pairsByKey().values());
        }
        throw error("expected a map, but found " + describeType());
    }

    private Map<String, Pair> pairsByKey() {
        Map<String, Pair> pairs = new LinkedHashMap<>();
        List<YamlNode> mergedMaps = new ArrayList<>();
        for (NodeTuple tuple : ((MappingNode) node).getValue()) {
            YamlNode key = new YamlNode(tuple.getKeyNode(), context);
            YamlNode value = new YamlNode(tuple.getValueNode(), context);
            if (key.isMergeKey()) {
                mergedMaps.addAll(value.isList() ? value.list() : List.of(value));
            } else if (pairs.put(key.keyText(), new Pair(key, value)) != null) {
                throw key.error("duplicate key '" + key.keyText() + "'");
            }
        }
        for (YamlNode mergedMap : mergedMaps) {
            for (Pair pair : mergedMap.pairs()) {
                pairs.putIfAbsent(pair.key().keyText(), pair);
            }
        }
        return pairs;
    }

    private boolean isMergeKey() {
        return node instanceof ScalarNode scalar
                && scalar.getScalarStyle() == ScalarStyle.PLAIN
                && scalar.getValue().equals(MERGE);
    }

    /** Returns the text of a key, regardless of its YAML type. */
    public String keyText() {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw error("expected a string as key, but found " + describeType());
    }

    /** Returns the value for a key, or empty if the key is absent or this node is not a map. */
    public Optional<YamlNode> find(String key) {
        if (!isMap()) {
            return Optional.empty();
        }
        return Optional.ofNullable(pairsByKey().get(key)).map(Pair::value);
    }

    /** Describes the node's type for use in error messages. */
    public String describeType() {
        if (isNull()) {
            return "an empty value";
        }
        return isMap() ? "a map" : isList() ? "a list" : "a string";
    }
}
