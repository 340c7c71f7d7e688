package wavetank.sim.natscli.object;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.json.natscli.ObjectInfo;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReplicaFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code object info} and {@code object ls}. */
final class ObjectReport {
    private static final String PREFIX = "OBJ_";

    private ObjectReport() {}

    /** Renders a bucket's information from its backing stream. */
    static String renderStore(StreamInfo info, ReportContext context) {
        StreamConfig config = info.config();
        String name = storeName(info);
        ColumnBlock columns = new ColumnBlock("Information for Object Store Bucket " + name + " created "
                        + Humanize.localTime(info.created(), context.zone()))
                .section("Configuration")
                .row("Bucket Name", name)
                .rowIfNotEmpty("Description", config.description())
                .row("Replicas", Humanize.commas(config.numReplicas()))
                .row(
                        "TTL",
                        config.maxAgeNanos() <= 0
                                ? "unlimited"
                                : Humanize.duration(context.style(), config.maxAgeNanos()))
                .row("Sealed", Boolean.toString(config.sealed()))
                .row("Size", Humanize.bytes(info.state().bytes()))
                .row("Maximum Bucket Size", ApiValueFormatter.formatByteLimit(config.maxBytes()))
                .row("Storage", ApiValueFormatter.format(config.storage()))
                .row("Backing Store Kind", "JetStream")
                .row("JetStream Stream", config.name());
        List<String> metadata = new ArrayList<>();
        new AssetMetadata(config.metadata()).userEntries().forEach((key, value) -> metadata.add(key + ": " + value));
        addList(columns, "Metadata", metadata);
        ClusterInfo cluster = info.cluster();
        if (cluster != null) {
            columns.section("Cluster Information").row("Name", cluster.name()).row("Leader", cluster.leader());
            cluster.replicas()
                    .forEach(replica ->
                            columns.row("Replica", ReplicaFormatter.formatStreamReplica(replica, context.style())));
        }
        return columns.render(context);
    }

    private static String storeName(StreamInfo info) {
        return info.config().name().substring(PREFIX.length());
    }

    private static void addList(ColumnBlock columns, String label, List<String> items) {
        String rowLabel = label;
        for (String value : items) {
            columns.row(rowLabel, value);
            rowLabel = "";
        }
    }

    /** Renders an object's information. */
    static String renderObject(ObjectInfo object, Instant modified, ReportContext context) {
        ColumnBlock columns = new ColumnBlock("Object information for " + object.bucket() + " > " + object.name())
                .rowIfNotEmpty("Description", object.description())
                .row("Size", Humanize.bytes(object.size()))
                .row("Modification Time", Humanize.localTime(modified, context.zone()))
                .row("Chunks", Humanize.commas(object.chunks()))
                .row("Digest", formatDigest(object.digest()));
        List<String> headers = new ArrayList<>();
        for (Headers.Header header : object.headers().fields()) {
            headers.add(header.name() + ": " + header.value());
        }
        addList(columns, "Headers", headers);
        return columns.render(context);
    }

    /** Converts a digest from {@code SHA-256=<Base64>} to {@code SHA-256 <hex>}. */
    private static String formatDigest(String digest) {
        int equalsIndex = digest.indexOf('=');
        return equalsIndex < 0
                ? digest
                : digest.substring(0, equalsIndex) + " "
                        + HexFormat.of().formatHex(Base64.getUrlDecoder().decode(digest.substring(equalsIndex + 1)));
    }

    /** Renders the bucket list, sorted by size, and a blank line. */
    static String renderStores(List<StreamInfo> streams, ReportContext context) {
        List<StreamInfo> sorted = new ArrayList<>(streams);
        sorted.sort(Comparator.comparing(stream -> stream.state().bytes()));
        TextTable table = TextTable.titled("Object Store Buckets")
                .header("Bucket", "Description", "Created", "Size", "Last Update");
        for (StreamInfo stream : sorted) {
            table.row(
                    storeName(stream),
                    stream.config().description(),
                    Humanize.localTime(stream.created(), context.zone()),
                    Humanize.bytes(stream.state().bytes()),
                    Humanize.duration(
                            context.style(),
                            Humanize.nanosBetween(stream.state().lastTs(), stream.ts())));
        }
        return table.render(context) + "\n";
    }

    /** One row of {@link #renderContents}. */
    record Row(ObjectInfo object, Instant modified) {}

    /** Renders the objects of a bucket and a blank line. */
    static String renderContents(List<Row> rows, ReportContext context) {
        TextTable table = TextTable.titled("Bucket Contents").header("Name", "Size", "Time");
        rows.forEach(row -> table.row(
                row.object().name(),
                Humanize.bytes(row.object().size()),
                Humanize.localTime(row.modified(), context.zone())));
        return table.render(context) + "\n";
    }
}
