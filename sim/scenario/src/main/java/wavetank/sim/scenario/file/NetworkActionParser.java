package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.PartitionShape;
import wavetank.sim.model.HealTarget;
import wavetank.sim.model.LinkSelector;
import wavetank.sim.model.PartitionLayout;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.phrase.SelectorParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/** Parser for network fault actions. */
final class NetworkActionParser {
    private static final Pattern LINK = Pattern.compile("(.+?)\\s*(<->|->)\\s*(.+)");
    private static final Pattern FAULT_ID = Pattern.compile("F\\d+");

    private static final NodeParser<PartitionLayout> LAYOUT = NodeParsers.of(
            NetworkActionParser::parseLayout,
            new NodeSchema.AnyOf(List.of(
                    new NodeSchema.Text(
                            List.of(),
                            List.of("one", "majority", "halves", "bridge", "majorities-ring", "leader of X")),
                    new NodeSchema.ListOf(CommonParsers.SELECTOR.schema()))));
    private static final Key<PartitionLayout> GROUPS = Key.required(
            "groups",
            LAYOUT,
            "A predefined layout, a selector, or a list of selectors. Unlisted servers form one more group.");
    private static final Key<Direction> DIRECTION = Key.optional(
            "direction",
            NodeParsers.choice("direction", Direction.class),
            "Blocks traffic in both directions, or only to or from the first group or target. Default: both.");
    private static final Key<PartitionMode> MODE = Key.optional(
            "mode",
            NodeParsers.choice("mode", PartitionMode.class),
            "Drops traffic silently (blackhole) or also closes connections (reset). Default: blackhole.");
    private static final Key<Boolean> CLIENTS = Key.optional(
            "clients", NodeParsers.choice("'clients' value", Map.of("keep", true)), "Keeps clients connected.");

    private static final Key<List<String>> CLUSTERS = Key.required(
            "target", NodeParsers.list(CommonParsers.nameReference(NameKind.CLUSTER)), "The two clusters.");

    private static final Key<ServerSelector> SLOW_TARGET =
            Key.optional("target", CommonParsers.SELECTOR, "Affects all links of these servers.");
    private static final Key<LinkSelector.Single> SLOW_LINK = Key.optional(
            "link",
            NodeParsers.of(
                    NetworkActionParser::parseLink, new NodeSchema.Text(List.of(), List.of("n1 -> n3", "n1 <-> n3"))),
            "Affects one link, in one or both directions.");
    private static final Key<Long> OVER = Key.optional(
            "over",
            CommonParsers.POSITIVE_DURATION,
            "Period over which the servers stall; they recover over a second such period. Default: 5s.");

    private static final Key<List<MessageKind>> MESSAGES = Key.required(
            "messages",
            NodeParsers.oneOrMore(NodeParsers.choice("message type", MessageKind.class)),
            "Message types to drop.");
    private static final Key<ServerSelector> FROM =
            Key.optional("from", CommonParsers.SELECTOR, "Senders. Default: all.");
    private static final Key<ServerSelector> TO =
            Key.optional("to", CommonParsers.SELECTOR, "Receivers. Default: all.");
    private static final Key<Double> PROBABILITY =
            Key.optional("probability", CommonParsers.FRACTION, "Probability of dropping each message. Default: 1.");

    private static final Key<HealTarget> HEAL_TARGET = Key.required(
            "target",
            NodeParsers.of(
                    NetworkActionParser::parseHealTarget, new NodeSchema.Text(List.of(), List.of("all", "F1", "n1"))),
            "The word all, a fault id, or a server selector.");

