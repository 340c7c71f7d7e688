package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import wavetank.core.kernel.Micros;

/** Text formatting helpers for explanations. */
final class TextLayout {
    private TextLayout() {}

    /** Formats a time, given in µs since the start of the scenario's timeline, in the form {@code 00:01:10.250}. */
    static String formatClock(long micros) {
        long millis = Math.abs(micros) / Micros.MILLISECOND;
        String sign = micros < 0 ? "-" : "";
        return sign
                + String.format(
                        Locale.ROOT,
                        "%02d:%02d:%02d.%03d",
                        millis / 3_600_000,
                        millis / 60_000 % 60,
                        millis / 1_000 % 60,
                        millis % 1_000);
    }

    /** Returns a line with {@code right} aligned to the right margin, if both parts fit. */
    static String justify(String left, String right) {
        int gap = Explanation.WIDTH - left.length() - right.length();
        return gap < 2 ? left + "  " + right : left + " ".repeat(gap) + right;
    }

    /** Formats rows as columns, separated and indented by two spaces. The first row is the header. */
    static List<String> table(List<List<String>> rows) {
        int columns = rows.get(0).size();
        int[] width = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                width[i] = Math.max(width[i], row.get(i).length());
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append("  ")
                        .append(row.get(i))
                        .append(" ".repeat(width[i] - row.get(i).length()));
            }
            lines.addAll(wrap(line.toString().stripTrailing(), 4));
        }
        return lines;
    }

    /** Wraps a line at spaces and indents the continuation lines. */
    static List<String> wrap(String line, int indent) {
        List<String> lines = new ArrayList<>();
        String remainder = line;
        while (remainder.length() > Explanation.WIDTH) {
            int space = remainder.lastIndexOf(' ', Explanation.WIDTH);
            if (space <= indent) {
                break;
            }
            lines.add(remainder.substring(0, space).stripTrailing());
            remainder = " ".repeat(indent) + remainder.substring(space + 1).stripLeading();
        }
        lines.add(remainder);
        return lines;
    }

    static String plural(long count, String singular) {
        return count + " " + singular + (count == 1 ? "" : "s");
    }

    static String joinOrNone(List<String> values) {
        return values.isEmpty() ? "none" : String.join(", ", values);
    }
}
