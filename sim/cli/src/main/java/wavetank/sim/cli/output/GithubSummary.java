package wavetank.sim.cli.output;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import wavetank.sim.cli.output.GithubReport.Problem;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.RunResult.Verdict;

/**
 * The GitHub Actions job summary in Markdown: the failures found, followed by a table of all runs, truncated to
 * GitHub's size limit.
 */
final class GithubSummary {
    /** GitHub rejects a step summary larger than this. */
    static final int MAX_BYTES = 1 << 20;

    /** Space reserved for the line that counts the omitted items. */
    private static final int TRUNCATION_NOTE_BYTES = 200;

    private static final Pattern MARKDOWN_SPECIALS = Pattern.compile("[\\\\`*_\\[\\]<>|~#&]");

    private final StringBuilder text = new StringBuilder();
    private long remainingBytes;

    /** Creates a summary for a file that already holds {@code usedBytes} bytes. */
    GithubSummary(long usedBytes) {
        this.remainingBytes = MAX_BYTES - usedBytes - 2 * TRUNCATION_NOTE_BYTES;
    }

    String render(List<Problem> problems, List<RunFindings> runs) {
        List<RunResult> results =
                runs.stream().map(RunFindings::result).filter(Objects::nonNull).toList();
        appendIfFits("### wavetank: " + count(results, Verdict.PASS) + " passed, " + count(results, Verdict.FAIL)
                + " failed, " + count(results, Verdict.INCONCLUSIVE) + " inconclusive\n\n");
        appendUpToLimit(problems.stream().map(GithubSummary::section).toList(), remainingBytes / 2, "findings");
        if (!results.isEmpty()
                && appendIfFits(
                        "\n| result | scenario | seed | virtual | acked | lost |\n|---|---|--:|--:|--:|--:|\n")) {
            appendUpToLimit(
                    runs.stream()
                            .filter(run -> run.result() != null)
                            .map(GithubSummary::row)
                            .toList(),
                    remainingBytes,
                    "runs");
        }
        return text.append('\n').toString();
    }

    private static String count(List<RunResult> results, Verdict verdict) {
        return Numbers.formatGrouped(
                results.stream().filter(result -> result.verdict() == verdict).count());
    }

    /** Appends parts in order, up to {@code maxBytes} bytes, and then notes how many were omitted. */
    private void appendUpToLimit(List<String> parts, long maxBytes, String itemsLabel) {
        long reserve = remainingBytes - maxBytes;
        for (int i = 0; i < parts.size(); i++) {
            if (remainingBytes - bytes(parts.get(i)) < reserve) {
                text.append("\n… and ")
                        .append(Numbers.formatGrouped(parts.size() - i))
                        .append(" more ")
                        .append(itemsLabel)
                        .append(" omitted to fit the size limit\n");
                return;
            }
            appendIfFits(parts.get(i));
        }
    }

    private boolean appendIfFits(String part) {
        long bytes = bytes(part);
        if (bytes > remainingBytes) {
            return false;
        }
        remainingBytes -= bytes;
        text.append(part);
        return true;
    }

    private static long bytes(String part) {
        return part.getBytes(StandardCharsets.UTF_8).length;
    }

    private static String section(Problem problem) {
        SourceLocation location = problem.first().location();
        String position =
                problem.first().file() + (location.equals(SourceLocation.UNKNOWN) ? "" : ":" + location.line());
        String fence = "```";
        while (problem.text().contains(fence)) {
            fence += "`";
        }
        return "**" + escapeMarkdown(problem.first().title()) + "** in " + escapeMarkdown(position) + "\n" + fence
                + "text\n" + problem.text() + "\n" + fence + "\n\n";
    }

    private static String row(RunFindings run) {
        RunResult result = Objects.requireNonNull(run.result());
        return String.format(
                Locale.ROOT,
                "| %s | %s | %d | %s | %,d | %,d |\n",
                result.verdict(),
                escapeMarkdown(run.file()),
                run.seed(),
                DurationFormat.format(result.virtualMicros()),
                result.acked(),
                result.lost());
    }

    /** Escapes Markdown syntax and replaces newlines with spaces. */
    static String escapeMarkdown(String text) {
        return MARKDOWN_SPECIALS.matcher(text.replace('\n', ' ')).replaceAll("\\\\$0");
    }
}