    static final List<Key<? extends Action>> ALL = List.of(
            Key.optional(
                    "partition",
                    withHints(MapParser.of(
                                    fields -> new Action.Partition(fields.get(GROUPS), direction(fields), mode(fields)),
                                    GROUPS,
                                    DIRECTION,
                                    MODE)
                            .withShorthand(GROUPS)
                            .hint("target", "use 'groups'")),
                    "Splits the servers into disconnected groups."),
            ActionKeys.serverAction(
                    "isolate",
                    "Disconnects servers from other servers and clients.",
                    fields -> new Action.Isolate(
                            fields.get(ActionKeys.TARGET), direction(fields), mode(fields), fields.get(CLIENTS, false)),
                    DIRECTION,
                    MODE,
                    CLIENTS),
            Key.optional(
                    "cut gateway",
                    withHints(MapParser.of(NetworkActionParser::cutGateway, CLUSTERS, DIRECTION)
                            .withShorthand(CLUSTERS)),
                    "Disconnects two clusters."),
            Key.optional(
                    "slow",
                    withHints(MapParser.of(
                                    NetworkActionParser::slow,
                                    SLOW_TARGET,
                                    SLOW_LINK,
                                    NetworkSpecParser.LATENCY,
                                    NetworkSpecParser.BANDWIDTH,
                                    NetworkSpecParser.LOSS)
                            .withShorthand(SLOW_TARGET)),
                    "Changes the latency, bandwidth or loss of links."),
            ActionKeys.serverAction(
                    "clog",
                    "Stalls all links of the servers, for 5s by default.",
                    fields -> new Action.Clog(fields.get(ActionKeys.TARGET))),
            ActionKeys.serverAction(
                    "swizzle",
                    "Stalls and then releases servers in random order.",
                    fields -> new Action.Swizzle(fields.get(ActionKeys.TARGET), fields.get(OVER, 5 * Micros.SECOND)),
                    OVER),
            Key.optional(
                    "drop",
                    withHints(MapParser.of(NetworkActionParser::drop, MESSAGES, FROM, TO, PROBABILITY)
                            .withShorthand(MESSAGES)),
                    "Drops messages of the given types."),
            Key.optional(
                    "heal",
                    withHints(MapParser.<Action>of(fields -> new Action.Heal(fields.get(HEAL_TARGET)), HEAL_TARGET)
                            .withShorthand(HEAL_TARGET)),
                    "Reverts network faults."));

    private NetworkActionParser() {}

    private static <T> MapParser<T> withHints(MapParser<T> parser) {
        return ActionKeys.withMisplacedKeyHints(parser);
    }

    private static Direction direction(ParsedFields fields) {
        return fields.get(DIRECTION, Direction.BOTH);
    }

    private static PartitionMode mode(ParsedFields fields) {
        return fields.get(MODE, PartitionMode.BLACKHOLE);
    }

    private static PartitionLayout parseLayout(YamlNode value) {
        if (value.isList()) {
            return parseGroups(value);
        }
        for (PartitionShape shape : PartitionShape.values()) {
            if (value.isScalar() && value.text().equals(shape.keyword())) {
                return new PartitionLayout.Named(shape);
            }
        }
        if (value.isScalar()) {
            rejectMisspelledShape(value);
        }
        return new PartitionLayout.Separated(CommonParsers.SELECTOR.parse(value));
    }

    private static void rejectMisspelledShape(YamlNode value) {
        String text = value.text();
        String suggestion = SpellingSuggester.didYouMean(
                text,
                Arrays.stream(PartitionShape.values())
                        .map(PartitionShape::keyword)
                        .toList());
        value.context()
                .defer(
                        value.location(),
                        s -> ReferenceChecker.problemIf(
                                !suggestion.isEmpty() && !value.context().isDeclared(NameKind.SERVER, text),
                                "unknown partition layout '" + text + "'" + suggestion));
    }

    private static PartitionLayout parseGroups(YamlNode value) {
        List<ServerSelector> groups =
                value.list().stream().map(CommonParsers.SELECTOR::parse).toList();
        if (groups.isEmpty()) {
            throw value.error("'partition' requires at least one group, such as [[n1], [n2, n3]]");
        }
        Set<String> seen = new LinkedHashSet<>();
        for (ServerSelector group : groups) {
            for (String server : serverNames(group)) {
                if (!seen.add(server)) {
                    throw value.error("server '" + server + "' is in two groups");
                }
            }
        }
        return new PartitionLayout.Groups(groups);
    }

