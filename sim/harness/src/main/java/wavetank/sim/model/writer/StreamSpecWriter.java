package wavetank.sim.model.writer;

import java.util.Locale;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;

/** Formats streams and consumers. Every field of their configurations has a key. */
final class StreamSpecWriter {
    private static final String INDENT = "    ";

    private StreamSpecWriter() {}

    /** Formats an item of the {@code streams:} list. */
    static String formatItem(StreamSpec stream, String defaultAccount, CommentSource comments) {
        YamlMap map = new YamlMap()
                .string("account", stream.account(), defaultAccount)
                .putAll(settings(stream.config()))
                .optional(
                        "messages",
                        stream.messages(),
                        preload -> preload.count() + " x " + SizeFormat.format(preload.sizeBytes())
                                + YamlText.inlineComment(comments.inlineComment("messages of " + stream.name())))
                .strings("placed on", stream.placedOn())
                .string("leader", stream.leader());
        StringBuilder text = new StringBuilder("  - name: ")
                .append(YamlText.string(stream.name()))
                .append(YamlText.inlineComment(comments.inlineComment(stream.name())))
                .append('\n')
                .append(map.block(INDENT))
                .append(stream.consumers().isEmpty() ? "" : INDENT + "consumers:\n");
        for (ConsumerSpec consumer : stream.consumers()) {
            String item = config(consumer.config())
                    .string("leader", consumer.leader())
                    .optional("unprocessed", consumer.unprocessed(), String::valueOf)
                    .flow("name");
            String comment = comments.inlineComment(stream.name() + " > " + consumer.name());
            text.append(INDENT + "  - " + item + YamlText.inlineComment(comment) + "\n");
        }
        return text.toString();
    }

    static YamlMap config(StreamConfig config) {
        return new YamlMap().string("name", config.name()).putAll(settings(config));
    }

    private static YamlMap settings(StreamConfig config) {
        YamlMap map = new YamlMap()
                .strings("subjects", config.subjects())
                .integer("replicas", config.numReplicas(), 1)
                .constant("storage", config.storage(), Storage.FILE)
                .string("retention", retention(config.retention()), "limits")
                .constant("discard", config.discard(), Discard.OLD)
                .integer("max_msgs", config.maxMsgs(), 0)
                .size("max_bytes", config.maxBytes(), 0)
                .nanos("max_age", config.maxAgeNanos())
                .integer("max_msgs_per_subject", config.maxMsgsPerSubject(), 0)
                .size("max_msg_size", config.maxMsgSize(), 0)
                .integer("max_consumers", config.maxConsumers(), 0)
                .nanos("duplicate_window", config.duplicateWindowNanos())
                .string("description", config.description(), "");
        StreamSource mirror = config.mirror();
        if (mirror != null) {
            map.shorthand("mirror", source(mirror), "name");
        }
        map.list("sources", config.sources(), source -> source(source).flow("name"))
                .map("placement", config.placement(), StreamSpecWriter::placement)
                .string("compression", config.compression(), "")
                .integer("first_seq", config.firstSeq(), 0)
                .map("subject_transform", config.subjectTransform(), StreamSpecWriter::transform)
                .map("republish", config.republish(), StreamSpecWriter::republish)
                .putAll(flags(config))
                .nanos("subject_delete_marker_ttl", config.subjectDeleteMarkerTtlNanos())
                .string("persist_mode", config.persistMode(), "");
        if (!config.consumerLimits().equals(ConsumerLimits.NONE)) {
            map.map(
                    "consumer_limits",
                    new YamlMap()
                            .nanos("inactive_threshold", config.consumerLimits().inactiveThresholdNanos())
                            .integer("max_ack_pending", config.consumerLimits().maxAckPending(), 0));
        }
        return map.stringMap("metadata", config.metadata());
    }

    private static YamlMap flags(StreamConfig config) {
        return new YamlMap()
                .flag("no_ack", config.noAck())
                .flag("allow_direct", config.allowDirect())
                .flag("mirror_direct", config.mirrorDirect())
                .flag("discard_new_per_subject", config.discardNewPerSubject())
                .flag("sealed", config.sealed())
                .flag("deny_delete", config.denyDelete())
                .flag("deny_purge", config.denyPurge())
                .flag("allow_rollup_hdrs", config.allowRollup())
                .flag("allow_msg_ttl", config.allowMsgTtl())
                .flag("allow_atomic", config.allowAtomic())
                .flag("allow_msg_counter", config.allowMsgCounter())
                .flag("allow_msg_schedules", config.allowMsgSchedules())
                .flag("allow_batched", config.allowBatched());
    }

