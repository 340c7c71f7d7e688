package wavetank.sim.scenario.file;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.AccountSpec;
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
 * Parser for the actions of a NATS client. Configurations and subjects are not validated, so that a scenario can check
 * how the server responds to invalid ones.
 */
final class ClientActionParser {
    /** The largest {@code max_payload} that a server accepts. */
    private static final long MAX_PAYLOAD_BYTES = 64 << 20;

    private static final NodeParser<String> SERVER_NAME = CommonParsers.nameReference(NameKind.SERVER);
    private static final NodeParser<GroupRef> GROUP_REFERENCE = NodeParsers.of(
            ClientActionParser::group, new NodeSchema.Text(List.of(), List.of("ORDERS", "ORDERS > WORK", "meta")));
    private static final NodeParser<GroupRef.Consumer> CONSUMER_REFERENCE =
            NodeParsers.of(ClientActionParser::consumer, new NodeSchema.Text(List.of(), List.of("ORDERS > WORK")));

    private static final Key<String> ACCOUNT = Key.optional(
            "account",
            NodeParsers.of(ClientActionParser::account, new NodeSchema.Text(List.of(), List.of())),
            "Account of the client. Default: the first account.");
    private static final Key<String> STREAM = Key.required("stream", CommonParsers.STREAM_REFERENCE, "Stream name.");
    private static final Key<GroupRef.Consumer> CONSUMER =
            Key.required("consumer", CONSUMER_REFERENCE, "A pull consumer.");
    private static final Key<String> FILTER =
            Key.optional("filter", NodeParsers.anyText("orders.new"), "Purges only matching subjects.");
    private static final Key<Long> KEEP =
            Key.optional("keep", NodeParsers.longRange(0, Long.MAX_VALUE), "Number of messages to keep. Default: 0.");
    private static final Key<Long> SEQUENCE =
            Key.required("sequence", NodeParsers.longRange(0, Long.MAX_VALUE), "Stream sequence of the message.");
    private static final Key<Integer> REPLICAS =
            Key.required("replicas", NodeParsers.intRange(1, 5), "New number of replicas.");
    private static final Key<String> MOVE_FROM = Key.optional("from", SERVER_NAME, "Server to move the replica off.");
    private static final Key<String> CLUSTER =
            Key.optional("cluster", CommonParsers.nameReference(NameKind.CLUSTER), "Destination cluster.");
    private static final Key<List<String>> TAGS =
            Key.optional("tags", TopologyParser.TAGS, "Tags of the destination servers.");
    private static final Key<ServerSelector> PEER =
            Key.required("server", CommonParsers.SELECTOR, "The server to remove.");
    private static final Key<GroupRef> GROUP =
            Key.required("group", GROUP_REFERENCE, "The group whose leader steps down.");
    private static final Key<String> SUCCESSOR = Key.optional("to", SERVER_NAME, "Preferred new leader.");
    private static final Key<String> SUBJECT = Key.required("to", NodeParsers.anyText("orders.new"), "Subject.");
    private static final Key<String> PAYLOAD =
            Key.optional("payload", NodeParsers.anyText(), "Payload as UTF-8 text. Default: empty.");
    private static final Key<Payload> BASE64 = Key.optional(
            "base64", NodeParsers.parsed(ClientActionParser::decodeBase64), "Binary payload, instead of 'payload'.");
    private static final Key<Long> SIZE =
            Key.optional("size", CommonParsers.SIZE, "Pads the payload with zero bytes to this size.");
    private static final Key<Headers> HEADERS = Key.optional(
            "headers",
            NodeParsers.of(ClientActionParser::headers, new NodeSchema.Any()),
            "Map of headers, or a list of such maps if a name repeats.");
    private static final Key<String> CONNECT_TO = Key.optional(
            "connect to",
            SERVER_NAME,
            "Server of the client. Default: the first one that reaches the most other servers.");
    private static final Key<Long> TIMEOUT =
            Key.optional("timeout", CommonParsers.DURATION, "Time to wait for the response. Default: 5s.");
    private static final Key<Integer> BATCH = Key.optional(
            "batch", NodeParsers.intRange(1, Integer.MAX_VALUE), "Maximum number of messages. Default: 1.");
    private static final Key<Long> WAIT = Key.optional(
            "wait",
            CommonParsers.DURATION,
            "Time to wait for a full batch. Default: 0s, which takes only the available messages.");
    private static final Key<Integer> DELIVERY = Key.optional(
            "delivery",
            NodeParsers.intRange(1, Integer.MAX_VALUE),
            "Which delivery of the message to acknowledge. Default: the last one fetched.");
    private static final Key<ClientAction.AckType> ACK_TYPE = Key.optional(
            "type",
            NodeParsers.choice("acknowledgement type", ClientAction.AckType.class),
            "Type of the acknowledgement. Default: ack.");
    private static final Key<Long> DELAY =
            Key.optional("delay", CommonParsers.DURATION, "With nak, the delay before the redelivery. Default: 0s.");

