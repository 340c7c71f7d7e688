package wavetank.sim.json;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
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
 * JSON mapping of the data of any monitoring endpoint. The reader infers the endpoint from the fields that are present.
 */
public final class MonitorDataJson {
    private MonitorDataJson() {}

    static void write(GoJsonWriter out, MonitorData data) {
        if (data instanceof HealthStatus health) {
            RaftzJson.writeHealth(out, health);
        } else if (data instanceof RaftGroups raft) {
            RaftzJson.writeGroups(out, raft);
        } else if (data instanceof ServerVariables variables) {
            VarzJson.write(out, variables);
        } else if (data instanceof ConnectionList connections) {
            ConnzJson.writeConnections(out, connections);
        } else if (data instanceof RouteList routes) {
            ConnzJson.writeRoutes(out, routes);
        } else if (data instanceof GatewayList gateways) {
            ConnzJson.writeGateways(out, gateways);
        } else {
            writeRemaining(out, data);
        }
    }

    private static void writeRemaining(GoJsonWriter out, MonitorData data) {
        if (data instanceof AccountReport accounts) {
            AccountzJson.write(out, accounts);
        } else if (data instanceof AccountReport.Detail detail) {
            AccountzJson.writeDetail(out, detail);
        } else if (data instanceof SubscriptionList subscriptions) {
            AccountzJson.writeSubscriptions(out, subscriptions);
        } else if (data instanceof MonitorData.AccountStats stats) {
            AccountzJson.writeStats(out, stats);
        } else if (data instanceof MonitorData.JetStreamAccount account) {
            MonitorJson.writeAccountDetail(out, account.detail());
        } else if (data instanceof MonitorData.LeafNodes leafs) {
            out.string("server_id", leafs.serverId());
            out.time("now", leafs.now());
            out.number("leafnodes", 0);
            out.strings("leafs", java.util.List.of());
        } else if (data instanceof MonitorData.Queues queues) {
            queues.queues()
                    .forEach((name, queue) -> out.object(name, nested -> {
                        nested.number("pending", queue.pending());
                        nested.numberUnlessZero("in_progress", queue.inProgress());
                    }));
        } else if (data instanceof MonitorData.Identity identity) {
            out.string("name", identity.name());
            out.string("host", identity.host());
            out.string("id", identity.id());
        } else {
            assert data instanceof MonitorData.NoData : data;
        }
    }

    /**
     * Parses the data of any endpoint. RAFTZ and IPQUEUESZ are maps with arbitrary keys and are distinguished by their
     * values.
     */
    public static MonitorData read(JsonObject in) {
        if (in.has("status")) {
            return RaftzJson.readHealth(in);
        }
        if (in.has("account_name")) {
            return AccountzJson.readDetail(in);
        }
        if (in.has("ha_assets")) {
            return new MonitorData.JetStreamAccount(MonitorJson.readAccountDetail(in));
        }
        if (in.has("server_id")) {
            return readWithServerId(in);
        }
        return in.has("id")
                ? new MonitorData.Identity(in.string("name"), in.string("host"), in.string("id"))
                : readMap(in);
    }

    private static MonitorData readWithServerId(JsonObject in) {
        if (in.has("version")) {
            return VarzJson.read(in);
        }
        if (in.has("num_connections")) {
            return ConnzJson.readConnections(in);
        }
        if (in.has("num_routes")) {
            return ConnzJson.readRoutes(in);
        }
        if (in.has("outbound_gateways")) {
            return ConnzJson.readGateways(in);
        }
        if (in.has("num_subscriptions")) {
            return AccountzJson.readSubscriptions(in);
        }
        if (in.has("account_statz")) {
            return AccountzJson.readStatz(in);
        }
        return in.has("leafs")
                ? new MonitorData.LeafNodes(in.string("server_id"), in.time("now"))
                : AccountzJson.read(in);
    }

    private static MonitorData readMap(JsonObject in) {
        SortedMap<String, MonitorData.Queue> queues = new TreeMap<>();
        for (Map.Entry<String, Object> field : in.fields().entrySet()) {
            if (field.getValue() instanceof JsonObject queue && queue.has("pending")) {
                queues.put(
                        field.getKey(), new MonitorData.Queue(queue.integer("pending"), queue.integer("in_progress")));
            }
        }
        return queues.isEmpty() ? RaftzJson.readGroups(in) : new MonitorData.Queues(queues);
    }
}
