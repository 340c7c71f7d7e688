package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;

/** Formats streams and consumers in the syntax that {@link StreamSpecParser} parses. Default values are omitted. */
final class StreamSpecWriter {
    /** A key and the function that formats its value. An empty result omits the key. */
    private record KeyWriter(String key, Function<StreamConfig, String> formatter) {}

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long DEFAULT_DUPLICATE_WINDOW_NANOS = 2 * Micros.MINUTE * NANOS_PER_MICRO;

    private static final List<KeyWriter> KEY_WRITERS = List.of(
            new KeyWriter("subjects", c -> formatStringList(c.subjects())),
            numberKey("replicas", StreamConfig::numReplicas, 1),
            new KeyWriter("storage", c -> omitDefault(keyword(c.storage()), "file")),
            new KeyWriter("retention", c -> omitDefault(formatRetention(c.retention()), "limits")),
            new KeyWriter("discard", c -> omitDefault(keyword(c.discard()), "old")),
            numberKey("max_msgs", StreamConfig::maxMsgs, -1),
            new KeyWriter("max_bytes", c -> formatSize(c.maxBytes())),
            new KeyWriter("max_age", c -> formatDuration(c.maxAgeNanos())),
            numberKey("max_msgs_per_subject", StreamConfig::maxMsgsPerSubject, -1),
            new KeyWriter("max_msg_size", c -> formatSize(c.maxMsgSize())),
            numberKey("max_consumers", StreamConfig::maxConsumers, -1),
            new KeyWriter(
                    "duplicate_window",
                    c -> omitDefault(formatDuration(c.duplicateWindowNanos()), defaultDuplicateWindow(c))),
            new KeyWriter("description", c -> formatString(c.description())),
            new KeyWriter("mirror", c -> formatSource(c.mirror())),
            new KeyWriter("sources", c -> formatList(c.sources(), StreamSpecWriter::formatSource)),
            new KeyWriter("placement", c -> formatPlacement(c.placement())),
            new KeyWriter("compression", c -> omitDefault(c.compression(), "none")),
            numberKey("first_seq", StreamConfig::firstSeq, 0),
            new KeyWriter("subject_transform", c -> formatTransform(c.subjectTransform())),
            new KeyWriter("republish", c -> formatRepublish(c.republish())),
            flagKey("no_ack", StreamConfig::noAck),
            flagKey("allow_direct", StreamConfig::allowDirect),
            flagKey("mirror_direct", StreamConfig::mirrorDirect),
            flagKey("discard_new_per_subject", StreamConfig::discardNewPerSubject),
            flagKey("deny_delete", StreamConfig::denyDelete),
            flagKey("deny_purge", StreamConfig::denyPurge),
            flagKey("allow_rollup_hdrs", StreamConfig::allowRollup),
            flagKey("allow_msg_ttl", StreamConfig::allowMsgTtl),
            flagKey("allow_atomic", StreamConfig::allowAtomic),
            flagKey("allow_msg_counter", StreamConfig::allowMsgCounter),
            flagKey("allow_msg_schedules", StreamConfig::allowMsgSchedules),
            flagKey("allow_batched", StreamConfig::allowBatched),
            new KeyWriter("subject_delete_marker_ttl", c -> formatDuration(c.subjectDeleteMarkerTtlNanos())),
            new KeyWriter("persist_mode", c -> omitDefault(c.persistMode(), "default")),
            new KeyWriter("consumer_limits", c -> formatConsumerLimits(c.consumerLimits())),
            new KeyWriter("metadata", StreamSpecWriter::formatMetadata));

    private StreamSpecWriter() {}

