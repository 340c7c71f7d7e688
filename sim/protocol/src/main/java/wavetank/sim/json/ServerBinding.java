package wavetank.sim.json;

import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import wavetank.core.api.AccountInfo;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.monitor.ConsumerRaftGroup;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.MetaSnapshotInfo;
import wavetank.core.api.monitor.RouteStat;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.ServerStats;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoModule;
import wavetank.sim.gocompat.JsonObject;
import wavetank.sim.gocompat.KeepEmpty;
import wavetank.sim.gocompat.OmitEmpty;

/**
 * Jackson mix-ins for the {@code server} envelope of system responses, STATSZ, JSZ and the nested objects of VARZ.
 * {@link ApiJson} explains the notation.
 */
@SuppressWarnings("UnusedVariable") // Jackson reads the annotations of the mix-in components reflectively
final class ServerBinding {
    static final Map<Class<?>, Class<?>> MIX_INS = Map.ofEntries(
            entry(ServerInfo.class, Envelope.class),
            entry(EventFilter.class, FilterFields.class),
            entry(ApiResponse.Statsz.class, StatszResponse.class),
            entry(ServerStats.class, StatsFields.class),
            entry(RouteStat.class, RouteFields.class),
            entry(JszOptions.class, JszOptionFields.class),
            entry(JetStreamInfo.class, JszFields.class),
            entry(JetStreamUsage.class, UsageFields.class),
            entry(AccountInfo.class, AccountInfoFields.class),
            entry(ApiStats.class, ApiStatsFields.class),
            entry(JetStreamConfig.class, ConfigFields.class),
            entry(JetStreamLimits.class, LimitsFields.class),
            entry(MetaClusterInfo.class, MetaFields.class),
            entry(MetaSnapshotInfo.class, SnapshotFields.class),
            entry(AccountDetail.class, AccountFields.class),
            entry(StreamDetail.class, StreamFields.class),
            entry(ConsumerRaftGroup.class, RaftGroupFields.class),
            entry(ServerVariables.Cluster.class, ClusterFields.class),
            entry(ServerVariables.Gateway.class, GatewayFields.class),
            entry(ServerVariables.RemoteGateway.class, RemoteGatewayFields.class));

    private ServerBinding() {}

    private record Envelope(
            @OmitEmpty String cluster,
            @OmitEmpty String domain,
            @JsonProperty("ver") String version,
            @JsonProperty("jetstream") boolean jetStream) {}

    @OmitEmpty
    private record FilterFields(@JsonProperty("server_name") String name) {}

    // ---- STATSZ

    private record StatszResponse(@JsonProperty("statsz") Object stats) {}

    private record StatsFields(
            @OmitEmpty List<?> routes,
            @OmitEmpty List<?> gateways,
            @OmitEmpty int activeServers,
            @JsonProperty("config") Object jetStreamConfig,
            @JsonProperty(value = "stats", access = JsonProperty.Access.WRITE_ONLY) Object jetStreamStats,
            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) Object meta,
            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) Object limits) {}

    private record RouteFields(@OmitEmpty String name) {}

    // ---- JSZ

    @OmitEmpty
    private record JszOptionFields(
            @JsonProperty("consumer") boolean consumers, @JsonProperty("direct_consumer") boolean directConsumers) {}

    private record JszFields(
            @JsonUnwrapped Object usage,
            @OmitEmpty boolean disabled,
            @OmitEmpty int streamsLeader,
            @OmitEmpty int consumersLeader,
            @JsonProperty("meta_cluster") Object meta,
            @OmitEmpty List<?> accountDetails) {}

    private record UsageFields(
            @Unsigned long memory,
            @Unsigned long storage,
            @Unsigned long reservedMemory,
            @Unsigned long reservedStorage) {}

    private record AccountInfoFields(
            @Unsigned long memory,
            @Unsigned long storage,
            @Unsigned long reservedMemory,
            @Unsigned long reservedStorage,
            @OmitEmpty String domain) {}

    private record ApiStatsFields(@OmitEmpty long inflight) {}

    @OmitEmpty
    private record ConfigFields(@KeepEmpty long maxMemory, @KeepEmpty long maxStorage) {}

    @OmitEmpty
    private record LimitsFields() {}

    private record MetaFields(
            @OmitEmpty String name,
            @OmitEmpty String leader,
            @OmitEmpty String peer,
            @OmitEmpty List<?> replicas,
            @JsonInclude(JsonInclude.Include.ALWAYS) Object snapshot) {}

    private record SnapshotFields(@OmitEmpty long lastDurationNanos) {}

    private record AccountFields(
            @JsonUnwrapped Object usage, @OmitEmpty @JsonProperty("stream_detail") List<?> streams) {}

    @OmitEmpty
    private record StreamFields(
            @KeepEmpty String name, @KeepEmpty Object created, @JsonProperty("consumer_detail") List<?> consumers) {}

    private record RaftGroupFields(@OmitEmpty String raftGroup) {}

    // ---- VARZ

    @OmitEmpty
    private record ClusterFields(@JsonProperty("addr") String host, @JsonProperty("cluster_port") int port) {}

    @OmitEmpty
    private record GatewayFields() {}

    @OmitEmpty
    private record RemoteGatewayFields(@KeepEmpty String name) {}

    /** Go's {@code uint64}: −1 is written as 18446744073709551615. */
    @JacksonAnnotationsInside
    @JsonSerialize(using = UnsignedSerializer.class)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Unsigned {}

    private static final class UnsignedSerializer extends ValueSerializer<Long> {
        @Override
        public void serialize(Long value, JsonGenerator generator, SerializationContext context) {
            generator.writeNumber(Long.toUnsignedString(value));
        }
    }

    // ---- fields that annotations cannot describe

    static void overrideFields(GoModule module) {
        module.overrideField(ServerInfo.class, "tags", (out, server) -> {
            out.stringsUnlessEmpty("tags", server.tags());
            out.object("feature_flags", ServerBinding::writeFeatureFlags);
        });
        module.overrideField(
                JetStreamInfo.class,
                "limits",
                (out, info) -> ApiJson.write(out, "limits", info.disabled() ? null : info.limits()));
        module.overrideField(ServerStats.class, "config", ServerBinding::writeJetStreamAndMaxProcs);
    }

    /** Writes the feature flags with their default values. The simulator cannot enable them. */
    static void writeFeatureFlags(GoJsonWriter out) {
        out.bool("js_ack_fc_v2", false);
        out.bool("js_raft_delete_range", false);
    }

    /**
     * Writes the end of STATSZ: the nested {@code jetstream} object, if JetStream is enabled, and {@code gomaxprocs}.
     */
    private static void writeJetStreamAndMaxProcs(GoJsonWriter out, ServerStats stats) {
        if (stats.jetStreamConfig() != null) {
            out.object("jetstream", nested -> {
                ApiJson.write(nested, "config", stats.jetStreamConfig());
                ApiJson.write(nested, "stats", stats.jetStreamStats());
                ApiJson.write(nested, "meta", stats.meta());
                ApiJson.write(nested, "limits", stats.limits());
            });
        }
        out.numberUnlessZero("gomaxprocs", stats.cores());
    }

    /**
     * Reads STATSZ. The fields of its nested {@code jetstream} object become top-level components of
     * {@link ServerStats}.
     */
    static ServerStats readStatsz(JsonObject in) {
        Map<String, Object> fields = new HashMap<>(in.objectOrEmpty("jetstream").fields());
        fields.putAll(in.fields());
        return ApiJson.read(new JsonObject(fields), ServerStats.class);
    }
}
