package wavetank.sim.natscli.backup;

import java.util.List;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;

/** Output of {@code stream backup} and {@code account backup}. */
final class BackupReport {
    private BackupReport() {}

    /**
     * Renders the opening lines of a stream backup.
     *
     * @param progress whether a progress bar follows
     */
    static String renderStart(String stream, long bytes, boolean progress, boolean checkMessages) {
        return "Starting backup of Stream \"" + stream + "\" with " + Humanize.bytes(bytes) + "\n"
                + (progress ? "\n" : "")
                + (checkMessages
                        ? "Health Check was requested, this can take a long time without progress reports\n\n"
                        : "");
    }

    /** Renders the totals of an account backup. */
    static String renderAccountSummary(String target, List<StreamInfo> streams, ReportContext context) {
        long bytes = streams.stream().mapToLong(s -> s.state().bytes()).sum();
        long consumers =
                streams.stream().mapToLong(s -> s.state().consumerCount()).sum();
        return new ColumnBlock("Performing backup of all streams to " + target)
                .row("Streams", Humanize.commas(streams.size()))
                .row("Size", Humanize.bytes(bytes))
                .row("Consumers", Humanize.commas(consumers))
                .blankLine()
                .render(context);
    }

    /** Renders the list of warnings or failures; empty if there are none. */
    static String renderProblems(String heading, List<String> problems) {
        return problems.isEmpty() ? "" : heading + ": \n  " + String.join("\n  ", problems) + "\n\n";
    }
}