    /** Formats a stream as a list item indented by two spaces, omitting the account if it is the default. */
    static String formatItem(StreamSpec stream, String defaultAccount, CommentSource comments) {
        List<String> lines = new ArrayList<>();
        lines.add("name: " + TopologyWriter.quote(stream.name())
                + formatInlineComment(comments.inlineComment(stream.name())));
        if (!stream.account().equals(defaultAccount)) {
            lines.add("account: " + TopologyWriter.quote(stream.account()));
        }
        for (KeyWriter entry : KEY_WRITERS) {
            addIfNotEmpty(lines, entry.key(), entry.formatter().apply(stream.config()));
        }
        stream.messages()
                .ifPresent(preload ->
                        lines.add("messages: " + preload.count() + " x " + SizeFormat.format(preload.sizeBytes())
                                + formatInlineComment(comments.inlineComment("messages of " + stream.name()))));
        addIfNotEmpty(lines, "placed on", formatStringList(stream.placedOn()));
        stream.leader().ifPresent(leader -> lines.add("leader: " + TopologyWriter.quote(leader)));
        if (!stream.consumers().isEmpty()) {
            lines.add("consumers:");
            for (ConsumerSpec consumer : stream.consumers()) {
                String comment = formatInlineComment(comments.inlineComment(stream.name() + " > " + consumer.name()));
                lines.add("  - " + formatConsumer(consumer) + comment);
            }
        }
        return "  - " + String.join("\n    ", lines) + "\n";
    }

    private static String formatInlineComment(String text) {
        return text.isEmpty() ? "" : " # " + text.replaceAll("\\s+", " ");
    }

    private static void addIfNotEmpty(List<String> parts, String key, String value) {
        if (!value.isEmpty()) {
            parts.add(key + ": " + value);
        }
    }

    private static String formatConsumer(ConsumerSpec consumer) {
        ConsumerConfig config = consumer.config();
        List<String> parts = new ArrayList<>();
        parts.add("name: " + TopologyWriter.quote(consumer.name()));
        addIfNotEmpty(parts, "ack", config.ackPolicy() == AckPolicy.EXPLICIT ? "" : keyword(config.ackPolicy()));
        addIfNotEmpty(parts, "replicas", config.numReplicas() == 0 ? "" : String.valueOf(config.numReplicas()));
        addIfNotEmpty(parts, "ephemeral", config.isDurable() ? "" : "yes");
        addIfNotEmpty(parts, "push", config.isPull() ? "" : "yes");
        List<String> filters = config.filters();
        addIfNotEmpty(parts, "filter", filters.size() == 1 ? formatString(filters.get(0)) : formatStringList(filters));
        addIfNotEmpty(parts, "ack wait", formatDuration(config.ackWaitNanos()));
        addIfNotEmpty(parts, "backoff", formatList(config.backoffNanos(), StreamSpecWriter::formatDuration));
        addIfNotEmpty(parts, "max deliver", config.maxDeliver() <= 0 ? "" : String.valueOf(config.maxDeliver()));
        addIfNotEmpty(
                parts, "max ack pending", config.maxAckPending() == 0 ? "" : String.valueOf(config.maxAckPending()));
        addIfNotEmpty(parts, "leader", formatString(consumer.leader().orElse("")));
        addIfNotEmpty(
                parts,
                "unprocessed",
                consumer.unprocessed().map(String::valueOf).orElse(""));
        return parts.size() == 1 ? TopologyWriter.quote(consumer.name()) : TopologyWriter.flowMap(parts);
    }

    // Value formatting

    private static KeyWriter numberKey(String key, ToLongFunction<StreamConfig> value, long defaultValue) {
        return new KeyWriter(key, c -> {
            long number = value.applyAsLong(c);
            return number == defaultValue || number == 0 ? "" : String.valueOf(number);
        });
    }

    private static KeyWriter flagKey(String key, Predicate<StreamConfig> isSet) {
        return new KeyWriter(key, c -> isSet.test(c) ? "yes" : "");
    }

    private static String omitDefault(String value, String defaultValue) {
        return value.equals(defaultValue) ? "" : value;
    }

    private static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String formatRetention(Retention retention) {
        return retention == Retention.WORK_QUEUE ? "workqueue" : keyword(retention);
    }

    private static String formatSize(long bytes) {
        return bytes <= 0 ? "" : SizeFormat.format(bytes);
    }

