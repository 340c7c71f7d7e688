package wavetank.sim.run.captured;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expected output with placeholders.
 *
 * <p>{@code <server>} matches any server name; {@code <server:new>} must match the same name at every occurrence. A
 * line of dots matches any number of lines. Adjacent lines that start with {@code ~ } match in any order. In a table,
 * the padding after a placeholder is flexible, but all rows must have the same length.
 */
final class OutputPattern {
    private static final ImmutableMap<String, String> PLACEHOLDERS = ImmutableMap.<String, String>builder()
            .put("clock", "\\d\\d:\\d\\d:\\d\\d")
            .put("date", "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?(?:Z|[+-]\\d\\d:\\d\\d)?")
            .put("server", "n\\d-c\\d")
            .put("id", "[0-9A-Za-z]{8}")
            .put("seconds", "\\d+\\.\\d\\ds")
            .put("below 1s", "0\\.\\d\\ds|1\\.0\\ds")
            .put("about 9s", "8\\.[5-9]\\ds|9\\.[0-9]\\ds")
            .put("duration", "(?:\\d+[hm])*\\d+(?:\\.\\d+)?(?:µs|ms|s)")
            .put("number", "[\\d,]+")
            .put("seen", "seen \\d+\\.\\d\\ds ago|not seen")
            .put("behind", "(?:, [\\d,]+ operations? behind)?")
            .put("leads", "\\*?")
            .buildOrThrow();

    private static final Pattern PLACEHOLDER = Pattern.compile("<([a-z0-9 ]+)(?::([a-z]+))?>( *)");

    /** A pattern line, its line number, and the names of its placeholders in order ("" if unnamed). */
    private record Line(int number, String text, Pattern pattern, List<String> names) {}

    /** Matches any number of lines. */
    private static final List<Line> ANY_LINES = List.of();

    private final List<List<Line>> parts = new ArrayList<>();
    private final String name;

    /** The output being compared. */
    private List<String> output = List.of();

    private int furthestMismatchIndex;
    private List<Line> expectedAtMismatch = ANY_LINES;

    OutputPattern(String name, String text) {
        this.name = name;
        boolean inUnorderedBlock = false;
        List<Line> unorderedLines = new ArrayList<>();
        int number = 0;
        for (String line : text.stripTrailing().lines().toList()) {
            number++;
            boolean unordered = line.startsWith("~ ");
            if (!unordered && inUnorderedBlock) {
                parts.add(List.copyOf(unorderedLines));
                unorderedLines.clear();
            }
            inUnorderedBlock = unordered;
            if (unordered) {
                unorderedLines.add(parseLine(number, line.substring(2)));
            } else {
                parts.add(line.matches("\\.{3,}") ? ANY_LINES : List.of(parseLine(number, line)));
            }
        }
        if (inUnorderedBlock) {
            parts.add(List.copyOf(unorderedLines));
        }
    }

    private static Line parseLine(int number, String text) {
        StringBuilder pattern = new StringBuilder();
        List<String> names = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(text);
        int end = 0;
        while (placeholder.find()) {
            String regex = PLACEHOLDERS.get(placeholder.group(1));
            if (regex == null) {
                continue;
            }
            pattern.append(Pattern.quote(text.substring(end, placeholder.start())));
            boolean endsTableCell = !placeholder.group(3).isEmpty() && text.startsWith("|", placeholder.end());
            pattern.append('(').append(regex).append(')').append(endsTableCell ? " +" : placeholder.group(3));
            names.add(placeholder.group(2) == null ? "" : placeholder.group(2));
            end = placeholder.end();
        }
        pattern.append(Pattern.quote(text.substring(end)));
        return new Line(number, text, Pattern.compile(pattern.toString()), List.copyOf(names));
    }

    /** Describes where the text fails to match, or returns empty if it matches. */
    Optional<String> difference(String text) {
        output = text.stripTrailing().lines().toList();
        furthestMismatchIndex = -1;
        expectedAtMismatch = ANY_LINES;
        return matches(0, 0, new TreeMap<>()) ? Optional.empty() : Optional.of(report());
    }

    private String report() {
        StringBuilder report = new StringBuilder();
        if (expectedAtMismatch.isEmpty()) {
            report.append(name).append(": the output continues past the end of the sample\n");
        }
        for (Line line : expectedAtMismatch) {
            report.append(name).append(':').append(line.number()).append('\n');
            report.append("  expected: ").append(line.text()).append('\n');
        }
        int index = Math.max(furthestMismatchIndex, 0);
        report.append("  actual:   ")
                .append(index < output.size() ? output.get(index) : "(the end)")
                .append('\n');
        report.append("in\n");
        for (int i = 0; i < output.size(); i++) {
            report.append(i == index ? "> " : "  ").append(output.get(i)).append('\n');
        }
        return report.toString();
    }

    private boolean matches(int part, int index, SortedMap<String, String> bindings) {
        if (part == parts.size()) {
            recordMismatch(index, ANY_LINES);
            return index == output.size();
        }
        List<Line> lines = parts.get(part);
        if (!lines.equals(ANY_LINES)) {
            return matches(lines, part, index, bindings);
        }
        for (int next = index; next <= output.size(); next++) {
            if (matches(part + 1, next, bindings)) {
                return true;
            }
        }
        return false;
    }

    private boolean matches(List<Line> remaining, int part, int index, SortedMap<String, String> bindings) {
        if (remaining.isEmpty()) {
            return matches(part + 1, index, bindings);
        }
        for (Line line : remaining) {
            Optional<SortedMap<String, String>> updated = index < output.size() && isAligned(index)
                    ? bind(line, output.get(index), bindings)
                    : Optional.empty();
            List<Line> otherLines = new ArrayList<>(remaining);
            otherLines.remove(line);
            if (updated.isPresent() && matches(otherLines, part, index + 1, updated.get())) {
                return true;
            }
        }
        recordMismatch(index, remaining);
        return false;
    }

    private void recordMismatch(int index, List<Line> lines) {
        if (index > furthestMismatchIndex) {
            furthestMismatchIndex = index;
            expectedAtMismatch = lines;
        }
    }

    /** Returns whether a table row has the same length as the row above. */
    private boolean isAligned(int index) {
        return index == 0
                || !isTableLine(output.get(index))
                || !isTableLine(output.get(index - 1))
                || output.get(index).startsWith("+") && output.get(index - 1).startsWith("+")
                || output.get(index).length() == output.get(index - 1).length();
    }

    private static boolean isTableLine(String line) {
        return line.startsWith("|") || line.startsWith("+-");
    }

    /** Matches one line and returns the updated bindings of the named placeholders, or empty if it does not match. */
    private static Optional<SortedMap<String, String>> bind(
            Line line, String text, SortedMap<String, String> bindings) {
        Matcher matcher = line.pattern().matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        SortedMap<String, String> updated = new TreeMap<>(bindings);
        for (int i = 0; i < line.names().size(); i++) {
            String placeholderName = line.names().get(i);
            String value = matcher.group(i + 1);
            if (!placeholderName.isEmpty()
                    && !updated.computeIfAbsent(placeholderName, n -> value).equals(value)) {
                return Optional.empty();
            }
        }
        return Optional.of(updated);
    }
}
