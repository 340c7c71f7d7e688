package wavetank.sim.scenario.file;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.phrase.PreloadParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/**
 * Parser for the {@code streams} section. A key that has the same name as a JetStream API field sets that field of the
 * stream configuration.
 */
final class StreamSpecParser {
    /** A stream configuration key and the setter for its value. */
    private record Setting<T>(Key<T> key, BiConsumer<StreamConfigBuilder, T> setter) {
        void apply(ParsedFields fields, StreamConfigBuilder builder) {
            fields.find(key).ifPresent(value -> setter.accept(builder, value));
        }
    }

    /** Minimum storage overhead per message, in bytes. */
    private static final int MESSAGE_OVERHEAD = 30;

    private static final NodeParser<Long> LONG_LIMIT = CommonParsers.apiLong(NodeParsers.longRange(-1, Long.MAX_VALUE));
    private static final NodeParser<Integer> REPLICA_COUNT = CommonParsers.apiInt(NodeParsers.intRange(1, 5));
    private static final NodeParser<String> TEXT = CommonParsers.apiText(NodeParsers.text());

    private static final Key<String> SRC = Key.optional("src", TEXT, "Source subject pattern. Default: all subjects.");
    private static final Key<String> DEST = Key.optional("dest", TEXT, "Destination subject pattern.");
    private static final Key<Boolean> HEADERS_ONLY =
            Key.optional("headers_only", NodeParsers.yesNo(), "Republishes only the headers.");
    private static final NodeParser<SubjectTransform> TRANSFORM =
            MapParser.of(fields -> new SubjectTransform(fields.get(SRC, ""), fields.get(DEST, "")), SRC, DEST);
    private static final NodeParser<Republish> REPUBLISH = MapParser.of(
            fields -> new Republish(fields.get(SRC, ""), fields.get(DEST, ""), fields.get(HEADERS_ONLY, false)),
            SRC,
            DEST,
            HEADERS_ONLY);

    private static final Key<String> SOURCE_NAME =
            Key.required("name", CommonParsers.apiText(CommonParsers.STREAM), "Name of the origin stream.");
    private static final Key<Long> START_SEQ =
            Key.optional("opt_start_seq", CommonParsers.UNSIGNED, "First sequence to replicate.");
    private static final Key<String> SOURCE_FILTER =
            Key.optional("filter_subject", CommonParsers.SUBJECT_PATTERN, "Replicates only matching subjects.");
    private static final Key<List<SubjectTransform>> TRANSFORMS = Key.optional(
            "subject_transforms", NodeParsers.list(TRANSFORM), "Subject transforms for replicated messages.");
    private static final Key<String> EXTERNAL_API = Key.required("api", TEXT, "API prefix of the origin.");
    private static final Key<String> EXTERNAL_DELIVER = Key.optional("deliver", TEXT, "Delivery subject prefix.");
    private static final Key<ExternalStream> EXTERNAL = Key.optional(
            "external",
            MapParser.of(
                    fields -> new ExternalStream(fields.get(EXTERNAL_API), fields.get(EXTERNAL_DELIVER, "")),
                    EXTERNAL_API,
                    EXTERNAL_DELIVER),
            "Access to an origin in another account.");
    private static final Key<Instant> START_TIME =
            Key.optional("opt_start_time", CommonParsers.TIME, "Time of the first message to replicate.");
    private static final Key<String> SOURCE_CONSUMER_NAME = Key.required("name", TEXT, "Consumer name.");
    private static final Key<String> SOURCE_DELIVER_SUBJECT =
            Key.required("deliver_subject", TEXT, "The consumer's delivery subject.");
    private static final Key<StreamSource.SourceConsumer> SOURCE_CONSUMER = Key.optional(
            "consumer",
            MapParser.of(
                    fields -> new StreamSource.SourceConsumer(
                            fields.get(SOURCE_CONSUMER_NAME), fields.get(SOURCE_DELIVER_SUBJECT)),
                    SOURCE_CONSUMER_NAME,
                    SOURCE_DELIVER_SUBJECT),
            "An existing push consumer of the origin that delivers the messages.");
    private static final NodeParser<StreamSource> STREAM_SOURCE = MapParser.of(
                    StreamSpecParser::source,
                    SOURCE_NAME,
                    START_SEQ,
                    START_TIME,
                    SOURCE_FILTER,
                    TRANSFORMS,
                    EXTERNAL,
                    SOURCE_CONSUMER)
            .withShorthand(SOURCE_NAME);

