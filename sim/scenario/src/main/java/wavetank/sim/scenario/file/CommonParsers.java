package wavetank.sim.scenario.file;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import wavetank.sim.model.Condition;
import wavetank.sim.model.NatsCommandLine;
import wavetank.sim.model.Rate;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.scenario.phrase.ConditionParser;
import wavetank.sim.scenario.phrase.LatencyParser;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.phrase.PreloadParser;
import wavetank.sim.scenario.phrase.RateParser;
import wavetank.sim.scenario.phrase.SelectorParser;
import wavetank.sim.scenario.phrase.TemplateParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.YamlNode;

/** Parsers shared by several sections of a scenario file. Durations are in µs, sizes in bytes. */
final class CommonParsers {
    static final NodeParser<Long> DURATION = NodeParsers.parsed(DurationFormat::parse, "5s", "250us", "1m30s");
    static final NodeParser<Long> POSITIVE_DURATION =
            NodeParsers.parsed(CommonParsers::parsePositiveDuration, "5s", "250us", "1m30s");
    static final NodeParser<Long> SIGNED_DURATION = NodeParsers.parsed(DurationFormat::parseSigned, "3s", "-3s");
    static final NodeParser<Long> SIZE = NodeParsers.parsed(SizeFormat::parse, "256B", "4KiB", "1MB");
    static final NodeParser<Integer> MESSAGE_SIZE = NodeParsers.parsed(PreloadParser::parseMessageSize, "256B", "4KiB");
    static final NodeParser<Long> BANDWIDTH = NodeParsers.parsed(SizeFormat::parseBandwidth, "1MB/s");
    static final NodeParser<ServerProfile> PROFILE = NodeParsers.choice("server profile", ServerProfile.class);
    static final NodeParser<Double> FRACTION = NodeParsers.doubleRange(0, 1);
    static final NodeParser<Rate> RATE = NodeParsers.parsed(RateParser::parse, "100/s");

    private static final Pattern SUBJECT_SYNTAX = Pattern.compile("(?!\\.)[^\\s]*[^\\s.]");
    static final NodeParser<String> SUBJECT_PATTERN =
            apiText(NodeParsers.parsed(CommonParsers::parseSubject, "orders.>"));
    /** A limit, where -1 means unlimited. */
    static final NodeParser<Integer> INT_LIMIT = apiInt(NodeParsers.intRange(-1, Integer.MAX_VALUE));

    /** A sequence or count of an API record. */
    static final NodeParser<Long> UNSIGNED = apiLong(NodeParsers.longRange(0, Long.MAX_VALUE));

    /** A size limit in bytes, where -1 means unlimited. */
    static final NodeParser<Long> SIZE_LIMIT = unlessInRequest(
            NodeParsers.parsed(text -> text.equals("-1") ? -1 : SizeFormat.parse(text), "1GiB", "-1"),
            NodeParsers.parsed(SizeFormat::parseLimit));

    /** Like {@link #SIZE_LIMIT}, but for a 32-bit field. */
    static final NodeParser<Integer> INT_SIZE_LIMIT = NodeParsers.of(CommonParsers::intSizeLimit, SIZE_LIMIT.schema());

    /** A duration of an API record, in nanoseconds. */
    static final NodeParser<Long> NANOS = apiNanos(DURATION);

    static final NodeParser<Long> POSITIVE_NANOS = apiNanos(POSITIVE_DURATION);

    static final NodeParser<Instant> TIME = NodeParsers.parsed(CommonParsers::parseTime, "2026-01-01T00:00:00Z");

    static final NodeParser<SortedMap<String, String>> METADATA =
            NodeParsers.of(CommonParsers::metadata, new NodeSchema.Any());

    static final NodeParser<LatencySpec> LATENCY = NodeParsers.of(
            CommonParsers::latency,
            new NodeSchema.AnyOf(List.of(
                    new NodeSchema.Text(
                            List.of(), List.of("1ms", "1ms..3ms", "lognormal(1ms, 8ms)", "normal(5ms, 1ms)")),
                    new NodeSchema.ListOf(DURATION.schema()))));

