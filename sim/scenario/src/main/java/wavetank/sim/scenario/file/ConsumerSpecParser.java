package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/** Parser for the items of a stream's {@code consumers} list. */
final class ConsumerSpecParser {
    private static final Key<String> NAME = Key.optional(
            "name",
            NodeParsers.parsed(text -> NameParser.validateAssetName("consumer", text)),
            "Consumer name. Required.");
    private static final Key<AckPolicy> ACK = Key.optional(
            "ack",
            CommonParsers.keywords(
                    "ack",
                    Map.entry("explicit", AckPolicy.EXPLICIT),
                    Map.entry("all", AckPolicy.ALL),
                    Map.entry("none", AckPolicy.NONE)),
            "Acknowledgement policy. Default: explicit.");
    private static final Key<Integer> REPLICAS = Key.optional(
            "replicas",
            NodeParsers.intRange(0, 5),
            "Number of replicas. Default: 0, which inherits it from the stream.");
    private static final Key<Boolean> EPHEMERAL = Key.optional(
            "ephemeral", NodeParsers.yesNo(), "Creates an ephemeral instead of a durable consumer. Default: no.");
    private static final Key<Boolean> PUSH =
            Key.optional("push", NodeParsers.yesNo(), "Creates a push instead of a pull consumer. Default: no.");
    private static final Key<List<String>> FILTER =
            Key.optional("filter", NodeParsers.oneOrMore(CommonParsers.SUBJECT_PATTERN), "Filter subjects.");
    private static final Key<Long> ACK_WAIT = Key.optional(
            "ack wait", CommonParsers.POSITIVE_DURATION, "Time until an unacknowledged message is redelivered.");
    private static final Key<List<Long>> BACKOFF = Key.optional(
            "backoff",
            NodeParsers.oneOrMore(CommonParsers.POSITIVE_DURATION),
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

    static final NodeParser<ConsumerSpec> CONSUMER = MapParser.of(
                    ConsumerSpecParser::consumer,
                    NAME,
                    ACK,
                    REPLICAS,
                    EPHEMERAL,
                    PUSH,
                    FILTER,
                    ACK_WAIT,
                    BACKOFF,
                    MAX_DELIVER,
                    MAX_ACK_PENDING,
                    LEADER,
                    UNPROCESSED)
            .withShorthand(NAME);

    private ConsumerSpecParser() {}

    private static ConsumerSpec consumer(ParsedFields fields) {
        boolean ephemeral = fields.get(EPHEMERAL, false);
        Optional<String> name = fields.find(NAME);
        if (name.isEmpty()) {
            throw fields.node().error("missing required key 'name'");
        }
        List<String> filters = fields.get(FILTER, List.of());
        ConsumerConfigBuilder builder = ConsumerConfig.builder()
                .name(name.get())
                .durableName(ephemeral ? "" : name.get())
                .ackPolicy(fields.get(ACK, AckPolicy.EXPLICIT))
                .numReplicas(fields.get(REPLICAS, 0))
                .deliverSubject(fields.get(PUSH, false) ? "deliver." + name.get() : "")
                .filterSubject(filters.size() == 1 ? filters.get(0) : "")
                .filterSubjects(filters.size() == 1 ? List.of() : filters)
                .ackWaitNanos(CommonParsers.toNanos(fields.get(ACK_WAIT, 0L)))
                .backoffNanos(fields.get(BACKOFF, List.of()).stream()
                        .map(CommonParsers::toNanos)
                        .toList())
                .maxDeliver(fields.get(MAX_DELIVER, 0))
                .maxAckPending(fields.get(MAX_ACK_PENDING, 0));
        return new ConsumerSpec(
                fields.node().location(), name.get(), builder.build(), fields.find(LEADER), fields.find(UNPROCESSED));
    }
}
