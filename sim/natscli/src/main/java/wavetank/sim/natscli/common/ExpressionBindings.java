package wavetank.sim.natscli.common;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.json.natscli.ServerConnection;
import wavetank.sim.natscli.expr.StructSchema;

/** The variables that filter expressions can use for streams, consumers and connections, named as in natscli v0.4.0. */
public final class ExpressionBindings {
    /** The variables of stream and consumer expressions. */
    static final Set<String> ASSET_VARIABLES = Set.of("config", "state", "info", "Info");

    private static final StructSchema<Placement> PLACEMENT = new StructSchema<Placement>("*api.Placement")
            .field("Cluster", Placement::cluster)
            .field("Tags", Placement::tags)
            .field("Preferred", Placement::preferred);

    private static final StructSchema<SubjectTransform> TRANSFORM = new StructSchema<SubjectTransform>(
                    "*api.SubjectTransformConfig")
            .field("src", "Source", SubjectTransform::src)
            .field("dest", "Destination", SubjectTransform::dest);

    private static final StructSchema<Republish> REPUBLISH = new StructSchema<Republish>("*api.RePublish")
            .field("src", "Source", Republish::src)
            .field("dest", "Destination", Republish::dest)
            .field("headers_only", "HeadersOnly", Republish::headersOnly);

    private static final StructSchema<StreamSource> SOURCE = new StructSchema<StreamSource>("*api.StreamSource")
            .field("name", "Name", StreamSource::name)
            .field("opt_start_seq", "OptStartSeq", StreamSource::startSeq)
            .field("opt_start_time", "OptStartTime", s -> nullIfZero(s.startTime()))
            .field("filter_subject", "FilterSubject", StreamSource::filterSubject)
            .field("subject_transforms", "SubjectTransforms", s -> TRANSFORM.nestedList(s.subjectTransforms()));

    private static final StructSchema<ConsumerLimits> LIMITS = new StructSchema<ConsumerLimits>(
                    "api.StreamConsumerLimits")
            .field("inactive_threshold", "InactiveThreshold", l -> Duration.ofNanos(l.inactiveThresholdNanos()))
            .field("max_ack_pending", "MaxAckPending", ConsumerLimits::maxAckPending);

    private static final StructSchema<StreamConfig> STREAM_CONFIG = new StructSchema<StreamConfig>("api.StreamConfig")
            .field("name", "Name", StreamConfig::name)
            .field("description", "Description", StreamConfig::description)
            .field("subjects", "Subjects", StreamConfig::subjects)
            .field("retention", "Retention", c -> c.retention() == Retention.WORK_QUEUE ? "workqueue" : c.retention())
            .field("max_consumers", "MaxConsumers", StreamConfig::maxConsumers)
            .field("max_msgs_per_subject", "MaxMsgsPer", StreamConfig::maxMsgsPerSubject)
            .field("max_msgs", "MaxMsgs", StreamConfig::maxMsgs)
            .field("max_bytes", "MaxBytes", StreamConfig::maxBytes)
            .field("max_age", "MaxAge", c -> Duration.ofNanos(c.maxAgeNanos()))
            .field("max_msg_size", "MaxMsgSize", StreamConfig::maxMsgSize)
            .field("storage", "Storage", StreamConfig::storage)
            .field("discard", "Discard", StreamConfig::discard)
            .field("num_replicas", "Replicas", StreamConfig::numReplicas)
            .field("no_ack", "NoAck", StreamConfig::noAck)
            .field("duplicate_window", "Duplicates", c -> Duration.ofNanos(c.duplicateWindowNanos()))
            .field("placement", "Placement", c -> PLACEMENT.nested(c.placement()))
            .field("mirror", "Mirror", c -> SOURCE.nested(c.mirror()))
            .field("sources", "Sources", c -> SOURCE.nestedList(c.sources()))
            .field("compression", "Compression", c -> c.compression().isEmpty() ? "none" : c.compression())
            .field("subject_transform", "SubjectTransform", c -> TRANSFORM.nested(c.subjectTransform()))
            .field("republish", "RePublish", c -> REPUBLISH.nested(c.republish()))
            .field("sealed", "Sealed", StreamConfig::sealed)
            .field("deny_delete", "DenyDelete", StreamConfig::denyDelete)
            .field("deny_purge", "DenyPurge", StreamConfig::denyPurge)
            .field("allow_rollup_hdrs", "RollupAllowed", StreamConfig::allowRollup)
            .field("allow_direct", "AllowDirect", StreamConfig::allowDirect)
            .field("mirror_direct", "MirrorDirect", StreamConfig::mirrorDirect)
            .field("discard_new_per_subject", "DiscardNewPer", StreamConfig::discardNewPerSubject)
            .field("first_seq", "FirstSeq", StreamConfig::firstSeq)
            .field("metadata", "Metadata", StreamConfig::metadata)
            .field("allow_msg_ttl", "AllowMsgTTL", StreamConfig::allowMsgTtl)
            .field(
                    "subject_delete_marker_ttl",
                    "SubjectDeleteMarkerTTL",
                    c -> Duration.ofNanos(c.subjectDeleteMarkerTtlNanos()))
            .field("consumer_limits", "ConsumerLimits", c -> LIMITS.nested(c.consumerLimits()))
            .field("allow_atomic", "AllowAtomicPublish", StreamConfig::allowAtomic)
            .field("allow_msg_counter", "AllowMsgCounter", StreamConfig::allowMsgCounter)
            .field("allow_msg_schedules", "AllowMsgSchedules", StreamConfig::allowMsgSchedules)
            .field("persist_mode", "PersistMode", c -> c.persistMode().isEmpty() ? "default" : c.persistMode())
            .field("allow_batched", "AllowBatchPublish", StreamConfig::allowBatched);