    private static final List<Key<?>> MESSAGE_KEYS =
            List.of(SUBJECT, PAYLOAD, BASE64, SIZE, HEADERS, ACCOUNT, CONNECT_TO, TIMEOUT);

    static final List<Key<? extends Action>> ALL = List.of(
            action(
                    "add stream",
                    "Creates a stream and waits for its leader. Takes the configuration keys of a stream.",
                    ClientActionParser::addStream,
                    concat(StreamSpecParser.configKeys(), List.of(ACCOUNT))),
            action(
                    "update stream",
                    "Replaces the whole configuration of a stream. Takes the same keys as 'add stream'.",
                    fields -> new ClientAction.UpdateStream(accountOf(fields), StreamSpecParser.config(fields)),
                    concat(StreamSpecParser.configKeys(), List.of(ACCOUNT))),
            Key.optional(
                    "delete stream",
                    NodeParsers.map(CommonParsers.STREAM_REFERENCE, ClientAction.DeleteStream::new),
                    "Deletes a stream."),
            action(
                    "purge",
                    "Purges a stream.",
                    fields -> new ClientAction.PurgeStream(
                            fields.get(STREAM), fields.get(FILTER, ""), fields.get(KEEP, 0L)),
                    List.of(STREAM, FILTER, KEEP)),
            action(
                    "delete message",
                    "Deletes one message.",
                    fields -> new ClientAction.DeleteMessage(fields.get(STREAM), fields.get(SEQUENCE)),
                    List.of(STREAM, SEQUENCE)),
            action(
                    "scale",
                    "Changes the number of replicas. Does not wait for new ones to catch up.",
                    fields -> new ClientAction.ScaleStream(fields.get(STREAM), fields.get(REPLICAS)),
                    List.of(STREAM, REPLICAS)),
            action(
                    "move",
                    "Starts to move a stream to other servers.",
                    fields -> new ClientAction.MoveStream(
                            fields.get(STREAM),
                            fields.find(MOVE_FROM),
                            fields.find(CLUSTER),
                            fields.get(TAGS, List.of())),
                    List.of(STREAM, MOVE_FROM, CLUSTER, TAGS)),
            action(
                    "remove peer",
                    "Removes a server from the peers of a stream.",
                    fields -> new ClientAction.RemovePeer(fields.get(STREAM), fields.get(PEER)),
                    List.of(STREAM, PEER)),
            Key.optional(
                    "remove server",
                    NodeParsers.map(CommonParsers.SELECTOR, ClientAction.RemoveServer::new),
                    "Removes a server from the meta group."),
            action(
                    "transfer leadership",
                    "Requests a step-down and waits for the next leader.",
                    fields -> new ClientAction.TransferLeadership(fields.get(GROUP), fields.find(SUCCESSOR)),
                    List.of(GROUP, SUCCESSOR)),
            action(
                    "add consumer",
                    "Creates a consumer and waits for its leader. Takes the configuration keys of a consumer.",
                    ClientActionParser::addConsumer,
                    concat(List.of(STREAM), ConsumerSpecParser.configKeys())),
            action(
                    "update consumer",
                    "Replaces the whole configuration of a consumer. Takes the same keys as 'add consumer'.",
                    fields -> new ClientAction.UpdateConsumer(fields.get(STREAM), consumerConfig(fields)),
                    concat(List.of(STREAM), ConsumerSpecParser.configKeys())),
            Key.optional(
                    "delete consumer",
                    NodeParsers.map(
                            CONSUMER_REFERENCE,
                            consumer -> new ClientAction.DeleteConsumer(consumer.stream(), consumer.name())),
                    "Deletes a consumer."),
            action(
                    "publish",
                    "Publishes one message and waits for its acknowledgement.",
                    ClientActionParser::publish,
                    MESSAGE_KEYS),
            action(
                    "request",
                    "Sends a request to any subject and waits for the response. Takes the same keys as 'publish'.",
                    ClientActionParser::request,
                    MESSAGE_KEYS),
            action(
                    "fetch",
                    "Pulls messages without acknowledging them.",
                    ClientActionParser::fetch,
                    List.of(CONSUMER, BATCH, WAIT)),
            action(
                    "ack",
                    "Acknowledges a fetched message and waits for the confirmation.",
                    ClientActionParser::ack,
                    List.of(CONSUMER, SEQUENCE, DELIVERY, ACK_TYPE, DELAY)));

    private ClientActionParser() {}

    /** Defines an action whose value is a map, or as a shorthand the value of the first key. */
    private static Key<Action> action(
            String keyword, String description, Function<ParsedFields, Action> factory, List<Key<?>> keys) {
        MapParser<Action> parser =
                ActionKeys.withMisplacedKeyHints(MapParser.of(factory, keys).withShorthand(keys.get(0)));
        return Key.optional(keyword, CommonParsers.request(parser), description);
    }

