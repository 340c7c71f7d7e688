package wavetank.sim.natscli.kv;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.kernel.Micros;
import wavetank.sim.gocompat.GoStrconv;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.ByteSizeParser;
import wavetank.sim.natscli.common.MetadataFlags;

/**
 * The flags of {@code kv add} and {@code kv edit}, and their conversion to a stream configuration. They are validated
 * before the CLI connects.
 */
final class KvBucketFlags {
    private static final int MAX_HISTORY = 64;
    private static final int INT_BITS = 32;
    private static final int LONG_BITS = 64;
    private static final long DUPLICATE_WINDOW_NANOS = 2 * Micros.MINUTE * Micros.NANOS_PER_MICRO;

    private final ParsedArgs args;
    private final int history;
    private final int maxValueSize;
    private final long maxBucketSize;

    private KvBucketFlags(ParsedArgs args) throws CommandException {
        this.args = args;
        this.history = parseHistory(args.string("history"));
        this.maxValueSize = (int) parseSize(args.string("max-value-size"), INT_BITS);
        this.maxBucketSize = parseSize(args.string("max-bucket-size"), LONG_BITS);
    }

    static KvBucketFlags parse(ParsedArgs args) throws CommandException {
        return new KvBucketFlags(args);
    }

    private static int parseHistory(String text) throws CommandException {
        long history;
        try {
            history = GoStrconv.atoi(text);
        } catch (GoStrconv.InvalidNumberException e) {
            throw CommandException.of("history: strconv.ParseInt: parsing " + GoText.quote(text) + ": invalid syntax");
        }
        if (history < 1) {
            throw CommandException.of("history: must be greater than or equal to 1");
        }
        if (history > MAX_HISTORY) {
            throw CommandException.of("history: must be less than or equal to 64");
        }
        return (int) history;
    }

    /** Parses a size in bytes; returns -1 (unlimited) if it is empty or 0. */
    private static long parseSize(String text, int bits) throws CommandException {
        long size = ByteSizeParser.parse(text, bits);
        return size == 0 ? -1 : size;
    }

    /** Returns whether the bucket uses per-key TTLs, which older servers do not support. */
    static boolean usesPerKeyTtl(StreamConfig config) {
        return config.subjectDeleteMarkerTtlNanos() > 0;
    }

    StreamConfig toNewConfig(String bucket) {
        StreamConfigBuilder config = StreamConfig.builder()
                .name(KvBucket.streamName(bucket))
                .maxConsumers(-1)
                .maxMsgs(-1)
                .discard(Discard.NEW)
                .denyDelete(true)
                .allowRollup(true)
                .allowDirect(true)
                .storage(args.string("storage").startsWith("m") ? Storage.MEMORY : Storage.FILE)
                .maxMsgsPerSubject(history)
                .maxMsgSize(maxValueSize)
                .maxBytes(maxBucketSize)
                .numReplicas((int) Math.max(1, args.number("replicas")))
                .compression("none");
        if (!args.string("mirror").isEmpty()) {
            config.mirror(toStreamSource(args.string("mirror"), args.string("mirror-domain"), List.of()));
        } else {
            config.sources(sources(bucket));
        }
        applyFlags(config);
        return buildWithDerivedFields(config, bucket);
    }

    StreamConfig toEditedConfig(StreamConfig oldConfig, String bucket) {
        StreamConfigBuilder config = oldConfig.toBuilder()
                .maxMsgsPerSubject(args.isExplicit("history") ? history : oldConfig.maxMsgsPerSubject())
                .maxMsgSize(args.isExplicit("max-value-size") ? maxValueSize : oldConfig.maxMsgSize())
                .maxBytes(args.isExplicit("max-bucket-size") ? maxBucketSize : oldConfig.maxBytes())
                .numReplicas(args.isExplicit("replicas") ? (int) args.number("replicas") : oldConfig.numReplicas())
                .mirror(args.isTrue("no-mirror") ? null : oldConfig.mirror());
        List<StreamSource> sources = new ArrayList<>(oldConfig.sources());
        sources.addAll(sources(bucket));
        config.sources(sources);
        applyFlags(config);
        return buildWithDerivedFields(config, bucket);
    }

    /** Applies the flags that {@code kv add} and {@code kv edit} share. */
    private void applyFlags(StreamConfigBuilder config) {
        String cluster = args.string("cluster");
        List<String> tags = args.strings("tags");
        if (args.isExplicit("description")) {
            config.description(args.string("description"));
        }
        if (args.isExplicit("ttl")) {
            config.maxAgeNanos(args.durationNanos("ttl"));
        }
        if (args.isExplicit("marker-ttl")) {
            config.subjectDeleteMarkerTtlNanos(args.durationNanos("marker-ttl"));
        }
        if (!cluster.isEmpty() || !tags.isEmpty()) {
            config.placement(new Placement(cluster, tags, ""));
        }
        if (args.isExplicit("compress")) {
            config.compression(args.isTrue("compress") ? "s2" : "none");
        }
        if (args.isExplicit("metadata")) {
            config.metadata(MetadataFlags.parse(args.strings("metadata")));
        }
        if (!args.string("republish-source").isEmpty()
                && !args.string("republish-destination").isEmpty()) {
            config.republish(new Republish(
                    args.string("republish-source"),
                    args.string("republish-destination"),
                    args.isTrue("republish-headers")));
        }
    }

    /** Sets the fields that are derived from other fields, then builds the configuration. */
    private static StreamConfig buildWithDerivedFields(StreamConfigBuilder config, String bucket) {
        boolean isMirror = config.mirror() != null;
        config.subjects(isMirror ? List.of() : List.of(keySubjectFilter(bucket)));
        config.mirrorDirect(isMirror);
        config.allowMsgTtl(config.subjectDeleteMarkerTtlNanos() > 0);
        config.duplicateWindowNanos(
                config.maxAgeNanos() > 0
                        ? Math.min(DUPLICATE_WINDOW_NANOS, config.maxAgeNanos())
                        : DUPLICATE_WINDOW_NANOS);
        return config.build();
    }

    private List<StreamSource> sources(String bucket) {
        List<StreamSource> sources = new ArrayList<>();
        for (String name : args.strings("source")) {
            String origin = KvBucket.bucketNameOf(name);
            sources.add(toStreamSource(
                    origin, "", List.of(new SubjectTransform(keySubjectFilter(origin), keySubjectFilter(bucket)))));
        }
        return sources;
    }

    private static StreamSource toStreamSource(String bucket, String domain, List<SubjectTransform> transforms) {
        ExternalStream external = domain.isEmpty() ? null : new ExternalStream("$JS." + domain + ".API", "");
        String stream = KvBucket.streamName(KvBucket.bucketNameOf(bucket));
        return new StreamSource(stream, 0, ApiTime.ZERO, "", transforms, external);
    }

    private static String keySubjectFilter(String bucket) {
        return "$KV." + bucket + ".>";
    }
}
