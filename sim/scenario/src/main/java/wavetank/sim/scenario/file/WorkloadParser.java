package wavetank.sim.scenario.file;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Rate;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * Parser for the {@code workload} section. The keys {@code name}, {@code account}, {@code from} and {@code to time} may
 * appear next to the workload type or inside its map.
 */
final class WorkloadParser {
    /**
     * The parsed map of one workload type, such as {@code publish}, and the factory that creates the workload from it.
     */
    private record ParsedWorkloadType(ParsedFields fields, Function<WorkloadSpec.Common, WorkloadSpec> factory) {}

    /** A parsed workload whose name may still have to be generated. */
    private record UnnamedWorkload(Optional<String> name, String kind, Function<String, WorkloadSpec> factory) {}

    private static final Key<String> NAME = Key.optional(
            "name",
            CommonParsers.nameDeclaration(NameKind.WORKLOAD, WorkloadParser::validateName),
            "Name for 'start workload' and 'stop workload'. Default: the workload type.");
    private static final Key<String> ACCOUNT = Key.optional(
            "account",
            CommonParsers.nameReference(NameKind.ACCOUNT),
            "Account of the clients. Default: the first account.");
    private static final Key<Long> FROM =
            Key.optional("from", CommonParsers.DURATION, "Start time after time zero. Default: 0s.");
    private static final Key<Long> TO_TIME =
            Key.optional("to time", CommonParsers.DURATION, "End time after time zero. Default: the end of the run.");
    private static final List<Key<?>> COMMON = List.of(NAME, ACCOUNT, FROM, TO_TIME);

    private static final Key<String> TO = Key.required(
            "to", NodeParsers.parsed(WorkloadParser::parseLiteralSubject, "orders.new"), "Subject to publish to.");
    private static final Key<Rate> RATE = Key.optional(
            "rate",
            CommonParsers.RATE,
            "Total rate. Default: 100/s for publish, 10/s for get, 1/s for delete messages.");
    private static final Key<Integer> SIZE =
            Key.optional("size", CommonParsers.MESSAGE_SIZE, "Payload size. Default: 256B.");
    private static final Key<Integer> PUBLISHERS =
            Key.optional("publishers", NodeParsers.intRange(1, 100_000), "Number of publishers. Default: 1.");
    private static final Key<Long> ACK_TIMEOUT = Key.optional(
            "ack timeout",
            CommonParsers.POSITIVE_DURATION,
            "Time to wait for an acknowledgement before retrying. Default: 5s.");
    private static final Key<Integer> RETRY =
            Key.optional("retry", NodeParsers.intRange(0, 1_000), "Maximum number of retries per message. Default: 3.");

    private static final Key<String> STREAM = Key.required("stream", CommonParsers.STREAM_REFERENCE, "Stream name.");
    private static final Key<String> CONSUMER = Key.required(
            "consumer",
            NodeParsers.parsed(text -> NameParser.validateAssetName("consumer", text)),
            "Name of a pull consumer.");
    private static final Key<Integer> BATCH =
            Key.optional("batch", NodeParsers.intRange(1, 100_000), "Messages per fetch. Default: 100.");
    private static final Key<Double> ACK = Key.optional(
            "ack",
            NodeParsers.parsed(WorkloadParser::parseAckFraction, "all", "none", "90%"),
            "Fraction of the messages to acknowledge. Default: all.");
    private static final Key<Long> EVERY =
            Key.optional("every", CommonParsers.POSITIVE_DURATION, "Interval between purges. Default: 30s.");
    private static final Key<Long> KEEP = Key.optional(
            "keep", NodeParsers.longRange(0, Long.MAX_VALUE), "Number of messages to keep. Default: 1000.");

    private static final Key<ParsedWorkloadType> PUBLISH = Key.optional(
            "publish",
            workloadTypeParser(WorkloadParser::publish, TO, RATE, SIZE, PUBLISHERS, ACK_TIMEOUT, RETRY),
            "Publishes messages and waits for acknowledgements.");
    private static final Key<ParsedWorkloadType> CONSUME = Key.optional(
            "consume",
            workloadTypeParser(WorkloadParser::consume, STREAM, CONSUMER, BATCH, ACK),
            "Fetches and acknowledges messages.");
    private static final Key<ParsedWorkloadType> GET = Key.optional(
            "get",
            workloadTypeParser(
                    f -> c -> new WorkloadSpec.Get(c, f.get(STREAM), f.get(RATE, Rate.perSecond(10))), STREAM, RATE),
            "Reads stored messages through each server in turn.");
    private static final Key<ParsedWorkloadType> PURGE = Key.optional(
            "purge",
            workloadTypeParser(
                    f -> c -> new WorkloadSpec.Purge(
                            c, f.get(STREAM), f.get(EVERY, 30 * Micros.SECOND), f.get(KEEP, 1_000L)),
                    STREAM,
                    EVERY,
                    KEEP),
            "Purges the stream periodically.");
    private static final Key<ParsedWorkloadType> DELETE = Key.optional(
            "delete messages",
            workloadTypeParser(
                    f -> c -> new WorkloadSpec.DeleteMessages(c, f.get(STREAM), f.get(RATE, Rate.perSecond(1))),
                    STREAM,
                    RATE),
            "Deletes individual messages.");
    private static final List<Key<ParsedWorkloadType>> WORKLOAD_TYPES = List.of(PUBLISH, CONSUME, GET, PURGE, DELETE);

