package wavetank.core.api;

import wavetank.core.api.common.ApiError;

/**
 * The JetStream API errors, with the codes and exact texts of nats-server v2.14.5. Errors with a fixed text are
 * constants. Errors with placeholders are factory methods whose parameters fill the placeholders.
 */
public final class ApiErrors {
    // General errors.

    public static final ApiError BAD_REQUEST = new ApiError(400, 10003, "bad request");

    /** The responding server does not know the current leader of the meta group, or of the stream or consumer. */
    public static final ApiError NOT_AVAILABLE = new ApiError(503, 10008, "JetStream system temporarily unavailable");

    public static final ApiError CLUSTERING_REQUIRED =
            new ApiError(503, 10010, "JetStream clustering support required");

    public static final ApiError INSUFFICIENT_RESOURCES = new ApiError(503, 10023, "insufficient resources");

    public static final ApiError ACCOUNT_NOT_FOUND = new ApiError(503, 10035, "account not found");

    public static final ApiError NOT_EMPTY_REQUEST = new ApiError(400, 10038, "expected an empty request payload");

    public static final ApiError NOT_ENABLED_FOR_ACCOUNT =
            new ApiError(503, 10039, "JetStream not enabled for account");

    public static final ApiError NOT_ENABLED = new ApiError(503, 10076, "JetStream not enabled");

    public static final ApiError REQUIRED_API_LEVEL = new ApiError(412, 10185, "JetStream minimum api level required");

    public static final ApiError CLUSTER_NOT_ACTIVE = new ApiError(500, 10006, "JetStream not in clustered mode");

    public static final ApiError CLUSTER_NOT_ASSIGNED =
            new ApiError(500, 10007, "JetStream cluster not assigned to this server");

    public static final ApiError CLUSTER_NOT_LEADER =
            new ApiError(500, 10009, "JetStream cluster can not handle request");

    // Limits.

    public static final ApiError ACCOUNT_RESOURCES_EXCEEDED =
            new ApiError(400, 10002, "resource limits exceeded for account");

    public static final ApiError MAXIMUM_CONSUMERS_LIMIT = new ApiError(400, 10026, "maximum consumers limit reached");

    public static final ApiError MAXIMUM_STREAMS_LIMIT = new ApiError(400, 10027, "maximum number of streams reached");

    public static final ApiError MEMORY_RESOURCES_EXCEEDED =
            new ApiError(500, 10028, "insufficient memory resources available");

    public static final ApiError STORAGE_RESOURCES_EXCEEDED =
            new ApiError(500, 10047, "insufficient storage resources available");

    public static final ApiError STREAM_MAX_BYTES_REQUIRED =
            new ApiError(400, 10113, "account requires a stream config to have max bytes set");

    public static final ApiError NO_LIMITS =
            new ApiError(400, 10120, "no JetStream default or applicable tiered limit present");

    public static final ApiError STREAM_MAX_STREAM_BYTES_EXCEEDED =
            new ApiError(400, 10122, "stream max bytes exceeds account limit max stream bytes");

    // Group membership.

    public static final ApiError PEER_NOT_MEMBER = new ApiError(400, 10040, "peer not a member");

    public static final ApiError SERVER_NOT_MEMBER = new ApiError(400, 10044, "server is not a member of the cluster");

    public static final ApiError PEER_REMAP_FAILED = new ApiError(503, 10075, "peer remap failed");

    public static final ApiError MEMBER_CHANGE_INFLIGHT =
            new ApiError(400, 10202, "cluster member change is in progress");

    // Streams.

    public static final ApiError STREAM_MIRROR_NOT_UPDATABLE =
            new ApiError(400, 10055, "stream mirror configuration can not be updated");

    public static final ApiError STREAM_MISMATCH =
            new ApiError(400, 10056, "stream name in subject does not match request");

    public static final ApiError STREAM_NAME_EXISTS =
            new ApiError(400, 10058, "stream name already in use with a different configuration");

    public static final ApiError STREAM_NOT_FOUND = new ApiError(404, 10059, "stream not found");

