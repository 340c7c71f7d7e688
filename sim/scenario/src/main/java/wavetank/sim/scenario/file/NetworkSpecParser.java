package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.topology.DiskSpec;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.NetworkSpec.PairRule;
import wavetank.sim.model.topology.NetworkSpec.Transport;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/** Parser for the {@code network} and {@code disk} sections. */
final class NetworkSpecParser {
    static final Key<LatencySpec> LATENCY =
            Key.optional("latency", CommonParsers.LATENCY, "Delay of each message or operation.");
    static final Key<Double> LOSS = Key.optional(
            "loss", CommonParsers.FRACTION, "Probability that a message is lost. With tcp, it is delayed instead.");
    static final Key<Long> BANDWIDTH = Key.optional("bandwidth", CommonParsers.BANDWIDTH, "Bytes per second.");
    private static final Key<Double> DUPLICATE = Key.optional(
            "duplicate",
            CommonParsers.FRACTION,
            "Probability that a message is duplicated. Requires the datagram transport.");
    private static final Key<Double> REORDER = Key.optional(
            "reorder",
            CommonParsers.FRACTION,
            "Probability that a message is delayed out of order. Requires the datagram transport.");
    private static final Key<Long> CAPACITY = Key.optional(
            "capacity",
            NodeParsers.longRange(1, Long.MAX_VALUE),
            "Maximum number of queued datagrams. Ignored with tcp.");
    private static final MapParser<LinkRule> RULE =
            MapParser.of(NetworkSpecParser::rule, LATENCY, LOSS, DUPLICATE, REORDER, BANDWIDTH, CAPACITY);

    private static final Pattern SERVER_PAIR_PATTERN = Pattern.compile("\\s*(\\S+?)\\s*(<?->)\\s*(\\S+?)\\s*");
    private static final Key<LinkRule> ROUTE =
            Key.optional("route", RULE, "Links within a cluster. Default latency: lognormal(250us, 1ms).");
    private static final Key<LinkRule> GATEWAY =
            Key.optional("gateway", RULE, "Links between clusters. Default latency: lognormal(20ms, 35ms).");
    private static final Key<LinkRule> CLIENT =
            Key.optional("client", RULE, "Client connections, which always use tcp. Default latency: 100us.");
    private static final Key<Transport> TRANSPORT = Key.optional(
            "transport",
            NodeParsers.choice("transport", Transport.class),
            "With datagram, Raft messages can be lost, duplicated and reordered. Default: tcp.");
    static final NodeParser<NetworkSpec> NETWORK = MapParser.of(
                    NetworkSpecParser::network, ROUTE, GATEWAY, CLIENT, TRANSPORT)
            .withPatternKeys(SERVER_PAIR_PATTERN, "n1 -> n2", RULE);

    private static final Key<LatencySpec> WRITE =
            Key.optional("write", CommonParsers.LATENCY, "Latency of a write. Default: 30us.");
    private static final Key<LatencySpec> FSYNC =
            Key.optional("fsync", CommonParsers.LATENCY, "Latency of an fsync. Default: lognormal(1600us, 13ms).");
    private static final Key<LatencySpec> READ = Key.optional(
            "read", CommonParsers.LATENCY, "Latency of reading 64KiB during crash recovery. Default: 50us.");
    static final NodeParser<DiskSpec.Budget> BUDGET_KEYWORD = NodeParsers.choice("budget", DiskSpec.Budget.class);
    private static final Key<DiskSpec.Budget> BUDGET = Key.optional(
            "budget",
            BUDGET_KEYWORD,
            "Limit on disk faults. With recoverable, a fault is skipped if it would leave a group without a majority of intact"
                    + " replicas. Default: unrestricted.");
    static final NodeParser<DiskSpec> DISK = MapParser.of(NetworkSpecParser::disk, WRITE, FSYNC, READ, BUDGET);

    private static final String NEEDS_DATAGRAM_SUFFIX = " requires 'transport: datagram'";
    private static final String SERVER_LINKS_ONLY_SUFFIX =
            " applies only to links between servers; clients always use tcp";

    private NetworkSpecParser() {}