    private static String formatDuration(long nanos) {
        return nanos <= 0 ? "" : DurationFormat.formatCompact(Math.max(1, nanos / NANOS_PER_MICRO));
    }

    /** Returns NATS {@code StreamDefaultDuplicatesWindow}, or the stream's maximum age if that is shorter. */
    private static String defaultDuplicateWindow(StreamConfig config) {
        long maxAgeNanos = config.maxAgeNanos();
        return formatDuration(
                maxAgeNanos > 0
                        ? Math.min(maxAgeNanos, DEFAULT_DUPLICATE_WINDOW_NANOS)
                        : DEFAULT_DUPLICATE_WINDOW_NANOS);
    }

    private static String formatString(String text) {
        return text.isEmpty() ? "" : TopologyWriter.quote(text);
    }

    private static String formatStringList(List<String> strings) {
        return formatList(strings, TopologyWriter::quote);
    }

    private static <T> String formatList(List<T> items, Function<T, String> formatter) {
        return items.isEmpty()
                ? ""
                : TopologyWriter.flowList(items.stream().map(formatter).toList());
    }

    private static String formatSource(@Nullable StreamSource source) {
        if (source == null) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        addIfNotEmpty(parts, "name", formatString(source.name()));
        addIfNotEmpty(parts, "opt_start_seq", source.startSeq() == 0 ? "" : String.valueOf(source.startSeq()));
        addIfNotEmpty(parts, "filter_subject", formatString(source.filterSubject()));
        addIfNotEmpty(
                parts, "subject_transforms", formatList(source.subjectTransforms(), StreamSpecWriter::formatTransform));
        addIfNotEmpty(parts, "external", formatExternalStream(source.external()));
        return parts.size() == 1 ? TopologyWriter.quote(source.name()) : TopologyWriter.flowMap(parts);
    }

    private static String formatExternalStream(@Nullable ExternalStream external) {
        if (external == null) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        addIfNotEmpty(parts, "api", formatString(external.api()));
        addIfNotEmpty(parts, "deliver", formatString(external.deliver()));
        return TopologyWriter.flowMap(parts);
    }

    private static String formatTransform(@Nullable SubjectTransform transform) {
        if (transform == null) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        parts.add("src: " + TopologyWriter.quote(transform.src()));
        addIfNotEmpty(parts, "dest", formatString(transform.dest()));
        return TopologyWriter.flowMap(parts);
    }

    private static String formatRepublish(@Nullable Republish republish) {
        if (republish == null) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        parts.add("src: " + TopologyWriter.quote(republish.src()));
        addIfNotEmpty(parts, "dest", formatString(republish.dest()));
        addIfNotEmpty(parts, "headers_only", republish.headersOnly() ? "yes" : "");
        return TopologyWriter.flowMap(parts);
    }

    private static String formatPlacement(@Nullable Placement placement) {
        if (placement == null
                || (placement.cluster().isEmpty() && placement.tags().isEmpty())) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        addIfNotEmpty(parts, "cluster", formatString(placement.cluster()));
        addIfNotEmpty(parts, "tags", formatStringList(placement.tags()));
        return TopologyWriter.flowMap(parts);
    }

    private static String formatConsumerLimits(ConsumerLimits limits) {
        List<String> parts = new ArrayList<>();
        addIfNotEmpty(parts, "inactive_threshold", formatDuration(limits.inactiveThresholdNanos()));
        addIfNotEmpty(
                parts, "max_ack_pending", limits.maxAckPending() == 0 ? "" : String.valueOf(limits.maxAckPending()));
        return parts.isEmpty() ? "" : TopologyWriter.flowMap(parts);
    }

    private static String formatMetadata(StreamConfig config) {
        List<String> parts = config.metadata().entrySet().stream()
                .map(pair -> TopologyWriter.quote(pair.getKey()) + ": " + TopologyWriter.quote(pair.getValue()))
                .toList();
        return parts.isEmpty() ? "" : TopologyWriter.flowMap(parts);
    }
}
