package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of consumers (NATS {@code ConsumerConfig}, {@code ConsumerInfo}). Writes fields in the server's order
 * and reads them in any order.
 */
public final class ConsumerJson {
    private ConsumerJson() {}

    static void writeInfo(GoJsonWriter out, ConsumerInfo info) {
        out.string("stream_name", info.streamName());
        out.string("name", info.name());
        out.time("created", info.created());
        if (!info.config().equals(ConsumerConfig.NONE)) {
            out.object("config", nested -> writeConfig(nested, info.config()));
        }
        writeInfoTail(out, info);
    }

    /**
     * Writes the fields after name, creation time and configuration, which the server and the {@code nats} CLI order
     * identically.
     */
    static void writeInfoTail(GoJsonWriter out, ConsumerInfo info) {
        out.object("delivered", nested -> writeSequence(nested, info.delivered()));
        out.object("ack_floor", nested -> writeSequence(nested, info.ackFloor()));
        out.number("num_ack_pending", info.numAckPending());
        out.number("num_redelivered", info.numRedelivered());
        out.number("num_waiting", info.numWaiting());
        out.number("num_pending", info.numPending());
        out.objectUnlessNull("cluster", info.cluster(), ClusterJson::writeCluster);
        out.boolUnlessFalse("push_bound", info.pushBound());
        out.boolUnlessFalse("paused", info.paused());
        out.numberUnlessZero("pause_remaining", info.pauseRemainingNanos());
        out.time("ts", info.ts());
        List<String> groups = info.config().priorityGroups();
        out.objectsUnlessEmpty(
                "priority_groups",
                groups.subList(0, Math.min(1, groups.size())),
                (nested, group) -> writeGroup(nested, group, info.pinned()));
    }

    /** Writes a priority group. The server reports only the first one. */
    private static void writeGroup(GoJsonWriter out, String group, ConsumerInfo.Pinned pinned) {
        out.string("group", group);
        out.stringUnlessEmpty("pinned_client_id", pinned.client());
        out.time("pinned_ts", pinned.since());
    }

    private static ConsumerInfo.Pinned readPinned(List<JsonObject> groups, ConsumerConfig config) {
        if (groups.isEmpty()) {
            return config.priorityGroups().isEmpty() ? ConsumerInfo.Pinned.NONE : ConsumerInfo.Pinned.UNREPORTED;
        }
        return new ConsumerInfo.Pinned(
                groups.get(0).string("pinned_client_id"), groups.get(0).time("pinned_ts"));
    }

    static ConsumerInfo readInfo(JsonObject in) {
        JsonObject configJson = in.object("config");
        ConsumerConfig config = configJson == null ? ConsumerConfig.NONE : readConfig(configJson);
        return new ConsumerInfo(
                in.string("stream_name"),
                in.string("name"),
                in.time("created"),
                config,
                readSequence(in.objectOrEmpty("delivered")),
                readSequence(in.objectOrEmpty("ack_floor")),
                in.integer("num_ack_pending"),
                in.integer("num_redelivered"),
                in.integer("num_waiting"),
                in.number("num_pending"),
                ClusterJson.readCluster(in.object("cluster")),
                in.bool("push_bound"),
                in.bool("paused"),
                in.number("pause_remaining"),
                readPinned(in.objects("priority_groups"), config),
                in.time("ts"));
    }

    static List<ConsumerInfo> readInfos(JsonObject in, String name) {
        List<ConsumerInfo> infos = new ArrayList<>();
        in.objects(name).forEach(info -> infos.add(readInfo(info)));
        return infos;
    }

    /** Returns the consumers in an array field, or null if the field is absent. */
    static @Nullable List<ConsumerInfo> readInfosOrNull(JsonObject in, String name) {
        return in.has(name) ? readInfos(in, name) : null;
    }

    private static void writeSequence(GoJsonWriter out, SequenceInfo sequence) {
        out.number("consumer_seq", sequence.consumerSeq());
        out.number("stream_seq", sequence.streamSeq());
        out.timeUnlessZero("last_active", sequence.lastActive());
    }

    private static SequenceInfo readSequence(JsonObject in) {
        return new SequenceInfo(in.number("consumer_seq"), in.number("stream_seq"), in.time("last_active"));
    }

