package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/** Parser for consumer configurations and the items of a stream's {@code consumers} list. */
final class ConsumerSpecParser {
    /** A key that sets one field of the configuration. */
    private record Setting<T>(Key<T> key, BiConsumer<ConsumerConfigBuilder, T> setter) {
        void apply(ParsedFields fields, ConsumerConfigBuilder builder) {
            fields.find(key).ifPresent(value -> setter.accept(builder, value));
        }
    }

    private static final Key<String> NAME = Key.optional(
            "name",
            CommonParsers.apiText(NodeParsers.parsed(text -> NameParser.validateAssetName("consumer", text))),
            "Consumer name. Required.");
    private static final Key<String> DURABLE =
            Key.optional("durable", NodeParsers.anyText(), "The API's durable_name, if it differs from 'name'.");
    private static final Key<AckPolicy> ACK = Key.optional(
            "ack",
            CommonParsers.constants(
                    "ack", List.of(AckPolicy.EXPLICIT, AckPolicy.ALL, AckPolicy.NONE, AckPolicy.FLOW_CONTROL)),
            "Acknowledgement policy. Default: explicit.");
    private static final Key<Integer> REPLICAS = Key.optional(
            "replicas",
            CommonParsers.apiInt(NodeParsers.intRange(0, 5)),
            "Number of replicas. Default: 0, which inherits it from the stream.");
    private static final Key<Boolean> EPHEMERAL = Key.optional(
            "ephemeral", NodeParsers.yesNo(), "Creates an ephemeral instead of a durable consumer. Default: no.");
    private static final Key<Boolean> PUSH =
            Key.optional("push", NodeParsers.yesNo(), "Creates a push instead of a pull consumer. Default: no.");
    private static final Key<List<String>> FILTER =
            Key.optional("filter", NodeParsers.oneOrMore(CommonParsers.SUBJECT_PATTERN), "Filter subjects.");
    private static final Key<Long> ACK_WAIT = Key.optional(
            "ack wait", CommonParsers.POSITIVE_NANOS, "Time until an unacknowledged message is redelivered.");
    private static final Key<List<Long>> BACKOFF = Key.optional(
            "backoff",
            NodeParsers.oneOrMore(CommonParsers.POSITIVE_NANOS),
            "Successive redelivery delays, used instead of 'ack wait'.");
    private static final Key<Integer> MAX_DELIVER =
            Key.optional("max deliver", CommonParsers.INT_LIMIT, "Maximum number of deliveries per message.");
    private static final Key<Integer> MAX_ACK_PENDING = Key.optional(
            "max ack pending", CommonParsers.INT_LIMIT, "Maximum number of unacknowledged messages. Default: 1000.");
    private static final Key<Long> UNPROCESSED = Key.optional(
            "unprocessed",
            NodeParsers.longRange(0, Long.MAX_VALUE),
            "Number of preloaded messages that are still undelivered at time zero. Default: all.");
    private static final Key<String> LEADER = Key.optional(
            "leader", CommonParsers.nameReference(NameKind.SERVER), "Server that leads the consumer at time zero.");

