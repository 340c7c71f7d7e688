package wavetank.sim.json;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.AccountReport;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.HealthStatus;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.RaftGroups;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.core.api.monitor.SubscriptionList;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of the response data of the monitoring endpoints. {@link #read} infers the endpoint from the fields that
 * are present.
 */
public final class MonitorDataJson {
    /** ROUTEZ as it is serialized, including the route count. */
    private record Routez(String serverId, String serverName, Instant now, int numRoutes, List<?> routes) {}

    /** LEAFZ as it is serialized. The simulator has no leaf nodes. */
    private record Leafz(String serverId, Instant now, int leafnodes, List<?> leafs) {}

    private MonitorDataJson() {}

    static void write(GoJsonWriter out, MonitorData data) {
        if (data instanceof ServerVariables variables) {
            VarzJson.write(out, variables);
        } else if (data instanceof MonitorData.JetStreamAccount account) {
            ApiJson.writeFields(out, account.detail());
        } else if (data instanceof RouteList list) {
            List<RouteList.Route> routes = list.routes();
            ApiJson.writeFields(out, new Routez(list.serverId(), list.serverName(), list.now(), routes.size(), routes));
        } else if (data instanceof MonitorData.LeafNodes leafs) {
            ApiJson.writeFields(out, new Leafz(leafs.serverId(), leafs.now(), 0, List.of()));
        } else {
            ApiJson.writeFields(out, data);
        }
    }

    /**
     * Parses the data of any endpoint.
     *
     * @throws wavetank.sim.gocompat.JsonException if a field has an invalid value
     */
    public static MonitorData read(JsonObject in) {
        if (in.has("status")) {
            return ApiJson.read(in, HealthStatus.class);
        }
        if (in.has("account_name")) {
            return ApiJson.read(in, AccountReport.Detail.class);
        }
        if (in.has("ha_assets")) {
            return new MonitorData.JetStreamAccount(ApiJson.read(in, AccountDetail.class));
        }
        if (in.has("server_id")) {
            return in.has("version") ? VarzJson.read(in) : ApiJson.read(in, inferTypeOfDataWithServerId(in));
        }
        return in.has("id") ? ApiJson.read(in, MonitorData.Identity.class) : readQueuesOrRaftGroups(in);
    }

    private static Class<? extends MonitorData> inferTypeOfDataWithServerId(JsonObject in) {
        if (in.has("num_connections")) {
            return ConnectionList.class;
        }
        if (in.has("num_routes")) {
            return RouteList.class;
        }
        if (in.has("outbound_gateways")) {
            return GatewayList.class;
        }
        if (in.has("num_subscriptions")) {
            return SubscriptionList.class;
        }
        if (in.has("account_statz")) {
            return MonitorData.AccountStats.class;
        }
        return in.has("leafs") ? MonitorData.LeafNodes.class : AccountReport.class;
    }

    /** Parses IPQUEUESZ or RAFTZ data. Both are maps with arbitrary keys, so only their values distinguish them. */
    private static MonitorData readQueuesOrRaftGroups(JsonObject in) {
        if (in.fields().keySet().stream().anyMatch(key -> in.objectOrEmpty(key).has("pending"))) {
            return new MonitorData.Queues(readMap(in, queue -> ApiJson.read(queue, MonitorData.Queue.class)));
        }
        return new RaftGroups(
                readMap(in, account -> readMap(account, group -> ApiJson.read(group, RaftGroups.Group.class))));
    }

    private static <T> SortedMap<String, T> readMap(JsonObject in, Function<JsonObject, T> valueReader) {
        SortedMap<String, T> map = new TreeMap<>();
        in.fields().keySet().forEach(key -> map.put(key, valueReader.apply(in.objectOrEmpty(key))));
        return map;
    }
}
