package wavetank.sim.natscli.consumer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.MissingAssetsReport;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code consumer ls}. */
public final class ConsumerListReport {
    private ConsumerListReport() {}

    /**
     * Renders the table, sorted by name and followed by two blank lines. Last Delivery is relative to each consumer's
     * {@code ts}. The older styles print only names; see {@link #renderNames}.
     */
    public static String render(String stream, ApiResponse.ConsumerList list, ReportContext context) {
        List<ConsumerInfo> consumers = new ArrayList<>(list.consumers());
        consumers.sort(Comparator.comparing(ConsumerInfo::name));
        if (consumers.isEmpty() && list.missing().isEmpty() && list.offline().isEmpty()) {
            return emptyMessage();
        }
        if (!context.style().isModern()) {
            List<String> names = new ArrayList<>();
            consumers.forEach(consumer -> names.add(consumer.name()));
            return renderNames(stream, names);
        }
        TextTable table = TextTable.titled("Consumers")
                .header("Name", "Description", "Created", "Ack Pending", "Unprocessed", "Last Delivery");
        for (ConsumerInfo consumer : consumers) {
            table.row(
                    consumer.name(),
                    consumer.config().description(),
                    Humanize.localTime(consumer.created(), context.zone()),
                    consumer.numAckPending(),
                    consumer.numPending(),
                    Humanize.duration(
                            context.style(),
                            Humanize.nanosBetween(consumer.delivered().lastActive(), consumer.ts())));
        }
        String missing = MissingAssetsReport.render("Consumers", list.missing(), list.offline(), context);
        return table.render(context) + "\n" + missing + "\n";
    }

    /**
     * Renders the list of the older styles: a heading and the sorted, tab-indented names, each part followed by a blank
     * line.
     */
    public static String renderNames(String stream, List<String> names) {
        if (names.isEmpty()) {
            return emptyMessage();
        }
        List<String> sorted = new ArrayList<>(names);
        sorted.sort(Comparator.naturalOrder());
        StringBuilder out = new StringBuilder("Consumers for Stream " + stream + ":\n\n");
        sorted.forEach(name -> out.append('\t').append(name).append('\n'));
        return out.append('\n').toString();
    }

    private static String emptyMessage() {
        return "No Consumers defined\n";
    }
}
