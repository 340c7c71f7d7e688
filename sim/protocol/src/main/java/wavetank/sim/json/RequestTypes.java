package wavetank.sim.json;

import static wavetank.sim.gocompat.GoType.BOOL;
import static wavetank.sim.gocompat.GoType.DURATION;
import static wavetank.sim.gocompat.GoType.INT;
import static wavetank.sim.gocompat.GoType.INT32;
import static wavetank.sim.gocompat.GoType.INT64;
import static wavetank.sim.gocompat.GoType.METADATA;
import static wavetank.sim.gocompat.GoType.STRING;
import static wavetank.sim.gocompat.GoType.STRINGS;
import static wavetank.sim.gocompat.GoType.TIME;
import static wavetank.sim.gocompat.GoType.UINT64;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import wavetank.sim.gocompat.GoType;
import wavetank.sim.gocompat.GoType.Field;
import wavetank.sim.gocompat.GoType.SliceType;
import wavetank.sim.gocompat.GoType.StringEnum;
import wavetank.sim.gocompat.GoType.Struct;

/**
 * Descriptions of the Go structs into which nats-server 2.14 decodes request bodies, with the type and field names that
 * appear in its error messages.
 */
final class RequestTypes {
    private static final Struct PLACEMENT =
            struct("Placement", field("cluster", STRING), field("tags", STRINGS), field("preferred", STRING));

    private static final Struct TRANSFORM =
            struct("SubjectTransformConfig", field("src", STRING), field("dest", STRING));

    private static final Struct SOURCE = struct(
            "StreamSource",
            field("name", STRING),
            field("opt_start_seq", UINT64),
            field("opt_start_time", TIME),
            field("filter_subject", STRING),
            field("subject_transforms", new SliceType(TRANSFORM, false)),
            field("external", struct("ExternalStream", field("api", STRING), field("deliver", STRING))),
            field("consumer", struct("StreamConsumerSource", field("name", STRING), field("deliver_subject", STRING))));

    private static final Struct REPUBLISH =
            struct("RePublish", field("src", STRING), field("dest", STRING), field("headers_only", BOOL));

    private static final List<Field> STREAM_CONFIG = List.of(
            field("name", STRING),
            field("description", STRING),
            field("subjects", STRINGS),
            field(
                    "retention",
                    GoType.enumType("server.RetentionPolicy", "\"limits\"", "\"interest\"", "\"workqueue\"")),
            field("max_consumers", INT),
            field("max_msgs", INT64),
            field("max_bytes", INT64),
            field("max_age", DURATION),
            field("max_msgs_per_subject", INT64),
            field("max_msg_size", INT32),
            field("discard", GoType.caseInsensitiveEnumType("server.DiscardPolicy", "\"old\"", "\"new\"")),
            field("storage", GoType.enumType("server.StorageType", "\"file\"", "\"memory\"")),
            field("num_replicas", INT),
            field("no_ack", BOOL),
            field("duplicate_window", DURATION),
            field("placement", PLACEMENT),
            field("mirror", SOURCE),
            field("sources", new SliceType(SOURCE, true)),
            field("compression", new StringEnum(Set.of("none", "s2"), "unknown compression algorithm")),
            field("first_seq", UINT64),
            field("subject_transform", TRANSFORM),
            field("republish", REPUBLISH),
            field("allow_direct", BOOL),
            field("mirror_direct", BOOL),
            field("discard_new_per_subject", BOOL),
            field("sealed", BOOL),
            field("deny_delete", BOOL),
            field("deny_purge", BOOL),
            field("allow_rollup_hdrs", BOOL),
            field(
                    "consumer_limits",
                    struct(
                            "StreamConsumerLimits",
                            field("inactive_threshold", DURATION),
                            field("max_ack_pending", INT))),
            field("allow_msg_ttl", BOOL),
            field("subject_delete_marker_ttl", DURATION),
            field("allow_msg_counter", BOOL),
            field("allow_atomic", BOOL),
            field("allow_msg_schedules", BOOL),
            field("persist_mode", GoType.enumType("server.PersistModeType", "\"default\"", "\"\"", "\"async\"")),
            field("allow_batched", BOOL),
            field("metadata", METADATA));