    static final NodeParser<ServerSelector> SELECTOR = NodeParsers.of(
            CommonParsers::selector,
            new NodeSchema.AnyOf(List.of(
                    new NodeSchema.Text(
                            List.of(),
                            List.of(
                                    "one",
                                    "minority",
                                    "majority",
                                    "all",
                                    "leader of X",
                                    "meta leader",
                                    "one follower of X",
                                    "followers of X",
                                    "replicas of X",
                                    "non-replicas of X",
                                    "that server",
                                    "all but n1")),
                    new NodeSchema.ListOf(new NodeSchema.Text(List.of(), List.of())))));

    static final NodeParser<Condition> CONDITION = NodeParsers.of(
            CommonParsers::condition,
            new NodeSchema.Text(
                    List.of(),
                    List.of(
                            "X has a leader",
                            "X has no leader",
                            "X leader changed",
                            "X is current",
                            "workloads done")));

    static final NodeParser<TextTemplate> TEMPLATE = NodeParsers.of(
            value -> checkReferences(value, value.parse(templateParser(value)::parse)),
            new NodeSchema.Text(List.of(), List.of()));

    static final NodeParser<List<TextTemplate>> ARGUMENTS = NodeParsers.of(
            value -> checkAllReferences(value, value.parse(templateParser(value)::parseArguments)),
            new NodeSchema.Text(List.of(), List.of()));

    static final NodeParser<NatsCommandLine> COMMAND = NodeParsers.of(
            CommonParsers::command,
            new NodeSchema.Text(List.of(), List.of("nats stream report", "nats server report jetstream")));

    private CommonParsers() {}

    @SafeVarargs
    static <T> NodeParser<T> keywords(String kind, Map.Entry<String, T>... words) {
        Map<String, T> ordered = new LinkedHashMap<>();
        for (Map.Entry<String, T> word : words) {
            ordered.put(word.getKey(), word.getValue());
        }
        return NodeParsers.choice(kind, ordered);
    }

    private static String parseSubject(String text) {
        int wildcardIndex = text.indexOf('>');
        boolean wildcardIsLast =
                wildcardIndex < 0 || text.equals(">") || (wildcardIndex == text.length() - 1 && text.endsWith(".>"));
        if (!SUBJECT_SYNTAX.matcher(text).matches() || text.contains("..") || !wildcardIsLast) {
            throw new SyntaxException(
                    0,
                    "invalid subject '" + text
                            + "': expected dot-separated tokens such as orders.new, orders.* or orders.>");
        }
        return text;
    }

    /**
     * Returns a parser for a field of an API record. It uses {@code validating}, except in a request (see
     * {@link ParseContext#isInRequest}).
     */
    static <T> NodeParser<T> unlessInRequest(NodeParser<T> validating, NodeParser<T> lenient) {
        return NodeParsers.of(
                value -> (value.context().isInRequest() ? lenient : validating).parse(value), validating.schema());
    }

    static NodeParser<String> apiText(NodeParser<String> validating) {
        return unlessInRequest(validating, NodeParsers.anyText());
    }

