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
    public static String roundTrip(String url, Instant time, long nanos) {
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
        ConsumerInfoJson.writeTail(out, info);
    }

    public static void writeStreamConfig(GoJsonWriter out, StreamConfig c) {
        out.string("name", c.name());
        out.stringUnlessEmpty("description", c.description());
        out.stringsUnlessEmpty("subjects", c.subjects());
        out.string("retention", EnumJson.toJson(c.retention()));
        out.number("max_consumers", c.maxConsumers());
        out.number("max_msgs_per_subject", c.maxMsgsPerSubject());
        out.number("max_msgs", c.maxMsgs());
        out.number("max_bytes", c.maxBytes());
        out.number("max_age", c.maxAgeNanos());
        out.numberUnlessZero("max_msg_size", c.maxMsgSize());
        out.string("storage", EnumJson.toJson(c.storage()));
        out.string("discard", EnumJson.toJson(c.discard()));
        out.number("num_replicas", c.numReplicas());
        out.boolUnlessFalse("no_ack", c.noAck());
        out.numberUnlessZero("duplicate_window", c.duplicateWindowNanos());
        ApiJson.write(out, "placement", c.placement());
        out.objectUnlessNull("mirror", c.mirror(), NatsCliJson::writeSource);
        out.objectsUnlessEmpty("sources", c.sources(), NatsCliJson::writeSource);
        // The CLI's zero value for compression is "none", which it omits.
        out.stringUnlessEmpty("compression", c.compression().equals("none") ? "" : c.compression());
        ApiJson.write(out, "subject_transform", c.subjectTransform());
        ApiJson.write(out, "republish", c.republish());
        out.bool("sealed", c.sealed());
        out.bool("deny_delete", c.denyDelete());
        out.bool("deny_purge", c.denyPurge());
        out.bool("allow_rollup_hdrs", c.allowRollup());
        out.bool("allow_direct", c.allowDirect());
        out.bool("mirror_direct", c.mirrorDirect());
        out.boolUnlessFalse("discard_new_per_subject", c.discardNewPerSubject());
        out.numberUnlessZero("first_seq", c.firstSeq());
        out.stringMapUnlessEmpty("metadata", c.metadata());
        out.boolUnlessFalse("allow_msg_ttl", c.allowMsgTtl());
        out.numberUnlessZero("subject_delete_marker_ttl", c.subjectDeleteMarkerTtlNanos());
        ApiJson.write(out, "consumer_limits", c.consumerLimits());
        out.boolUnlessFalse("allow_atomic", c.allowAtomic());
        out.boolUnlessFalse("allow_msg_counter", c.allowMsgCounter());
        out.boolUnlessFalse("allow_msg_schedules", c.allowMsgSchedules());
        out.stringUnlessEmpty("persist_mode", c.persistMode());
        out.boolUnlessFalse("allow_batched", c.allowBatched());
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

    static void writeConsumerConfig(GoJsonWriter out, ConsumerConfig c) {
        out.stringUnlessEmpty("description", c.description());
        out.string("ack_policy", EnumJson.toJson(c.ackPolicy()));
        out.numberUnlessZero("ack_wait", c.ackWaitNanos());
        out.string("deliver_policy", EnumJson.toJson(c.deliverPolicy()));
        out.stringUnlessEmpty("deliver_subject", c.deliverSubject());
        out.stringUnlessEmpty("deliver_group", c.deliverGroup());
        out.stringUnlessEmpty("durable_name", c.durableName());
        out.stringUnlessEmpty("name", c.name());
        out.stringUnlessEmpty("filter_subject", c.filterSubject());
        out.stringsUnlessEmpty("filter_subjects", c.filterSubjects());
        out.boolUnlessFalse("flow_control", c.flowControl());
        out.numberUnlessZero("idle_heartbeat", c.idleHeartbeatNanos());
        out.numberUnlessZero("max_ack_pending", c.maxAckPending());
        out.numberUnlessZero("max_deliver", c.maxDeliver());
        out.numbersUnlessEmpty("backoff", c.backoffNanos());
        out.numberUnlessZero("max_waiting", c.maxWaiting());
        out.numberUnlessZero("opt_start_seq", c.optStartSeq());
        out.timeUnlessNull("opt_start_time", c.optStartTime());
        out.numberUnlessZero("rate_limit_bps", c.rateLimitBps());
        out.string("replay_policy", EnumJson.toJson(c.replayPolicy()));
        out.stringUnlessEmpty("sample_freq", c.sampleFrequency());
        out.boolUnlessFalse("headers_only", c.headersOnly());
        out.numberUnlessZero("max_batch", c.maxRequestBatch());
        out.numberUnlessZero("max_expires", c.maxRequestExpiresNanos());
        out.numberUnlessZero("max_bytes", c.maxRequestMaxBytes());
        out.numberUnlessZero("inactive_threshold", c.inactiveThresholdNanos());
        out.number("num_replicas", c.numReplicas());
        out.boolUnlessFalse("mem_storage", c.memStorage());
        out.stringMapUnlessEmpty("metadata", c.metadata());
        // Never omitted: the CLI's field is a time.Time, not a pointer.
        Instant pauseUntil = c.pauseUntil();
        out.time("pause_until", pauseUntil == null ? ApiTime.ZERO : pauseUntil);
        out.stringsUnlessEmpty("priority_groups", c.priorityGroups());
        out.stringUnlessEmpty("priority_policy", c.priorityPolicy());
        out.numberUnlessZero("priority_timeout", c.priorityTimeoutNanos());
        out.boolUnlessFalse("direct", c.direct());
    }
}