    private static final StructSchema<StreamState> STREAM_STATE = new StructSchema<StreamState>("api.StreamState")
            .field("messages", "Msgs", StreamState::messages)
            .field("bytes", "Bytes", StreamState::bytes)
            .field("first_seq", "FirstSeq", StreamState::firstSeq)
            .field("first_ts", "FirstTime", StreamState::firstTs)
            .field("last_seq", "LastSeq", StreamState::lastSeq)
            .field("last_ts", "LastTime", StreamState::lastTs)
            .field("num_deleted", "NumDeleted", StreamState::numDeleted)
            .field("deleted", "Deleted", StreamState::deleted)
            .field("num_subjects", "NumSubjects", StreamState::numSubjects)
            .field("subjects", "Subjects", StreamState::subjects)
            .field("consumer_count", "Consumers", StreamState::consumerCount);

    private static final StructSchema<PeerInfo> PEER = new StructSchema<PeerInfo>("*api.PeerInfo")
            .field("name", "Name", PeerInfo::name)
            .field("current", "Current", PeerInfo::current)
            .field("offline", "Offline", PeerInfo::offline)
            .field("active", "Active", p -> Duration.ofNanos(p.activeNanos()))
            .field("lag", "Lag", PeerInfo::lag)
            .field("peer", "Peer", PeerInfo::peer);

    private static final StructSchema<ClusterInfo> CLUSTER = new StructSchema<ClusterInfo>("*api.ClusterInfo")
            .field("name", "Name", ClusterInfo::name)
            .field("raft_group", "RaftGroup", ClusterInfo::raftGroup)
            .field("leader", "Leader", ClusterInfo::leader)
            .field("leader_since", "LeaderSince", c -> nullIfZero(c.leaderSince()))
            .field("system_account", "SystemAcc", ClusterInfo::systemAccount)
            .field("traffic_account", "TrafficAcc", ClusterInfo::trafficAccount)
            .field("replicas", "Replicas", c -> PEER.nestedList(c.replicas()));

    private static final StructSchema<StreamSourceInfo> SOURCE_INFO = new StructSchema<StreamSourceInfo>(
                    "*api.StreamSourceInfo")
            .field("name", "Name", StreamSourceInfo::name)
            .field("lag", "Lag", StreamSourceInfo::lag)
            .field("active", "Active", s -> Duration.ofNanos(s.activeNanos()))
            .field("filter_subject", "FilterSubject", StreamSourceInfo::filterSubject);

    private static final StructSchema<StreamInfo> STREAM = new StructSchema<StreamInfo>("*api.StreamInfo")
            .field("config", "Config", s -> STREAM_CONFIG.nested(s.config()))
            .field("created", "Created", StreamInfo::created)
            .field("state", "State", s -> STREAM_STATE.nested(s.state()))
            .field("domain", "Domain", StreamInfo::domain)
            .field("cluster", "Cluster", s -> CLUSTER.nested(s.cluster()))
            .field("mirror", "Mirror", s -> SOURCE_INFO.nested(s.mirror()))
            .field("sources", "Sources", s -> SOURCE_INFO.nestedList(s.sources()))
            .field("ts", "TimeStamp", StreamInfo::ts);