    private static LinkRule rule(ParsedFields fields) {
        return new LinkRule(
                fields.find(LATENCY),
                optionalDouble(fields, LOSS),
                optionalDouble(fields, DUPLICATE),
                optionalDouble(fields, REORDER),
                TopologyParser.optionalLong(fields, BANDWIDTH),
                TopologyParser.optionalLong(fields, CAPACITY));
    }

    static OptionalDouble optionalDouble(ParsedFields fields, Key<Double> key) {
        Optional<Double> value = fields.find(key);
        return value.isPresent() ? OptionalDouble.of(value.get()) : OptionalDouble.empty();
    }

    private static NetworkSpec network(ParsedFields fields) {
        Transport transport = fields.get(TRANSPORT, Transport.TCP);
        for (Key<LinkRule> kind : List.of(ROUTE, GATEWAY)) {
            fields.find(kind).ifPresent(rule -> checkTransport(kind.name(), transport, rule, fields.nodeOf(kind)));
        }
        fields.find(CLIENT).ifPresent(rule -> {
            rejectOnTcp("clients", DUPLICATE, rule.duplicate(), fields.nodeOf(CLIENT), SERVER_LINKS_ONLY_SUFFIX);
            rejectOnTcp("clients", REORDER, rule.reorder(), fields.nodeOf(CLIENT), SERVER_LINKS_ONLY_SUFFIX);
        });
        List<PairRule> pairs = new ArrayList<>();
        for (ParsedFields.PatternField field : fields.patternFields()) {
            LinkRule rule = (LinkRule) field.value();
            checkTransport(field.key().keyText().replaceAll("\\s+", ""), transport, rule, field.node());
            pairs.addAll(parsePairRules(field.key(), rule));
        }
        return new NetworkSpec(
                transport,
                fields.get(ROUTE, LinkRule.EMPTY).withDefaults(NetworkSpec.DEFAULT_ROUTE),
                fields.get(GATEWAY, LinkRule.EMPTY).withDefaults(NetworkSpec.DEFAULT_GATEWAY),
                fields.get(CLIENT, LinkRule.EMPTY).withDefaults(NetworkSpec.DEFAULT_CLIENT),
                pairs);
    }

    private static List<PairRule> parsePairRules(YamlNode key, LinkRule rule) {
        Matcher pair = SERVER_PAIR_PATTERN.matcher(key.keyText());
        if (!pair.matches()) {
            throw new AssertionError(key.keyText());
        }
        String from = pair.group(1);
        String to = pair.group(3);
        key.context().requireDeclared(NameKind.SERVER, from, key.locationAt(pair.start(1)));
        key.context().requireDeclared(NameKind.SERVER, to, key.locationAt(pair.start(3)));
        PairRule forward = new PairRule(from, to, rule);
        return pair.group(2).equals("->") ? List.of(forward) : List.of(forward, new PairRule(to, from, rule));
    }

    private static void checkTransport(String link, Transport transport, LinkRule rule, YamlNode value) {
        if (transport == Transport.TCP) {
            rejectOnTcp("link " + link, DUPLICATE, rule.duplicate(), value, NEEDS_DATAGRAM_SUFFIX);
            rejectOnTcp("link " + link, REORDER, rule.reorder(), value, NEEDS_DATAGRAM_SUFFIX);
        }
    }

    /**
     * Rejects a nonzero duplicate or reorder probability, because TCP never duplicates or reorders messages.
     * {@code suffix} is appended to the error message.
     */
    private static void rejectOnTcp(
            String link, Key<Double> key, OptionalDouble fraction, YamlNode value, String suffix) {
        if (fraction.orElse(0) > 0) {
            throw value.find(key.name()).orElse(value).error(link + ": " + key.name() + suffix);
        }
    }

    private static DiskSpec disk(ParsedFields fields) {
        DiskSpec defaults = DiskSpec.DEFAULT;
        return new DiskSpec(
                fields.get(WRITE, defaults.write()),
                fields.get(FSYNC, defaults.fsync()),
                fields.get(READ, defaults.read()),
                fields.get(BUDGET, defaults.budget()));
    }
}
