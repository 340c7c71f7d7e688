package wavetank.sim.natscli.kv;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code kv ls} and {@code kv history}. Each table is followed by a blank line. */
final class KvTables {
    private static final int MAX_VALUE_LENGTH = 40;
    private static final int ABBREVIATED_END_LENGTH = 15;
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");

    private KvTables() {}

    /** Renders the bucket list from the backing streams, sorted by size. */
    static String renderBuckets(List<StreamInfo> streams, ReportContext context) {
        List<StreamInfo> sorted = new ArrayList<>(streams);
        sorted.sort(Comparator.comparing(stream -> stream.state().bytes()));
        TextTable table = TextTable.titled("Key-Value Buckets")
                .header("Bucket", "Description", "Created", "Size", "Values", "Last Update");
        for (StreamInfo stream : sorted) {
            table.row(
                    KvBucketReport.bucketName(stream.config().name()),
                    stream.config().description(),
                    Humanize.localTime(stream.created(), context.zone()),
                    Humanize.bytes(stream.state().bytes()),
                    Humanize.commas(stream.state().messages()),
                    Humanize.duration(
                            context.style(),
                            Humanize.nanosBetween(stream.state().lastTs(), stream.ts())));
        }
        return table.render(context) + "\n";
    }

    /** Renders the keys of a bucket. The delta is always 0, because each entry is the latest revision. */
    static String renderContents(String bucket, List<KvEntry> entries, boolean showValues, ReportContext context) {
        List<String> header = new ArrayList<>(List.of("Key", "Created", "Delta", "Revision"));
        if (showValues) {
            header.add("Value");
        }
        TextTable table =
                TextTable.titled("Contents for bucket '" + bucket + "'").header(header);
        for (KvEntry entry : entries) {
            List<Object> row = new ArrayList<>(
                    List.of(entry.key(), Humanize.localTime(entry.created(), context.zone()), 0L, entry.revision()));
            if (showValues) {
                row.add(entry.value().text());
            }
            table.row(row);
        }
        return table.render(context) + "\n";
    }

    /** Renders the revisions of a key. */
    static String renderHistory(String bucket, String key, List<KvEntry> entries, ReportContext context) {
        TextTable table = TextTable.titled("History for " + bucket + " > " + key)
                .header("Key", "Revision", "Op", "Created", "Length", "Value");
        for (KvEntry entry : entries) {
            table.row(
                    entry.key(),
                    entry.revision(),
                    entry.operation().name(),
                    Humanize.localTime(entry.created(), context.zone()),
                    Humanize.commas(entry.value().size()),
                    abbreviate(toPrintable(entry.value())));
        }
        return table.render(context) + "\n";
    }

    private static String abbreviate(String text) {
        return text.length() <= MAX_VALUE_LENGTH
                ? text
                : text.substring(0, ABBREVIATED_END_LENGTH) + "..."
                        + text.substring(text.length() - ABBREVIATED_END_LENGTH);
    }

    /** Returns the value as text, or as Base64 if it is not printable ASCII. */
    static String toPrintable(Payload value) {
        return PRINTABLE.matcher(value.text()).matches()
                ? value.text()
                : Base64.getEncoder().encodeToString(value.toBytes());
    }
}
