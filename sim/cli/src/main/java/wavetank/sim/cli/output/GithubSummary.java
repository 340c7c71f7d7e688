package wavetank.sim.cli.output;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import wavetank.sim.cli.output.GithubReport.Problem;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.RunResult.Verdict;
import wavetank.sim.scenario.SourceLocation;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.text.Numbers;

/** Runs as a page in Markdown: what does not hold, and a table of all. It is cut where GitHub would not take it any more. */
final class GithubSummary {
    /** GitHub refuses the page of a step that is larger. */
    static final int MAX_BYTES = 1 << 20;

    /** Room for the line that says how much is missing. */
    private static final int TRUNCATION_NOTE_BYTES = 200;

    private static final Pattern MARKDOWN_SPECIALS = Pattern.compile("[\\\\`*_\\[\\]<>|~#&]");

    private final StringBuilder text = new StringBuilder();
    private long remainingBytes;

    /** {@code usedBytes}: bytes that others have used. */
    GithubSummary(long usedBytes) {
        this.remainingBytes = MAX_BYTES - usedBytes - 2 * TRUNCATION_NOTE_BYTES;
    }

    String render(List<Problem> problems, List<RunFindings> runs) {
        List<RunResult> results =
                runs.stream().map(RunFindings::result).filter(Objects::nonNull).toList();
        add("### wavetank: " + count(results, Verdict.PASS) + " passed, " + count(results, Verdict.FAIL) + " failed, "
                + count(results, Verdict.INCONCLUSIVE) + " inconclusive\n\n");
        addAll(problems.stream().map(GithubSummary::section).toList(), remainingBytes / 2, "findings");
        if (!results.isEmpty()
                && add("\n| result | scenario | seed | virtual | acked | lost |\n|---|---|--:|--:|--:|--:|\n")) {
            addAll(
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

    /** Adds them in order, {@code maxBytes} bytes at most, and says how many are missing. */
    private void addAll(List<String> parts, long maxBytes, String noun) {
        long reserve = remainingBytes - maxBytes;
        for (int i = 0; i < parts.size(); i++) {
            if (remainingBytes - bytes(parts.get(i)) < reserve) {
                text.append("\n… and ")
                        .append(Numbers.formatGrouped(parts.size() - i))
                        .append(" more ")
                        .append(noun)
                        .append(", for which there is no room\n");
                return;
            }
            add(parts.get(i));
        }
    }

    private boolean add(String part) {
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

    /** Text that has no marks for Markdown. */
    static String escapeMarkdown(String text) {
        return MARKDOWN_SPECIALS.matcher(text.replace('\n', ' ')).replaceAll("\\\\$0");
    }
}
