package wavetank.sim.json;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamState;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoText;

/**
 * JSON as the {@code nats} CLI writes it, in {@code -j} output and in create requests. The field order differs from the
 * server's. Printed output is indented by two spaces per level and has no trailing newline.
 */
public final class NatsCliJson {
    private NatsCliJson() {}

    /** Formats the output of {@code nats stream info -j}. */
    public static String streamInfo(StreamInfo info) {
        return GoText.indent(GoJsonWriter.object(out -> writeStreamInfo(out, info)));
    }

    /** Formats the output of {@code nats consumer info -j}. */
    public static String consumerInfo(ConsumerInfo info) {
        return GoText.indent(GoJsonWriter.object(out -> writeConsumerInfo(out, info)));
    }

    /** Formats the output of {@code nats stream ls -j} and {@code nats consumer ls -j}. */
    public static String names(List<String> names) {
        return names.isEmpty() ? "null" : GoText.indent(GoJsonWriter.stringArray(names));
    }

    /** Formats the output of {@code nats stream subjects -j}: the message count per subject. */
    public static String subjects(SortedMap<String, Long> subjects) {
        return GoText.indent(GoJsonWriter.object(out -> subjects.forEach(out::number)));
    }

    /** Formats the output of {@code nats stream gaps --json}: an array of sequence ranges. */
    public static String ranges(List<List<Long>> ranges) {
        return GoText.indent(ranges.toString().replace(" ", "").getBytes(StandardCharsets.UTF_8));
    }

    /** Formats the output of {@code nats stream get -j}. */
    public static String storedMessage(ApiResponse.StoredMessage message) {
        return GoText.indent(GoJsonWriter.object(out -> ResponseWriter.writeMessage(out, message)));
    }

    /** Formats the output of {@code nats rtt --json} for one server, measured at {@code time}. */
    public static String roundTripTime(String url, Instant time, long nanos) {
        byte[] target = GoJsonWriter.object(out -> {
            out.string("url", url);
            out.objects("results", List.of(url), (nested, address) -> {
                nested.time("time", time);
                nested.string("address", address);
                nested.number("rtt", nanos);
                nested.string("url", address);
            });
        });
        return GoText.indent(("[" + new String(target, StandardCharsets.UTF_8) + "]").getBytes(StandardCharsets.UTF_8));
    }

    private static void writeStreamInfo(GoJsonWriter out, StreamInfo info) {
        out.object("config", nested -> writeStreamConfig(nested, info.config()));
        out.time("created", info.created());
        out.object("state", nested -> writeState(nested, info.state()));
        out.stringUnlessEmpty("domain", info.domain());
        ApiJson.write(out, "cluster", info.cluster());
        ApiJson.write(out, "mirror", info.mirror());
        out.objectsUnlessEmpty("sources", info.sources(), ApiJson::writeFields);
        out.objectsUnlessEmpty("alternates", info.alternates(), ApiJson::writeFields);
        out.time("ts", info.ts());
    }

    public static void writeState(GoJsonWriter out, StreamState state) {
        out.number("messages", state.messages());
        out.number("bytes", state.bytes());
        out.number("first_seq", state.firstSeq());
        out.time("first_ts", state.firstTs());
        out.number("last_seq", state.lastSeq());
        out.time("last_ts", state.lastTs());
        out.numberUnlessZero("num_deleted", state.numDeleted());
        out.numbersUnlessEmpty("deleted", state.deleted());
        out.numberUnlessZero("num_subjects", state.numSubjects());
        out.numberMapUnlessEmpty("subjects", state.subjects());
        ApiJson.write(out, "lost", state.lost());
        out.number("consumer_count", state.consumerCount());
    }

    private static void writeConsumerInfo(GoJsonWriter out, ConsumerInfo info) {
        out.string("stream_name", info.streamName());
        out.string("name", info.name());
        out.object("config", nested -> writeConsumerConfig(nested, info.config()));
        out.time("created", info.created());
        ConsumerInfoJson.writeStateFields(out, info);
    }

    public static void writeStreamConfig(GoJsonWriter out, StreamConfig config) {
        out.string("name", config.name());
        out.stringUnlessEmpty("description", config.description());
        out.stringsUnlessEmpty("subjects", config.subjects());
        out.string("retention", EnumJson.toJson(config.retention()));
        out.number("max_consumers", config.maxConsumers());
        out.number("max_msgs_per_subject", config.maxMsgsPerSubject());
        out.number("max_msgs", config.maxMsgs());
        out.number("max_bytes", config.maxBytes());
        out.number("max_age", config.maxAgeNanos());
        out.numberUnlessZero("max_msg_size", config.maxMsgSize());
        out.string("storage", EnumJson.toJson(config.storage()));
        out.string("discard", EnumJson.toJson(config.discard()));
        out.number("num_replicas", config.numReplicas());
        out.boolUnlessFalse("no_ack", config.noAck());
        out.numberUnlessZero("duplicate_window", config.duplicateWindowNanos());
        ApiJson.write(out, "placement", config.placement());
        out.objectUnlessNull("mirror", config.mirror(), NatsCliJson::writeSource);
        out.objectsUnlessEmpty("sources", config.sources(), NatsCliJson::writeSource);
        // The CLI omits the default compression, "none".
        out.stringUnlessEmpty("compression", config.compression().equals("none") ? "" : config.compression());
        ApiJson.write(out, "subject_transform", config.subjectTransform());
        ApiJson.write(out, "republish", config.republish());
        out.bool("sealed", config.sealed());
        out.bool("deny_delete", config.denyDelete());
        out.bool("deny_purge", config.denyPurge());
        out.bool("allow_rollup_hdrs", config.allowRollup());
        out.bool("allow_direct", config.allowDirect());
        out.bool("mirror_direct", config.mirrorDirect());
        out.boolUnlessFalse("discard_new_per_subject", config.discardNewPerSubject());
        out.numberUnlessZero("first_seq", config.firstSeq());
        out.stringMapUnlessEmpty("metadata", config.metadata());
        out.boolUnlessFalse("allow_msg_ttl", config.allowMsgTtl());
        out.numberUnlessZero("subject_delete_marker_ttl", config.subjectDeleteMarkerTtlNanos());
        ApiJson.write(out, "consumer_limits", config.consumerLimits());
        out.boolUnlessFalse("allow_atomic", config.allowAtomic());
        out.boolUnlessFalse("allow_msg_counter", config.allowMsgCounter());
        out.boolUnlessFalse("allow_msg_schedules", config.allowMsgSchedules());
        out.stringUnlessEmpty("persist_mode", config.persistMode());
        out.boolUnlessFalse("allow_batched", config.allowBatched());
    }

