package wavetank.sim.natscli.stream;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.StreamAlternate;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReplicaFormatter;
import wavetank.sim.natscli.format.ReportContext;

/**
 * Renders stream information in the layout of natscli v0.4.0 (its Go functions {@code showStreamInfo} and
 * {@code showStreamConfig}).
 */
public final class ModernStreamInfoRenderer {
    private final StreamInfo info;
    private final StreamConfig config;
    private final AssetMetadata metadata;
    private final ReportContext context;

    ModernStreamInfoRenderer(StreamInfo info, ReportContext context) {
        this.info = info;
        this.config = info.config();
        this.metadata = new AssetMetadata(config.metadata());
        this.context = context;
    }

    String render(boolean stateOnly) {
        String title = stateOnly ? "State" : "Information";
        ColumnBlock columns = new ColumnBlock(title + " for Stream " + config.name() + " created "
                + Humanize.localTime(info.created(), context.zone()));
        if (!stateOnly) {
            addBasics(columns);
            addOptions(columns);
            addLimits(columns);
            addUserMetadata(columns);
            addReplication(columns);
        }
        addCluster(columns);
        addSourceStates(columns);
        addState(columns);
        return columns.render(context);
    }

    private void addBasics(ColumnBlock columns) {
        columns.rowIfNotEmpty("Description", config.description())
                .rowIfNotEmpty("Subjects", String.join(", ", config.subjects()))
                .row("Replicas", Humanize.commas(config.numReplicas()))
                .rowIf(config.sealed(), "Sealed", "true")
                .row("Storage", ApiValueFormatter.format(config.storage()));
        if (!config.compression().isEmpty() && !config.compression().equals("none")) {
            columns.row("Compression", formatCompression(config.compression()));
        }
        columns.rowIf(config.persistMode().equals("async"), "Persistence Mode", "Async");
        columns.rowIf(config.firstSeq() > 0, "First Sequence", Humanize.commas(config.firstSeq()));
        if (config.placement() != null) {
            columns.rowIfNotEmpty("Placement Cluster", config.placement().cluster())
                    .rowIfNotEmpty(
                            "Placement Tags",
                            String.join(", ", config.placement().tags()));
        }
    }

    private static String formatCompression(String algorithm) {
        return algorithm.equals("s2") ? "S2 Compression" : algorithm;
    }

    private void addOptions(ColumnBlock columns) {
        columns.section("Options");
        if (config.subjectTransform() != null) {
            SubjectTransform transform = config.subjectTransform();
            String from = transform.src().isEmpty() ? ">" : transform.src();
            columns.row("Subject Transform", from + " to " + transform.dest());
        }
        if (config.republish() != null) {
            String label = config.republish().headersOnly() ? "Republishing Headers" : "Republishing";
            columns.row(
                    label,
                    config.republish().src() + " to " + config.republish().dest());
        }
        columns.row("Retention", ApiValueFormatter.format(config.retention()))
                .row("Acknowledgments", Boolean.toString(!config.noAck()))
                .row("Discard Policy", ApiValueFormatter.formatDiscard(config))
                .row("Duplicate Window", Humanize.duration(context.style(), config.duplicateWindowNanos()))
                .rowIf(config.allowDirect(), "Direct Get", "true")
                .rowIf(config.mirrorDirect(), "Mirror Direct Get", "true")
                .row("Allows Atomic Batch Publish", Boolean.toString(config.allowAtomic()))
                .row("Allows Fast Batch Publish", Boolean.toString(config.allowBatched()))
                .row("Allows Counters", Boolean.toString(config.allowMsgCounter()))
                .row("Allows Msg Delete", Boolean.toString(!config.denyDelete()))
                .row("Allows Per-Message TTL", Boolean.toString(config.allowMsgTtl()))
                .row("Allows Purge", Boolean.toString(!config.denyPurge()))
                .row("Allows Schedules", Boolean.toString(config.allowMsgSchedules()))
                .rowIf(
                        config.subjectDeleteMarkerTtlNanos() > 0,
                        "Subject Delete Markers TTL",
                        Humanize.duration(context.style(), config.subjectDeleteMarkerTtlNanos()))
                .row("Allows Rollups", Boolean.toString(config.allowRollup()));
    }

