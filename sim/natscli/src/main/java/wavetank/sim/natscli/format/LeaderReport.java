package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;

/**
 * The {@code RAFT Leader Report} table: the number of groups that each server leads, and its share of the cluster's
 * groups as asterisks.
 */
public final class LeaderReport {
    private record Leader(String cluster, String server, int groups) {}

    private final String countHeader;
    private final Map<String, Leader> leaders = new TreeMap<>();

    /**
     * Creates an empty report.
     *
     * @param countHeader header of the count column, for example {@code Streams}
     */
    public LeaderReport(String countHeader) {
        this.countHeader = countHeader;
    }

    /** Counts a group for its leader. Ignores a null or leaderless group. */
    public void add(@Nullable ClusterInfo group) {
        if (group != null && !group.leader().isEmpty()) {
            add(group.leader(), group.name(), 1);
        }
    }

    /** Adds to a server's count. The server gets a row even if the count is 0. */
    public void add(String server, String cluster, int groups) {
        Leader previous = leaders.get(server);
        leaders.put(server, new Leader(cluster, server, groups + (previous == null ? 0 : previous.groups())));
    }

    public boolean isEmpty() {
        return leaders.isEmpty();
    }

    /** Renders the table, sorted by cluster, count and name, and ending with a newline. */
    public String render(ReportContext context) {
        TextTable table =
                TextTable.titled("RAFT Leader Report").header("Server", "Cluster", countHeader, "Distribution");
        List<Leader> sorted = new ArrayList<>(leaders.values());
        sorted.sort(Comparator.comparing(Leader::cluster)
                .thenComparing(Leader::groups)
                .thenComparing(Leader::server));
        String cluster = "";
        for (Leader leader : sorted) {
            if (!cluster.isEmpty() && !cluster.equals(leader.cluster())) {
                table.separator();
            }
            cluster = leader.cluster();
            table.row(
                    leader.server(),
                    leader.cluster(),
                    Humanize.commas(leader.groups()),
                    stars(leader, context.style()));
        }
        return table.render(context);
    }

    /**
     * Returns one asterisk per tenth of the cluster's groups, rounded, and at least one. For a count of 0, only the
     * older styles print one.
     */
    private String stars(Leader leader, CliStyle style) {
        if (leader.groups() == 0) {
            return style.isModern() ? "" : "*";
        }
        int total = 0;
        for (Leader other : leaders.values()) {
            total += other.cluster().equals(leader.cluster()) ? other.groups() : 0;
        }
        long tenths = Math.round(leader.groups() * 100.0 / total / 10);
        return "*".repeat((int) Math.max(1, tenths));
    }
}
