package wavetank.sim.json;

import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;

/**
 * Stream and consumer configurations as nats.go serializes them. Some {@code nats} CLI commands create streams and
 * consumers through nats.go, whose fields and field order differ from the CLI's own.
 */
final class NatsGoJson {
    private NatsGoJson() {}

    static void writeStream(GoJsonWriter out, StreamConfig config) {
        out.string("name", config.name());
        out.stringUnlessEmpty("description", config.description());
        out.stringsUnlessEmpty("subjects", config.subjects());
        out.string("retention", EnumJson.toJson(config.retention()));
        out.number("max_consumers", config.maxConsumers());
        out.number("max_msgs", config.maxMsgs());
        out.number("max_bytes", config.maxBytes());
        out.string("discard", EnumJson.toJson(config.discard()));
        out.number("max_age", config.maxAgeNanos());
        out.number("max_msgs_per_subject", config.maxMsgsPerSubject());
        out.numberUnlessZero("max_msg_size", config.maxMsgSize());
        out.string("storage", EnumJson.toJson(config.storage()));
        out.number("num_replicas", config.numReplicas());
        out.numberUnlessZero("duplicate_window", config.duplicateWindowNanos());
        out.objectUnlessNull("placement", config.placement(), NatsGoJson::writePlacement);
        out.objectUnlessNull("mirror", config.mirror(), NatsCliJson::writeSource);
        out.objectsUnlessEmpty("sources", config.sources(), NatsCliJson::writeSource);
        out.boolUnlessFalse("sealed", config.sealed());
        out.boolUnlessFalse("deny_delete", config.denyDelete());
        out.boolUnlessFalse("deny_purge", config.denyPurge());
        out.boolUnlessFalse("allow_rollup_hdrs", config.allowRollup());
        out.string("compression", config.compression());
        ApiJson.write(out, "republish", config.republish());
        out.bool("allow_direct", config.allowDirect());
        out.bool("mirror_direct", config.mirrorDirect());
        ApiJson.write(out, "consumer_limits", config.consumerLimits());
        out.stringMapUnlessEmpty("metadata", config.metadata());
        out.boolUnlessFalse("allow_msg_ttl", config.allowMsgTtl());
        out.numberUnlessZero("subject_delete_marker_ttl", config.subjectDeleteMarkerTtlNanos());
    }

    private static void writePlacement(GoJsonWriter out, Placement placement) {
        out.string("cluster", placement.cluster());
        out.stringsUnlessEmpty("tags", placement.tags());
    }

    static void writeConsumer(GoJsonWriter out, ConsumerConfig config) {
        out.stringUnlessEmpty("name", config.name());
        out.string("deliver_policy", EnumJson.toJson(config.deliverPolicy()));
        out.numberUnlessZero("opt_start_seq", config.optStartSeq());
        out.timeUnlessNull("opt_start_time", config.optStartTime());
        out.string("ack_policy", EnumJson.toJson(config.ackPolicy()));
        out.numberUnlessZero("ack_wait", config.ackWaitNanos());
        out.numberUnlessZero("max_deliver", config.maxDeliver());
        out.stringUnlessEmpty("filter_subject", config.filterSubject());
        out.string("replay_policy", EnumJson.toJson(config.replayPolicy()));
        out.boolUnlessFalse("flow_control", config.flowControl());
        out.numberUnlessZero("idle_heartbeat", config.idleHeartbeatNanos());
        out.boolUnlessFalse("headers_only", config.headersOnly());
        out.stringUnlessEmpty("deliver_subject", config.deliverSubject());
        out.numberUnlessZero("inactive_threshold", config.inactiveThresholdNanos());
        out.number("num_replicas", config.numReplicas());
        out.boolUnlessFalse("mem_storage", config.memStorage());
    }
}