    private static List<String> serverNames(ServerSelector group) {
        if (group instanceof ServerSelector.Server server) {
            return List.of(server.name());
        }
        if (group instanceof ServerSelector.Union union) {
            return union.members().stream()
                    .flatMap(m -> serverNames(m).stream())
                    .toList();
        }
        return List.of();
    }

    private static Action cutGateway(ParsedFields fields) {
        List<String> clusters = fields.get(CLUSTERS);
        if (clusters.size() != 2 || clusters.get(0).equals(clusters.get(1))) {
            throw fields.error(CLUSTERS, "expected two different clusters, such as [c1, c2]");
        }
        return new Action.CutGateway(clusters.get(0), clusters.get(1), direction(fields));
    }

    private static LinkSelector.Single parseLink(YamlNode value) {
        Matcher link = LINK.matcher(value.text().strip());
        if (!link.matches()) {
            throw value.error("invalid link '" + value.text()
                    + "': expected 'n1 -> n3' for one direction or 'n1 <-> n3' for both");
        }
        ServerSelector from = value.parse(text -> parseEndpoint(link, 1));
        ServerSelector to = value.parse(text -> parseEndpoint(link, 3));
        ReferenceChecker references = ReferenceChecker.forNode(value);
        references.checkSelector(from);
        references.checkSelector(to);
        return new LinkSelector.Single(from, to, link.group(2).equals("<->"));
    }

    private static ServerSelector parseEndpoint(Matcher link, int group) {
        try {
            return SelectorParser.parse(link.group(group));
        } catch (SyntaxException e) {
            throw e.shiftedBy(link.start(group));
        }
    }

    private static Action slow(ParsedFields fields) {
        fields.requireExclusive(SLOW_TARGET, SLOW_LINK, "");
        if (!fields.has(SLOW_TARGET) && !fields.has(SLOW_LINK)) {
            throw fields.node().error("'slow' requires 'target' or 'link', such as {link: n1 -> n3, latency: 200ms}");
        }
        if (!fields.has(NetworkSpecParser.LATENCY)
                && !fields.has(NetworkSpecParser.BANDWIDTH)
                && !fields.has(NetworkSpecParser.LOSS)) {
            throw fields.node()
                    .error("'slow' requires latency, bandwidth or loss, such as {target: n1, latency: 200ms}");
        }
        LinkSelector links = fields.find(SLOW_TARGET)
                .<LinkSelector>map(LinkSelector.OfServers::new)
                .orElseGet(() -> fields.get(SLOW_LINK));
        return new Action.SlowLinks(
                links,
                fields.find(NetworkSpecParser.LATENCY),
                TopologyParser.optionalLong(fields, NetworkSpecParser.BANDWIDTH),
                NetworkSpecParser.optionalDouble(fields, NetworkSpecParser.LOSS));
    }

    private static Action drop(ParsedFields fields) {
        Set<MessageKind> requested = new LinkedHashSet<>(fields.get(MESSAGES));
        List<MessageKind> kinds = new ArrayList<>(Arrays.asList(MessageKind.values()));
        kinds.retainAll(requested);
        ServerSelector all = new ServerSelector.All();
        return new Action.Drop(kinds, fields.get(FROM, all), fields.get(TO, all), fields.get(PROBABILITY, 1.0));
    }

    private static HealTarget parseHealTarget(YamlNode value) {
        if (value.isScalar() && value.text().equals("all")) {
            return new HealTarget.All();
        }
        if (value.isScalar() && FAULT_ID.matcher(value.text()).matches()) {
            ReferenceChecker.forNode(value).checkFault(value.text());
            return new HealTarget.Fault(value.text());
        }
        return new HealTarget.Servers(CommonParsers.SELECTOR.parse(value));
    }
}
