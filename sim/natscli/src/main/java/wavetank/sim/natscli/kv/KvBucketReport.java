package wavetank.sim.natscli.kv;

import java.util.List;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReplicaFormatter;
import wavetank.sim.natscli.format.ReportContext;

/** Output of {@code kv info}, derived from the bucket's backing stream. */
final class KvBucketReport {
    private static final String PREFIX = "KV_";

    private final StreamInfo info;
    private final StreamConfig config;
    private final ReportContext context;
    private final ColumnBlock columns;

    private KvBucketReport(StreamInfo info, ReportContext context) {
        this.info = info;
        this.config = info.config();
        this.context = context;
        this.columns = new ColumnBlock("Information for Key-Value Store Bucket " + bucketName(config.name())
                + " created " + Humanize.localTime(info.created(), context.zone()));
    }

    /** Returns the stream name without its {@code KV_} prefix, if it has one. */
    static String bucketName(String stream) {
        return stream.startsWith(PREFIX) ? stream.substring(PREFIX.length()) : stream;
    }

    /** Renders the report, without a trailing blank line. */
    static String render(StreamInfo info, ReportContext context) {
        KvBucketReport report = new KvBucketReport(info, context);
        report.addConfiguration();
        report.addOrigins();
        report.addMetadata();
        report.addCluster();
        return report.columns.render(context);
    }

    private void addConfiguration() {
        long markerTtlNanos = config.subjectDeleteMarkerTtlNanos();
        columns.section("Configuration")
                .row("Bucket Name", bucketName(config.name()))
                .row("History Kept", Humanize.commas(config.maxMsgsPerSubject()))
                .row("Values Stored", Humanize.commas(info.state().messages()))
                .row("Compressed", Boolean.toString(config.compression().equals("s2")))
                .row("Per-Key TTL Supported", Boolean.toString(markerTtlNanos > 0))
                .rowIf(markerTtlNanos > 0, "Limit Marker TTL", duration(markerTtlNanos))
                .row("Backing Store Kind", "JetStream")
                .rowIfNotEmpty("Description", config.description())
                .row("Bucket Size", Humanize.bytes(info.state().bytes()))
                .row("Maximum Bucket Size", ApiValueFormatter.formatByteLimit(config.maxBytes()))
                .row("Maximum Value Size", ApiValueFormatter.formatByteLimit(config.maxMsgSize()))
                .row("Maximum Age", config.maxAgeNanos() <= 0 ? "unlimited" : duration(config.maxAgeNanos()))
                .row("JetStream Stream", config.name())
                .row("Storage", ApiValueFormatter.format(config.storage()));
        if (config.republish() != null) {
            columns.row(
                    config.republish().headersOnly() ? "Republishing Headers" : "Republishing",
                    config.republish().src() + " to " + config.republish().dest());
        }
    }

    private void addOrigins() {
        if (info.mirror() != null) {
            columns.section("Mirror Information");
            addOrigin("Origin Bucket", info.mirror());
        }
        if (!info.sources().isEmpty()) {
            columns.section("Sources Information");
            info.sources().forEach(source -> addOrigin("Source Bucket", source));
        }
    }

    private void addOrigin(String label, StreamSourceInfo origin) {
        columns.row(label, bucketName(origin.name()));
        if (origin.external() != null) {
            columns.row("External API", origin.external().api());
        }
        columns.row("Last Seen", origin.activeNanos() <= 0 ? "never" : duration(origin.activeNanos()))
                .row("Lag", Humanize.commas(origin.lag()));
    }

    private void addMetadata() {
        AssetMetadata metadata = new AssetMetadata(config.metadata());
        if (!metadata.userEntries().isEmpty()) {
            columns.section("Metadata");
            metadata.userEntries().forEach(columns::row);
        }
    }

    private void addCluster() {
        ClusterInfo cluster = info.cluster();
        if (cluster == null) {
            return;
        }
        columns.section("Cluster Information").row("Name", cluster.name()).row("Leader", cluster.leader());
        List<PeerInfo> replicas = cluster.replicas();
        replicas.forEach(
                replica -> columns.row("Replica", ReplicaFormatter.formatStreamReplica(replica, context.style())));
    }

    private String duration(long nanos) {
        return Humanize.duration(context.style(), nanos);
    }
}