    static NodeParser<Integer> apiInt(NodeParser<Integer> validating) {
        return unlessInRequest(validating, NodeParsers.intRange(Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    static NodeParser<Long> apiLong(NodeParser<Long> validating) {
        return unlessInRequest(validating, NodeParsers.longRange(Long.MIN_VALUE, Long.MAX_VALUE));
    }

    private static NodeParser<Long> apiNanos(NodeParser<Long> validating) {
        return NodeParsers.of(
                value -> {
                    if (!value.context().isInRequest() && !value.text().matches("\\d+ns")) {
                        validating.parse(value);
                    }
                    return value.parse(DurationFormat::parseNanos);
                },
                validating.schema());
    }

    private static int intSizeLimit(YamlNode value) {
        long bytes = SIZE_LIMIT.parse(value);
        if (bytes != (int) bytes) {
            throw value.error("invalid size '" + value.text() + "': must be less than 2GiB");
        }
        return (int) bytes;
    }

    private static Instant parseTime(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw new SyntaxException(
                    0, "invalid time '" + text + "': expected RFC 3339, such as 2026-01-01T00:00:00Z");
        }
    }

    private static SortedMap<String, String> metadata(YamlNode value) {
        SortedMap<String, String> metadata = new TreeMap<>();
        value.pairs()
                .forEach(pair -> metadata.put(pair.key().keyText(), pair.value().text()));
        return metadata;
    }

    /** Returns a parser for the constants of an API enum, by their names in lower case. */
    static <E extends Enum<E>> NodeParser<E> constants(String kind, List<E> constants) {
        Map<String, E> byName = new LinkedHashMap<>();
        constants.forEach(constant -> byName.put(constant.name().toLowerCase(Locale.ROOT), constant));
        return NodeParsers.choice(kind, byName);
    }

    static TemplateParser templateParser(YamlNode value) {
        return new TemplateParser(value.context().labels()::contains);
    }

    private static long parsePositiveDuration(String text) {
        long micros = DurationFormat.parse(text);
        if (micros == 0) {
            throw new SyntaxException(0, "invalid duration '" + text + "': must be greater than 0");
        }
        return micros;
    }

    private static LatencySpec latency(YamlNode value) {
        if (!value.isList()) {
            return value.parse(LatencyParser::parse);
        }
        List<String> texts = value.list().stream().map(YamlNode::text).toList();
        try {
            return LatencyParser.parseQuantiles(texts);
        } catch (SyntaxException e) {
            throw value.error(String.valueOf(e.getMessage()));
        }
    }

    private static ServerSelector selector(YamlNode value) {
        if (value.isList()) {
            return new ServerSelector.Union(members(value));
        }
        if (!value.isScalar()) {
            throw value.error(
                    "expected a server selector such as n1 or 'leader of ORDERS', but found " + value.describeType());
        }
        ServerSelector selector = value.parse(SelectorParser::parse);
        ReferenceChecker.forNode(value).checkSelector(selector);
        return selector;
    }

    private static List<ServerSelector> members(YamlNode value) {
        List<YamlNode> members = value.list();
        if (members.isEmpty()) {
            throw value.error("the list of servers must not be empty");
        }
        return members.stream().map(CommonParsers::selector).toList();
    }

    private static Condition condition(YamlNode value) {
        Condition condition = value.parse(ConditionParser::parse);
        ReferenceChecker.forNode(value).checkCondition(condition);
        return condition;
    }

    private static TextTemplate checkReferences(YamlNode value, TextTemplate template) {
        ReferenceChecker.forNode(value).checkTemplate(template);
        return template;
    }

    private static List<TextTemplate> checkAllReferences(YamlNode value, List<TextTemplate> words) {
        words.forEach(word -> checkReferences(value, word));
        return words;
    }

    private static NatsCommandLine command(YamlNode value) {
        NatsCommandLine command = value.parse(templateParser(value)::parseCommand);
        checkReferences(value, command.line());
        return command;
    }

    /** Returns a parser for a name that must be declared elsewhere in the file. */
    static NodeParser<String> nameReference(NameKind kind) {
        return NodeParsers.of(
                value -> {
                    String name = value.text();
                    value.context().requireDeclared(kind, name, value.location());
                    return name;
                },
                new NodeSchema.Text(List.of(), List.of()));
    }

    /** A reference to a stream that is declared in the file or created by a command. */
    static final NodeParser<String> STREAM = NodeParsers.of(
            value -> {
                String name = value.parse(text -> NameParser.validateAssetName("stream", text));
                ReferenceChecker.forNode(value).checkStream(name);
                return name;
            },
            new NodeSchema.Text(List.of(), List.of()));

    /** Like {@link #STREAM}, but also accepts the form {@code ACCOUNT/STREAM}. */
    static final NodeParser<String> STREAM_REFERENCE = NodeParsers.of(
            value -> {
                String reference = value.parse(NameParser::validateStreamReference);
                ReferenceChecker.forNode(value).checkStream(reference);
                return reference;
            },
            STREAM.schema());

    /** Returns a parser for the contents of a request (see {@link ParseContext#isInRequest}). */
    static <T> NodeParser<T> request(NodeParser<T> parser) {
        return NodeParsers.of(value -> value.context().parseRequest(parser, value), parser.schema());
    }

    /** Returns a parser that validates a name and declares it. */
    static NodeParser<String> nameDeclaration(NameKind kind, Function<String, String> validator) {
        return NodeParsers.of(
                value -> {
                    String name = value.parse(validator);
                    value.context().declare(kind, name, value.location());
                    return name;
                },
                new NodeSchema.Text(List.of(), List.of()));
    }
}