    /** Returns the key that the shorthand form of a client action sets, or empty if the action has no map form. */
    static Optional<String> mainKey(String keyword) {
        return ALL.stream()
                .filter(key -> key.name().equals(keyword))
                .flatMap(key -> key.parser().schema() instanceof NodeSchema.AnyOf anyOf
                        ? anyOf.alternatives().stream()
                        : Stream.empty())
                .flatMap(schema -> schema instanceof NodeSchema.Map map ? map.keys().stream() : Stream.empty())
                .map(Key::name)
                .findFirst();
    }

    private static List<Key<?>> concat(List<Key<?>> first, List<Key<?>> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static String account(YamlNode value) {
        if (!value.text().equals(AccountSpec.SYSTEM)) {
            value.context().requireDeclared(NameKind.ACCOUNT, value.text(), value.location());
        }
        return value.text();
    }

    private static String accountOf(ParsedFields fields) {
        return fields.get(ACCOUNT, fields.context().defaultAccount());
    }

    private static GroupRef group(YamlNode value) {
        GroupRef group = value.parse(NameParser::parseGroup);
        ReferenceChecker.forNode(value).checkGroup(group);
        return group;
    }

    private static GroupRef.Consumer consumer(YamlNode value) {
        if (group(value) instanceof GroupRef.Consumer consumer) {
            return consumer;
        }
        throw value.error("invalid consumer '" + value.text() + "': expected STREAM > CONSUMER, such as ORDERS > WORK");
    }

    private static Action addStream(ParsedFields fields) {
        StreamConfig config = StreamSpecParser.config(fields);
        fields.context().declareCreated(NameKind.STREAM, config.name());
        return new ClientAction.AddStream(accountOf(fields), config);
    }

    private static Action addConsumer(ParsedFields fields) {
        ConsumerConfig config = consumerConfig(fields);
        GroupRef consumer = new GroupRef.Consumer(GroupRef.streamName(fields.get(STREAM)), config.effectiveName());
        fields.context().declareCreated(NameKind.CONSUMER, consumer.text());
        return new ClientAction.AddConsumer(fields.get(STREAM), config);
    }

    private static ConsumerConfig consumerConfig(ParsedFields fields) {
        ConsumerConfig config = ConsumerSpecParser.config(fields);
        if (config.effectiveName().isEmpty()) {
            throw fields.node().error("missing required key 'name'");
        }
        return config;
    }

    private static Action publish(ParsedFields fields) {
        ClientAction.Request message = request(fields);
        return new ClientAction.Publish(
                message.account(),
                message.subject(),
                message.headers(),
                message.payload(),
                message.via(),
                message.timeoutMicros());
    }

    private static ClientAction.Request request(ParsedFields fields) {
        return new ClientAction.Request(
                accountOf(fields),
                fields.get(SUBJECT),
                fields.get(HEADERS, Headers.NONE),
                payload(fields),
                fields.find(CONNECT_TO),
                fields.get(TIMEOUT, ClientAction.DEFAULT_TIMEOUT_MICROS));
    }

    private static Payload payload(ParsedFields fields) {
        fields.requireExclusive(PAYLOAD, BASE64, "");
        Payload content = fields.get(BASE64, Payload.of(fields.get(PAYLOAD, "")));
        long size = fields.get(SIZE, (long) content.size());
        if (size < content.size()) {
            throw fields.error(SIZE, "'size' must be at least the " + content.size() + " bytes of the payload");
        }
        if (size > MAX_PAYLOAD_BYTES) {
            throw fields.error(SIZE, "'size' must not exceed " + SizeFormat.format(MAX_PAYLOAD_BYTES));
        }
        return Payload.of(Arrays.copyOf(content.toBytes(), (int) size));
    }

    private static Payload decodeBase64(String text) {
        try {
            return Payload.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw new SyntaxException(
                    0, "invalid base64: expected the characters A-Z, a-z, 0-9, + and /, as in AAEC/w==");
        }
    }

    private static Headers headers(YamlNode value) {
        return new Headers((value.isList() ? value.list() : List.of(value))
                .stream()
                        .flatMap(map -> map.pairs().stream())
                        .map(pair -> new Headers.Header(
                                pair.key().keyText(), pair.value().text()))
                        .toList());
    }

    private static Action fetch(ParsedFields fields) {
        GroupRef.Consumer consumer = fields.get(CONSUMER);
        return new ClientAction.Fetch(consumer.stream(), consumer.name(), fields.get(BATCH, 1), fields.get(WAIT, 0L));
    }

    private static Action ack(ParsedFields fields) {
        GroupRef.Consumer consumer = fields.get(CONSUMER);
        ClientAction.AckType type = fields.get(ACK_TYPE, ClientAction.AckType.ACK);
        if (fields.has(DELAY) && type != ClientAction.AckType.NAK) {
            throw fields.error(DELAY, "'delay' requires 'type: nak'");
        }
        return new ClientAction.Ack(
                consumer.stream(),
                consumer.name(),
                fields.get(SEQUENCE),
                fields.get(DELIVERY, 0),
                type,
                fields.get(DELAY, 0L));
    }
}
