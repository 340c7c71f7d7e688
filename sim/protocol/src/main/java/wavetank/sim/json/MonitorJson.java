package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountInfo;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.monitor.ConsumerRaftGroup;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/** JSON mapping of the server envelope, JSZ and account info (NATS {@code JSInfo}). */
public final class MonitorJson {
    private MonitorJson() {}

    public static void writeServer(GoJsonWriter out, ServerInfo server) {
        out.string("name", server.name());
        out.string("host", server.host());
        out.string("id", server.id());
        out.stringUnlessEmpty("cluster", server.cluster());
        out.stringUnlessEmpty("domain", server.domain());
        out.string("ver", server.version());
        out.stringsUnlessEmpty("tags", server.tags());
        out.object("feature_flags", MonitorJson::writeFeatureFlags);
        out.bool("jetstream", server.jetStream());
        out.number("flags", server.flags());
        out.number("seq", server.seq());
        out.time("time", server.time());
    }

    /** Writes the feature flags with their default values. The simulator cannot enable them. */
    static void writeFeatureFlags(GoJsonWriter out) {
        out.bool("js_ack_fc_v2", false);
        out.bool("js_raft_delete_range", false);
    }

    public static ServerInfo readServer(JsonObject in) {
        return new ServerInfo(
                in.string("name"),
                in.string("host"),
                in.string("id"),
                in.string("cluster"),
                in.string("domain"),
                in.string("ver"),
                in.strings("tags"),
                in.bool("jetstream"),
                in.integer("flags"),
                in.number("seq"),
                in.time("time"));
    }

    static void writeJetStream(GoJsonWriter out, JetStreamInfo info) {
        writeUsage(out, info.usage());
        out.string("server_id", info.serverId());
        out.time("now", info.now());
        out.boolUnlessFalse("disabled", info.disabled());
        out.object("config", nested -> writeConfig(nested, info.config()));
        if (!info.disabled()) {
            out.object("limits", nested -> writeLimits(nested, info.limits()));
        }
        out.number("streams", info.streams());
        out.numberUnlessZero("streams_leader", info.streamsLeader());
        out.number("consumers", info.consumers());
        out.numberUnlessZero("consumers_leader", info.consumersLeader());
        out.number("messages", info.messages());
        out.number("bytes", info.bytes());
        out.objectUnlessNull("meta_cluster", info.meta(), ClusterJson::writeMeta);
        out.objectsUnlessEmpty("account_details", info.accountDetails(), MonitorJson::writeAccountDetail);
        out.number("total", info.total());
    }

    public static JetStreamInfo readJetStream(JsonObject in) {
        return new JetStreamInfo(
                readUsage(in),
                in.string("server_id"),
                in.time("now"),
                in.bool("disabled"),
                readConfig(in.objectOrEmpty("config")),
                readLimits(in.objectOrEmpty("limits")),
                in.integer("streams"),
                in.integer("streams_leader"),
                in.integer("consumers"),
                in.integer("consumers_leader"),
                in.number("messages"),
                in.number("bytes"),
                ClusterJson.readMeta(in.object("meta_cluster")),
                readAccountDetails(in),
                in.integer("total"));
    }

    static void writeUsage(GoJsonWriter out, JetStreamUsage usage) {
        out.unsigned("memory", usage.memory());
        out.unsigned("storage", usage.storage());
        out.unsigned("reserved_memory", usage.reservedMemory());
        out.unsigned("reserved_storage", usage.reservedStorage());
        out.number("accounts", usage.accounts());
        out.number("ha_assets", usage.haAssets());
        out.object("api", nested -> writeApi(nested, usage.api()));
    }

    static JetStreamUsage readUsage(JsonObject in) {
        return new JetStreamUsage(
                in.number("memory"),
                in.number("storage"),
                in.number("reserved_memory"),
                in.number("reserved_storage"),
                in.integer("accounts"),
                in.integer("ha_assets"),
                readApi(in.objectOrEmpty("api")));
    }

    private static void writeApi(GoJsonWriter out, ApiStats api) {
        out.number("level", api.level());
        out.number("total", api.total());
        out.number("errors", api.errors());
        out.numberUnlessZero("inflight", api.inflight());
    }

    private static ApiStats readApi(JsonObject in) {
        return new ApiStats(in.integer("level"), in.number("total"), in.number("errors"), in.number("inflight"));
    }

    static void writeConfig(GoJsonWriter out, JetStreamConfig config) {
        out.number("max_memory", config.maxMemory());
        out.number("max_storage", config.maxStorage());
        out.stringUnlessEmpty("store_dir", config.storeDir());
        out.numberUnlessZero("sync_interval", config.syncIntervalNanos());
        out.boolUnlessFalse("sync_always", config.syncAlways());
        out.stringUnlessEmpty("domain", config.domain());
        out.boolUnlessFalse("compress_ok", config.compressOk());
        out.stringUnlessEmpty("unique_tag", config.uniqueTag());
        out.boolUnlessFalse("strict", config.strict());
    }

    static JetStreamConfig readConfig(JsonObject in) {
        return new JetStreamConfig(
                in.number("max_memory"),
                in.number("max_storage"),
                in.string("store_dir"),
                in.number("sync_interval"),
                in.bool("sync_always"),
                in.string("domain"),
                in.bool("compress_ok"),
                in.string("unique_tag"),
                in.bool("strict"));
    }

    static void writeLimits(GoJsonWriter out, JetStreamLimits limits) {
        out.numberUnlessZero("max_request_batch", limits.maxRequestBatch());
        out.numberUnlessZero("max_ack_pending", limits.maxAckPending());
        out.numberUnlessZero("max_ha_assets", limits.maxHaAssets());
        out.numberUnlessZero("max_duplicate_window", limits.maxDuplicateWindowNanos());
    }