    private void addLimits(ColumnBlock columns) {
        long perSubject = config.maxMsgsPerSubject();
        columns.section("Limits")
                .row("Maximum Messages", ApiValueFormatter.formatLimit(config.maxMsgs()))
                .row("Maximum Per Subject", perSubject <= 0 ? "unlimited" : Humanize.commas(perSubject))
                .row("Maximum Bytes", ApiValueFormatter.formatByteLimit(config.maxBytes()))
                .row("Maximum Age", formatMaximumAge(config.maxAgeNanos()))
                .row("Maximum Message Size", ApiValueFormatter.formatByteLimit(config.maxMsgSize()))
                .row("Maximum Consumers", ApiValueFormatter.formatLimit(config.maxConsumers()));
        ConsumerLimits limits = config.consumerLimits();
        columns.rowIf(
                        limits.inactiveThresholdNanos() > 0,
                        "Consumer Inactive Threshold",
                        Humanize.duration(context.style(), limits.inactiveThresholdNanos()))
                .rowIf(limits.maxAckPending() > 0, "Consumer Max Ack Pending", Humanize.commas(limits.maxAckPending()));
    }

    private String formatMaximumAge(long nanos) {
        return nanos <= 0 ? "unlimited" : Humanize.duration(context.style(), nanos);
    }

    private void addUserMetadata(ColumnBlock columns) {
        if (metadata.userEntries().isEmpty()) {
            return;
        }
        columns.section("Metadata");
        for (Map.Entry<String, String> entry : metadata.userEntries().entrySet()) {
            columns.row(entry.getKey(), entry.getValue());
        }
    }

    private void addReplication(ColumnBlock columns) {
        if (config.mirror() == null && config.sources().isEmpty()) {
            return;
        }
        columns.section("Replication");
        if (config.mirror() != null) {
            columns.row("Mirror", ApiValueFormatter.format(config.mirror()));
        }
        List<StreamSource> sources = new ArrayList<>(config.sources());
        sources.sort(Comparator.comparing(StreamSource::name));
        String label = "Sources";
        for (StreamSource source : sources) {
            columns.row(label, ApiValueFormatter.format(source));
            label = "";
        }
    }

    private void addCluster(ColumnBlock columns) {
        ClusterInfo cluster = info.cluster();
        if (cluster == null || cluster.name().isEmpty()) {
            return;
        }
        columns.blankLine()
                .section("Cluster Information")
                .row("Name", cluster.name())
                .rowIfNotEmpty("Cluster Group", cluster.raftGroup())
                .row("Leader", formatLeader(cluster, info.ts(), context));
        for (PeerInfo replica : cluster.replicas()) {
            columns.row("Replica", ReplicaFormatter.formatStreamReplica(replica, context.style()));
        }
    }

    /**
     * Formats the leader and the time since its election, such as {@code n1-c1 (2m21s)}. Omits the time if the response
     * lacks it.
     */
    public static String formatLeader(ClusterInfo cluster, Instant now, ReportContext context) {
        long age = Humanize.nanosBetween(cluster.leaderSince(), now);
        return age == Humanize.NEVER
                ? cluster.leader()
                : cluster.leader() + " (" + Humanize.duration(context.style(), age) + ")";
    }

    private void addSourceStates(ColumnBlock columns) {
        if (info.mirror() != null) {
            columns.blankLine().section("Mirror Information");
            addSourceState(columns, info.mirror());
        }
        if (!info.sources().isEmpty()) {
            columns.blankLine().section("Source Information");
            boolean first = true;
            for (StreamSourceInfo source : info.sources()) {
                if (!first) {
                    columns.line("");
                }
                addSourceState(columns, source);
                first = false;
            }
        }
    }

