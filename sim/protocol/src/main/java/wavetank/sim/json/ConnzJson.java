package wavetank.sim.json;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/** JSON mapping of CONNZ, ROUTEZ and GATEWAYZ (NATS {@code Connz}, {@code Routez}, {@code Gatewayz}). */
public final class ConnzJson {
    private ConnzJson() {}

    // ---- clients

    static void writeConnections(GoJsonWriter out, ConnectionList list) {
        out.string("server_id", list.serverId());
        out.time("now", list.now());
        out.number("num_connections", list.connections());
        out.number("total", list.total());
        out.number("offset", list.offset());
        out.number("limit", list.limit());
        out.objects("connections", list.entries(), ConnzJson::writeEntry);
    }

    public static void writeEntry(GoJsonWriter out, ConnectionList.Entry entry) {
        out.number("cid", entry.cid());
        out.stringUnlessEmpty("kind", entry.kind());
        out.stringUnlessEmpty("type", entry.type());
        out.string("ip", entry.ip());
        out.number("port", entry.port());
        out.time("start", entry.start());
        out.time("last_activity", entry.lastActivity());
        out.timeUnlessNull("stop", entry.stop());
        out.stringUnlessEmpty("reason", entry.reason());
        writeDurations(out, entry.rttNanos(), entry.uptimeNanos(), entry.idleNanos());
        out.number("pending_bytes", entry.pendingBytes());
        writeTraffic(out, entry.in(), entry.out());
        out.number("subscriptions", entry.subscriptions());
        out.stringUnlessEmpty("name", entry.name());
        out.stringUnlessEmpty("lang", entry.lang());
        out.stringUnlessEmpty("version", entry.version());
        out.stringUnlessEmpty("authorized_user", entry.user());
        out.stringUnlessEmpty("account", entry.account());
        writeSubscriptions(out, entry.subscriptionList(), entry.details());
        out.stringUnlessEmpty("name_tag", entry.nameTag());
    }

    private static void writeDurations(GoJsonWriter out, long rtt, long uptime, long idle) {
        if (rtt >= 0) {
            out.string("rtt", DurationStrings.format(rtt));
        }
        out.string("uptime", GoDuration.formatUptime(uptime));
        out.string("idle", GoDuration.formatUptime(idle));
    }

    private static void writeTraffic(GoJsonWriter out, DataStats in, DataStats sent) {
        out.number("in_msgs", in.msgs());
        out.number("out_msgs", sent.msgs());
        out.number("in_bytes", in.bytes());
        out.number("out_bytes", sent.bytes());
    }

    private static void writeSubscriptions(
            GoJsonWriter out, List<String> subjects, List<ConnectionList.Subscription> details) {
        out.stringsUnlessEmpty("subscriptions_list", subjects);
        out.objectsUnlessEmpty("subscriptions_list_detail", details, ConnzJson::writeSubscription);
    }

    static void writeSubscription(GoJsonWriter out, ConnectionList.Subscription subscription) {
        out.stringUnlessEmpty("account", subscription.account());
        out.stringUnlessEmpty("account_tag", subscription.accountTag());
        out.string("subject", subscription.subject());
        out.stringUnlessEmpty("qgroup", subscription.queue());
        out.string("sid", subscription.sid());
        out.number("msgs", subscription.msgs());
        out.numberUnlessZero("max", subscription.max());
        out.number("cid", subscription.cid());
    }

    static ConnectionList readConnections(JsonObject in) {
        return new ConnectionList(
                in.string("server_id"),
                in.time("now"),
                in.integer("num_connections"),
                in.integer("total"),
                in.integer("offset"),
                in.integer("limit"),
                in.objects("connections").stream().map(ConnzJson::readEntry).toList());
    }

    private static ConnectionList.Entry readEntry(JsonObject in) {
        return new ConnectionList.Entry(
                in.number("cid"),
                in.string("kind"),
                in.string("type"),
                in.string("ip"),
                in.integer("port"),
                in.time("start"),
                in.time("last_activity"),
                in.timeOrNull("stop"),
                in.string("reason"),
                readDuration(in, "rtt"),
                readDuration(in, "uptime"),
                readDuration(in, "idle"),
                in.integer("pending_bytes"),
                readTraffic(in, "in"),
                readTraffic(in, "out"),
                in.integer("subscriptions"),
                in.string("name"),
                in.string("lang"),
                in.string("version"),
                in.string("authorized_user"),
                in.string("account"),
                in.strings("subscriptions_list"),
                readSubscriptions(in, "subscriptions_list_detail"),
                in.string("name_tag"));
    }

    private static long readDuration(JsonObject in, String name) {
        return in.has(name) ? GoDuration.parse(in.string(name)) : -1;
    }

    private static DataStats readTraffic(JsonObject in, String prefix) {
        return new DataStats(in.number(prefix + "_msgs"), in.number(prefix + "_bytes"));
    }

    static List<ConnectionList.Subscription> readSubscriptions(JsonObject in, String name) {
        return in.objects(name).stream()
                .map(json -> new ConnectionList.Subscription(
                        json.string("account"),
                        json.string("account_tag"),
                        json.string("subject"),
                        json.string("qgroup"),
                        json.string("sid"),
                        json.number("msgs"),
                        json.number("max"),
                        json.number("cid")))
                .toList();
    }

