package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.RowSorter;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code stream subjects} and {@code stream gaps}. */
final class StreamContentsReport {
    /** An inclusive range of deleted sequences. */
    record Gap(long first, long last) {}

    private static final int THREE_COLUMN_LIMIT = 20;
    private static final int TWO_COLUMN_LIMIT = 30;

    private StreamContentsReport() {}

    /** Sorts subjects by name or by ascending message count. */
    static List<Map.Entry<String, Long>> sortSubjects(
            SortedMap<String, Long> subjects, boolean byName, boolean reverse) {
        List<Map.Entry<String, Long>> sorted = new ArrayList<>(subjects.entrySet());
        RowSorter.sort(sorted, byName ? Map.Entry.comparingByKey() : Map.Entry.comparingByValue(), reverse);
        return sorted;
    }

    /** Renders one subject per line. */
    static String renderNames(List<Map.Entry<String, Long>> subjects) {
        StringBuilder out = new StringBuilder();
        subjects.forEach(subject -> out.append(subject.getKey()).append('\n'));
        return out.toString();
    }

    /** Renders the table and a blank line. Short subjects are laid out in several columns. */
    static String renderSubjects(String stream, List<Map.Entry<String, Long>> subjects, ReportContext context) {
        int maxSubjectLength = 0;
        long maxCount = 0;
        for (Map.Entry<String, Long> subject : subjects) {
            maxSubjectLength = Math.max(maxSubjectLength, subject.getKey().length());
            maxCount = Math.max(maxCount, subject.getValue());
        }
        int width = maxSubjectLength + Humanize.commas(maxCount).length();
        int columns = width < THREE_COLUMN_LIMIT ? 3 : width < TWO_COLUMN_LIMIT ? 2 : 1;
        List<String> header = new ArrayList<>();
        for (int i = 0; i < columns; i++) {
            header.addAll(List.of("Subject", "Count"));
        }
        TextTable table = TextTable.titled(subjects.size() + " Subjects in stream " + stream)
                .header(header);
        for (int i = 0; i < subjects.size(); i += columns) {
            List<String> row = new ArrayList<>();
            for (Map.Entry<String, Long> subject : subjects.subList(i, Math.min(i + columns, subjects.size()))) {
                row.add(subject.getKey());
                row.add(Humanize.commas(subject.getValue()));
            }
            table.row(row);
        }
        return table.render(context.withModernStyle()) + "\n";
    }

    /** Renders the table and a blank line. */
    static String renderGaps(String stream, List<Gap> gaps, ReportContext context) {
        String count = gaps.size() == 1 ? "1 gap" : Humanize.commas(gaps.size()) + " gaps";
        TextTable table =
                TextTable.titled(count + " found in Stream " + stream).header("First Message", "Last Message");
        gaps.stream()
                .sorted(Comparator.comparingLong(Gap::first))
                .forEach(gap -> table.row(Humanize.commas(gap.first()), Humanize.commas(gap.last())));
        return table.render(context.withModernStyle()) + "\n";
    }
}
