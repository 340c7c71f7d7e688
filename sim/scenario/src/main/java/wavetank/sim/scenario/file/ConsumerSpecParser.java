package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.sim.scenario.ConsumerSpec;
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
            "name", NodeParsers.parsed(text -> NameParser.assetName("consumer", text)), "Name of the consumer.");
    private static final Key<AckPolicy> ACK = Key.optional(
            "ack",
            CommonParsers.keywords(
                    "ack",
                    Map.entry("explicit", AckPolicy.EXPLICIT),
                    Map.entry("all", AckPolicy.ALL),
                    Map.entry("none", AckPolicy.NONE)),
            "Default explicit.");
    private static final Key<Integer> REPLICAS =
            Key.optional("replicas", NodeParsers.intRange(0, 5), "Default as the stream.");
    private static final Key<Boolean> EPHEMERAL = Key.optional("ephemeral", NodeParsers.yesNo(), "Default no.");
    private static final Key<Boolean> PUSH = Key.optional("push", NodeParsers.yesNo(), "Default no: pull.");
    private static final Key<List<String>> FILTER =
            Key.optional("filter", NodeParsers.oneOrMore(CommonParsers.SUBJECT_PATTERN), "Subjects that it gets.");
    private static final Key<Long> ACK_WAIT =
            Key.optional("ack wait", CommonParsers.POSITIVE_DURATION, "Until a message is sent again.");
    private static final Key<List<Long>> BACKOFF = Key.optional(
            "backoff",
            NodeParsers.oneOrMore(CommonParsers.POSITIVE_DURATION),
            "In place of 'ack wait': until it is sent for the second time, the third, and so on.");
    private static final Key<Integer> MAX_DELIVER =
            Key.optional("max deliver", CommonParsers.MAX_INT, "How often a message is sent.");
    private static final Key<Integer> MAX_ACK_PENDING = Key.optional(
            "max ack pending",
            CommonParsers.MAX_INT,
            "How many messages may wait for their acknowledgment; default 1000.");
    private static final Key<Long> UNPROCESSED = Key.optional(
            "unprocessed",
            NodeParsers.longRange(0, Long.MAX_VALUE),
            "How many of the stream's messages are left for it at t0; default all.");
    private static final Key<String> LEADER =
            Key.optional("leader", CommonParsers.nameReference(NameKind.SERVER), "Who leads at t0.");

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

    private static ConsumerSpec consumer(ParsedFields f) {
        boolean ephemeral = f.get(EPHEMERAL, false);
        Optional<String> name = f.find(NAME);
        if (name.isEmpty()) {
            throw f.node().error("'name' is missing");
        }
        List<String> filters = f.get(FILTER, List.of());
        ConsumerConfigBuilder builder = ConsumerConfig.builder()
                .name(name.get())
                .durableName(ephemeral ? "" : name.get())
                .ackPolicy(f.get(ACK, AckPolicy.EXPLICIT))
                .numReplicas(f.get(REPLICAS, 0))
                .deliverSubject(f.get(PUSH, false) ? "deliver." + name.get() : "")
                .filterSubject(filters.size() == 1 ? filters.get(0) : "")
                .filterSubjects(filters.size() == 1 ? List.of() : filters)
                .ackWaitNanos(CommonParsers.toNanos(f.get(ACK_WAIT, 0L)))
                .backoffNanos(f.get(BACKOFF, List.of()).stream()
                        .map(CommonParsers::toNanos)
                        .toList())
                .maxDeliver(f.get(MAX_DELIVER, 0))
                .maxAckPending(f.get(MAX_ACK_PENDING, 0));
        return new ConsumerSpec(f.node().location(), name.get(), builder.build(), f.find(LEADER), f.find(UNPROCESSED));
    }
}