    private static final StructSchema<ConsumerConfig> CONSUMER_CONFIG = new StructSchema<ConsumerConfig>(
                    "api.ConsumerConfig")
            .field("description", "Description", ConsumerConfig::description)
            .field("ack_policy", "AckPolicy", ConsumerConfig::ackPolicy)
            .field("ack_wait", "AckWait", c -> Duration.ofNanos(c.ackWaitNanos()))
            .field("deliver_policy", "DeliverPolicy", ConsumerConfig::deliverPolicy)
            .field("deliver_subject", "DeliverSubject", ConsumerConfig::deliverSubject)
            .field("deliver_group", "DeliverGroup", ConsumerConfig::deliverGroup)
            .field("durable_name", "Durable", ConsumerConfig::durableName)
            .field("name", "Name", ConsumerConfig::name)
            .field("filter_subject", "FilterSubject", ConsumerConfig::filterSubject)
            .field("filter_subjects", "FilterSubjects", ConsumerConfig::filterSubjects)
            .field("flow_control", "FlowControl", ConsumerConfig::flowControl)
            .field("idle_heartbeat", "Heartbeat", c -> Duration.ofNanos(c.idleHeartbeatNanos()))
            .field("max_ack_pending", "MaxAckPending", ConsumerConfig::maxAckPending)
            .field("max_deliver", "MaxDeliver", ConsumerConfig::maxDeliver)
            .field("backoff", "BackOff", c -> c.backoffNanos().stream()
                    .map(Duration::ofNanos)
                    .toList())
            .field("max_waiting", "MaxWaiting", ConsumerConfig::maxWaiting)
            .field("opt_start_seq", "OptStartSeq", ConsumerConfig::optStartSeq)
            .field("opt_start_time", "OptStartTime", ConsumerConfig::optStartTime)
            .field("rate_limit_bps", "RateLimit", ConsumerConfig::rateLimitBps)
            .field("replay_policy", "ReplayPolicy", ConsumerConfig::replayPolicy)
            .field("sample_freq", "SampleFrequency", ConsumerConfig::sampleFrequency)
            .field("headers_only", "HeadersOnly", ConsumerConfig::headersOnly)
            .field("max_batch", "MaxRequestBatch", ConsumerConfig::maxRequestBatch)
            .field("max_expires", "MaxRequestExpires", c -> Duration.ofNanos(c.maxRequestExpiresNanos()))
            .field("max_bytes", "MaxRequestMaxBytes", ConsumerConfig::maxRequestMaxBytes)
            .field("inactive_threshold", "InactiveThreshold", c -> Duration.ofNanos(c.inactiveThresholdNanos()))
            .field("num_replicas", "Replicas", ConsumerConfig::numReplicas)
            .field("mem_storage", "MemoryStorage", ConsumerConfig::memStorage)
            .field("metadata", "Metadata", ConsumerConfig::metadata)
            .field("pause_until", "PauseUntil", c -> c.pauseUntil() == null ? ApiTime.ZERO : c.pauseUntil())
            .field("priority_groups", "PriorityGroups", ConsumerConfig::priorityGroups)
            .field("priority_policy", "PriorityPolicy", c -> c.priorityPolicy().isEmpty() ? "none" : c.priorityPolicy())
            .field("priority_timeout", "PinnedTTL", c -> Duration.ofNanos(c.priorityTimeoutNanos()))
            .field("direct", "Direct", ConsumerConfig::direct);

    private static final StructSchema<SequenceInfo> SEQUENCE = new StructSchema<SequenceInfo>("api.SequenceInfo")
            .field("Consumer", SequenceInfo::consumerSeq)
            .field("Stream", SequenceInfo::streamSeq)
            .field("Last", s -> nullIfZero(s.lastActive()));

    /**
     * The schema of the consumer information. Its map keys are the lowercase Go field names, whereas the stream schema
     * uses the JSON names.
     */
    private static final StructSchema<ConsumerInfo> CONSUMER = new StructSchema<ConsumerInfo>("api.ConsumerInfo")
            .field("Stream", ConsumerInfo::streamName)
            .field("Name", ConsumerInfo::name)
            .field("Config", c -> CONSUMER_CONFIG.nested(c.config()))
            .field("Created", ConsumerInfo::created)
            .field("Delivered", c -> SEQUENCE.nested(c.delivered()))
            .field("AckFloor", c -> SEQUENCE.nested(c.ackFloor()))
            .field("NumAckPending", ConsumerInfo::numAckPending)
            .field("NumRedelivered", ConsumerInfo::numRedelivered)
            .field("NumWaiting", ConsumerInfo::numWaiting)
            .field("NumPending", ConsumerInfo::numPending)
            .field("Cluster", c -> CLUSTER.nested(c.cluster()))
            .field("PushBound", ConsumerInfo::pushBound)
            .field("Paused", ConsumerInfo::paused)
            .field("PauseRemaining", c -> Duration.ofNanos(c.pauseRemainingNanos()))
            .field("TimeStamp", ConsumerInfo::ts);