    public static void writeConfig(GoJsonWriter out, ConsumerConfig c) {
        out.stringUnlessEmpty("durable_name", c.durableName());
        out.stringUnlessEmpty("name", c.name());
        out.stringUnlessEmpty("description", c.description());
        out.string("deliver_policy", EnumJson.toJson(c.deliverPolicy()));
        out.numberUnlessZero("opt_start_seq", c.optStartSeq());
        out.timeUnlessNull("opt_start_time", c.optStartTime());
        out.string("ack_policy", EnumJson.toJson(c.ackPolicy()));
        out.numberUnlessZero("ack_wait", c.ackWaitNanos());
        out.numberUnlessZero("max_deliver", c.maxDeliver());
        out.numbersUnlessEmpty("backoff", c.backoffNanos());
        out.stringUnlessEmpty("filter_subject", c.filterSubject());
        out.stringsUnlessEmpty("filter_subjects", c.filterSubjects());
        out.string("replay_policy", EnumJson.toJson(c.replayPolicy()));
        out.numberUnlessZero("rate_limit_bps", c.rateLimitBps());
        out.stringUnlessEmpty("sample_freq", c.sampleFrequency());
        out.numberUnlessZero("max_waiting", c.maxWaiting());
        out.numberUnlessZero("max_ack_pending", c.maxAckPending());
        out.boolUnlessFalse("flow_control", c.flowControl());
        out.boolUnlessFalse("headers_only", c.headersOnly());
        out.numberUnlessZero("max_batch", c.maxRequestBatch());
        out.numberUnlessZero("max_expires", c.maxRequestExpiresNanos());
        out.numberUnlessZero("max_bytes", c.maxRequestMaxBytes());
        out.stringUnlessEmpty("deliver_subject", c.deliverSubject());
        out.stringUnlessEmpty("deliver_group", c.deliverGroup());
        out.numberUnlessZero("idle_heartbeat", c.idleHeartbeatNanos());
        out.numberUnlessZero("inactive_threshold", c.inactiveThresholdNanos());
        out.number("num_replicas", c.numReplicas());
        out.boolUnlessFalse("mem_storage", c.memStorage());
        out.boolUnlessFalse("direct", c.direct());
        out.boolUnlessFalse("sourcing", c.sourcing());
        out.stringMapUnlessEmpty("metadata", c.metadata());
        out.timeUnlessNull("pause_until", c.pauseUntil());
        out.stringsUnlessEmpty("priority_groups", c.priorityGroups());
        out.stringUnlessEmpty("priority_policy", c.priorityPolicy());
        out.numberUnlessZero("priority_timeout", c.priorityTimeoutNanos());
    }

    public static ConsumerConfig readConfig(JsonObject in) {
        ConsumerConfigBuilder c = ConsumerConfig.builder()
                .durableName(in.string("durable_name"))
                .name(in.string("name"))
                .description(in.string("description"))
                .deliverPolicy(EnumJson.readDeliverPolicy(in))
                .optStartSeq(in.number("opt_start_seq"))
                .optStartTime(in.timeOrNull("opt_start_time"))
                .ackPolicy(EnumJson.readAckPolicy(in))
                .ackWaitNanos(in.number("ack_wait"))
                .maxDeliver(in.integer("max_deliver"))
                .backoffNanos(in.numbers("backoff"))
                .filterSubject(in.string("filter_subject"))
                .filterSubjects(in.strings("filter_subjects"))
                .replayPolicy(EnumJson.readReplayPolicy(in))
                .rateLimitBps(in.number("rate_limit_bps"))
                .sampleFrequency(in.string("sample_freq"))
                .maxWaiting(in.integer("max_waiting"))
                .maxAckPending(in.integer("max_ack_pending"))
                .headersOnly(in.bool("headers_only"))
                .maxRequestBatch(in.integer("max_batch"))
                .maxRequestExpiresNanos(in.number("max_expires"))
                .maxRequestMaxBytes(in.integer("max_bytes"));
        readPush(in, c);
        c.inactiveThresholdNanos(in.number("inactive_threshold"));
        c.numReplicas(in.integer("num_replicas"));
        c.memStorage(in.bool("mem_storage"));
        c.direct(in.bool("direct"));
        c.sourcing(in.bool("sourcing"));
        c.metadata(in.stringMap("metadata"));
        c.pauseUntil(in.timeOrNull("pause_until"));
        c.priorityGroups(in.strings("priority_groups"));
        c.priorityPolicy(in.string("priority_policy").equals("none") ? "" : in.string("priority_policy"));
        c.priorityTimeoutNanos(in.number("priority_timeout"));
        return c.build();
    }

    private static void readPush(JsonObject in, ConsumerConfigBuilder c) {
        c.deliverSubject(in.string("deliver_subject"));
        c.deliverGroup(in.string("deliver_group"));
        c.flowControl(in.bool("flow_control"));
        c.idleHeartbeatNanos(in.number("idle_heartbeat"));
    }
}
