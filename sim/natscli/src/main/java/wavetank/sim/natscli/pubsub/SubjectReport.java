package wavetank.sim.natscli.pubsub;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.monitor.DataStats;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code subscribe --report-subjects}: message counts per subject, busiest first. */
final class SubjectReport {
    private final SortedMap<String, DataStats> subjects = new TreeMap<>();

    /** Counts a message of the given size. */
    void count(String subject, int bytes) {
        subjects.merge(subject, new DataStats(1, bytes), DataStats::plus);
    }

    /** Renders the {@code top} busiest subjects. The totals cover only these. */
    String render(int top, ReportContext context) {
        TextTable table = TextTable.titled(top == 1 ? "Top Subject Report" : "Top " + top + " Active Subjects Report")
                .header("Subject", "Message Count", "Bytes");
        List<Map.Entry<String, DataStats>> busiest = subjects.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().msgs()))
                .limit(top)
                .toList();
        DataStats total = DataStats.NONE;
        for (Map.Entry<String, DataStats> entry : busiest) {
            DataStats stats = entry.getValue();
            table.row(entry.getKey(), Humanize.commas(stats.msgs()), Humanize.bytes(stats.bytes()));
            total = total.plus(stats);
        }
        return table.footer("Totals", Humanize.commas(total.msgs()), Humanize.bytes(total.bytes()))
                .render(context);
    }
}