    public static final ApiError STREAM_SUBJECT_OVERLAP =
            new ApiError(400, 10065, "subjects overlap with an existing stream");

    public static final ApiError STREAM_REPLICAS_NOT_SUPPORTED =
            new ApiError(500, 10074, "replicas > 1 not supported in non-clustered mode");

    public static final ApiError STREAM_SEALED = new ApiError(400, 10109, "invalid operation on sealed stream");

    public static final ApiError STREAM_OFFLINE = new ApiError(500, 10118, "stream is offline");

    public static final ApiError STREAM_MOVE_AND_SCALE =
            new ApiError(400, 10123, "can not move and scale a stream in a single update");

    public static final ApiError STREAM_NAME_CONTAINS_PATH_SEPARATORS =
            new ApiError(400, 10128, "Stream name can not contain path separators");

    public static final ApiError STREAM_MOVE_NOT_IN_PROGRESS = new ApiError(400, 10129, "stream move not in progress");

    public static final ApiError REPLICAS_COUNT_NEGATIVE =
            new ApiError(400, 10133, "replicas count cannot be negative");

    public static final ApiError NO_MESSAGE_FOUND = new ApiError(404, 10037, "no message found");

    public static final ApiError MESSAGE_TTL_INVALID = new ApiError(400, 10165, "invalid per-message TTL");

    public static final ApiError MESSAGE_TTL_DISABLED = new ApiError(400, 10166, "per-message TTL is disabled");

    // Counters.

    public static final ApiError COUNTERS_DISABLED = new ApiError(400, 10168, "message counters is disabled");

    public static final ApiError COUNTER_INCREMENT_MISSING =
            new ApiError(400, 10169, "message counter increment is missing");

    public static final ApiError COUNTER_WITH_PAYLOAD = new ApiError(400, 10170, "message counter has payload");

    public static final ApiError COUNTER_INCREMENT_INVALID =
            new ApiError(400, 10171, "message counter increment is invalid");

    public static final ApiError COUNTER_BROKEN = new ApiError(400, 10172, "message counter is broken");

    // Mirrors and sources.

    public static final ApiError MIRROR_WITH_COUNTERS =
            new ApiError(400, 10173, "stream mirrors can not also calculate counters");

    public static final ApiError MIRROR_WITH_ATOMIC_PUBLISH =
            new ApiError(400, 10198, "stream mirrors can not also use atomic publishing");

    public static final ApiError MIRROR_WITH_BATCH_PUBLISH =
            new ApiError(400, 10209, "stream mirrors can not also use batch publishing");

    public static final ApiError MIRROR_WITH_MSG_SCHEDULES =
            new ApiError(400, 10186, "stream mirrors can not also schedule messages");

    public static final ApiError SOURCE_WITH_MSG_SCHEDULES =
            new ApiError(400, 10187, "stream source can not also schedule messages");

    public static final ApiError SOURCE_MAX_MESSAGE_SIZE_TOO_BIG =
            new ApiError(400, 10046, "stream source must have max message size >= target");

    public static ApiError streamExternalDeliverOverlap(String prefix, String subject) {
        return new ApiError(
                400, 10022, "stream external delivery prefix " + prefix + " overlaps with stream subject " + subject);
    }

    public static ApiError streamInvalidExternalDeliverySubject(String prefix) {
        return new ApiError(400, 10024, "stream external delivery prefix " + prefix + " must not contain wildcards");
    }

    public static ApiError streamExternalApiOverlap(String prefix) {
        return new ApiError(400, 10021, "stream external api prefix " + prefix + " must not overlap with $JS.API");
    }

    public static final ApiError MIRROR_MAX_MESSAGE_SIZE_TOO_BIG =
            new ApiError(400, 10030, "stream mirror must have max message size >= source");

    public static final ApiError MIRROR_WITH_SOURCES =
            new ApiError(400, 10031, "stream mirrors can not also contain other sources");

