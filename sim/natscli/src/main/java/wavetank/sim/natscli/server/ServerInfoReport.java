package wavetank.sim.natscli.server;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;

/** Output of {@code server info}. Uses the natscli v0.4.0 layout regardless of the {@link CliStyle}. */
final class ServerInfoReport {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private ServerInfoReport() {}

    /** Renders the report, without a trailing blank line. */
    static String render(ServerVariables varz, ReportContext context) {
        String name = varz.serverId().equals(varz.serverName())
                ? varz.serverId()
                : varz.serverName() + " (" + varz.serverId() + ")";
        ColumnBlock columns = new ColumnBlock("Server information for " + name);
        addProcess(columns, varz, context);
        columns.section("Connection Details")
                .row("Auth Required", Boolean.toString(varz.authRequired()))
                .row("TLS Required", "false")
                .row("Host", varz.host() + ":" + varz.port());
        addList(columns, "Client URLs", varz.connectUrls());
        addJetStream(columns, varz);
        addLimits(columns, varz.limits());
        addStatistics(columns, varz);
        addClusters(columns, varz);
        return columns.render(context);
    }

    private static void addProcess(ColumnBlock columns, ServerVariables varz, ReportContext context) {
        columns.section("Process Details")
                .row("Version", varz.version())
                .row("Git Commit", varz.gitCommit())
                .row("Go Version", varz.go())
                .row("Start Time", Humanize.localTime(varz.start(), context.zone()))
                .row("Configuration Load Time", Humanize.localTime(varz.configLoadTime(), context.zone()))
                .rowIfNotEmpty("Configuration Digest", varz.configDigest())
                .row("Uptime", GoDuration.formatUptime(varz.uptimeNanos()));
    }

    private static void addList(ColumnBlock columns, String label, List<String> items) {
        String rowLabel = label;
        for (String value : items) {
            columns.row(rowLabel, value);
            rowLabel = "";
        }
    }

    private static void addJetStream(ColumnBlock columns, ServerVariables varz) {
        JetStreamConfig config = varz.jetStreamConfig();
        JetStreamUsage usage = varz.jetStreamStats();
        if (config == null || usage == null || config.storeDir().isEmpty()) {
            return;
        }
        columns.section("JetStream")
                .row("Domain", config.domain())
                .row("API Support Level", Humanize.commas(usage.api().level()))
                .row("Storage Directory", config.storeDir())
                .row("Active Accounts", Humanize.commas(usage.accounts()))
                .row("Memory In Use", Humanize.bytes(usage.memory()))
                .row("File In Use", Humanize.bytes(usage.storage()))
                .row("API Requests", Humanize.commas(usage.api().total()))
                .row("API Errors", Humanize.commas(usage.api().errors()));
        if (config.syncIntervalNanos() > 0) {
            columns.row("Always sync writes to disk", Boolean.toString(config.syncAlways()))
                    .row("Write sync Frequency", formatDuration(config.syncIntervalNanos()));
        }
        columns.row("Maximum Memory Storage", Humanize.bytes(config.maxMemory()))
                .row("Maximum File Storage", Humanize.bytes(config.maxStorage()))
                .rowIfNotEmpty("Unique Tag", config.uniqueTag())
                .row("Cluster Message Compression", Boolean.toString(config.compressOk()));
        addJetStreamLimits(columns, varz.jetStreamLimits());
        columns.row("Strict API Parsing", Boolean.toString(config.strict()));
    }

    /**
     * Adds the JetStream limits. Like the real CLI, it repeats the request batch limit as "Maximum Messages Per Batch".
     */
    private static void addJetStreamLimits(ColumnBlock columns, @Nullable JetStreamLimits limits) {
        if (limits == null) {
            return;
        }
        long window = limits.maxDuplicateWindowNanos();
        columns.row("Maximum HA Assets", formatLimit(limits.maxHaAssets()))
                .row("Maximum Ack Pending", formatLimit(limits.maxAckPending()))
                .row("Maximum Request Batch", formatLimit(limits.maxRequestBatch()))
                .row("Maximum Duplicate Window", window == 0 ? "unlimited" : formatDuration(window))
                .row("Maximum Messages Per Batch", Humanize.commas(limits.maxRequestBatch()))
                .row("Maximum Batch Timeout", "0s")
                .row("Maximum Open Batches Per Stream", "0")
                .row("Maximum Open Batches Per Server", "0");
    }

    private static String formatDuration(long nanos) {
        return Humanize.duration(CliStyle.MODERN, nanos);
    }

    private static String formatLimit(long limit) {
        return limit == 0 ? "unlimited" : Humanize.commas(limit);
    }

    private static void addLimits(ColumnBlock columns, ServerVariables.Limits limits) {
        columns.section("Limits")
                .row("Maximum Connections", Humanize.commas(limits.maxConnections()))
                .row("Maximum Subscriptions", "0")
                .row("Maximum Payload", Humanize.bytes(limits.maxPayload()))
                .row("TLS Timeout", formatDuration(((long) limits.tlsTimeout()) * NANOS_PER_SECOND))
                .row("Write Deadline", formatDuration(limits.writeDeadlineNanos()));
    }

    private static void addStatistics(ColumnBlock columns, ServerVariables varz) {
        ServerVariables.Counters counters = varz.counters();
        ServerVariables.ProcessStats process = varz.process();
        columns.section("Statistics")
                .row("CPU Cores", process.cores() + " " + Humanize.fixedDecimals(process.cpu(), 2) + "%")
                .rowIf(process.maxProcs() > 0, "GOMAXPROCS", Integer.toString(process.maxProcs()))
                .row("Memory", Humanize.bytes(process.mem()))
                .row("Connections", Humanize.commas(counters.connections()))
                .row("Subscriptions", Humanize.commas(counters.subscriptions()))
                .row(
                        "Messages",
                        Humanize.commas(counters.in().msgs()) + " in "
                                + Humanize.commas(counters.out().msgs()) + " out")
                .row(
                        "Bytes",
                        Humanize.bytes(counters.in().bytes()) + " in "
                                + Humanize.bytes(counters.out().bytes()) + " out")
                .row("Slow Consumers", Humanize.commas(counters.slowConsumers()));
    }

    private static void addClusters(ColumnBlock columns, ServerVariables varz) {
        ServerVariables.Cluster cluster = varz.cluster();
        if (!cluster.urls().isEmpty()) {
            columns.section("Cluster")
                    .row("Name", cluster.name())
                    .rowIfNotEmpty("Tags", String.join(", ", varz.tags()))
                    .row("Host", cluster.host() + ":" + cluster.port());
            addList(columns, "URLs", cluster.urls());
        }
        ServerVariables.Gateway gateway = varz.gateway();
        if (!gateway.gateways().isEmpty()) {
            columns.section("Super Cluster")
                    .row("Name", gateway.name())
                    .row("Host", gateway.host() + ":" + gateway.port());
            List<String> names = gateway.gateways().stream()
                    .map(ServerVariables.RemoteGateway::name)
                    .sorted()
                    .toList();
            addList(columns, "Clusters", names);
        }
    }
}
