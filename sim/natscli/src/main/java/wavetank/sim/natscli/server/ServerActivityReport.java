package wavetank.sim.natscli.server;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse.Statsz;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.MetaSnapshotInfo;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code server watch jetstream}: one table of the latest statistics of each server. */
final class ServerActivityReport {
    private ServerActivityReport() {}

    /**
     * Renders the table.
     *
     * @param sort value of {@code --sort}
     * @param maxRows number of rows to show; 0 for all
     */
    static String render(List<Statsz> reports, String sort, int maxRows, Instant now, ReportContext context) {
        List<Statsz> servers = new ArrayList<>(reports);
        servers.removeIf(server -> server.stats().jetStreamStats() == null);
        String sortLabel =
                switch (sort) {
                    case "mem" -> "Memory Used";
                    case "file" -> "File Store Used";
                    case "api" -> "API Requests";
                    default -> "HA Asset";
                };
        List<Statsz> topServers = top(servers, server -> sortValue(usage(server), sort), maxRows);
        TextTable table = TextTable.titled(title(topServers.size(), sortLabel, now, context))
                .header("Server", "HA Assets", "Memory", "File", "API", "API Errors", "Pending", "Snapshot Time");
        for (Statsz server : topServers) {
            JetStreamUsage usage = usage(server);
            MetaClusterInfo meta = server.stats().meta();
            boolean isMetaLeader =
                    meta != null && meta.leader().equals(server.server().name());
            table.row(
                    server.server().name() + (isMetaLeader ? "*" : ""),
                    Humanize.commas(usage.haAssets()),
                    Humanize.bytes(usage.memory()),
                    Humanize.bytes(usage.storage()),
                    Humanize.commas(usage.api().total()),
                    Humanize.commas(usage.api().errors()),
                    formatPending(meta == null ? List.of() : List.of(meta)),
                    meta != null && isMetaLeader ? formatSnapshotTime(meta.snapshot(), now, context) : "");
        }
        List<MetaClusterInfo> metas = new ArrayList<>();
        servers.stream()
                .map(server -> server.stats().meta())
                .filter(meta -> meta != null)
                .forEach(metas::add);
        table.footer(
                "Totals (" + servers.size() + " Servers)",
                Humanize.commas(sum(servers, server -> usage(server).haAssets())),
                Humanize.bytes(sum(servers, server -> usage(server).memory())),
                Humanize.bytes(sum(servers, server -> usage(server).storage())),
                Humanize.commas(sum(servers, server -> usage(server).api().total())),
                Humanize.commas(sum(servers, server -> usage(server).api().errors())),
                formatPending(metas),
                "");
        return table.render(context);
    }

    private static JetStreamUsage usage(Statsz server) {
        JetStreamUsage usage = server.stats().jetStreamStats();
        assert usage != null : server;
        return usage;
    }

    private static long sortValue(JetStreamUsage usage, String sort) {
        return switch (sort) {
            case "mem" -> usage.memory();
            case "file" -> usage.storage();
            case "api" -> usage.api().total();
            default -> usage.haAssets();
        };
    }

    private static String formatPending(List<MetaClusterInfo> metas) {
        int infos = metas.stream().mapToInt(MetaClusterInfo::pendingInfos).sum();
        int requests = metas.stream().mapToInt(MetaClusterInfo::pendingRequests).sum();
        return Humanize.commas(metas.stream().mapToInt(MetaClusterInfo::pending).sum())
                + (infos > 0 ? " / " + Humanize.commas(infos) + " info" : "")
                + (requests > 0 ? " / " + Humanize.commas(requests) + " req" : "");
    }

    private static String formatSnapshotTime(@Nullable MetaSnapshotInfo snapshot, Instant now, ReportContext context) {
        if (snapshot == null || ApiTime.isZero(snapshot.lastTime())) {
            return "";
        }
        long age = Humanize.nanosBetween(snapshot.lastTime(), now);
        return Humanize.duration(context.style(), age) + " ago ("
                + Humanize.duration(context.style(), snapshot.lastDurationNanos()) + ")";
    }

    /** Returns the servers with the highest values, breaking ties by name. */
    private static List<Statsz> top(List<Statsz> servers, ToLongFunction<Statsz> amount, int maxRows) {
        return servers.stream()
                .sorted(Comparator.comparingLong(amount).reversed().thenComparing(server -> server.server()
                        .name()))
                .limit(maxRows == 0 ? servers.size() : maxRows)
                .toList();
    }

    private static String title(int rowCount, String sortLabel, Instant now, ReportContext context) {
        return "Top " + rowCount + " Server activity by " + sortLabel + " at "
                + Humanize.localTime(now, context.zone());
    }

    private static long sum(List<Statsz> servers, ToLongFunction<Statsz> amount) {
        return servers.stream().mapToLong(amount).sum();
    }
}