    public static final ApiError MIRROR_WITH_START_SEQ_AND_TIME =
            new ApiError(400, 10032, "stream mirrors can not have both start seq and start time configured");

    public static final ApiError MIRROR_WITH_SUBJECT_FILTERS =
            new ApiError(400, 10033, "stream mirrors can not contain filtered subjects");

    public static final ApiError MIRROR_WITH_SUBJECTS =
            new ApiError(400, 10034, "stream mirrors can not contain subjects");

    public static final ApiError SOURCE_DUPLICATE_DETECTED =
            new ApiError(400, 10140, "duplicate source configuration detected");

    public static final ApiError SOURCE_INVALID_STREAM_NAME =
            new ApiError(400, 10141, "sourced stream name is invalid");

    public static final ApiError MIRROR_INVALID_STREAM_NAME =
            new ApiError(400, 10142, "mirrored stream name is invalid");

    public static final ApiError MIRROR_CONSUMER_INVALID =
            new ApiError(400, 10213, "stream mirror consumer config is invalid");

    public static final ApiError SOURCE_CONSUMER_INVALID =
            new ApiError(400, 10215, "stream source consumer config is invalid");

    public static final ApiError SOURCE_CONSUMER_DUPLICATE =
            new ApiError(400, 10216, "duplicate stream source consumer detected");

    public static final ApiError MIRROR_WITH_FIRST_SEQ =
            new ApiError(400, 10143, "stream mirrors can not have first sequence configured");

    public static final ApiError SOURCE_MULTIPLE_FILTERS_NOT_ALLOWED = new ApiError(
            400, 10144, "source with multiple subject transforms cannot also have a single subject filter");

    public static final ApiError SOURCE_OVERLAPPING_SUBJECT_FILTERS =
            new ApiError(400, 10147, "source filters can not overlap");

    // Publishing.

    public static final ApiError STREAM_MESSAGE_EXCEEDS_MAXIMUM =
            new ApiError(400, 10054, "message size exceeds maximum allowed");

    public static final ApiError STREAM_NOT_MATCH = new ApiError(400, 10060, "expected stream does not match");

    public static final ApiError STREAM_SEQUENCE_NOT_MATCH =
            new ApiError(503, 10063, "expected stream sequence does not match");

    public static final ApiError STREAM_HEADER_EXCEEDS_MAXIMUM =
            new ApiError(400, 10097, "header size exceeds maximum allowed of 64k");

    public static final ApiError STREAM_DUPLICATE_MESSAGE_CONFLICT =
            new ApiError(409, 10158, "duplicate message id is in process");

    public static final ApiError STREAM_WRONG_LAST_SEQUENCE = new ApiError(400, 10164, "wrong last sequence");

    public static final ApiError STREAM_EXPECTED_LAST_SUBJECT_SEQUENCE_INVALID =
            new ApiError(400, 10193, "missing sequence for expected last sequence per subject");

    // Consumers: names and subjects.

    public static final ApiError CONSUMER_NAME_EXISTS = new ApiError(400, 10013, "consumer name already in use");

    public static final ApiError CONSUMER_NOT_FOUND = new ApiError(404, 10014, "consumer not found");

    public static final ApiError CONSUMER_DURABLE_NAME_NOT_MATCH_SUBJECT =
            new ApiError(400, 10017, "consumer name in subject does not match durable name in request");

    public static final ApiError CONSUMER_DURABLE_NAME_NOT_SET =
            new ApiError(400, 10018, "consumer expected to be durable but a durable name was not set");

    public static final ApiError CONSUMER_EPHEMERAL_WITH_DURABLE_IN_SUBJECT =
            new ApiError(400, 10019, "consumer expected to be ephemeral but detected a durable name set in subject");

    public static final ApiError CONSUMER_EPHEMERAL_WITH_DURABLE_NAME =
            new ApiError(400, 10020, "consumer expected to be ephemeral but a durable name was set in request");

    public static final ApiError CONSUMER_NAME_CONTAINS_PATH_SEPARATORS =
            new ApiError(400, 10127, "Consumer name can not contain path separators");