    private static final MapParser<UnnamedWorkload> WORKLOAD = MapParser.of(WorkloadParser::unnamedWorkload, allKeys());
    static final NodeParser<List<WorkloadSpec>> WORKLOADS =
            NodeParsers.of(WorkloadParser::workloads, new NodeSchema.ListOf(WORKLOAD.schema()));

    /** One workload, as the value of {@code add workload}. */
    static final NodeParser<WorkloadSpec> SINGLE =
            NodeParsers.of(value -> named(WORKLOAD.parse(value), value), WORKLOAD.schema());

    private WorkloadParser() {}

    private static List<Key<?>> allKeys() {
        List<Key<?>> keys = new ArrayList<>(WORKLOAD_TYPES);
        keys.addAll(COMMON);
        return keys;
    }

    private static MapParser<ParsedWorkloadType> workloadTypeParser(
            Function<ParsedFields, Function<WorkloadSpec.Common, WorkloadSpec>> factory, Key<?>... kindKeys) {
        List<Key<?>> keys = new ArrayList<>(List.of(kindKeys));
        keys.addAll(COMMON);
        return MapParser.of(f -> new ParsedWorkloadType(f, factory.apply(f)), keys);
    }

    private static List<WorkloadSpec> workloads(YamlNode value) {
        List<UnnamedWorkload> items = NodeParsers.list(WORKLOAD).parse(value);
        List<WorkloadSpec> workloads = new ArrayList<>();
        for (UnnamedWorkload unnamed : items) {
            workloads.add(named(unnamed, value));
        }
        return workloads;
    }

    private static WorkloadSpec named(UnnamedWorkload unnamed, YamlNode value) {
        return unnamed.factory().apply(unnamed.name().orElseGet(() -> generateName(unnamed, value)));
    }

    /** Generates a unique name: {@code publish}, {@code publish 2} and so on. */
    private static String generateName(UnnamedWorkload unnamed, YamlNode value) {
        String name = unnamed.kind();
        for (int suffix = 2; value.context().isDeclared(NameKind.WORKLOAD, name); suffix++) {
            name = unnamed.kind() + " " + suffix;
        }
        value.context().declare(NameKind.WORKLOAD, name, value.location());
        return name;
    }

    private static UnnamedWorkload unnamedWorkload(ParsedFields f) {
        List<Key<ParsedWorkloadType>> kinds =
                WORKLOAD_TYPES.stream().filter(f::has).toList();
        if (kinds.size() != 1) {
            String names =
                    String.join(", ", WORKLOAD_TYPES.stream().map(Key::name).toList());
            String problem = kinds.isEmpty()
                    ? "a workload requires one of " + names
                    : "a workload can have only one of " + names + ", but this one has " + kinds.size();
            throw f.node().error(problem);
        }
        ParsedWorkloadType inner = f.get(kinds.get(0));
        long from = findInOuterOrInnerMap(f, inner.fields(), FROM).orElse(0L);
        Optional<Long> to = findInOuterOrInnerMap(f, inner.fields(), TO_TIME);
        if (to.isPresent() && to.get() <= from) {
            ParsedFields declaringMap = f.has(TO_TIME) ? f : inner.fields();
            throw declaringMap.error(TO_TIME, "'to time' must be later than 'from'");
        }
        String account = findInOuterOrInnerMap(f, inner.fields(), ACCOUNT)
                .orElse(f.context().defaultAccount());
        OptionalLong end = to.isPresent() ? OptionalLong.of(to.get()) : OptionalLong.empty();
        return new UnnamedWorkload(
                findInOuterOrInnerMap(f, inner.fields(), NAME), kinds.get(0).name(), name -> inner.factory()
                        .apply(new WorkloadSpec.Common(name, account, from, end)));
    }

    private static <T> Optional<T> findInOuterOrInnerMap(ParsedFields outer, ParsedFields inner, Key<T> key) {
        if (outer.has(key) && inner.has(key)) {
            throw inner.context().error(inner.location(key), "'" + key.name() + "' is given twice");
        }
        return outer.find(key).or(() -> inner.find(key));
    }