    private static final Key<String> PLACEMENT_CLUSTER = Key.optional(
            "cluster",
            CommonParsers.apiText(CommonParsers.nameReference(NameKind.CLUSTER)),
            "Cluster that hosts the replicas.");
    private static final Key<List<String>> PLACEMENT_TAGS = Key.optional(
            "tags",
            CommonParsers.unlessInRequest(TopologyParser.TAGS, NodeParsers.oneOrMore(TEXT)),
            "Tags that the servers must have.");
    private static final Key<String> PLACEMENT_PREFERRED =
            Key.optional("preferred", TEXT, "Preferred leader. Servers accept it only in a step-down.");
    private static final NodeParser<Placement> PLACEMENT = MapParser.of(
            fields -> new Placement(
                    fields.get(PLACEMENT_CLUSTER, ""),
                    fields.get(PLACEMENT_TAGS, List.of()),
                    fields.get(PLACEMENT_PREFERRED, "")),
            PLACEMENT_CLUSTER,
            PLACEMENT_TAGS,
            PLACEMENT_PREFERRED);
    private static final Key<Long> INACTIVE_THRESHOLD =
            Key.optional("inactive_threshold", CommonParsers.NANOS, "Idle time after which a consumer is deleted.");
    private static final Key<Integer> MAX_ACK_PENDING =
            Key.optional("max_ack_pending", CommonParsers.INT_LIMIT, "Maximum number of unacknowledged messages.");
    private static final NodeParser<ConsumerLimits> CONSUMER_LIMITS = MapParser.of(
            fields -> new ConsumerLimits(fields.get(INACTIVE_THRESHOLD, 0L), fields.get(MAX_ACK_PENDING, 0)),
            INACTIVE_THRESHOLD,
            MAX_ACK_PENDING);

    private static final Key<String> NAME = Key.required(
            "name",
            CommonParsers.apiText(CommonParsers.nameDeclaration(
                    NameKind.STREAM, text -> NameParser.validateAssetName("stream", text))),
            "Stream name.");
    private static final Key<Integer> REPLICAS =
            Key.optional("replicas", REPLICA_COUNT, "Number of replicas. Default: 1.");
    private static final Key<Placement> PLACEMENT_KEY = Key.optional("placement", PLACEMENT, "Placement constraints.");

