package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Non-destructive edits of YAML trees. The children of a node are its list items or map pairs, indexed from 0. */
public final class YamlTreeEditor {
    private YamlTreeEditor() {}

    /** Returns the number of children, which is 0 for a scalar. */
    public static int count(YamlNode parent) {
        return parent.node() instanceof SequenceNode list
                ? list.getValue().size()
                : parent.node() instanceof MappingNode map ? map.getValue().size() : 0;
    }

    /** Returns a list item or the value of a map pair. */
    public static YamlNode get(YamlNode parent, int index) {
        Node node = parent.node() instanceof SequenceNode list
                ? list.getValue().get(index)
                : ((MappingNode) parent.node()).getValue().get(index).getValueNode();
        return new YamlNode(node, parent.context());
    }

    /** Returns the key of a map pair, or an empty string for a list item. */
    public static String key(YamlNode parent, int index) {
        return parent.node() instanceof MappingNode map
                ? new YamlNode(map.getValue().get(index).getKeyNode(), parent.context()).keyText()
                : "";
    }

    /** Returns a copy without the children in the half-open range from {@code from} to {@code to}. */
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

    /** Returns a copy with one child replaced. */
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