    private static String retention(Retention retention) {
        return retention.name().toLowerCase(Locale.ROOT).replace("_", "");
    }

    private static YamlMap source(StreamSource source) {
        return new YamlMap()
                .string("name", source.name())
                .integer("opt_start_seq", source.startSeq(), 0)
                .time("opt_start_time", ApiTime.isZero(source.startTime()) ? null : source.startTime())
                .string("filter_subject", source.filterSubject(), "")
                .list("subject_transforms", source.subjectTransforms(), transform -> transform(transform)
                        .flow())
                .map("external", source.external(), external -> new YamlMap()
                        .string("api", external.api())
                        .string("deliver", external.deliver(), ""))
                .map("consumer", source.consumer(), consumer -> new YamlMap()
                        .string("name", consumer.name())
                        .string("deliver_subject", consumer.deliverSubject()));
    }

    private static YamlMap transform(SubjectTransform transform) {
        return new YamlMap().string("src", transform.src(), "").string("dest", transform.dest(), "");
    }

    private static YamlMap republish(Republish republish) {
        return new YamlMap()
                .string("src", republish.src(), "")
                .string("dest", republish.dest(), "")
                .flag("headers_only", republish.headersOnly());
    }

    private static YamlMap placement(Placement placement) {
        return new YamlMap()
                .string("cluster", placement.cluster(), "")
                .strings("tags", placement.tags())
                .string("preferred", placement.preferred(), "");
    }

    static YamlMap config(ConsumerConfig config) {
        YamlMap map = new YamlMap().string("name", config.name(), "");
        if (config.isDurable()) {
            map.string("durable", config.durableName(), config.name());
        }
        map.constant("ack", config.ackPolicy(), AckPolicy.EXPLICIT)
                .integer("replicas", config.numReplicas(), 0)
                .flag("ephemeral", !config.isDurable());
        if (config.deliverSubject().equals("deliver." + config.effectiveName())) {
            map.flag("push", true);
        } else {
            map.string("deliver subject", config.deliverSubject(), "");
        }
        boolean isFilterList =
                config.filterSubject().isEmpty() && config.filterSubjects().size() > 1;
        return map.string("filter", config.filterSubject(), "")
                .strings(isFilterList ? "filter" : "filter subjects", config.filterSubjects())
                .nanos("ack wait", config.ackWaitNanos())
                .list("backoff", config.backoffNanos(), DurationFormat::formatNanos)
                .integer("max deliver", config.maxDeliver(), 0)
                .integer("max ack pending", config.maxAckPending(), 0)
                .putAll(deliverySettings(config))
                .nanos("inactive threshold", config.inactiveThresholdNanos())
                .time("pause until", config.pauseUntil())
                .flag("memory", config.memStorage())
                .flag("direct", config.direct())
                .flag("sourcing", config.sourcing())
                .string("description", config.description(), "")
                .stringMap("metadata", config.metadata());
    }

    private static YamlMap deliverySettings(ConsumerConfig config) {
        return new YamlMap()
                .constant("deliver", config.deliverPolicy(), DeliverPolicy.ALL)
                .integer("start sequence", config.optStartSeq(), 0)
                .time("start time", config.optStartTime())
                .constant("replay", config.replayPolicy(), ReplayPolicy.INSTANT)
                .flag("headers only", config.headersOnly())
                .string("sample", config.sampleFrequency(), "")
                .integer("max waiting", config.maxWaiting(), 0)
                .integer("max batch", config.maxRequestBatch(), 0)
                .nanos("max expires", config.maxRequestExpiresNanos())
                .size("max bytes", config.maxRequestMaxBytes(), 0)
                .strings("priority groups", config.priorityGroups())
                .string("priority policy", config.priorityPolicy(), "")
                .nanos("priority timeout", config.priorityTimeoutNanos())
                .string("deliver group", config.deliverGroup(), "")
                .flag("flow control", config.flowControl())
                .nanos("heartbeat", config.idleHeartbeatNanos())
                .integer("rate limit", config.rateLimitBps(), 0);
    }
}