    private static final List<Setting<?>> SETTINGS = List.of(
            setting(
                    "subjects",
                    NodeParsers.oneOrMore(CommonParsers.SUBJECT_PATTERN),
                    "Subjects to capture. Default: the stream name.",
                    (c, v) -> c.subjects(v)),
            new Setting<>(REPLICAS, (c, v) -> c.numReplicas(v)),
            setting(
                    "storage",
                    CommonParsers.keywords(
                            "storage", Map.entry("file", Storage.FILE), Map.entry("memory", Storage.MEMORY)),
                    "Storage type. Default: file.",
                    (c, v) -> c.storage(v)),
            setting(
                    "retention",
                    CommonParsers.keywords(
                            "retention",
                            Map.entry("limits", Retention.LIMITS),
                            Map.entry("interest", Retention.INTEREST),
                            Map.entry("workqueue", Retention.WORK_QUEUE)),
                    "Retention policy. Default: limits.",
                    (c, v) -> c.retention(v)),
            setting(
                    "discard",
                    CommonParsers.keywords("discard", Map.entry("old", Discard.OLD), Map.entry("new", Discard.NEW)),
                    "Whether a full stream discards old messages or rejects new ones. Default: old.",
                    (c, v) -> c.discard(v)),
            setting("max_msgs", LONG_LIMIT, "Maximum number of messages.", (c, v) -> c.maxMsgs(v)),
            setting("max_bytes", CommonParsers.SIZE_LIMIT, "Maximum total size.", (c, v) -> c.maxBytes(v)),
            setting("max_age", CommonParsers.NANOS, "Maximum message age.", (c, v) -> c.maxAgeNanos(v)),
            setting(
                    "max_msgs_per_subject",
                    LONG_LIMIT,
                    "Maximum number of messages per subject.",
                    (c, v) -> c.maxMsgsPerSubject(v)),
            setting("max_msg_size", CommonParsers.INT_SIZE_LIMIT, "Maximum message size.", (c, v) -> c.maxMsgSize(v)),
            setting(
                    "max_consumers",
                    CommonParsers.INT_LIMIT,
                    "Maximum number of consumers.",
                    (c, v) -> c.maxConsumers(v)),
            setting(
                    "duplicate_window",
                    CommonParsers.NANOS,
                    "How long message ids are tracked for deduplication.",
                    (c, v) -> c.duplicateWindowNanos(v)),
            setting("description", NodeParsers.anyText(), "Description.", (c, v) -> c.description(v)),
            setting("mirror", STREAM_SOURCE, "Stream to mirror.", (c, v) -> c.mirror(v)),
            setting("sources", NodeParsers.oneOrMore(STREAM_SOURCE), "Streams to source from.", (c, v) -> c.sources(v)),
            new Setting<>(PLACEMENT_KEY, (c, v) -> c.placement(v)),
            setting(
                    "compression",
                    CommonParsers.apiText(
                            CommonParsers.keywords("compression", Map.entry("none", "none"), Map.entry("s2", "s2"))),
                    "Compression of message blocks.",
                    (c, v) -> c.compression(v)),
            setting("first_seq", CommonParsers.UNSIGNED, "Sequence of the first message.", (c, v) -> c.firstSeq(v)),
            setting(
                    "subject_transform",
                    TRANSFORM,
                    "Subject transform for incoming messages.",
                    (c, v) -> c.subjectTransform(v)),
            setting("republish", REPUBLISH, "Republishes stored messages.", (c, v) -> c.republish(v)),
            flag("no_ack", "Disables publish acknowledgements.", (c, v) -> c.noAck(v)),
            flag("allow_direct", "Allows direct gets from any replica.", (c, v) -> c.allowDirect(v)),
            flag("mirror_direct", "Lets the mirror serve direct gets for its origin.", (c, v) -> c.mirrorDirect(v)),
            flag(
                    "discard_new_per_subject",
                    "Applies 'discard: new' to the per-subject limit.",
                    (c, v) -> c.discardNewPerSubject(v)),
            flag("sealed", "Forbids all changes. Servers accept it only in an update.", (c, v) -> c.sealed(v)),
            flag("deny_delete", "Forbids deleting messages.", (c, v) -> c.denyDelete(v)),
            flag("deny_purge", "Forbids purging.", (c, v) -> c.denyPurge(v)),
            flag("allow_rollup_hdrs", "Allows the Nats-Rollup header.", (c, v) -> c.allowRollup(v)),
            flag("allow_msg_ttl", "Allows per-message TTLs.", (c, v) -> c.allowMsgTtl(v)),
            flag("allow_atomic", "Allows atomic batch publishing.", (c, v) -> c.allowAtomic(v)),
            flag("allow_msg_counter", "Makes the stream a counter stream.", (c, v) -> c.allowMsgCounter(v)),
            flag("allow_msg_schedules", "Allows scheduled messages.", (c, v) -> c.allowMsgSchedules(v)),
            flag("allow_batched", "Allows fast batch publishing.", (c, v) -> c.allowBatched(v)),
            setting(
                    "subject_delete_marker_ttl",
                    CommonParsers.NANOS,
                    "TTL of subject delete markers.",
                    (c, v) -> c.subjectDeleteMarkerTtlNanos(v)),
            setting(
                    "persist_mode",
                    CommonParsers.apiText(CommonParsers.keywords(
                            "persist_mode", Map.entry("default", "default"), Map.entry("async", "async"))),
                    "With async, the stream ignores 'sync_interval: always'.",
                    (c, v) -> c.persistMode(v)),
            setting(
                    "consumer_limits",
                    CONSUMER_LIMITS,
                    "Limits for the stream's consumers.",
                    (c, v) -> c.consumerLimits(v)),
            setting("metadata", CommonParsers.METADATA, "Map of metadata strings.", (c, v) -> c.metadata(v)));