    public static final ApiError CONSUMER_CREATE_FILTER_SUBJECT_MISMATCH =
            new ApiError(400, 10131, "Consumer create request did not match filtered subject from create subject");

    public static final ApiError CONSUMER_DURABLE_AND_NAME_MISMATCH =
            new ApiError(400, 10132, "Consumer Durable and Name have to be equal if both are provided");

    public static final ApiError CONSUMER_MULTIPLE_FILTERS_NOT_ALLOWED =
            new ApiError(400, 10137, "consumer with multiple subject filters cannot use subject based API");

    public static final ApiError CONSUMER_ALREADY_EXISTS = new ApiError(400, 10148, "consumer already exists");

    public static final ApiError CONSUMER_DOES_NOT_EXIST = new ApiError(400, 10149, "consumer does not exist");

    public static final ApiError CONSUMER_OFFLINE = new ApiError(500, 10119, "consumer is offline");

    // Consumers: configuration.

    public static final ApiError CONSUMER_REPLICAS_EXCEED_STREAM =
            new ApiError(400, 10126, "consumer config replica count exceeds parent stream");

    public static final ApiError CONSUMER_REPLICAS_SHOULD_MATCH_STREAM =
            new ApiError(400, 10134, "consumer config replicas must match interest retention stream's replicas");

    public static final ApiError CONSUMER_WQ_REQUIRES_EXPLICIT_ACK =
            new ApiError(400, 10098, "workqueue stream requires explicit ack");

    public static final ApiError CONSUMER_WQ_MULTIPLE_UNFILTERED =
            new ApiError(400, 10099, "multiple non-filtered consumers not allowed on workqueue stream");

    public static final ApiError CONSUMER_WQ_NOT_UNIQUE =
            new ApiError(400, 10100, "filtered consumer not unique on workqueue stream");

    public static final ApiError CONSUMER_WQ_NOT_DELIVER_ALL =
            new ApiError(400, 10101, "consumer must be deliver all on workqueue stream");

    public static final ApiError CONSUMER_DELIVER_TO_WILDCARDS =
            new ApiError(400, 10079, "consumer deliver subject has wildcards");

    public static final ApiError CONSUMER_PUSH_MAX_WAITING =
            new ApiError(400, 10080, "consumer in push mode can not set max waiting");

    public static final ApiError CONSUMER_DELIVER_CYCLE =
            new ApiError(400, 10081, "consumer deliver subject forms a cycle");

    public static final ApiError CONSUMER_MAX_PENDING_ACK_POLICY_REQUIRED =
            new ApiError(400, 10082, "consumer requires ack policy for max ack pending");

    public static final ApiError CONSUMER_SMALL_HEARTBEAT =
            new ApiError(400, 10083, "consumer idle heartbeat needs to be >= 100ms");

    public static final ApiError CONSUMER_PULL_REQUIRES_ACK =
            new ApiError(400, 10084, "consumer in pull mode requires explicit ack policy on workqueue stream");

    public static final ApiError CONSUMER_PULL_WITH_RATE_LIMIT =
            new ApiError(400, 10086, "consumer in pull mode can not have rate limit set");

    public static final ApiError CONSUMER_MAX_WAITING_NEGATIVE =
            new ApiError(400, 10087, "consumer max waiting needs to be positive");

    public static final ApiError CONSUMER_HEARTBEAT_REQUIRES_PUSH =
            new ApiError(400, 10088, "consumer idle heartbeat requires a push based consumer");

    public static final ApiError CONSUMER_FLOW_CONTROL_REQUIRES_PUSH =
            new ApiError(400, 10089, "consumer flow control requires a push based consumer");

    public static final ApiError CONSUMER_FILTER_NOT_SUBSET =
            new ApiError(400, 10093, "consumer filter subject is not a valid subset of the interest subjects");

    public static final ApiError CONSUMER_FLOW_CONTROL_NEEDS_HEARTBEATS =
            new ApiError(400, 10108, "consumer with flow control also needs heartbeats");

