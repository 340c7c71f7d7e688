package wavetank.sim.natscli.stream;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.FixedLabelBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReplicaFormatter;
import wavetank.sim.natscli.format.ReportContext;

/** Renders stream information in the layout of natscli 0.0.23 (the ASCII style) or v0.0.35 (the UTF-8 style). */
final class ClassicStreamInfoRenderer {
    private static final int LABEL_WIDTH = 21;

    private final StreamInfo info;
    private final StreamConfig config;
    private final ReportContext context;
    private final CliStyle style;

    ClassicStreamInfoRenderer(StreamInfo info, ReportContext context) {
        this.info = info;
        this.config = info.config();
        this.context = context;
        this.style = context.style();
    }

    String render(boolean stateOnly) {
        FixedLabelBlock lines = new FixedLabelBlock(LABEL_WIDTH);
        String title = stateOnly ? "State" : "Information";
        lines.line(title + " for Stream " + config.name() + " created " + formatCreationTime())
                .line("");
        if (!stateOnly) {
            if (style.isAscii()) {
                addAsciiStyleConfig(lines);
            } else {
                addUtf8StyleConfig(lines);
            }
            lines.line("").line("");
        }
        addCluster(lines);
        addSourceStates(lines);
        addState(lines);
        return lines.render();
    }

    private String formatCreationTime() {
        return style.isAscii()
                ? Humanize.rfc3339(info.created(), context.zone())
                : Humanize.localTime(info.created(), context.zone());
    }

    /** Adds the configuration in a single section, as natscli 0.0.23 does. */
    private void addAsciiStyleConfig(FixedLabelBlock lines) {
        lines.line("Configuration:").line("");
        lines.rowIfNotEmpty("Description", config.description());
        lines.rowIfNotEmpty("Subjects", String.join(", ", config.subjects()));
        lines.row("Acknowledgements", Boolean.toString(!config.noAck()))
                .row(
                        "Retention",
                        ApiValueFormatter.format(config.storage()) + " - "
                                + ApiValueFormatter.format(config.retention()))
                .row("Replicas", Integer.toString(config.numReplicas()))
                .row("Discard Policy", config.discard() == Discard.OLD ? "Old" : "New")
                .row("Duplicate Window", Humanize.goDuration(config.duplicateWindowNanos()))
                .row("Maximum Messages", ApiValueFormatter.formatLimit(config.maxMsgs()))
                .row("Maximum Bytes", ApiValueFormatter.formatByteLimit(config.maxBytes()))
                .row(
                        "Maximum Age",
                        config.maxAgeNanos() == -1 ? "unlimited" : Humanize.duration(style, config.maxAgeNanos()))
                .row("Maximum Message Size", ApiValueFormatter.formatByteLimit(config.maxMsgSize()))
                .row("Maximum Consumers", ApiValueFormatter.formatLimit(config.maxConsumers()));
        addPlacement(lines);
        addReplication(lines);
    }

    /** Adds the configuration, options and limits sections of natscli v0.0.35. */
    private void addUtf8StyleConfig(FixedLabelBlock lines) {
        lines.rowIfNotEmpty("Description", config.description())
                .rowIfNotEmpty("Subjects", String.join(", ", config.subjects()))
                .row("Replicas", Integer.toString(config.numReplicas()))
                .rowIf(config.sealed(), "Sealed", "true")
                .row("Storage", ApiValueFormatter.format(config.storage()));
        addPlacement(lines);
        lines.line("").line("Options:").line("");
        if (config.republish() != null) {
            lines.row(
                    "Republishing",
                    config.republish().src() + " to " + config.republish().dest());
        }
        lines.row("Retention", ApiValueFormatter.format(config.retention()))
                .row("Acknowledgements", Boolean.toString(!config.noAck()))
                .row("Discard Policy", ApiValueFormatter.formatDiscard(config))
                .row("Duplicate Window", Humanize.goDuration(config.duplicateWindowNanos()))
                .rowIf(config.allowDirect(), "Direct Get", "true")
                .rowIf(config.mirrorDirect(), "Mirror Direct Get", "true")
                .row("Allows Msg Delete", Boolean.toString(!config.denyDelete()))
                .row("Allows Purge", Boolean.toString(!config.denyPurge()))
                .row("Allows Rollups", Boolean.toString(config.allowRollup()));
        long perSubject = config.maxMsgsPerSubject();
        lines.line("")
                .line("Limits:")
                .line("")
                .row("Maximum Messages", ApiValueFormatter.formatLimit(config.maxMsgs()))
                .row("Maximum Per Subject", perSubject <= 0 ? "unlimited" : Humanize.commas(perSubject))
                .row("Maximum Bytes", ApiValueFormatter.formatByteLimit(config.maxBytes()))
                .row(
                        "Maximum Age",
                        config.maxAgeNanos() <= 0 ? "unlimited" : Humanize.duration(style, config.maxAgeNanos()))
                .row("Maximum Message Size", ApiValueFormatter.formatByteLimit(config.maxMsgSize()))
                .row("Maximum Consumers", ApiValueFormatter.formatLimit(config.maxConsumers()));
        if (config.mirror() != null || !config.sources().isEmpty()) {
            lines.line("").line("Replication:").line("");
            addReplication(lines);
        }
    }