    private static final Key<String> ACCOUNT = Key.optional(
            "account", CommonParsers.nameReference(NameKind.ACCOUNT), "Owning account. Default: the first account.");
    private static final Key<StreamSpec.Preload> MESSAGES = Key.optional(
            "messages",
            NodeParsers.parsed(PreloadParser::parse, "1385 x 9KiB"),
            "Number and size of the messages to preload.");
    private static final Key<List<String>> PLACED_ON = Key.optional(
            "placed on",
            NodeParsers.list(CommonParsers.nameReference(NameKind.SERVER)),
            "The servers that host the replicas. Default: chosen by the meta leader.");
    private static final Key<String> LEADER = Key.optional(
            "leader", CommonParsers.nameReference(NameKind.SERVER), "Server that leads the stream at time zero.");

    private static final Key<List<ConsumerSpec>> CONSUMERS = Key.optional(
            "consumers", NodeParsers.list(ConsumerSpecParser.CONSUMER), "Consumers that are created before time zero.");

    static final NodeParser<List<StreamSpec>> STREAMS =
            NodeParsers.list(MapParser.of(StreamSpecParser::stream, streamKeys())
                    .hint("num_replicas", "use 'replicas'")
                    .hint("cluster", "use 'placement: {cluster: …}'")
                    .hint("tags", "use 'placement: {tags: …}'"));

    private StreamSpecParser() {}

    private static List<Key<?>> streamKeys() {
        List<Key<?>> keys = configKeys();
        keys.addAll(List.of(ACCOUNT, MESSAGES, PLACED_ON, LEADER, CONSUMERS));
        return keys;
    }

    private static <T> Setting<T> setting(
            String name, NodeParser<T> parser, String description, BiConsumer<StreamConfigBuilder, T> setter) {
        return new Setting<>(Key.optional(name, parser, description), setter);
    }

    private static Setting<Boolean> flag(
            String name, String description, BiConsumer<StreamConfigBuilder, Boolean> setter) {
        return setting(name, NodeParsers.yesNo(), description, setter);
    }

    private static StreamSource source(ParsedFields fields) {
        return new StreamSource(
                fields.get(SOURCE_NAME),
                fields.get(START_SEQ, 0L),
                fields.get(START_TIME, ApiTime.ZERO),
                fields.get(SOURCE_FILTER, ""),
                fields.get(TRANSFORMS, List.of()),
                fields.find(EXTERNAL).orElse(null),
                fields.find(SOURCE_CONSUMER).orElse(null));
    }

    /** Returns the keys that {@link #config} reads. */
    static List<Key<?>> configKeys() {
        List<Key<?>> keys = new ArrayList<>();
        keys.add(NAME);
        SETTINGS.forEach(setting -> keys.add(setting.key()));
        return keys;
    }

    static StreamConfig config(ParsedFields fields) {
        StreamConfigBuilder builder =
                StreamConfig.builder().name(fields.get(NAME)).numReplicas(1);
        SETTINGS.forEach(setting -> setting.apply(fields, builder));
        return builder.build();
    }

    private static StreamSpec stream(ParsedFields fields) {
        StreamSpec stream = new StreamSpec(
                fields.node().location(),
                fields.get(ACCOUNT, fields.context().defaultAccount()),
                config(fields),
                fields.find(MESSAGES),
                fields.get(PLACED_ON, List.of()),
                fields.find(LEADER),
                fields.get(CONSUMERS, List.of()));
        checkPlacedOn(fields, stream);
        checkReplicaCount(fields, stream);
        checkPreloadedMessages(fields, stream);
        checkUnprocessedRequiresLimitsRetention(fields, stream);
        declareConsumers(fields, stream);
        return stream;
    }

    private static void checkUnprocessedRequiresLimitsRetention(ParsedFields fields, StreamSpec stream) {
        boolean hasUnprocessed =
                stream.consumers().stream().anyMatch(c -> c.unprocessed().isPresent());
        if (hasUnprocessed && stream.config().retention() != Retention.LIMITS) {
            throw fields.error(
                    CONSUMERS, "'unprocessed' requires 'retention: limits'; other policies delete processed messages");
        }
    }

