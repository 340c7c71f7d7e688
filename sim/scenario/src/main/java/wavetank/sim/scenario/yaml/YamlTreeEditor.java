package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A tree with something less: a value's parts are the items of a list or the pairs of a map, counted from 0. Nothing here changes a tree. */
public final class YamlTreeEditor {
    private YamlTreeEditor() {}

    /** How many there are; a text has none. */
    public static int count(YamlNode parent) {
        return parent.node() instanceof SequenceNode list
                ? list.getValue().size()
                : parent.node() instanceof MappingNode map ? map.getValue().size() : 0;
    }

    /** An item, or the value of a pair. */
    public static YamlNode get(YamlNode parent, int index) {
        Node node = parent.node() instanceof SequenceNode list
                ? list.getValue().get(index)
                : ((MappingNode) parent.node()).getValue().get(index).getValueNode();
        return new YamlNode(node, parent.context());
    }

    /** The key of a pair; empty for an item. */
    public static String key(YamlNode parent, int index) {
        return parent.node() instanceof MappingNode map
                ? new YamlNode(map.getValue().get(index).getKeyNode(), parent.context()).keyText()
                : "";
    }

    /** The whole without some of its parts. */
    public static YamlNode without(YamlNode parent, int from, int to) {
        if (parent.node() instanceof SequenceNode list) {
            return list(parent, list, without(list.getValue(), from, to));
        }
        MappingNode map = (MappingNode) parent.node();
        return map(parent, map, without(map.getValue(), from, to));
    }

    private static <T> List<T> without(List<T> all, int from, int to) {
        List<T> remaining = new ArrayList<>(all);
        remaining.subList(from, to).clear();
        return remaining;
    }

    /** The whole with another part in place of one. */
    public static YamlNode with(YamlNode parent, int index, YamlNode replacement) {
        if (parent.node() instanceof SequenceNode list) {
            return list(parent, list, with(list.getValue(), index, old -> replacement.node()));
        }
        MappingNode map = (MappingNode) parent.node();
        return map(
                parent, map, with(map.getValue(), index, old -> new NodeTuple(old.getKeyNode(), replacement.node())));
    }

    private static <T> List<T> with(List<T> all, int index, UnaryOperator<T> change) {
        List<T> changed = new ArrayList<>(all);
        changed.set(index, change.apply(changed.get(index)));
        return changed;
    }

    private static YamlNode list(YamlNode parent, SequenceNode old, List<Node> items) {
        return new YamlNode(new SequenceNode(old.getTag(), items, old.getFlowStyle()), parent.context());
    }

    private static YamlNode map(YamlNode parent, MappingNode old, List<NodeTuple> pairs) {
        return new YamlNode(new MappingNode(old.getTag(), pairs, old.getFlowStyle()), parent.context());
    }
}