    private static final StructSchema<ServerInfo> SERVER = new StructSchema<ServerInfo>("*server.ServerInfo")
            .field("name", "Name", ServerInfo::name)
            .field("host", "Host", ServerInfo::host)
            .field("id", "ID", ServerInfo::id)
            .field("cluster", "Cluster", ServerInfo::cluster)
            .field("domain", "Domain", ServerInfo::domain)
            .field("ver", "Version", ServerInfo::version)
            .field("tags", "Tags", ServerInfo::tags)
            .field("jetstream", "JetStream", ServerInfo::jetStream)
            .field("flags", "Flags", ServerInfo::flags)
            .field("seq", "Seq", ServerInfo::seq)
            .field("time", "Time", ServerInfo::time);

    private static final StructSchema<ConnectionList.Entry> CONNECTION = new StructSchema<ConnectionList.Entry>(
                    "*server.ConnInfo")
            .field("cid", "Cid", ConnectionList.Entry::cid)
            .field("kind", "Kind", ConnectionList.Entry::kind)
            .field("type", "Type", ConnectionList.Entry::type)
            .field("ip", "IP", ConnectionList.Entry::ip)
            .field("port", "Port", ConnectionList.Entry::port)
            .field("start", "Start", ConnectionList.Entry::start)
            .field("last_activity", "LastActivity", ConnectionList.Entry::lastActivity)
            .field("stop", "Stop", ConnectionList.Entry::stop)
            .field("reason", "Reason", ConnectionList.Entry::reason)
            .field("rtt", "RTT", c -> c.rttNanos() < 0 ? "" : DurationStrings.format(c.rttNanos()))
            .field("uptime", "Uptime", c -> DurationStrings.format(c.uptimeNanos()))
            .field("idle", "Idle", c -> DurationStrings.format(c.idleNanos()))
            .field("pending_bytes", "Pending", ConnectionList.Entry::pendingBytes)
            .field("in_msgs", "InMsgs", c -> c.in().msgs())
            .field("out_msgs", "OutMsgs", c -> c.out().msgs())
            .field("in_bytes", "InBytes", c -> c.in().bytes())
            .field("out_bytes", "OutBytes", c -> c.out().bytes())
            .field("subscriptions", "NumSubs", ConnectionList.Entry::subscriptions)
            .field("name", "Name", ConnectionList.Entry::name)
            .field("lang", "Lang", ConnectionList.Entry::lang)
            .field("version", "Version", ConnectionList.Entry::version)
            .field("authorized_user", "AuthorizedUser", ConnectionList.Entry::user)
            .field("account", "Account", ConnectionList.Entry::account)
            .field("subscriptions_list", "Subs", ConnectionList.Entry::subscriptionList)
            .field("name_tag", "NameTag", ConnectionList.Entry::nameTag);

    private ExpressionBindings() {}

    private static @Nullable Instant nullIfZero(Instant time) {
        return ApiTime.isZero(time) ? null : time;
    }

    public static Map<String, Object> bind(StreamInfo stream) {
        return Map.of(
                "config", STREAM_CONFIG.toMap(stream.config()),
                "state", STREAM_STATE.toMap(stream.state()),
                "info", STREAM.toMap(stream),
                "Info", STREAM.toStruct(stream));
    }

    /** Returns the variables for a consumer, whose {@code state} is the same as its {@code info}. */
    public static Map<String, Object> bind(ConsumerInfo consumer) {
        Map<String, Object> info = CONSUMER.toMap(consumer);
        return Map.of(
                "config",
                CONSUMER_CONFIG.toMap(consumer.config()),
                "state",
                info,
                "info",
                info,
                "Info",
                CONSUMER.toStruct(consumer));
    }

    public static Map<String, Object> bind(ServerConnection connection) {
        Map<String, Object> bindings = new LinkedHashMap<>();
        bindings.put("server", SERVER.toMap(connection.server()));
        bindings.put("Server", SERVER.toStruct(connection.server()));
        bindings.put("conn", CONNECTION.toMap(connection.connection()));
        bindings.put("Conn", CONNECTION.toStruct(connection.connection()));
        bindings.put("conns", bindings.get("conn"));
        bindings.put("Conns", bindings.get("Conn"));
        return bindings;
    }
}