    public static final ApiError CONSUMER_MAX_REQUEST_BATCH_NEGATIVE =
            new ApiError(400, 10114, "consumer max request batch needs to be > 0");

    public static final ApiError CONSUMER_MAX_REQUEST_EXPIRES_TOO_SMALL =
            new ApiError(400, 10115, "consumer max request expires needs to be >= 1ms");

    public static final ApiError CONSUMER_MAX_DELIVER_BACKOFF =
            new ApiError(400, 10116, "max deliver is required to be > length of backoff values");

    public static final ApiError CONSUMER_DUPLICATE_FILTER_SUBJECTS =
            new ApiError(400, 10136, "consumer cannot have both FilterSubject and FilterSubjects specified");

    public static final ApiError CONSUMER_OVERLAPPING_SUBJECT_FILTERS =
            new ApiError(400, 10138, "consumer subject filters cannot overlap");

    public static final ApiError CONSUMER_EMPTY_FILTER =
            new ApiError(400, 10139, "consumer filter in FilterSubjects cannot be empty");

    public static final ApiError CONSUMER_DIRECT_REQUIRES_PUSH =
            new ApiError(400, 10090, "consumer direct requires a push based consumer");

    public static final ApiError CONSUMER_DIRECT_REQUIRES_EPHEMERAL =
            new ApiError(400, 10091, "consumer direct requires an ephemeral consumer");

    public static final ApiError CONSUMER_INVALID_DELIVER_SUBJECT =
            new ApiError(400, 10112, "invalid push consumer deliver subject");

    public static final ApiError CONSUMER_PRIORITY_POLICY_WITHOUT_GROUP =
            new ApiError(400, 10159, "Setting PriorityPolicy requires at least one PriorityGroup to be set");

    public static final ApiError CONSUMER_INVALID_PRIORITY_GROUP =
            new ApiError(400, 10160, "Provided priority group does not exist for this consumer");

    public static final ApiError CONSUMER_EMPTY_GROUP_NAME =
            new ApiError(400, 10161, "Group name cannot be an empty string");

    public static final ApiError CONSUMER_INVALID_GROUP_NAME = new ApiError(
            400, 10162, "Valid priority group name must match A-Z, a-z, 0-9, -_/=)+ and may not exceed 16 characters");

    public static final ApiError CONSUMER_PUSH_WITH_PRIORITY_GROUP =
            new ApiError(400, 10178, "priority groups can not be used with push consumers");

    public static final ApiError CONSUMER_ACK_WAIT_NEGATIVE =
            new ApiError(400, 10183, "consumer ack wait needs to be positive");

    public static final ApiError CONSUMER_BACKOFF_NEGATIVE =
            new ApiError(400, 10184, "consumer backoff needs to be positive");

    public static final ApiError CONSUMER_PRIORITY_GROUP_WITH_POLICY_NONE =
            new ApiError(400, 10196, "consumer can not have priority groups when policy is none");

    public static final ApiError CONSUMER_PINNED_TTL_WITH_POLICY_NONE =
            new ApiError(400, 10197, "PinnedTTL cannot be set when PriorityPolicy is none");

    public static final ApiError CONSUMER_ACK_FC_REQUIRES_PUSH =
            new ApiError(400, 10218, "flow control ack policy requires a push based consumer");

    public static final ApiError CONSUMER_ACK_FC_REQUIRES_FC =
            new ApiError(400, 10219, "flow control ack policy requires flow control");

    public static final ApiError CONSUMER_ACK_FC_REQUIRES_MAX_ACK_PENDING =
            new ApiError(400, 10220, "flow control ack policy requires max ack pending");

    public static final ApiError CONSUMER_ACK_FC_REQUIRES_NO_ACK_WAIT =
            new ApiError(400, 10221, "flow control ack policy requires unset ack wait");

    public static final ApiError CONSUMER_ACK_FC_REQUIRES_NO_MAX_DELIVER =
            new ApiError(400, 10222, "flow control ack policy requires unset max deliver");

    private ApiErrors() {}

