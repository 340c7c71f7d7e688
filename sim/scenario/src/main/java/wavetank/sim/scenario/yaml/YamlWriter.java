package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Helpers for building YAML nodes and serializing them. */
public final class YamlWriter {
    private static final int MAX_LINE_WIDTH = 120;

    private static final DumpSettings SETTINGS = DumpSettings.builder()
            .setSchema(new CoreSchema())
            .setWidth(MAX_LINE_WIDTH)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .setDereferenceAliases(true)
            .build();

    private YamlWriter() {}

    /** Serializes a map, omitting the keys in {@code omittedKeys} and appending the pairs in {@code extraPairs}. */
    public static String write(YamlNode map, List<String> omittedKeys, Map<String, YamlNode> extraPairs) {
        List<NodeTuple> tuples = new ArrayList<>();
        for (YamlNode.Pair pair : map.pairs()) {
            if (!omittedKeys.contains(pair.key().keyText())) {
                tuples.add(new NodeTuple(pair.key().node(), pair.value().node()));
            }
        }
        extraPairs.forEach((key, value) -> tuples.add(new NodeTuple(scalar(key), value.node())));
        StringBuilder text = new StringBuilder();
        new Dump(SETTINGS).dumpNode(new MappingNode(Tag.MAP, tuples, FlowStyle.BLOCK), new StreamDataWriter() {
            @Override
            public void write(String part) {
                text.append(part);
            }

            @Override
            public void write(String part, int from, int length) {
                text.append(part, from, from + length);
            }
        });
        return text.toString();
    }

    /** Parses a YAML snippet into a node. */
    public static YamlNode parse(String text) {
        return YamlReader.read("text", text).orElseThrow();
    }

    /** Returns a block-style list, with one item per line. */
    public static YamlNode blockList(List<YamlNode> items, ParseContext context) {
        List<Node> nodes = items.stream().map(YamlNode::node).toList();
        return new YamlNode(new SequenceNode(Tag.SEQ, nodes, FlowStyle.BLOCK), context);
    }

    /** Returns a copy of the map with one more pair. */
    public static YamlNode with(YamlNode map, String key, YamlNode value) {
        List<NodeTuple> tuples = new ArrayList<>(((MappingNode) map.node()).getValue());
        tuples.add(new NodeTuple(scalar(key), value.node()));
        return new YamlNode(new MappingNode(Tag.MAP, tuples, FlowStyle.FLOW), map.context());
    }

    private static Node scalar(String text) {
        return new ScalarNode(Tag.STR, text, ScalarStyle.PLAIN);
    }
}