    /** The body of stream create and update requests. */
    static final Struct STREAM =
            withEmbedded("StreamConfigRequest", "StreamConfig", STREAM_CONFIG, field("pedantic", BOOL));

    private static final Struct STREAM_STATE = struct(
            "StreamState",
            field("messages", UINT64),
            field("bytes", UINT64),
            field("first_seq", UINT64),
            field("first_ts", TIME),
            field("last_seq", UINT64),
            field("last_ts", TIME),
            field("num_subjects", INT),
            field("num_deleted", INT),
            field("deleted", new SliceType(UINT64, false)),
            field(
                    "lost",
                    struct("LostStreamData", field("msgs", new SliceType(UINT64, false)), field("bytes", UINT64))),
            field("consumer_count", INT));

    static final Struct BACKUP = struct(
            "JSApiStreamSnapshotRequest",
            field("deliver_subject", STRING),
            field("no_consumers", BOOL),
            field("chunk_size", INT),
            field("window_size", INT),
            field("jsck", BOOL));

    static final Struct RESTORE = struct(
            "JSApiStreamRestoreRequest",
            field("config", Struct.of("StreamConfig", STREAM_CONFIG)),
            field("state", STREAM_STATE));

    private static final Struct CONSUMER_CONFIG = struct(
            "ConsumerConfig",
            field("durable_name", STRING),
            field("name", STRING),
            field("description", STRING),
            field(
                    "deliver_policy",
                    GoType.enumType(
                            "server.DeliverPolicy",
                            "\"all\"",
                            "\"undefined\"",
                            "\"last\"",
                            "\"last_per_subject\"",
                            "\"new\"",
                            "\"by_start_sequence\"",
                            "\"by_start_time\"")),
            field("opt_start_seq", UINT64),
            field("opt_start_time", TIME),
            field(
                    "ack_policy",
                    GoType.enumType("server.AckPolicy", "\"none\"", "\"all\"", "\"explicit\"", "\"flow_control\"")),
            field("ack_wait", DURATION),
            field("max_deliver", INT),
            field("backoff", new SliceType(DURATION, false)),
            field("filter_subject", STRING),
            field("filter_subjects", STRINGS),
            field("replay_policy", GoType.enumType("server.ReplayPolicy", "\"instant\"", "\"original\"")),
            field("rate_limit_bps", UINT64),
            field("sample_freq", STRING),
            field("max_waiting", INT),
            field("max_ack_pending", INT),
            field("flow_control", BOOL),
            field("headers_only", BOOL),
            field("max_batch", INT),
            field("max_expires", DURATION),
            field("max_bytes", INT),
            field("deliver_subject", STRING),
            field("deliver_group", STRING),
            field("idle_heartbeat", DURATION),
            field("inactive_threshold", DURATION),
            field("num_replicas", INT),
            field("mem_storage", BOOL),
            field("direct", BOOL),
            field("sourcing", BOOL),
            field("metadata", METADATA),
            field("pause_until", TIME),
            field("priority_groups", STRINGS),
            field(
                    "priority_policy",
                    GoType.enumType(
                            "server.PriorityPolicy",
                            json -> "unknown priority policy: " + json,
                            "\"none\"",
                            "\"overflow\"",
                            "\"pinned_client\"",
                            "\"prioritized\"")),
            field("priority_timeout", DURATION));

    static final Struct CONSUMER = struct(
            "CreateConsumerRequest",
            field("stream_name", STRING),
            field("config", CONSUMER_CONFIG),
            field(
                    "action",
                    GoType.enumType(
                            "server.ConsumerAction",
                            json -> "unknown consumer action: " + json,
                            "\"\"",
                            "\"create\"",
                            "\"update\"")),
            field("pedantic", BOOL));

    private static final String PAGE_STRUCT_NAME = "ApiPagedRequest";
    private static final List<Field> PAGE_FIELDS = List.of(field("offset", INT));