    /** Returns the error for a placement or step-down that found no suitable peer. */
    public static ApiError noPeers(String detail) {
        return new ApiError(400, 10005, detail);
    }

    public static ApiError consumerCreate(String detail) {
        return new ApiError(500, 10012, detail);
    }

    /** Returns the error for a malformed body, given the error text of Go's JSON decoder. */
    public static ApiError invalidJson(String decodeError) {
        return new ApiError(400, 10025, "invalid JSON: " + decodeError);
    }

    /** Wraps a Raft error, such as {@code raft: not leader}. */
    public static ApiError raft(String detail) {
        return new ApiError(500, 10041, detail);
    }

    public static ApiError sequenceNotFound(long seq) {
        return new ApiError(400, 10043, "sequence " + seq + " not found");
    }

    public static ApiError streamAssignment(String detail) {
        return new ApiError(500, 10048, detail);
    }

    public static ApiError streamCreate(String detail) {
        return new ApiError(500, 10049, detail);
    }

    public static ApiError streamGeneral(String detail) {
        return new ApiError(500, 10051, detail);
    }

    /** Returns the error for an invalid stream configuration. NATS also uses it for invalid consumer names. */
    public static ApiError streamInvalidConfig(String detail) {
        return new ApiError(500, 10052, detail);
    }

    public static ApiError streamLimits(String detail) {
        return new ApiError(500, 10053, detail);
    }

    public static ApiError messageDeleteFailed(String detail) {
        return new ApiError(500, 10057, detail);
    }

    public static ApiError streamUpdate(String detail) {
        return new ApiError(500, 10069, detail);
    }

    public static ApiError wrongLastMsgId(String id) {
        return new ApiError(400, 10070, "wrong last msg ID: " + id);
    }

    public static ApiError wrongLastSequence(long seq) {
        return new ApiError(400, 10071, "wrong last sequence: " + seq);
    }

    /**
     * Returns the error for a message that could not be stored, with a reason such as
     * {@code maximum messages exceeded}.
     */
    public static ApiError storeFailed(String detail) {
        return new ApiError(503, 10077, detail);
    }

    public static ApiError consumerInvalidPolicy(String detail) {
        return new ApiError(400, 10094, detail);
    }

    public static ApiError consumerInvalidSampling(String detail) {
        return new ApiError(400, 10095, "failed to parse consumer sampling configuration: " + detail);
    }

    public static ApiError consumerNameTooLong(int max) {
        return new ApiError(400, 10102, "consumer name is too long, maximum allowed is " + max);
    }

    public static ApiError consumerDescriptionTooLong(int max) {
        return new ApiError(400, 10107, "consumer description is too long, maximum allowed is " + max);
    }

    public static ApiError consumerMaxPendingAckExcess(int limit) {
        return new ApiError(400, 10121, "consumer max ack pending exceeds system limit of " + limit);
    }

    public static ApiError consumerMetadataTooLong(String detail) {
        return new ApiError(400, 10135, "consumer metadata exceeds maximum size of " + detail);
    }

    public static ApiError consumerInactiveThresholdExcess(String detail) {
        return new ApiError(400, 10153, "consumer inactive threshold exceeds system limit of " + detail);
    }

    // Scheduled messages and atomic batches.

    public static final ApiError MESSAGE_SCHEDULES_PATTERN_INVALID =
            new ApiError(400, 10189, "message schedules pattern is invalid");

    public static final ApiError MESSAGE_SCHEDULES_TARGET_INVALID =
            new ApiError(400, 10190, "message schedules target is invalid");

    public static final ApiError MESSAGE_SCHEDULES_SOURCE_INVALID =
            new ApiError(400, 10203, "message schedules source is invalid");

    public static final ApiError MESSAGE_SCHEDULES_TIME_ZONE_INVALID =
            new ApiError(400, 10223, "message schedules time zone is invalid");

    public static final ApiError MESSAGE_SCHEDULES_TTL_INVALID =
            new ApiError(400, 10191, "message schedules invalid per-message TTL");

