package wavetank.sim.natscli.consumer;

import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.FixedLabelBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReplicaFormatter;
import wavetank.sim.natscli.format.ReportContext;

/** Renders consumer information in the layouts of natscli 0.0.23 and v0.0.35. */
final class ClassicConsumerInfoRenderer {
    private static final int CONFIG_LABEL_WIDTH = 20;
    private static final int STATE_LABEL_WIDTH = 25;

    private final ConsumerInfo info;
    private final ConsumerConfig config;
    private final ReportContext context;
    private final CliStyle style;

    ClassicConsumerInfoRenderer(ConsumerInfo info, ReportContext context) {
        this.info = info;
        this.config = info.config();
        this.context = context;
        this.style = context.style();
    }

    String render(boolean stateOnly) {
        FixedLabelBlock lines = new FixedLabelBlock(CONFIG_LABEL_WIDTH);
        String title = stateOnly ? "State" : "Information";
        lines.line(title + " for Consumer " + info.streamName() + " > " + info.name() + " created "
                        + Humanize.rfc3339(info.created(), context.zone()))
                .line("");
        if (!stateOnly) {
            addConfiguration(lines);
        }
        addCluster(lines);
        addState(lines.labelWidth(STATE_LABEL_WIDTH));
        return lines.render();
    }

    private void addConfiguration(FixedLabelBlock lines) {
        lines.line("Configuration:").line("");
        if (style.isAscii()) {
            lines.rowIfNotEmpty("Durable Name", config.durableName());
        } else {
            lines.row("Name", info.name());
        }
        lines.rowIfNotEmpty("Description", config.description());
        if (config.isPull()) {
            lines.row("Pull Mode", "true");
        } else {
            lines.row("Delivery Subject", config.deliverSubject());
        }
        lines.rowIfNotEmpty("Filter Subject", config.filterSubject())
                .rowIfNotEmpty("Filter Subjects", String.join(", ", config.filterSubjects()));
        addDeliverPolicy(lines);
        lines.rowIfNotEmpty("Deliver Queue Group", config.deliverGroup())
                .row("Ack Policy", ApiValueFormatter.format(config.ackPolicy()))
                .rowIf(config.ackPolicy() != AckPolicy.NONE, "Ack Wait", Humanize.goDuration(config.ackWaitNanos()))
                .row("Replay Policy", ApiValueFormatter.format(config.replayPolicy()))
                .rowIf(config.maxDeliver() != -1, "Maximum Deliveries", Integer.toString(config.maxDeliver()))
                .rowIfNotEmpty("Sampling Rate", config.sampleFrequency())
                .rowIf(config.rateLimitBps() > 0, "Rate Limit", Humanize.bytes(config.rateLimitBps() / 8) + " / second")
                .rowIf(config.maxAckPending() > 0, "Max Ack Pending", Humanize.commas(config.maxAckPending()))
                .rowIf(
                        !style.isAscii() && config.maxWaiting() > 0,
                        "Max Waiting Pulls",
                        Humanize.commas(config.maxWaiting()))
                .rowIf(
                        config.idleHeartbeatNanos() > 0,
                        "Idle Heartbeat",
                        Humanize.duration(style, config.idleHeartbeatNanos()))
                .rowIf(!config.isPull(), "Flow Control", Boolean.toString(config.flowControl()))
                .rowIf(config.headersOnly(), "Headers Only", "true")
                .rowIf(
                        config.inactiveThresholdNanos() > 0,
                        "Inactive Threshold",
                        Humanize.duration(style, config.inactiveThresholdNanos()))
                .rowIf(config.numReplicas() > 0, "Replicas", Integer.toString(config.numReplicas()))
                .line("");
    }

    /** Adds the deliver policy. The ASCII styles use a different label for each policy. */
    private void addDeliverPolicy(FixedLabelBlock lines) {
        if (!style.isAscii()) {
            lines.row("Deliver Policy", deliverPolicy());
            return;
        }
        switch (config.deliverPolicy()) {
            case ALL -> lines.row("Deliver All", "true");
            case LAST, LAST_PER_SUBJECT -> lines.row("Deliver Last", "true");
            case NEW -> lines.row("Deliver Next", "true");
            case BY_START_SEQUENCE -> lines.row("Start Sequence", Long.toString(config.optStartSeq()));
            case BY_START_TIME -> lines.row("Start Time", startTime());
        }
    }

    private String deliverPolicy() {
        return switch (config.deliverPolicy()) {
            case ALL -> "All";
            case LAST -> "Last";
            case NEW -> "New";
            case LAST_PER_SUBJECT -> "Last Per Subject";
            case BY_START_SEQUENCE -> "From Sequence " + config.optStartSeq();
            case BY_START_TIME -> "Since " + startTime();
        };
    }

    private String startTime() {
        return config.optStartTime() == null ? "" : Humanize.rfc3339(config.optStartTime(), context.zone());
    }

    private void addCluster(FixedLabelBlock lines) {
        ClusterInfo cluster = info.cluster();
        if (cluster == null || cluster.name().isEmpty()) {
            return;
        }
        lines.line("Cluster Information:").line("").row("Name", cluster.name()).row("Leader", cluster.leader());
        for (PeerInfo replica : cluster.replicas()) {
            lines.row("Replica", ReplicaFormatter.formatConsumerReplica(replica, style));
        }
        lines.line("");
    }

    private void addState(FixedLabelBlock lines) {
        lines.line("State:").line("").row("Last Delivered Message", formatPosition(info.delivered(), "Last delivery"));
        if (config.ackPolicy() != AckPolicy.NONE) {
            String outstanding = Integer.toString(info.numAckPending());
            lines.row("Acknowledgment floor", formatPosition(info.ackFloor(), "Last Ack"))
                    .row(
                            "Outstanding Acks",
                            config.maxAckPending() > 0
                                    ? outstanding + " out of maximum " + formatNumber(config.maxAckPending())
                                    : outstanding)
                    .row("Redelivered Messages", formatNumber(info.numRedelivered()));
        }
        lines.row("Unprocessed Messages", formatNumber(info.numPending()));
        if (style.isAscii()) {
            return;
        }
        if (config.isPull()) {
            String max = config.maxWaiting() > 0 ? "maximum " + formatNumber(config.maxWaiting()) : "unlimited";
            lines.row("Waiting Pulls", info.numWaiting() + " of " + max);
        } else {
            lines.row("Active Interest", interest());
        }
    }

    private String interest() {
        if (!info.pushBound()) {
            return "No interest";
        }
        return config.deliverGroup().isEmpty() ? "Active" : "Active using Queue Group " + config.deliverGroup();
    }

    /** Formats a number. The ASCII styles use no thousands separators here. */
    private String formatNumber(long value) {
        return style.isAscii() ? Long.toString(value) : Humanize.commas(value);
    }

    private String formatPosition(SequenceInfo sequence, String activityLabel) {
        String text = "Consumer sequence: " + formatNumber(sequence.consumerSeq()) + " Stream sequence: "
                + formatNumber(sequence.streamSeq());
        long age = Humanize.nanosBetween(sequence.lastActive(), info.ts());
        return style.isAscii() || age == Humanize.NEVER
                ? text
                : text + " " + activityLabel + ": " + Humanize.duration(style, age) + " ago";
    }
}
