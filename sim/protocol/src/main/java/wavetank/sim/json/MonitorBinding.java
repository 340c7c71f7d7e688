package wavetank.sim.json;

import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import wavetank.core.api.monitor.AccountReport;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.HealthStatus;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.RaftGroups;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.api.monitor.SublistStats;
import wavetank.core.api.monitor.SubscriptionList;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.gocompat.OmitEmpty;

/**
 * Jackson mix-ins for the monitoring endpoints that {@code ServerBinding} does not cover, named after the Go structs in
 * nats-server's {@code monitor.go}. Each mix-in lists only the record components that deviate from the default JSON
 * mapping; see {@link ApiJson}.
 */
@SuppressWarnings("UnusedVariable") // Jackson reads the annotations of the mix-in components reflectively
final class MonitorBinding {
    static final Map<Class<?>, Class<?>> MIX_INS = Map.ofEntries(
            entry(HealthStatus.class, HealthzStatus.class),
            entry(HealthStatus.Problem.class, HealthzError.class),
            entry(RaftGroups.class, RaftzStatus.class),
            entry(RaftGroups.Group.class, RaftzGroup.class),
            entry(RaftGroups.Peer.class, RaftzGroupPeer.class),
            entry(ConnectionList.class, Connz.class),
            entry(ConnectionList.Entry.class, ConnInfo.class),
            entry(ConnectionList.Subscription.class, SubDetail.class),
            entry(RouteList.Route.class, RouteInfo.class),
            entry(GatewayList.class, Gatewayz.class),
            entry(GatewayList.Remote.class, RemoteGatewayz.class),
            entry(GatewayList.Account.class, AccountGatewayz.class),
            entry(AccountReport.class, Accountz.class),
            entry(AccountReport.Detail.class, AccountzDetail.class),
            entry(AccountReport.Export.class, ExtExport.class),
            entry(AccountReport.Import.class, ExtImport.class),
            entry(SublistStats.class, SublistCounters.class),
            entry(SubscriptionList.class, Subsz.class),
            entry(MonitorData.AccountStats.class, AccountStatz.class),
            entry(MonitorData.AccountStat.class, AccountStat.class),
            entry(MonitorData.Traffic.class, TrafficStats.class),
            entry(MonitorData.Queues.class, IpqueueszStatus.class),
            entry(MonitorData.Queue.class, IpqueueszQueue.class),
            entry(MonitorOptions.Healthz.class, HealthzOptions.class),
            entry(MonitorOptions.Connz.class, ConnzOptions.class),
            entry(MonitorOptions.Gatewayz.class, GatewayzOptions.class),
            entry(MonitorOptions.Subsz.class, SubszOptions.class),
            entry(MonitorOptions.Accstatz.class, AccountStatzOptions.class));

    private MonitorBinding() {}

    // ---- HEALTHZ, RAFTZ, IPQUEUESZ

    private record HealthzStatus(@OmitEmpty int statusCode, @OmitEmpty String error, @OmitEmpty List<?> errors) {}

    private record HealthzError(
            @OmitEmpty String account, @OmitEmpty String stream, @OmitEmpty String consumer, @OmitEmpty String error) {}

    private record RaftzStatus(@JsonAnyGetter Map<?, ?> accounts) {}

    private record RaftzGroup(
            @OmitEmpty boolean observer,
            @OmitEmpty boolean paused,
            @OmitEmpty boolean overrun,
            @OmitEmpty long overrunCount,
            @OmitEmpty boolean catchingUp,
            @OmitEmpty String leader,
            @OmitEmpty @JsonProperty("voted_for") String vote,
            @JsonProperty("ipq_proposal_len") int proposals,
            @JsonProperty("ipq_entry_len") int entries,
            @JsonProperty("ipq_resp_len") int responses,
            @JsonProperty("ipq_apply_len") int applies) {}

    private record RaftzGroupPeer(
            @OmitEmpty @JsonProperty("last_replicated_index") long replicated, @DurationString long lastSeenNanos) {}

    private record IpqueueszStatus(@JsonAnyGetter Map<?, ?> queues) {}

    private record IpqueueszQueue(@OmitEmpty int inProgress) {}

    // ---- CONNZ, ROUTEZ, GATEWAYZ

    private record Connz(
            @JsonProperty("num_connections") int connections, @JsonProperty("connections") List<?> entries) {}

    private record ConnInfo(
            @OmitEmpty String kind,
            @OmitEmpty String type,
            @OmitEmpty String reason,
            @DurationString long rttNanos,
            @UptimeString long uptimeNanos,
            @UptimeString long idleNanos,
            @OmitEmpty String name,
            @OmitEmpty String lang,
            @OmitEmpty String version,
            @OmitEmpty @JsonProperty("authorized_user") String user,
            @OmitEmpty String account,
            @OmitEmpty @JsonProperty("subscriptions_list") List<?> subscriptionList,
            @OmitEmpty @JsonProperty("subscriptions_list_detail") List<?> details,
            @OmitEmpty String nameTag) {}

    private record SubDetail(
            @OmitEmpty String account,
            @OmitEmpty String accountTag,
            @OmitEmpty @JsonProperty("qgroup") String queue,
            @OmitEmpty long max) {}