    public static final ApiError MESSAGE_SCHEDULES_ROLLUP_INVALID =
            new ApiError(400, 10192, "message schedules invalid rollup");

    public static final ApiError MESSAGE_SCHEDULES_SCHEDULER_INVALID =
            new ApiError(400, 10212, "message schedules invalid scheduler");

    public static final ApiError MESSAGE_SCHEDULES_DISABLED = new ApiError(400, 10188, "message schedules is disabled");

    public static final ApiError ATOMIC_PUBLISH_DISABLED = new ApiError(400, 10174, "atomic publish is disabled");

    public static final ApiError ATOMIC_PUBLISH_MISSING_SEQUENCE =
            new ApiError(400, 10175, "atomic publish sequence is missing");

    public static final ApiError ATOMIC_PUBLISH_INCOMPLETE =
            new ApiError(400, 10176, "atomic publish batch is incomplete");

    public static final ApiError ATOMIC_PUBLISH_INVALID_ID =
            new ApiError(400, 10179, "atomic publish batch ID is invalid");

    public static final ApiError BATCH_PUBLISH_DISABLED = new ApiError(400, 10205, "batch publish is disabled");

    public static final ApiError BATCH_PUBLISH_INVALID_PATTERN =
            new ApiError(400, 10206, "batch publish pattern is invalid");

    public static final ApiError BATCH_PUBLISH_INVALID_ID = new ApiError(400, 10207, "batch publish ID is invalid");

    public static final ApiError BATCH_PUBLISH_UNKNOWN_ID = new ApiError(400, 10208, "batch publish ID unknown");

    public static final ApiError BATCH_PUBLISH_TOO_MANY = new ApiError(429, 10211, "batch publish too many inflight");

    public static final ApiError ATOMIC_PUBLISH_INVALID_COMMIT =
            new ApiError(400, 10200, "atomic publish batch commit is invalid");

    public static final ApiError ATOMIC_PUBLISH_TOO_MANY = new ApiError(429, 10210, "atomic publish too many inflight");

    public static final ApiError ATOMIC_PUBLISH_DUPLICATE =
            new ApiError(400, 10201, "atomic publish batch contains duplicate message id");

    public static ApiError atomicPublishUnsupportedHeader(String name) {
        return new ApiError(400, 10177, "atomic publish unsupported header used: " + name);
    }

    public static ApiError atomicPublishTooLarge(int max) {
        return new ApiError(400, 10199, "atomic publish batch is too large: " + max);
    }

    /** Returns the error for a consumer that cannot be reset to the requested sequence. */
    public static ApiError consumerInvalidReset(String detail) {
        return new ApiError(400, 10204, "invalid reset: " + detail);
    }

    public static final ApiError SNAPSHOT_DELIVER_SUBJECT_INVALID =
            new ApiError(400, 10015, "deliver subject not valid");

    public static final ApiError STREAM_NAME_EXISTS_RESTORE_FAILED =
            new ApiError(400, 10130, "stream name already in use, cannot restore");

    public static ApiError restoreFailed(String detail) {
        return new ApiError(500, 10062, "restore failed: " + detail);
    }

    public static ApiError snapshotFailed(String detail) {
        return new ApiError(500, 10064, "snapshot failed: " + detail);
    }

    public static ApiError purgeFailed(String detail) {
        return new ApiError(500, 10110, detail);
    }

    public static ApiError rollupFailed(String detail) {
        return new ApiError(500, 10111, detail);
    }

    public static ApiError moveInProgress(String detail) {
        return new ApiError(400, 10124, "stream move already in progress: " + detail);
    }

    public static ApiError pedantic(String detail) {
        return new ApiError(400, 10157, "pedantic mode: " + detail);
    }

    public static ApiError streamOfflineReason(String detail) {
        return new ApiError(500, 10194, "stream is offline: " + detail);
    }

    public static ApiError consumerOfflineReason(String detail) {
        return new ApiError(500, 10195, "consumer is offline: " + detail);
    }
}