    static final Struct STREAM_NAMES =
            withEmbedded("JSApiStreamNamesRequest", PAGE_STRUCT_NAME, PAGE_FIELDS, field("subject", STRING));

    static final Struct STREAM_LIST =
            withEmbedded("JSApiStreamListRequest", PAGE_STRUCT_NAME, PAGE_FIELDS, field("subject", STRING));

    static final Struct CONSUMERS = withEmbedded("JSApiConsumersRequest", PAGE_STRUCT_NAME, PAGE_FIELDS);

    static final Struct STREAM_INFO = withEmbedded(
            "JSApiStreamInfoRequest",
            PAGE_STRUCT_NAME,
            PAGE_FIELDS,
            field("deleted_details", BOOL),
            field("subjects_filter", STRING));

    static final Struct PURGE =
            struct("JSApiStreamPurgeRequest", field("seq", UINT64), field("filter", STRING), field("keep", UINT64));

    static final Struct MESSAGE_GET = struct(
            "JSApiMsgGetRequest",
            field("seq", UINT64),
            field("last_by_subj", STRING),
            field("next_by_subj", STRING),
            field("batch", INT),
            field("max_bytes", INT),
            field("start_time", TIME),
            field("multi_last", STRINGS),
            field("up_to_seq", UINT64),
            field("up_to_time", TIME),
            field("no_hdr", BOOL));

    static final Struct MESSAGE_DELETE = struct("JSApiMsgDeleteRequest", field("seq", UINT64), field("no_erase", BOOL));

    static final Struct PEER_REMOVE = struct("JSApiStreamRemovePeerRequest", field("peer", STRING));

    static final Struct SERVER_REMOVE =
            struct("JSApiMetaServerRemoveRequest", field("peer", STRING), field("peer_id", STRING));

    static final Struct MOVE = struct(
            "JSApiMetaServerStreamMoveRequest",
            field("server", STRING),
            field("cluster", STRING),
            field("domain", STRING),
            field("tags", STRINGS));

    static final Struct STEP_DOWN = struct("JSApiLeaderStepdownRequest", field("placement", PLACEMENT));

    static final Struct NEXT = struct(
            "JSApiConsumerGetNextRequest",
            field("expires", DURATION),
            field("batch", INT),
            field("max_bytes", INT),
            field("no_wait", BOOL),
            field("idle_heartbeat", DURATION),
            priorityGroupField("group", STRING),
            priorityGroupField("min_pending", INT64),
            priorityGroupField("min_ack_pending", INT64),
            priorityGroupField("id", STRING),
            priorityGroupField("priority", INT));

    static final Struct PAUSE = struct("JSApiConsumerPauseRequest", field("pause_until", TIME));

    static final Struct RESET = struct("JSApiConsumerResetRequest", field("seq", UINT64));

    static final Struct UNPIN = struct("JSApiConsumerUnpinRequest", field("group", STRING));

    private static final String FILTER_STRUCT_NAME = "EventFilterOptions";
    private static final List<Field> FILTER_FIELDS = List.of(
            field("server_name", STRING),
            field("cluster", STRING),
            field("host", STRING),
            field("exact_match", BOOL),
            field("tags", STRINGS),
            field("domain", STRING));

    static final Struct STATSZ = withEmbedded("StatszEventOptions", FILTER_STRUCT_NAME, FILTER_FIELDS);

    private static final List<Field> JSZ_OPTIONS = List.of(
            field("account", STRING),
            field("accounts", BOOL),
            field("streams", BOOL),
            field("consumer", BOOL),
            field("direct_consumer", BOOL),
            field("config", BOOL),
            field("leader_only", BOOL),
            field("offset", INT),
            field("limit", INT),
            field("raft", BOOL),
            field("stream_leader_only", BOOL));

    static final Struct JSZ = withEmbedded(
            "JszEventOptions",
            "JSzOptions",
            JSZ_OPTIONS,
            embed(FILTER_STRUCT_NAME, FILTER_FIELDS).toArray(new Field[0]));

