package wavetank.sim.json;

import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;

/**
 * Stream and consumer configurations as nats.go serializes them. Some {@code nats} CLI commands create assets through
 * nats.go, whose fields and field order differ from the CLI's own.
 */
final class NatsGoJson {
    private NatsGoJson() {}

    static void writeStream(GoJsonWriter out, StreamConfig c) {
        out.string("name", c.name());
        out.stringUnlessEmpty("description", c.description());
        out.stringsUnlessEmpty("subjects", c.subjects());
        out.string("retention", EnumJson.toJson(c.retention()));
        out.number("max_consumers", c.maxConsumers());
        out.number("max_msgs", c.maxMsgs());
        out.number("max_bytes", c.maxBytes());
        out.string("discard", EnumJson.toJson(c.discard()));
        out.number("max_age", c.maxAgeNanos());
        out.number("max_msgs_per_subject", c.maxMsgsPerSubject());
        out.numberUnlessZero("max_msg_size", c.maxMsgSize());
        out.string("storage", EnumJson.toJson(c.storage()));
        out.number("num_replicas", c.numReplicas());
        out.numberUnlessZero("duplicate_window", c.duplicateWindowNanos());
        out.objectUnlessNull("placement", c.placement(), NatsGoJson::writePlacement);
        out.objectUnlessNull("mirror", c.mirror(), NatsCliJson::writeSource);
        out.objectsUnlessEmpty("sources", c.sources(), NatsCliJson::writeSource);
        out.boolUnlessFalse("sealed", c.sealed());
        out.boolUnlessFalse("deny_delete", c.denyDelete());
        out.boolUnlessFalse("deny_purge", c.denyPurge());
        out.boolUnlessFalse("allow_rollup_hdrs", c.allowRollup());
        out.string("compression", c.compression());
        ApiJson.write(out, "republish", c.republish());
        out.bool("allow_direct", c.allowDirect());
        out.bool("mirror_direct", c.mirrorDirect());
        ApiJson.write(out, "consumer_limits", c.consumerLimits());
        out.stringMapUnlessEmpty("metadata", c.metadata());
        out.boolUnlessFalse("allow_msg_ttl", c.allowMsgTtl());
        out.numberUnlessZero("subject_delete_marker_ttl", c.subjectDeleteMarkerTtlNanos());
    }

    private static void writePlacement(GoJsonWriter out, Placement placement) {
        out.string("cluster", placement.cluster());
        out.stringsUnlessEmpty("tags", placement.tags());
    }

    static void writeConsumer(GoJsonWriter out, ConsumerConfig c) {
        out.stringUnlessEmpty("name", c.name());
        out.string("deliver_policy", EnumJson.toJson(c.deliverPolicy()));
        out.numberUnlessZero("opt_start_seq", c.optStartSeq());
        out.timeUnlessNull("opt_start_time", c.optStartTime());
        out.string("ack_policy", EnumJson.toJson(c.ackPolicy()));
        out.numberUnlessZero("ack_wait", c.ackWaitNanos());
        out.numberUnlessZero("max_deliver", c.maxDeliver());
        out.stringUnlessEmpty("filter_subject", c.filterSubject());
        out.string("replay_policy", EnumJson.toJson(c.replayPolicy()));
        out.boolUnlessFalse("flow_control", c.flowControl());
        out.numberUnlessZero("idle_heartbeat", c.idleHeartbeatNanos());
        out.boolUnlessFalse("headers_only", c.headersOnly());
        out.stringUnlessEmpty("deliver_subject", c.deliverSubject());
        out.numberUnlessZero("inactive_threshold", c.inactiveThresholdNanos());
        out.number("num_replicas", c.numReplicas());
        out.boolUnlessFalse("mem_storage", c.memStorage());
    }
}