    private static final List<Setting<?>> SETTINGS = List.of(
            setting(
                    "filter subjects",
                    NodeParsers.list(CommonParsers.SUBJECT_PATTERN),
                    "Like 'filter', but sends even a single subject as the API's filter_subjects.",
                    (c, v) -> c.filterSubjects(v)),
            setting(
                    "deliver",
                    CommonParsers.constants("deliver", List.of(DeliverPolicy.values())),
                    "Position at which the consumer starts. Default: all.",
                    (c, v) -> c.deliverPolicy(v)),
            setting(
                    "start sequence",
                    CommonParsers.UNSIGNED,
                    "First stream sequence, with 'deliver: by_start_sequence'.",
                    (c, v) -> c.optStartSeq(v)),
            setting(
                    "start time",
                    CommonParsers.TIME,
                    "Time of the first message, with 'deliver: by_start_time'.",
                    (c, v) -> c.optStartTime(v)),
            setting(
                    "replay",
                    CommonParsers.constants("replay", List.of(ReplayPolicy.values())),
                    "Pace at which stored messages are delivered. Default: instant.",
                    (c, v) -> c.replayPolicy(v)),
            setting(
                    "headers only",
                    NodeParsers.yesNo(),
                    "Delivers messages without their payload.",
                    (c, v) -> c.headersOnly(v)),
            setting(
                    "sample",
                    NodeParsers.anyText("10%"),
                    "Share of the acknowledgements to publish as metrics.",
                    (c, v) -> c.sampleFrequency(v)),
            setting(
                    "max waiting",
                    CommonParsers.INT_LIMIT,
                    "Maximum number of waiting pull requests. Default: 512.",
                    (c, v) -> c.maxWaiting(v)),
            setting(
                    "max batch",
                    CommonParsers.INT_LIMIT,
                    "Maximum batch size of a pull request.",
                    (c, v) -> c.maxRequestBatch(v)),
            setting(
                    "max expires",
                    CommonParsers.POSITIVE_NANOS,
                    "Maximum expiry of a pull request.",
                    (c, v) -> c.maxRequestExpiresNanos(v)),
            setting(
                    "max bytes",
                    CommonParsers.INT_SIZE_LIMIT,
                    "Maximum number of bytes that a pull request may ask for.",
                    (c, v) -> c.maxRequestMaxBytes(v)),
            setting(
                    "priority groups",
                    NodeParsers.oneOrMore(NodeParsers.anyText()),
                    "Priority groups of a pull consumer.",
                    (c, v) -> c.priorityGroups(v)),
            setting(
                    "priority policy",
                    NodeParsers.anyText("overflow", "pinned_client", "prioritized"),
                    "Policy of the priority groups.",
                    (c, v) -> c.priorityPolicy(v)),
            setting(
                    "priority timeout",
                    CommonParsers.POSITIVE_NANOS,
                    "Idle time after which a pinned client is unpinned.",
                    (c, v) -> c.priorityTimeoutNanos(v)),
            setting(
                    "deliver subject",
                    CommonParsers.SUBJECT_PATTERN,
                    "Creates a push consumer that delivers to this subject. Default with 'push': deliver.NAME.",
                    (c, v) -> c.deliverSubject(v)),
            setting(
                    "deliver group",
                    NodeParsers.anyText(),
                    "Queue group of a push consumer.",
                    (c, v) -> c.deliverGroup(v)),
            setting(
                    "flow control",
                    NodeParsers.yesNo(),
                    "Enables flow control for a push consumer.",
                    (c, v) -> c.flowControl(v)),
            setting(
                    "heartbeat",
                    CommonParsers.POSITIVE_NANOS,
                    "Interval between the idle heartbeats of a push consumer.",
                    (c, v) -> c.idleHeartbeatNanos(v)),
            setting(
                    "rate limit",
                    CommonParsers.UNSIGNED,
                    "Maximum delivery rate of a push consumer, in bits per second.",
                    (c, v) -> c.rateLimitBps(v)),
            setting(
                    "inactive threshold",
                    CommonParsers.POSITIVE_NANOS,
                    "Idle time after which the consumer is deleted.",
                    (c, v) -> c.inactiveThresholdNanos(v)),
            setting(
                    "pause until",
                    CommonParsers.TIME,
                    "Time until which nothing is delivered.",
                    (c, v) -> c.pauseUntil(v)),
            setting("memory", NodeParsers.yesNo(), "Keeps the consumer's state in memory.", (c, v) -> c.memStorage(v)),
            setting(
                    "direct",
                    NodeParsers.yesNo(),
                    "Marks an internal consumer that bypasses the meta group.",
                    (c, v) -> c.direct(v)),
            setting(
                    "sourcing",
                    NodeParsers.yesNo(),
                    "Marks a consumer that delivers to a mirror or source.",
                    (c, v) -> c.sourcing(v)),
            setting("description", NodeParsers.anyText(), "Description.", (c, v) -> c.description(v)),
            setting("metadata", CommonParsers.METADATA, "Map of metadata strings.", (c, v) -> c.metadata(v)));

    static final NodeParser<ConsumerSpec> CONSUMER =
            MapParser.of(ConsumerSpecParser::consumer, consumerKeys()).withShorthand(NAME);

    private ConsumerSpecParser() {}

    private static <T> Setting<T> setting(
            String name, NodeParser<T> parser, String description, BiConsumer<ConsumerConfigBuilder, T> setter) {
        return new Setting<>(Key.optional(name, parser, description), setter);
    }

    private static List<Key<?>> consumerKeys() {
        List<Key<?>> keys = configKeys();
        keys.addAll(List.of(LEADER, UNPROCESSED));
        return keys;
    }

    /** Returns the keys that {@link #config} reads. */
    static List<Key<?>> configKeys() {
        List<Key<?>> keys = new ArrayList<>(List.of(
                NAME,
                DURABLE,
                ACK,
                REPLICAS,
                EPHEMERAL,
                PUSH,
                FILTER,
                ACK_WAIT,
                BACKOFF,
                MAX_DELIVER,
                MAX_ACK_PENDING));
        SETTINGS.forEach(setting -> keys.add(setting.key()));
        return keys;
    }

    static ConsumerConfig config(ParsedFields fields) {
        fields.requireExclusive(DURABLE, EPHEMERAL, "");
        String name = fields.get(NAME, "");
        List<String> filters = fields.get(FILTER, List.of());
        ConsumerConfigBuilder builder = ConsumerConfig.builder()
                .name(name)
                .durableName(fields.get(DURABLE, fields.get(EPHEMERAL, false) ? "" : name))
                .ackPolicy(fields.get(ACK, AckPolicy.EXPLICIT))
                .numReplicas(fields.get(REPLICAS, 0))
                .filterSubject(filters.size() == 1 ? filters.get(0) : "")
                .filterSubjects(filters.size() == 1 ? List.of() : filters)
                .ackWaitNanos(fields.get(ACK_WAIT, 0L))
                .backoffNanos(fields.get(BACKOFF, List.of()))
                .maxDeliver(fields.get(MAX_DELIVER, 0))
                .maxAckPending(fields.get(MAX_ACK_PENDING, 0));
        if (fields.get(PUSH, false)) {
            builder.deliverSubject("deliver." + builder.build().effectiveName());
        }
        SETTINGS.forEach(setting -> setting.apply(fields, builder));
        return builder.build();
    }

    private static ConsumerSpec consumer(ParsedFields fields) {
        if (!fields.has(NAME)) {
            throw fields.node().error("missing required key 'name'");
        }
        return new ConsumerSpec(
                fields.node().location(),
                fields.get(NAME),
                config(fields),
                fields.find(LEADER),
                fields.find(UNPROCESSED));
    }
}