    private static void checkPlacedOn(ParsedFields fields, StreamSpec stream) {
        List<String> placedOn = stream.placedOn();
        if (!fields.has(PLACED_ON)) {
            return;
        }
        if (new LinkedHashSet<>(placedOn).size() < placedOn.size()) {
            throw fields.error(PLACED_ON, "'placed on' lists a server twice");
        }
        int replicas = stream.config().numReplicas();
        if (placedOn.size() != replicas) {
            throw fields.error(
                    PLACED_ON, "'placed on' lists " + placedOn.size() + " servers, but 'replicas' is " + replicas);
        }
        stream.leader().filter(leader -> !placedOn.contains(leader)).ifPresent(leader -> {
            throw fields.error(LEADER, "leader " + leader + " is not listed in 'placed on'");
        });
        fields.context()
                .defer(
                        fields.nodeOf(PLACED_ON).location(),
                        s -> ReferenceChecker.problemIf(
                                placedOn.stream()
                                                .flatMap(server -> s.topology().clusterOf(server).stream())
                                                .distinct()
                                                .count()
                                        > 1,
                                "'placed on' lists servers of several clusters; all replicas must be in one cluster"));
    }

    private static void checkReplicaCount(ParsedFields fields, StreamSpec stream) {
        int replicas = stream.config().numReplicas();
        fields.context().defer(fields.nodeOf(REPLICAS).location(), s -> {
            int largestClusterSize = s.topology().clusters().stream()
                    .filter(cluster -> isEligible(stream, cluster))
                    .mapToInt(cluster -> cluster.servers().size())
                    .max()
                    .orElse(replicas);
            return ReferenceChecker.problemIf(
                    replicas > largestClusterSize,
                    "'replicas' is " + replicas + ", but " + describeEligibleClusters(s, stream) + " has "
                            + largestClusterSize + " servers");
        });
    }

    /**
     * Rejects preloaded messages if the stream has no subject to publish them to, or if they cannot fit on any server.
     */
    private static void checkPreloadedMessages(ParsedFields fields, StreamSpec stream) {
        if (fields.has(MESSAGES) && stream.effectiveSubjects().isEmpty()) {
            throw fields.error(
                    MESSAGES,
                    stream.name()
                            + (stream.config().mirror() == null
                                    ? " has no subjects: all its messages come from its sources"
                                    : " is a mirror: all its messages come from the stream that it mirrors"));
        }
        boolean isFileStorage = stream.config().storage() == Storage.FILE;
        stream.messages().ifPresent(preload -> fields.context()
                .defer(fields.nodeOf(MESSAGES).location(), s -> {
                    long capacity = s.topology().servers().stream()
                            .mapToLong(server -> isFileStorage ? server.maxFile() : server.maxMemory())
                            .max()
                            .orElse(Long.MAX_VALUE);
                    return ReferenceChecker.problemIf(
                            preload.count() > capacity / (preload.sizeBytes() + MESSAGE_OVERHEAD),
                            "the messages exceed the server storage limit of " + SizeFormat.format(capacity) + " ("
                                    + (isFileStorage ? "max_file" : "max_memory") + ")");
                }));
    }

    private static boolean isEligible(StreamSpec stream, Topology.Cluster cluster) {
        Placement placement = stream.config().placement();
        return placement == null
                || placement.cluster().isEmpty()
                || placement.cluster().equals(cluster.name());
    }

    private static String describeEligibleClusters(Scenario scenario, StreamSpec stream) {
        List<String> clusters = scenario.topology().clusters().stream()
                .filter(cluster -> isEligible(stream, cluster))
                .map(Topology.Cluster::name)
                .toList();
        return clusters.size() == 1 ? "cluster " + clusters.get(0) : "the largest cluster";
    }

    private static void declareConsumers(ParsedFields fields, StreamSpec stream) {
        for (ConsumerSpec consumer : stream.consumers()) {
            String name = stream.name() + " > " + consumer.name();
            fields.context()
                    .declare(NameKind.CONSUMER, name, fields.nodeOf(CONSUMERS).location());
        }
    }
}