    // ---- routes

    static void writeRoutes(GoJsonWriter out, RouteList list) {
        out.string("server_id", list.serverId());
        out.string("server_name", list.serverName());
        out.time("now", list.now());
        out.number("num_routes", list.routes().size());
        out.objects("routes", list.routes(), ConnzJson::writeRoute);
    }

    private static void writeRoute(GoJsonWriter out, RouteList.Route route) {
        out.number("rid", route.rid());
        out.string("remote_id", route.remoteId());
        out.string("remote_name", route.remoteName());
        out.bool("did_solicit", route.solicited());
        out.bool("is_configured", route.configured());
        out.string("ip", route.ip());
        out.number("port", route.port());
        out.time("start", route.start());
        out.time("last_activity", route.lastActivity());
        writeDurations(out, route.rttNanos(), route.uptimeNanos(), route.idleNanos());
        out.number("pending_size", route.pending());
        writeTraffic(out, route.in(), route.out());
        out.number("subscriptions", route.subscriptions());
        writeSubscriptions(out, route.subscriptionList(), route.details());
        out.stringUnlessEmpty("account", route.account());
        out.stringUnlessEmpty("compression", route.compression());
    }

    static RouteList readRoutes(JsonObject in) {
        return new RouteList(
                in.string("server_id"),
                in.string("server_name"),
                in.time("now"),
                in.objects("routes").stream().map(ConnzJson::readRoute).toList());
    }

    private static RouteList.Route readRoute(JsonObject in) {
        return new RouteList.Route(
                in.number("rid"),
                in.string("remote_id"),
                in.string("remote_name"),
                in.bool("did_solicit"),
                in.bool("is_configured"),
                in.string("ip"),
                in.integer("port"),
                in.time("start"),
                in.time("last_activity"),
                readDuration(in, "rtt"),
                readDuration(in, "uptime"),
                readDuration(in, "idle"),
                in.integer("pending_size"),
                readTraffic(in, "in"),
                readTraffic(in, "out"),
                in.integer("subscriptions"),
                in.strings("subscriptions_list"),
                readSubscriptions(in, "subscriptions_list_detail"),
                in.string("account"),
                in.string("compression"));
    }

    // ---- gateways

    static void writeGateways(GoJsonWriter out, GatewayList list) {
        out.string("server_id", list.serverId());
        out.time("now", list.now());
        out.stringUnlessEmpty("name", list.name());
        out.stringUnlessEmpty("host", list.host());
        out.numberUnlessZero("port", list.port());
        out.object("outbound_gateways", nested -> list.outbound()
                .forEach((name, remote) -> nested.object(name, r -> writeRemote(r, remote))));
        out.object("inbound_gateways", nested -> list.inbound()
                .forEach((name, remotes) -> nested.objects(name, remotes, ConnzJson::writeRemote)));
    }

    private static void writeRemote(GoJsonWriter out, GatewayList.Remote remote) {
        out.bool("configured", remote.configured());
        out.object("connection", nested -> writeEntry(nested, remote.connection()));
        out.objectsUnlessEmpty("accounts", remote.accounts(), (nested, account) -> {
            nested.string("name", account.name());
            nested.string("interest_mode", account.interestMode());
            nested.numberUnlessZero("no_interest_count", account.noInterestCount());
            nested.numberUnlessZero("interest_only_threshold", account.interestOnlyThreshold());
            nested.numberUnlessZero("num_subs", account.subscriptions());
            nested.numberUnlessZero("num_queue_subs", account.queueSubscriptions());
        });
    }

    static GatewayList readGateways(JsonObject in) {
        JsonObject outgoing = in.objectOrEmpty("outbound_gateways");
        JsonObject incoming = in.objectOrEmpty("inbound_gateways");
        SortedMap<String, GatewayList.Remote> outbound = new TreeMap<>();
        SortedMap<String, List<GatewayList.Remote>> inbound = new TreeMap<>();
        outgoing.fields().keySet().forEach(name -> outbound.put(name, readRemote(outgoing.objectOrEmpty(name))));
        incoming.fields()
                .keySet()
                .forEach(name -> inbound.put(
                        name,
                        incoming.objects(name).stream()
                                .map(ConnzJson::readRemote)
                                .toList()));
        return new GatewayList(
                in.string("server_id"),
                in.time("now"),
                in.string("name"),
                in.string("host"),
                in.integer("port"),
                outbound,
                inbound);
    }

    private static GatewayList.Remote readRemote(JsonObject in) {
        List<GatewayList.Account> accounts = in.objects("accounts").stream()
                .map(json -> new GatewayList.Account(
                        json.string("name"),
                        json.string("interest_mode"),
                        json.integer("no_interest_count"),
                        json.integer("interest_only_threshold"),
                        json.integer("num_subs"),
                        json.integer("num_queue_subs")))
                .toList();
        return new GatewayList.Remote(in.bool("configured"), readEntry(in.objectOrEmpty("connection")), accounts);
    }
}
