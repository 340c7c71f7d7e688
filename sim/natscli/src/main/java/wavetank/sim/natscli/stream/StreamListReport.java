package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.client.AssetNames;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.MissingAssetsReport;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code stream ls}. */
public final class StreamListReport {
    private StreamListReport() {}

    /**
     * Renders the table, sorted by size and followed by two blank lines (one in the {@code classic-utf8} style). The
     * ASCII styles print only names. Last Message is relative to each stream's {@code ts}.
     *
     * @param subject value of {@code --subject}, or empty
     * @param includeInternal whether to include internal streams
     */
    public static String render(
            ApiResponse.StreamList list, String subject, boolean includeInternal, ReportContext context) {
        List<StreamInfo> streams = new ArrayList<>();
        for (StreamInfo stream : list.streams()) {
            if (includeInternal || !AssetNames.isInternalStream(stream.config().name())) {
                streams.add(stream);
            }
        }
        if (streams.isEmpty() && list.missing().isEmpty() && list.offline().isEmpty()) {
            return emptyMessage(!list.streams().isEmpty(), context);
        }
        if (context.style().isAscii()) {
            List<String> names = new ArrayList<>();
            streams.forEach(stream -> names.add(stream.config().name()));
            return renderAsciiList(names, subject);
        }
        streams.sort(Comparator.comparing((StreamInfo stream) -> stream.state().bytes())
                .thenComparing(stream -> stream.config().name()));
        String missing = MissingAssetsReport.render("Streams", list.missing(), list.offline(), context);
        return table(streams, subject, context).render(context) + "\n" + missing
                + (context.style().isModern() ? "\n" : "");
    }

    private static TextTable table(List<StreamInfo> streams, String subject, ReportContext context) {
        TextTable table = TextTable.titled(subject.isEmpty() ? "Streams" : "Streams matching " + subject)
                .header("Name", "Description", "Created", "Messages", "Size", "Last Message");
        for (StreamInfo stream : streams) {
            table.row(
                    stream.config().name(),
                    stream.config().description(),
                    Humanize.localTime(stream.created(), context.zone()),
                    Humanize.commas(stream.state().messages()),
                    Humanize.bytes(stream.state().bytes()),
                    Humanize.duration(
                            context.style(),
                            Humanize.nanosBetween(stream.state().lastTs(), stream.ts())));
        }
        return table;
    }

    private static String emptyMessage(boolean hasHiddenStreams, ReportContext context) {
        return hasHiddenStreams && !context.style().isAscii()
                ? "No Streams defined, pass -a to include system streams\n"
                : "No Streams defined\n";
    }

    /** Renders the sorted names, one per line ({@code --names}). */
    public static String renderNames(List<String> names) {
        List<String> sorted = new ArrayList<>(names);
        sorted.sort(Comparator.naturalOrder());
        StringBuilder out = new StringBuilder();
        sorted.forEach(name -> out.append(name).append('\n'));
        return out.toString();
    }

    /**
     * Renders the stream list as the ASCII styles print it: a heading and the tab-indented names, each part followed by
     * a blank line.
     */
    public static String renderAsciiList(List<String> names, String subject) {
        StringBuilder out =
                new StringBuilder(subject.isEmpty() ? "Streams:\n\n" : "Streams matching \"" + subject + "\":\n\n");
        names.forEach(name -> out.append('\t').append(name).append('\n'));
        return out.append('\n').toString();
    }
}
