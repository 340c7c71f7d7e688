package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import wavetank.core.api.monitor.HealthStatus;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code server report health}: one row per server and one per reported problem. */
final class ServerHealthReport {
    /** One server's HEALTHZ response. */
    record ServerHealth(ServerInfo server, HealthStatus health) {}

    private static final int MAX_ERRORS_SHOWN = 10;
    private static final int OK = 200;

    private ServerHealthReport() {}

    /** Renders the table and a blank line. */
    static String render(List<ServerHealth> responses, boolean reverse, ReportContext context) {
        List<ServerHealth> sorted = new ArrayList<>(responses);
        Comparator<ServerHealth> byName =
                Comparator.comparing(response -> response.server().name());
        sorted.sort(reverse ? byName.reversed() : byName);
        TextTable table =
                TextTable.titled("Health Report").header("Server", "Cluster", "Domain", "Status", "Type", "Error");
        SortedSet<String> clusters = new TreeSet<>();
        int healthy = 0;
        int errors = 0;
        for (ServerHealth response : sorted) {
            addRows(table, response);
            clusters.add(response.server().cluster());
            healthy += response.health().statusCode() == OK ? 1 : 0;
            errors += response.health().errors().size();
        }
        table.footer(
                Humanize.commas(responses.size()),
                Humanize.commas(clusters.size()),
                "",
                "ok: " + healthy + " / err: " + (responses.size() - healthy),
                "",
                Humanize.commas(errors));
        return table.render(context) + "\n";
    }

    private static void addRows(TextTable table, ServerHealth response) {
        HealthStatus health = response.health();
        table.row(
                response.server().name(),
                response.server().cluster(),
                response.server().domain(),
                health.status() + " (" + health.statusCode() + ")");
        int errorCount = health.errors().size();
        int errorsShown = errorCount > MAX_ERRORS_SHOWN ? MAX_ERRORS_SHOWN - 1 : errorCount;
        for (HealthStatus.Problem problem : health.errors().subList(0, errorsShown)) {
            table.row("", "", "", "", problem.type().name(), problem.error());
        }
        if (errorsShown < errorCount) {
            table.row("", "", "", errorCount - errorsShown + " more errors");
        }
    }
}
