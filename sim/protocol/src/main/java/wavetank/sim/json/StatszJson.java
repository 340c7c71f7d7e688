package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.GatewayStat;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.RouteStat;
import wavetank.core.api.monitor.ServerStats;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/** JSON mapping of STATSZ, the periodic server statistics (NATS {@code ServerStats}). */
final class StatszJson {
    private StatszJson() {}

    static void write(GoJsonWriter out, ServerStats stats) {
        out.time("start", stats.start());
        out.number("mem", stats.mem());
        out.number("cores", stats.cores());
        out.decimal("cpu", stats.cpu());
        out.number("connections", stats.connections());
        out.number("total_connections", stats.totalConnections());
        out.number("active_accounts", stats.activeAccounts());
        out.number("subscriptions", stats.subscriptions());
        out.object("sent", nested -> writeData(nested, stats.sent()));
        out.object("sent_to_clients", nested -> writeData(nested, stats.sentToClients()));
        out.object("received", nested -> writeData(nested, stats.received()));
        out.object("received_from_clients", nested -> writeData(nested, stats.receivedFromClients()));
        out.number("slow_consumers", stats.slowConsumers());
        out.objectsUnlessEmpty("routes", stats.routes(), StatszJson::writeRoute);
        out.objectsUnlessEmpty("gateways", stats.gateways(), StatszJson::writeGateway);
        out.numberUnlessZero("active_servers", stats.activeServers());
        writeJetStream(out, stats);
        out.numberUnlessZero("gomaxprocs", stats.cores());
    }

    /** Writes the {@code jetstream} object, which is present only if JetStream is enabled. */
    private static void writeJetStream(GoJsonWriter out, ServerStats stats) {
        JetStreamConfig config = stats.jetStreamConfig();
        if (config == null) {
            return;
        }
        out.object("jetstream", nested -> {
            nested.object("config", block -> MonitorJson.writeConfig(block, config));
            nested.objectUnlessNull("stats", stats.jetStreamStats(), MonitorJson::writeUsage);
            nested.objectUnlessNull("meta", stats.meta(), ClusterJson::writeMeta);
            nested.object("limits", block -> MonitorJson.writeLimits(block, stats.limits()));
        });
    }

    static ServerStats read(JsonObject in) {
        JsonObject jetStream = in.objectOrEmpty("jetstream");
        JsonObject config = jetStream.object("config");
        JsonObject usage = jetStream.object("stats");
        JetStreamUsage usageStats = usage == null ? null : MonitorJson.readUsage(usage);
        return new ServerStats(
                in.time("start"),
                in.number("mem"),
                in.integer("cores"),
                in.decimal("cpu"),
                in.integer("connections"),
                in.number("total_connections"),
                in.integer("active_accounts"),
                in.integer("subscriptions"),
                readData(in.objectOrEmpty("sent")),
                readData(in.objectOrEmpty("sent_to_clients")),
                readData(in.objectOrEmpty("received")),
                readData(in.objectOrEmpty("received_from_clients")),
                in.number("slow_consumers"),
                readRoutes(in),
                readGateways(in),
                in.integer("active_servers"),
                config == null ? null : MonitorJson.readConfig(config),
                usageStats,
                ClusterJson.readMeta(jetStream.object("meta")),
                MonitorJson.readLimits(jetStream.objectOrEmpty("limits")));
    }

    private static void writeRoute(GoJsonWriter out, RouteStat route) {
        out.number("rid", route.rid());
        out.stringUnlessEmpty("name", route.name());
        out.object("sent", nested -> writeData(nested, route.sent()));
        out.object("received", nested -> writeData(nested, route.received()));
        out.number("pending", route.pending());
    }

    private static List<RouteStat> readRoutes(JsonObject in) {
        List<RouteStat> routes = new ArrayList<>();
        for (JsonObject json : in.objects("routes")) {
            routes.add(new RouteStat(
                    json.integer("rid"),
                    json.string("name"),
                    readData(json.objectOrEmpty("sent")),
                    readData(json.objectOrEmpty("received")),
                    json.integer("pending")));
        }
        return routes;
    }

    private static void writeGateway(GoJsonWriter out, GatewayStat gateway) {
        out.number("gwid", gateway.gwid());
        out.string("name", gateway.name());
        out.object("sent", nested -> writeData(nested, gateway.sent()));
        out.object("received", nested -> writeData(nested, gateway.received()));
        out.number("inbound_connections", gateway.inboundConnections());
    }

    private static List<GatewayStat> readGateways(JsonObject in) {
        List<GatewayStat> gateways = new ArrayList<>();
        for (JsonObject json : in.objects("gateways")) {
            gateways.add(new GatewayStat(
                    json.integer("gwid"),
                    json.string("name"),
                    readData(json.objectOrEmpty("sent")),
                    readData(json.objectOrEmpty("received")),
                    json.integer("inbound_connections")));
        }
        return gateways;
    }

    private static void writeData(GoJsonWriter out, DataStats data) {
        out.number("msgs", data.msgs());
        out.number("bytes", data.bytes());
    }

    private static DataStats readData(JsonObject in) {
        return new DataStats(in.number("msgs"), in.number("bytes"));
    }
}
