package wavetank.sim.json;

import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * Hand-written JSON mapping of VARZ (NATS {@code Varz}). Its field order interleaves several nested records, which data
 * binding cannot express.
 */
final class VarzJson {
    private VarzJson() {}

    static void write(GoJsonWriter out, ServerVariables varz) {
        writeIdentityAndLimits(out, varz);
        ApiJson.write(out, "cluster", varz.cluster());
        ApiJson.write(out, "gateway", varz.gateway());
        for (String unsupported : new String[] {"leaf", "mqtt", "websocket"}) {
            out.object(unsupported, nested -> {});
        }
        out.object("jetstream", nested -> writeJetStream(nested, varz));
        out.decimal("tls_timeout", varz.limits().tlsTimeout());
        out.number("write_deadline", varz.limits().writeDeadlineNanos());
        out.time("start", varz.start());
        out.time("now", varz.now());
        out.string("uptime", GoDuration.formatUptime(varz.uptimeNanos()));
        out.number("mem", varz.process().mem());
        out.number("cores", varz.process().cores());
        out.number("gomaxprocs", varz.process().maxProcs());
        out.decimal("cpu", varz.process().cpu());
        writeCounters(out, varz.counters());
        out.object("http_req_stats", nested -> varz.http().requests().forEach(nested::number));
        out.time("config_load_time", varz.configLoadTime());
        out.string("config_digest", varz.configDigest());
        out.stringsUnlessEmpty("tags", varz.tags());
        out.object("feature_flags", ServerBinding::writeFeatureFlags);
        out.stringUnlessEmpty("system_account", varz.systemAccount());
        out.object("slow_consumer_stats", VarzJson::writeZeroPerConnectionKind);
        out.object("stale_connection_stats", VarzJson::writeZeroPerConnectionKind);
        out.object("disk_io_wait_stats", nested -> {
            nested.number("waiters", 0);
            nested.number("waits", 0);
            nested.number("wait_time", 0);
            nested.number("max_wait_time", 0);
        });
    }

    private static void writeIdentityAndLimits(GoJsonWriter out, ServerVariables varz) {
        out.string("server_id", varz.serverId());
        out.string("server_name", varz.serverName());
        out.string("version", varz.version());
        out.number("proto", varz.proto());
        out.stringUnlessEmpty("git_commit", varz.gitCommit());
        out.string("go", varz.go());
        out.string("host", varz.host());
        out.number("port", varz.port());
        out.boolUnlessFalse("auth_required", varz.authRequired());
        out.stringsUnlessEmpty("connect_urls", varz.connectUrls());
        out.number("max_connections", varz.limits().maxConnections());
        out.number("ping_interval", varz.limits().pingIntervalNanos());
        out.number("ping_max", varz.limits().pingMax());
        out.string("http_host", varz.http().host());
        out.number("http_port", varz.http().port());
        out.string("http_base_path", "");
        out.number("https_port", 0);
        out.decimal("auth_timeout", varz.limits().authTimeout());
        out.number("max_control_line", varz.limits().maxControlLine());
        out.number("max_payload", varz.limits().maxPayload());
        out.number("max_pending", varz.limits().maxPending());
    }

    private static void writeJetStream(GoJsonWriter out, ServerVariables varz) {
        ApiJson.write(out, "config", varz.jetStreamConfig());
        ApiJson.write(out, "stats", varz.jetStreamStats());
        ApiJson.write(out, "meta", varz.meta());
        ApiJson.write(out, "limits", varz.jetStreamLimits());
    }

    private static void writeCounters(GoJsonWriter out, ServerVariables.Counters counters) {
        out.number("connections", counters.connections());
        out.number("total_connections", counters.totalConnections());
        out.number("routes", counters.routes());
        out.number("remotes", counters.remotes());
        out.number("leafnodes", 0);
        writeTraffic(out, "in", counters.in());
        writeTraffic(out, "in_client", counters.inClients());
        writeTraffic(out, "out", counters.out());
        writeTraffic(out, "out_client", counters.outClients());
        out.number("slow_consumers", counters.slowConsumers());
        out.number("stale_connections", 0);
        out.number("stalled_clients", 0);
        out.number("subscriptions", counters.subscriptions());
    }

    private static void writeTraffic(GoJsonWriter out, String prefix, DataStats data) {
        out.number(prefix + "_msgs", data.msgs());
        out.number(prefix + "_bytes", data.bytes());
    }

    private static void writeZeroPerConnectionKind(GoJsonWriter out) {
        for (String kind : new String[] {"clients", "routes", "gateways", "leafs"}) {
            out.number(kind, 0);
        }
    }

    // ---- reading

    static ServerVariables read(JsonObject in) {
        JsonObject jetStream = in.objectOrEmpty("jetstream");
        return new ServerVariables(
                in.string("server_id"),
                in.string("server_name"),
                in.string("version"),
                in.integer("proto"),
                in.string("git_commit"),
                in.string("go"),
                in.string("host"),
                in.integer("port"),
                in.bool("auth_required"),
                in.strings("connect_urls"),
                readLimits(in),
                new ServerVariables.Http(
                        in.string("http_host"), in.integer("http_port"), in.numberMap("http_req_stats")),
                ApiJson.read(in.objectOrEmpty("cluster"), ServerVariables.Cluster.class),
                ApiJson.read(in.objectOrEmpty("gateway"), ServerVariables.Gateway.class),
                ApiJson.readOrNull(jetStream, "config", JetStreamConfig.class),
                ApiJson.readOrNull(jetStream, "stats", JetStreamUsage.class),
                ApiJson.readOrNull(jetStream, "meta", MetaClusterInfo.class),
                ApiJson.readOrNull(jetStream, "limits", JetStreamLimits.class),
                in.time("start"),
                in.time("now"),
                GoDuration.parse(in.string("uptime")),
                new ServerVariables.ProcessStats(
                        in.number("mem"), in.integer("cores"), in.integer("gomaxprocs"), in.decimal("cpu")),
                readCounters(in),
                in.time("config_load_time"),
                in.string("config_digest"),
                in.strings("tags"),
                in.string("system_account"));
    }

    private static ServerVariables.Limits readLimits(JsonObject in) {
        return new ServerVariables.Limits(
                in.integer("max_connections"),
                in.number("ping_interval"),
                in.integer("ping_max"),
                in.decimal("auth_timeout"),
                in.integer("max_control_line"),
                in.integer("max_payload"),
                in.number("max_pending"),
                in.decimal("tls_timeout"),
                in.number("write_deadline"));
    }

    private static ServerVariables.Counters readCounters(JsonObject in) {
        return new ServerVariables.Counters(
                in.integer("connections"),
                in.number("total_connections"),
                in.integer("routes"),
                in.integer("remotes"),
                readTraffic(in, "in"),
                readTraffic(in, "in_client"),
                readTraffic(in, "out"),
                readTraffic(in, "out_client"),
                in.number("slow_consumers"),
                in.integer("subscriptions"));
    }

    private static DataStats readTraffic(JsonObject in, String prefix) {
        return new DataStats(in.number(prefix + "_msgs"), in.number(prefix + "_bytes"));
    }
}