    static JetStreamLimits readLimits(JsonObject in) {
        return new JetStreamLimits(
                in.integer("max_request_batch"),
                in.integer("max_ack_pending"),
                in.integer("max_ha_assets"),
                in.number("max_duplicate_window"));
    }

    static void writeAccountDetail(GoJsonWriter out, AccountDetail account) {
        out.string("name", account.name());
        out.string("id", account.id());
        writeUsage(out, account.usage());
        List<StreamDetail> streams = account.streams();
        out.objectsUnlessEmpty("stream_detail", streams == null ? List.of() : streams, MonitorJson::writeStreamDetail);
    }

    private static List<AccountDetail> readAccountDetails(JsonObject in) {
        List<AccountDetail> details = new ArrayList<>();
        for (JsonObject json : in.objects("account_details")) {
            details.add(readAccountDetail(json));
        }
        return details;
    }

    static AccountDetail readAccountDetail(JsonObject in) {
        return new AccountDetail(
                in.string("name"), in.string("id"), readUsage(in), readStreamDetails(in, "stream_detail"));
    }

    private static void writeStreamDetail(GoJsonWriter out, StreamDetail stream) {
        out.string("name", stream.name());
        out.time("created", stream.created());
        out.objectUnlessNull("cluster", stream.cluster(), ClusterJson::writeCluster);
        out.objectUnlessNull("config", stream.config(), StreamJson::writeConfig);
        out.object("state", nested -> StreamJson.writeState(nested, stream.state()));
        List<ConsumerInfo> consumers = stream.consumers();
        out.objectsUnlessEmpty("consumer_detail", consumers == null ? List.of() : consumers, ConsumerJson::writeInfo);
        out.objectUnlessNull("mirror", stream.mirror(), StreamJson::writeSourceInfo);
        out.objectsUnlessEmpty("sources", stream.sources(), StreamJson::writeSourceInfo);
        out.stringUnlessEmpty("stream_raft_group", stream.streamRaftGroup());
        out.objectsUnlessEmpty("consumer_raft_groups", stream.consumerRaftGroups(), MonitorJson::writeRaftGroup);
    }

    private static @Nullable List<StreamDetail> readStreamDetails(JsonObject in, String name) {
        if (!in.has(name)) {
            return null;
        }
        List<StreamDetail> details = new ArrayList<>();
        in.objects(name).forEach(json -> details.add(readStreamDetail(json)));
        return details;
    }

    public static StreamDetail readStreamDetail(JsonObject in) {
        JsonObject config = in.object("config");
        StreamConfig streamConfig = config == null ? null : StreamJson.readConfig(config);
        return new StreamDetail(
                in.string("name"),
                in.time("created"),
                ClusterJson.readCluster(in.object("cluster")),
                streamConfig,
                StreamJson.readState(in.objectOrEmpty("state")),
                ConsumerJson.readInfosOrNull(in, "consumer_detail"),
                StreamJson.readSourceInfo(in.object("mirror")),
                StreamJson.readSourceInfos(in),
                in.string("stream_raft_group"),
                readRaftGroups(in));
    }

    private static void writeRaftGroup(GoJsonWriter out, ConsumerRaftGroup group) {
        out.string("name", group.name());
        out.stringUnlessEmpty("raft_group", group.raftGroup());
    }

    private static List<ConsumerRaftGroup> readRaftGroups(JsonObject in) {
        List<ConsumerRaftGroup> groups = new ArrayList<>();
        for (JsonObject json : in.objects("consumer_raft_groups")) {
            groups.add(new ConsumerRaftGroup(json.string("name"), json.string("raft_group")));
        }
        return groups;
    }

    static void writeAccount(GoJsonWriter out, AccountInfo account) {
        out.unsigned("memory", account.memory());
        out.unsigned("storage", account.storage());
        out.unsigned("reserved_memory", account.reservedMemory());
        out.unsigned("reserved_storage", account.reservedStorage());
        out.number("streams", account.streams());
        out.number("consumers", account.consumers());
        out.object("limits", nested -> writeAccountLimits(nested, account.limits()));
        out.stringUnlessEmpty("domain", account.domain());
        out.object("api", nested -> writeApi(nested, account.api()));
    }

    static AccountInfo readAccount(JsonObject in) {
        return new AccountInfo(
                in.number("memory"),
                in.number("storage"),
                in.number("reserved_memory"),
                in.number("reserved_storage"),
                in.integer("streams"),
                in.integer("consumers"),
                readAccountLimits(in.objectOrEmpty("limits")),
                in.string("domain"),
                readApi(in.objectOrEmpty("api")));
    }

    private static void writeAccountLimits(GoJsonWriter out, AccountLimits limits) {
        out.number("max_memory", limits.maxMemory());
        out.number("max_storage", limits.maxStorage());
        out.number("max_streams", limits.maxStreams());
        out.number("max_consumers", limits.maxConsumers());
        out.number("max_ack_pending", limits.maxAckPending());
        out.number("memory_max_stream_bytes", limits.memoryMaxStreamBytes());
        out.number("storage_max_stream_bytes", limits.storageMaxStreamBytes());
        out.bool("max_bytes_required", limits.maxBytesRequired());
    }

    private static AccountLimits readAccountLimits(JsonObject in) {
        return new AccountLimits(
                in.number("max_memory"),
                in.number("max_storage"),
                in.integer("max_streams"),
                in.integer("max_consumers"),
                in.integer("max_ack_pending"),
                in.number("memory_max_stream_bytes"),
                in.number("storage_max_stream_bytes"),
                in.bool("max_bytes_required"));
    }
}