    private void addPlacement(FixedLabelBlock lines) {
        if (config.placement() != null) {
            lines.rowIfNotEmpty("Placement Cluster", config.placement().cluster())
                    .rowIfNotEmpty(
                            "Placement Tags",
                            String.join(", ", config.placement().tags()));
        }
    }

    private void addReplication(FixedLabelBlock lines) {
        if (config.mirror() != null) {
            lines.row("Mirror", ApiValueFormatter.format(config.mirror()));
        }
        for (StreamSource source : config.sources()) {
            lines.row("Sources", ApiValueFormatter.format(source));
        }
    }

    private void addCluster(FixedLabelBlock lines) {
        ClusterInfo cluster = info.cluster();
        if (cluster == null || cluster.name().isEmpty()) {
            return;
        }
        lines.line("Cluster Information:").line("").row("Name", cluster.name()).row("Leader", cluster.leader());
        for (PeerInfo replica : cluster.replicas()) {
            lines.row("Replica", ReplicaFormatter.formatStreamReplica(replica, style));
        }
        lines.line("");
    }

    private void addSourceStates(FixedLabelBlock lines) {
        if (info.mirror() != null) {
            lines.line("Mirror Information:").line("");
            addSourceState(lines, info.mirror());
        }
        if (!info.sources().isEmpty()) {
            lines.line("Source Information:").line("");
            for (StreamSourceInfo source : info.sources()) {
                addSourceState(lines, source);
            }
        }
    }

    private void addSourceState(FixedLabelBlock lines, StreamSourceInfo source) {
        boolean neverSeen = source.activeNanos() <= 0 || source.activeNanos() == Humanize.NEVER;
        lines.row("Stream Name", source.name())
                .row("Lag", Humanize.commas(source.lag()))
                .row("Last Seen", neverSeen ? "never" : Humanize.duration(style, source.activeNanos()));
        if (source.external() != null) {
            lines.row("Ext. API Prefix", source.external().api())
                    .rowIfNotEmpty("Ext. Delivery Prefix", source.external().deliver());
        }
        if (source.error() != null) {
            lines.row("Error", source.error().description());
        }
        lines.line("");
    }

    private void addState(FixedLabelBlock lines) {
        StreamState state = info.state();
        lines.line("State:")
                .line("")
                .row("Messages", Humanize.commas(state.messages()))
                .row("Bytes", Humanize.bytes(state.bytes()));
        if (state.lost() != null && !state.lost().msgs().isEmpty()) {
            lines.row("Lost Messages", ModernStreamInfoRenderer.formatLost(state));
        }
        lines.row("FirstSeq", formatSequence(state.firstSeq(), state.firstTs()))
                .row("LastSeq", formatSequence(state.lastSeq(), state.lastTs()))
                .rowIf(state.numDeleted() > 0, "Deleted Messages", Integer.toString(state.numDeleted()))
                .row("Active Consumers", Integer.toString(state.consumerCount()));
        if (style.isAscii()) {
            return;
        }
        lines.rowIf(state.numSubjects() > 0, "Number of Subjects", Humanize.commas(state.numSubjects()));
        if (info.alternates().size() > 1) {
            String label = "Alternates";
            List<String> alternates = ModernStreamInfoRenderer.formatAlternates(info.alternates());
            for (String alternate : alternates) {
                if (label.isEmpty()) {
                    lines.line(" ".repeat(LABEL_WIDTH + 2) + alternate);
                } else {
                    lines.row(label, alternate);
                }
                label = "";
            }
        }
    }

    /** Formats a sequence with its time, which the older CLI versions always print in UTC. */
    private static String formatSequence(long sequence, Instant time) {
        return ApiValueFormatter.isKnownTime(time)
                ? Humanize.commas(sequence) + " @ " + Humanize.utcTime(time)
                : Humanize.commas(sequence);
    }
}