    private record RouteInfo(
            @JsonProperty("did_solicit") boolean solicited,
            @JsonProperty("is_configured") boolean configured,
            @DurationString long rttNanos,
            @UptimeString long uptimeNanos,
            @UptimeString long idleNanos,
            @JsonProperty("pending_size") int pending,
            @OmitEmpty @JsonProperty("subscriptions_list") List<?> subscriptionList,
            @OmitEmpty @JsonProperty("subscriptions_list_detail") List<?> details,
            @OmitEmpty String account,
            @OmitEmpty String compression) {}

    private record Gatewayz(
            @OmitEmpty String name,
            @OmitEmpty String host,
            @OmitEmpty int port,
            @JsonProperty("outbound_gateways") Map<?, ?> outbound,
            @JsonProperty("inbound_gateways") Map<?, ?> inbound) {}

    private record RemoteGatewayz(@OmitEmpty List<?> accounts) {}

    private record AccountGatewayz(
            @OmitEmpty int noInterestCount,
            @OmitEmpty int interestOnlyThreshold,
            @OmitEmpty @JsonProperty("num_subs") int subscriptions,
            @OmitEmpty @JsonProperty("num_queue_subs") int queueSubscriptions) {}

    // ---- ACCOUNTZ, SUBSZ, ACCSTATZ

    private record Accountz(
            @OmitEmpty String systemAccount,
            @OmitEmpty List<?> accounts,
            @JsonProperty("account_detail") Object detail) {}

    private record AccountzDetail(
            @JsonProperty("account_name") String name,
            @JsonProperty("update_time") Object updated,
            @OmitEmpty @JsonProperty("is_system") boolean system,
            @JsonProperty("jetstream_enabled") boolean jetStream,
            @JsonProperty("leafnode_connections") int leafNodes,
            @JsonProperty("client_connections") int clients,
            @OmitEmpty List<?> exports,
            @OmitEmpty List<?> imports,
            @OmitEmpty String nameTag,
            @JsonProperty("sublist_stats") Object sublist) {}

    private record ExtExport(@OmitEmpty String responseType) {}

    private record ExtImport(@OmitEmpty String to, @OmitEmpty String localSubject) {}

    private record SublistCounters(
            @JsonProperty("num_subscriptions") int subscriptions,
            @JsonProperty("num_cache") int cached,
            @JsonProperty("num_inserts") long inserts,
            @JsonProperty("num_removes") long removes,
            @JsonProperty("num_matches") long matches) {}

    private record Subsz(
            @JsonUnwrapped Object stats, @OmitEmpty @JsonProperty("subscriptions_list") List<?> subscriptions) {}

    private record AccountStatz(@JsonProperty("account_statz") List<?> accounts) {}

    private record AccountStat(
            @JsonProperty("acc") String account,
            @JsonProperty("conns") int connections,
            @JsonProperty("leafnodes") int leafNodes,
            @JsonProperty("total_conns") int totalConnections,
            @JsonProperty("num_subscriptions") int subscriptions) {}

    private record TrafficStats(@JsonUnwrapped Object all, @JsonProperty("leafs") Object leafNodes) {}

    // ---- request options

    private record HealthzOptions(
            @OmitEmpty @JsonProperty("js-enabled") boolean jsEnabled,
            @OmitEmpty @JsonProperty("js-enabled-only") boolean jsEnabledOnly,
            @OmitEmpty @JsonProperty("js-server-only") boolean jsServerOnly,
            @OmitEmpty @JsonProperty("js-meta-only") boolean jsMetaOnly,
            @OmitEmpty String account,
            @OmitEmpty String stream,
            @OmitEmpty String consumer,
            @OmitEmpty boolean details) {}

    private record ConnzOptions(@JsonProperty("acc") String account) {}

    private record GatewayzOptions(
            @JsonProperty("subscriptions") boolean accountSubscriptions,
            @JsonProperty("subscriptions_detail") boolean accountSubscriptionsDetail) {}

    private record SubszOptions(@OmitEmpty String account, @OmitEmpty String test) {}

    private record AccountStatzOptions(@JsonProperty("include_unused") boolean unused) {}

    // ---- durations

    /** Nanoseconds as a Go duration string such as {@code 1.5ms}. The field is omitted for −1 (not measured). */
    @JacksonAnnotationsInside
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonSerialize(using = DurationSerializer.class)
    @JsonDeserialize(using = DurationDeserializer.class)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface DurationString {}

    /** Nanoseconds as an uptime string such as {@code 1d2h3m4s}. */
    @JacksonAnnotationsInside
    @JsonSerialize(using = UptimeSerializer.class)
    @JsonDeserialize(using = DurationDeserializer.class)
    @Retention(RetentionPolicy.RUNTIME)
    private @interface UptimeString {}

    private static final class DurationSerializer extends ValueSerializer<Long> {
        @Override
        public void serialize(Long nanos, JsonGenerator generator, SerializationContext context) {
            generator.writeString(DurationStrings.format(nanos));
        }

        @Override
        public boolean isEmpty(SerializationContext context, Long nanos) {
            return nanos < 0;
        }
    }

    private static final class UptimeSerializer extends ValueSerializer<Long> {
        @Override
        public void serialize(Long nanos, JsonGenerator generator, SerializationContext context) {
            generator.writeString(GoDuration.formatUptime(nanos));
        }
    }

    private static final class DurationDeserializer extends ValueDeserializer<Long> {
        @Override
        public Long deserialize(JsonParser parser, DeserializationContext context) {
            return GoDuration.parse(parser.getString());
        }

        @Override
        public Long getNullValue(DeserializationContext context) {
            return -1L;
        }
    }
}
