package wavetank.sim.json;

import wavetank.core.api.monitor.AccountReport;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.SublistStats;
import wavetank.core.api.monitor.SubscriptionList;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/** JSON mapping of ACCOUNTZ, ACCSTATZ and SUBSZ (NATS {@code Accountz}, {@code AccountStatz}, {@code Subsz}). */
final class AccountzJson {
    private AccountzJson() {}

    static void write(GoJsonWriter out, AccountReport report) {
        out.string("server_id", report.serverId());
        out.time("now", report.now());
        out.stringUnlessEmpty("system_account", report.systemAccount());
        out.stringsUnlessEmpty("accounts", report.accounts());
        out.objectUnlessNull("account_detail", report.detail(), AccountzJson::writeDetail);
    }

    static AccountReport read(JsonObject in) {
        JsonObject detail = in.object("account_detail");
        return new AccountReport(
                in.string("server_id"),
                in.time("now"),
                in.string("system_account"),
                in.strings("accounts"),
                detail == null ? null : readDetail(detail));
    }

    static void writeDetail(GoJsonWriter out, AccountReport.Detail detail) {
        out.string("account_name", detail.name());
        out.time("update_time", detail.updated());
        out.boolUnlessFalse("is_system", detail.system());
        out.bool("expired", detail.expired());
        out.bool("complete", detail.complete());
        out.bool("jetstream_enabled", detail.jetStream());
        out.number("leafnode_connections", detail.leafNodes());
        out.number("client_connections", detail.clients());
        out.number("subscriptions", detail.subscriptions());
        out.objectsUnlessEmpty("exports", detail.exports(), (nested, export) -> {
            nested.string("subject", export.subject());
            nested.string("type", export.type());
            nested.stringUnlessEmpty("response_type", export.responseType());
        });
        out.objectsUnlessEmpty("imports", detail.imports(), AccountzJson::writeImport);
        out.stringUnlessEmpty("name_tag", detail.nameTag());
        out.object("sublist_stats", nested -> writeStats(nested, detail.sublist()));
    }

    private static void writeImport(GoJsonWriter out, AccountReport.Import service) {
        out.string("subject", service.subject());
        out.string("account", service.account());
        out.stringUnlessEmpty("to", service.to());
        out.stringUnlessEmpty("local_subject", service.localSubject());
        out.string("type", service.type());
        out.bool("invalid", service.invalid());
        out.bool("share", service.share());
        out.bool("tracking", service.tracking());
    }

    static AccountReport.Detail readDetail(JsonObject in) {
        return new AccountReport.Detail(
                in.string("account_name"),
                in.time("update_time"),
                in.bool("is_system"),
                in.bool("expired"),
                in.bool("complete"),
                in.bool("jetstream_enabled"),
                in.integer("leafnode_connections"),
                in.integer("client_connections"),
                in.integer("subscriptions"),
                in.objects("exports").stream()
                        .map(json -> new AccountReport.Export(
                                json.string("subject"), json.string("type"), json.string("response_type")))
                        .toList(),
                in.objects("imports").stream().map(AccountzJson::readImport).toList(),
                in.string("name_tag"),
                readStats(in.objectOrEmpty("sublist_stats")));
    }

    private static AccountReport.Import readImport(JsonObject in) {
        return new AccountReport.Import(
                in.string("subject"),
                in.string("account"),
                in.string("to"),
                in.string("local_subject"),
                in.string("type"),
                in.bool("invalid"),
                in.bool("share"),
                in.bool("tracking"));
    }

    private static void writeStats(GoJsonWriter out, SublistStats stats) {
        out.number("num_subscriptions", stats.subscriptions());
        out.number("num_cache", stats.cached());
        out.number("num_inserts", stats.inserts());
        out.number("num_removes", stats.removes());
        out.number("num_matches", stats.matches());
        out.decimal("cache_hit_rate", stats.cacheHitRate());
        out.number("max_fanout", stats.maxFanout());
        out.decimal("avg_fanout", stats.avgFanout());
    }

    private static SublistStats readStats(JsonObject in) {
        return new SublistStats(
                in.integer("num_subscriptions"),
                in.integer("num_cache"),
                in.number("num_inserts"),
                in.number("num_removes"),
                in.number("num_matches"),
                in.decimal("cache_hit_rate"),
                in.integer("max_fanout"),
                in.decimal("avg_fanout"));
    }

    static void writeSubscriptions(GoJsonWriter out, SubscriptionList list) {
        out.string("server_id", list.serverId());
        out.time("now", list.now());
        writeStats(out, list.stats());
        out.number("total", list.total());
        out.number("offset", list.offset());
        out.number("limit", list.limit());
        out.objectsUnlessEmpty("subscriptions_list", list.subscriptions(), ConnzJson::writeSubscription);
    }

    static SubscriptionList readSubscriptions(JsonObject in) {
        return new SubscriptionList(
                in.string("server_id"),
                in.time("now"),
                readStats(in),
                in.integer("total"),
                in.integer("offset"),
                in.integer("limit"),
                ConnzJson.readSubscriptions(in, "subscriptions_list"));
    }

    static void writeStats(GoJsonWriter out, MonitorData.AccountStats stats) {
        out.string("server_id", stats.serverId());
        out.time("now", stats.now());
        out.objects("account_statz", stats.accounts(), AccountzJson::writeStat);
    }

    static void writeStat(GoJsonWriter out, MonitorData.AccountStat stat) {
        out.string("acc", stat.account());
        out.string("name", stat.name());
        out.number("conns", stat.connections());
        out.number("leafnodes", stat.leafNodes());
        out.number("total_conns", stat.totalConnections());
        out.number("num_subscriptions", stat.subscriptions());
        out.object("sent", nested -> writeTraffic(nested, stat.sent()));
        out.object("received", nested -> writeTraffic(nested, stat.received()));
        out.number("slow_consumers", stat.slowConsumers());
    }

    private static void writeTraffic(GoJsonWriter out, MonitorData.Traffic traffic) {
        writeData(out, traffic.all());
        out.object("gateways", nested -> writeData(nested, traffic.gateways()));
        out.object("routes", nested -> writeData(nested, traffic.routes()));
        out.object("leafs", nested -> writeData(nested, traffic.leafNodes()));
    }

    private static void writeData(GoJsonWriter out, DataStats data) {
        out.number("msgs", data.msgs());
        out.number("bytes", data.bytes());
    }

    static MonitorData.AccountStats readStatz(JsonObject in) {
        return new MonitorData.AccountStats(
                in.string("server_id"),
                in.time("now"),
                in.objects("account_statz").stream().map(AccountzJson::readStat).toList());
    }

    private static MonitorData.AccountStat readStat(JsonObject in) {
        return new MonitorData.AccountStat(
                in.string("acc"),
                in.string("name"),
                in.integer("conns"),
                in.integer("leafnodes"),
                in.integer("total_conns"),
                in.integer("num_subscriptions"),
                readTraffic(in.objectOrEmpty("sent")),
                readTraffic(in.objectOrEmpty("received")),
                in.number("slow_consumers"));
    }

    private static MonitorData.Traffic readTraffic(JsonObject in) {
        return new MonitorData.Traffic(
                readData(in),
                readData(in.objectOrEmpty("gateways")),
                readData(in.objectOrEmpty("routes")),
                readData(in.objectOrEmpty("leafs")));
    }

    private static DataStats readData(JsonObject in) {
        return new DataStats(in.number("msgs"), in.number("bytes"));
    }
}