    private static Function<WorkloadSpec.Common, WorkloadSpec> publish(ParsedFields f) {
        String to = f.get(TO);
        boolean isAddedLater = f.context().isInRequest();
        f.context()
                .defer(
                        f.nodeOf(TO).location(),
                        s -> ReferenceChecker.problemIf(
                                !isAddedLater && !isCapturedByStream(s, to) && !mayCreateStreams(s),
                                "no stream captures '" + to + "'" + describeSubjects(s)));
        return common -> new WorkloadSpec.Publish(
                common,
                to,
                f.get(RATE, Rate.perSecond(100)),
                f.get(SIZE, 256),
                f.get(PUBLISHERS, 1),
                f.get(ACK_TIMEOUT, 5 * Micros.SECOND),
                f.get(RETRY, 3));
    }

    private static boolean isCapturedByStream(Scenario scenario, String subject) {
        return scenario.streams().stream()
                .flatMap(stream -> stream.effectiveSubjects().stream())
                .anyMatch(pattern -> matches(pattern, subject));
    }

    private static boolean matches(String pattern, String subject) {
        String[] patternTokens = pattern.split("\\.", -1);
        String[] tokens = subject.split("\\.", -1);
        for (int i = 0; i < patternTokens.length; i++) {
            if (patternTokens[i].equals(">")) {
                return tokens.length > i;
            }
            if (i >= tokens.length || !(patternTokens[i].equals("*") || patternTokens[i].equals(tokens[i]))) {
                return false;
            }
        }
        return patternTokens.length == tokens.length;
    }

    /** Returns whether a timeline command might create or update a stream. */
    private static boolean mayCreateStreams(Scenario scenario) {
        return scenario.timeline().stream()
                        .flatMap(entry -> entry.action().stream())
                        .anyMatch(action ->
                                action instanceof ClientAction.AddStream || action instanceof ClientAction.UpdateStream)
                || ReferenceChecker.commandTexts(scenario).stream()
                        .anyMatch(
                                text -> text.matches(
                                        "(?s).*(\\b(add|create|new|copy|cp|edit|update|restore|import)\\b|CREATE|UPDATE|RESTORE).*"));
    }

    private static String describeSubjects(Scenario scenario) {
        List<String> subjects = scenario.streams().stream()
                .map(StreamSpec::effectiveSubjects)
                .flatMap(List::stream)
                .toList();
        return subjects.isEmpty() ? " (the file has no stream)" : " (subjects: " + String.join(", ", subjects) + ")";
    }

    private static Function<WorkloadSpec.Common, WorkloadSpec> consume(ParsedFields f) {
        String stream = f.get(STREAM);
        String consumer = f.get(CONSUMER);
        new ReferenceChecker(f.context(), name -> f.nodeOf(CONSUMER).location())
                .checkGroup(new GroupRef.Consumer(stream, consumer));
        f.context()
                .defer(
                        f.nodeOf(CONSUMER).location(),
                        s -> ReferenceChecker.problemIf(
                                isPushConsumer(s, stream, consumer),
                                "'" + consumer + "' is a push consumer, but 'consume' requires a pull consumer"
                                        + " (remove 'push: yes')"));
        return common -> new WorkloadSpec.Consume(common, stream, consumer, f.get(BATCH, 100), f.get(ACK, 1.0));
    }

    private static boolean isPushConsumer(Scenario scenario, String stream, String consumer) {
        return scenario.streams().stream()
                .filter(s -> s.name().equals(stream))
                .flatMap(s -> s.consumers().stream())
                .anyMatch(c -> c.name().equals(consumer) && !c.config().isPull());
    }

    private static double parseAckFraction(String text) {
        if (text.equals("all") || text.equals("none")) {
            return text.equals("all") ? 1 : 0;
        }
        BigDecimal percent =
                text.matches("\\d{1,3}(\\.\\d+)?%") ? new BigDecimal(text.substring(0, text.length() - 1)) : null;
        if (percent == null || percent.doubleValue() > 100) {
            throw new SyntaxException(
                    0, "invalid ack fraction '" + text + "': expected all, none or a percentage such as 90%");
        }
        return percent.movePointLeft(2).doubleValue();
    }

    private static String parseLiteralSubject(String text) {
        if (!text.matches("[^\\s.*>]+(\\.[^\\s.*>]+)*+")) {
            throw new SyntaxException(
                    0, "invalid subject '" + text + "': expected a subject without wildcards, such as orders.new");
        }
        return text;
    }

    private static String validateName(String text) {
        if (text.isBlank() || text.equals("all")) {
            throw new SyntaxException(0, "invalid workload name '" + text + "': must not be blank or 'all'");
        }
        return text;
    }
}