    static void writeSource(GoJsonWriter out, StreamSource source) {
        out.string("name", source.name());
        out.numberUnlessZero("opt_start_seq", source.startSeq());
        out.timeUnlessZero("opt_start_time", source.startTime());
        out.stringUnlessEmpty("filter_subject", source.filterSubject());
        ApiJson.write(out, "external", source.external());
        out.objectsUnlessEmpty("subject_transforms", source.subjectTransforms(), ApiJson::writeFields);
    }

    /** Formats a message for {@code nats subscribe --dump}: the nats.go {@code Msg} struct on one line. */
    public static String dumpedMessage(String subject, String reply, Headers headers, Payload body) {
        SortedMap<String, List<String>> values = new TreeMap<>();
        headers.fields().forEach(header -> values.computeIfAbsent(header.name(), name -> new ArrayList<>())
                .add(header.value()));
        byte[] json = GoJsonWriter.object(out -> {
            out.string("Subject", subject);
            out.string("Reply", reply);
            if (values.isEmpty()) {
                out.nullValue("Header");
            } else {
                out.object("Header", nested -> values.forEach(nested::strings));
            }
            out.string("Data", Base64.getEncoder().encodeToString(body.toBytes()));
            out.nullValue("Sub");
        });
        return new String(json, StandardCharsets.UTF_8);
    }

    static void writeConsumerConfig(GoJsonWriter out, ConsumerConfig config) {
        out.stringUnlessEmpty("description", config.description());
        out.string("ack_policy", EnumJson.toJson(config.ackPolicy()));
        out.numberUnlessZero("ack_wait", config.ackWaitNanos());
        out.string("deliver_policy", EnumJson.toJson(config.deliverPolicy()));
        out.stringUnlessEmpty("deliver_subject", config.deliverSubject());
        out.stringUnlessEmpty("deliver_group", config.deliverGroup());
        out.stringUnlessEmpty("durable_name", config.durableName());
        out.stringUnlessEmpty("name", config.name());
        out.stringUnlessEmpty("filter_subject", config.filterSubject());
        out.stringsUnlessEmpty("filter_subjects", config.filterSubjects());
        out.boolUnlessFalse("flow_control", config.flowControl());
        out.numberUnlessZero("idle_heartbeat", config.idleHeartbeatNanos());
        out.numberUnlessZero("max_ack_pending", config.maxAckPending());
        out.numberUnlessZero("max_deliver", config.maxDeliver());
        out.numbersUnlessEmpty("backoff", config.backoffNanos());
        out.numberUnlessZero("max_waiting", config.maxWaiting());
        out.numberUnlessZero("opt_start_seq", config.optStartSeq());
        out.timeUnlessNull("opt_start_time", config.optStartTime());
        out.numberUnlessZero("rate_limit_bps", config.rateLimitBps());
        out.string("replay_policy", EnumJson.toJson(config.replayPolicy()));
        out.stringUnlessEmpty("sample_freq", config.sampleFrequency());
        out.boolUnlessFalse("headers_only", config.headersOnly());
        out.numberUnlessZero("max_batch", config.maxRequestBatch());
        out.numberUnlessZero("max_expires", config.maxRequestExpiresNanos());
        out.numberUnlessZero("max_bytes", config.maxRequestMaxBytes());
        out.numberUnlessZero("inactive_threshold", config.inactiveThresholdNanos());
        out.number("num_replicas", config.numReplicas());
        out.boolUnlessFalse("mem_storage", config.memStorage());
        out.stringMapUnlessEmpty("metadata", config.metadata());
        // Never omitted: the CLI's field is a time.Time, not a pointer.
        Instant pauseUntil = config.pauseUntil();
        out.time("pause_until", pauseUntil == null ? ApiTime.ZERO : pauseUntil);
        out.stringsUnlessEmpty("priority_groups", config.priorityGroups());
        out.stringUnlessEmpty("priority_policy", config.priorityPolicy());
        out.numberUnlessZero("priority_timeout", config.priorityTimeoutNanos());
        out.boolUnlessFalse("direct", config.direct());
    }
}