    static final Struct VARZ = monitoringStruct("VarzEventOptions", "VarzOptions");

    static final Struct HEALTHZ = monitoringStruct(
            "HealthzEventOptions",
            "HealthzOptions",
            field("js-enabled", BOOL),
            field("js-enabled-only", BOOL),
            field("js-server-only", BOOL),
            field("js-meta-only", BOOL),
            field("account", STRING),
            field("stream", STRING),
            field("consumer", STRING),
            field("details", BOOL));

    static final Struct RAFTZ =
            monitoringStruct("RaftzEventOptions", "RaftzOptions", field("account", STRING), field("group", STRING));

    static final Struct CONNZ = monitoringStruct(
            "ConnzEventOptions",
            "ConnzOptions",
            field("sort", STRING),
            field("auth", BOOL),
            field("subscriptions", BOOL),
            field("subscriptions_detail", BOOL),
            field("offset", INT),
            field("limit", INT),
            field("cid", UINT64),
            field("mqtt_client", STRING),
            field("state", INT),
            field("user", STRING),
            field("acc", STRING),
            field("filter_subject", STRING));

    static final Struct ROUTEZ = monitoringStruct(
            "RoutezEventOptions", "RoutezOptions", field("subscriptions", BOOL), field("subscriptions_detail", BOOL));

    static final Struct GATEWAYZ = monitoringStruct(
            "GatewayzEventOptions",
            "GatewayzOptions",
            field("name", STRING),
            field("accounts", BOOL),
            field("account_name", STRING),
            field("subscriptions", BOOL),
            field("subscriptions_detail", BOOL));

    static final Struct LEAFZ = monitoringStruct(
            "LeafzEventOptions", "LeafzOptions", field("subscriptions", BOOL), field("account", STRING));

    static final Struct ACCOUNT_INFO = monitoringStruct("AccInfoEventOptions", "");

    static final Struct ACCOUNTZ =
            monitoringStruct("AccountzEventOptions", "AccountzOptions", field("account", STRING));

    static final Struct SUBSZ = monitoringStruct(
            "SubszEventOptions",
            "SubszOptions",
            field("offset", INT),
            field("limit", INT),
            field("subscriptions", BOOL),
            field("account", STRING),
            field("test", STRING));

    static final Struct ACCSTATZ = monitoringStruct(
            "AccountStatzEventOptions",
            "AccountStatzOptions",
            field("accounts", STRINGS),
            field("include_unused", BOOL));

    static final Struct IPQUEUESZ =
            monitoringStruct("IpqueueszEventOptions", "IpqueueszOptions", field("all", BOOL), field("filter", STRING));

    static final Struct PROFILEZ = monitoringStruct(
            "ProfilezEventOptions",
            "ProfilezOptions",
            field("name", STRING),
            field("debug", INT),
            field("duration", DURATION));

    static final Struct KICK = struct("KickClientReq", field("cid", UINT64));

    private RequestTypes() {}

    private static Struct monitoringStruct(String name, String embedded, Field... options) {
        return withEmbedded(
                name,
                embedded,
                List.of(options),
                embed(FILTER_STRUCT_NAME, FILTER_FIELDS).toArray(new Field[0]));
    }

    private static Field field(String name, GoType type) {
        return new Field("", name, type);
    }

    private static Field priorityGroupField(String name, GoType type) {
        return new Field("PriorityGroup", name, type);
    }

    private static Struct struct(String name, Field... fields) {
        return Struct.of(name, List.of(fields));
    }

    private static Struct withEmbedded(String name, String embedded, List<Field> embeddedFields, Field... ownFields) {
        List<Field> fields = embed(embedded, embeddedFields);
        fields.addAll(List.of(ownFields));
        return Struct.of(name, fields);
    }

    private static List<Field> embed(String embedded, List<Field> embeddedFields) {
        List<Field> fields = new ArrayList<>();
        embeddedFields.forEach(original -> fields.add(new Field(embedded, original.name(), original.type())));
        return fields;
    }
}