    private void addSourceState(ColumnBlock columns, StreamSourceInfo source) {
        columns.row("Stream Name", source.name());
        columns.rowIfNotEmpty("Subject Filter", source.filterSubject());
        List<SubjectTransform> transforms = source.subjectTransforms();
        String label = transforms.size() > 1 ? "Subject Filters and Transforms" : "Subject Filter and Transform";
        for (SubjectTransform transform : transforms) {
            columns.row(label, ApiValueFormatter.format(transform));
            label = "";
        }
        columns.row("Lag", Humanize.commas(source.lag())).row("Last Seen", formatLastSeen(source));
        if (source.external() != null) {
            columns.row("Ext. API Prefix", source.external().api())
                    .rowIfNotEmpty("Ext. Delivery Prefix", source.external().deliver());
        }
        if (source.error() != null) {
            columns.row("Error", source.error().description());
        }
    }

    private String formatLastSeen(StreamSourceInfo source) {
        boolean neverSeen = source.activeNanos() <= 0 || source.activeNanos() == Humanize.NEVER;
        return neverSeen ? "never" : Humanize.duration(context.style(), source.activeNanos());
    }

    private void addState(ColumnBlock columns) {
        StreamState state = info.state();
        columns.blankLine()
                .section("State")
                .rowIfNotEmpty("Host Version", metadata.hostVersion())
                .rowIfNotEmpty("Required API Level", metadata.apiLevels())
                .row("Messages", Humanize.commas(state.messages()))
                .row("Bytes", Humanize.bytes(state.bytes()));
        if (state.lost() != null && !state.lost().msgs().isEmpty()) {
            columns.row("Lost Messages", formatLost(state));
        }
        columns.row("First Sequence", formatSequence(state.firstSeq(), state.firstTs()))
                .row("Last Sequence", formatSequence(state.lastSeq(), state.lastTs()))
                .rowIf(state.numDeleted() > 0, "Deleted Messages", Humanize.commas(state.numDeleted()))
                .row("Active Consumers", Humanize.commas(state.consumerCount()))
                .rowIf(state.numSubjects() > 0, "Number of Subjects", Humanize.commas(state.numSubjects()));
        addAlternates(columns);
    }

    /** Formats the lost messages as {@code 3 (1.2 KiB)}, or {@code 0} if there are none. */
    static String formatLost(StreamState state) {
        return state.lost() == null || state.lost().msgs().isEmpty()
                ? "0"
                : Humanize.commas(state.lost().msgs().size()) + " ("
                        + Humanize.bytes(state.lost().bytes()) + ")";
    }

    private String formatSequence(long sequence, @Nullable Instant time) {
        return time == null || !ApiValueFormatter.isKnownTime(time)
                ? Humanize.commas(sequence)
                : Humanize.commas(sequence) + " @ " + Humanize.localTime(time, context.zone());
    }

    private void addAlternates(ColumnBlock columns) {
        String label = "Alternates";
        for (String alternate : formatAlternates(info.alternates())) {
            columns.row(label, alternate);
            label = "";
        }
    }

    /**
     * Formats one line per alternate (a mirror or origin stream that holds the same messages), with names and clusters
     * right-aligned.
     */
    static List<String> formatAlternates(List<StreamAlternate> alternates) {
        int nameWidth = 0;
        int clusterWidth = 0;
        for (StreamAlternate alternate : alternates) {
            nameWidth = Math.max(nameWidth, alternate.name().length());
            clusterWidth = Math.max(clusterWidth, alternate.cluster().length());
        }
        List<String> lines = new ArrayList<>();
        for (StreamAlternate alternate : alternates) {
            String line =
                    padLeft(alternate.name(), nameWidth) + ": Cluster: " + padLeft(alternate.cluster(), clusterWidth);
            lines.add(alternate.domain().isEmpty() ? line : line + " Domain: " + alternate.domain());
        }
        return lines;
    }

    private static String padLeft(String text, int width) {
        return " ".repeat(width - text.length()) + text;
    }
}
