package wavetank.sim.natscli.consumer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReplicaFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.stream.ModernStreamInfoRenderer;

/** Renders consumer information in the layout of natscli v0.4.0 ({@code showInfo}). */
final class ModernConsumerInfoRenderer {
    private final ConsumerInfo info;
    private final ConsumerConfig config;
    private final AssetMetadata metadata;
    private final ReportContext context;
    private final CliStyle style;

    ModernConsumerInfoRenderer(ConsumerInfo info, ReportContext context) {
        this.info = info;
        this.config = info.config();
        this.metadata = new AssetMetadata(config.metadata());
        this.context = context;
        this.style = context.style();
    }

    String render(boolean stateOnly) {
        String title = stateOnly ? "State" : "Information";
        ColumnBlock columns = new ColumnBlock(title + " for Consumer " + info.streamName() + " > " + info.name()
                + " created " + Humanize.localTime(info.created(), context.zone()));
        if (!stateOnly) {
            addConfiguration(columns);
            addUserMetadata(columns);
        }
        addCluster(columns);
        addState(columns);
        return columns.render(context);
    }

    private void addConfiguration(ColumnBlock columns) {
        columns.section("Configuration").row("Name", name());
        columns.rowIf(config.isDurable() && !config.durableName().equals(name()), "Durable Name", config.durableName());
        columns.rowIfNotEmpty("Description", config.description());
        if (config.isPull()) {
            columns.row("Pull Mode", "true");
        } else {
            columns.row("Delivery Subject", config.deliverSubject());
        }
        columns.rowIfNotEmpty("Filter Subject", config.filterSubject())
                .rowIf(
                        config.filterSubject().isEmpty()
                                && !config.filterSubjects().isEmpty(),
                        "Filter Subjects",
                        String.join(", ", config.filterSubjects()))
                .row("Deliver Policy", deliverPolicy())
                .rowIfNotEmpty("Deliver Queue Group", config.deliverGroup())
                .row("Ack Policy", ApiValueFormatter.format(config.ackPolicy()))
                .rowIf(config.ackPolicy() != AckPolicy.NONE, "Ack Wait", duration(config.ackWaitNanos()))
                .row("Replay Policy", ApiValueFormatter.format(config.replayPolicy()))
                .rowIf(config.maxDeliver() != -1, "Maximum Deliveries", Humanize.commas(config.maxDeliver()))
                .rowIfNotEmpty("Sampling Rate", config.sampleFrequency())
                .rowIf(config.rateLimitBps() > 0, "Rate Limit", Humanize.bytes(config.rateLimitBps() / 8) + " / second")
                .rowIf(config.maxAckPending() > 0, "Max Ack Pending", Humanize.commas(config.maxAckPending()))
                .rowIf(config.maxWaiting() > 0, "Max Waiting Pulls", Humanize.commas(config.maxWaiting()))
                .rowIf(config.idleHeartbeatNanos() > 0, "Idle Heartbeat", duration(config.idleHeartbeatNanos()))
                .rowIf(!config.isPull(), "Flow Control", Boolean.toString(config.flowControl()))
                .rowIf(config.headersOnly(), "Headers Only", "true")
                .rowIf(
                        config.isPull() && config.inactiveThresholdNanos() > 0,
                        "Inactive Threshold",
                        duration(config.inactiveThresholdNanos()))
                .rowIf(
                        config.maxRequestExpiresNanos() > 0,
                        "Max Pull Expire",
                        duration(config.maxRequestExpiresNanos()))
                .rowIf(config.maxRequestBatch() > 0, "Max Pull Batch", Humanize.commas(config.maxRequestBatch()))
                .rowIf(
                        config.maxRequestMaxBytes() > 0,
                        "Max Pull MaxBytes",
                        Humanize.commas(config.maxRequestMaxBytes()))
                .rowIfNotEmpty("Backoff", backoff())
                .rowIf(config.numReplicas() > 0, "Replicas", Humanize.commas(config.numReplicas()))
                .rowIf(config.memStorage(), "Memory Storage", "true");
        if (config.pauseUntil() != null && !ApiTime.isZero(config.pauseUntil())) {
            columns.row("Paused Until Deadline", pausedUntil(config.pauseUntil()));
        }
        addPriority(columns);
    }

    private String name() {
        return config.name().isEmpty() ? info.name() : config.name();
    }

    private String pausedUntil(Instant deadline) {
        long seconds = Math.round(info.pauseRemainingNanos() / 1e9);
        String status = info.paused() ? Humanize.goDuration(seconds * 1_000_000_000) + " remaining" : "passed";
        return Humanize.localTime(deadline, context.zone()) + " (" + status + ")";
    }

    private void addPriority(ColumnBlock columns) {
        if (config.priorityGroups().isEmpty()) {
            return;
        }
        columns.row("Priority Policy", priorityPolicy())
                .row("Priority Groups", String.join(", ", config.priorityGroups()))
                .rowIf(config.priorityTimeoutNanos() > 0, "Pinned TTL", duration(config.priorityTimeoutNanos()));
    }

    private String priorityPolicy() {
        return switch (config.priorityPolicy()) {
            case "pinned_client" -> "Pinned Client";
            case "overflow" -> "Overflow";
            case "prioritized" -> "Prioritized";
            default -> "None";
        };
    }

    private String deliverPolicy() {
        return switch (config.deliverPolicy()) {
            case ALL -> "All";
            case LAST -> "Last";
            case NEW -> "New";
            case LAST_PER_SUBJECT -> "Last Per Subject";
            case BY_START_SEQUENCE -> "From Sequence " + config.optStartSeq();
            case BY_START_TIME ->
                config.optStartTime() == null ? "Since" : "Since " + Humanize.goTime(config.optStartTime());
        };
    }

    private String backoff() {
        List<String> delays = new ArrayList<>();
        for (long nanos : config.backoffNanos()) {
            delays.add(Humanize.goDuration(nanos));
        }
        return String.join(", ", delays);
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

    private void addCluster(ColumnBlock columns) {
        ClusterInfo cluster = info.cluster();
        if (cluster == null || cluster.name().isEmpty()) {
            return;
        }
        columns.section("Cluster Information")
                .row("Name", cluster.name())
                .rowIfNotEmpty("Raft Group", cluster.raftGroup())
                .row("Leader", ModernStreamInfoRenderer.formatLeader(cluster, info.ts(), context));
        for (PeerInfo replica : cluster.replicas()) {
            columns.row("Replica", ReplicaFormatter.formatConsumerReplica(replica, style));
        }
    }

    private void addState(ColumnBlock columns) {
        columns.section("State")
                .rowIfNotEmpty("Host Version", metadata.hostVersion())
                .rowIfNotEmpty("Required API Level", metadata.apiLevels())
                .row("Last Delivered Message", formatPosition(info.delivered(), "Last delivery"));
        if (config.ackPolicy() != AckPolicy.NONE) {
            columns.row("Acknowledgment Floor", formatPosition(info.ackFloor(), "Last Ack"));
            columns.row(
                    "Outstanding Acks",
                    config.maxAckPending() > 0
                            ? Humanize.commas(info.numAckPending()) + " out of maximum "
                                    + Humanize.commas(config.maxAckPending())
                            : Humanize.commas(info.numAckPending()));
            columns.row("Redelivered Messages", Humanize.commas(info.numRedelivered()));
        }
        columns.row("Unprocessed Messages", Humanize.commas(info.numPending()));
        if (config.isPull()) {
            String max = config.maxWaiting() > 0 ? "maximum " + Humanize.commas(config.maxWaiting()) : "unlimited";
            columns.row("Waiting Pulls", Humanize.commas(info.numWaiting()) + " of " + max);
        } else {
            columns.row("Active Interest", interest());
        }
        if (info.paused() && info.pauseRemainingNanos() > 0) {
            columns.row("Paused Until", pausedUntil(info.ts().plusNanos(info.pauseRemainingNanos())));
        }
        if (config.priorityPolicy().equals("pinned_client") && !info.pinned().equals(ConsumerInfo.Pinned.UNREPORTED)) {
            columns.row("Priority Groups", config.priorityGroups().get(0) + ": " + formatPinned());
        }
    }

    private String formatPinned() {
        ConsumerInfo.Pinned pinned = info.pinned();
        return pinned.client().isEmpty()
                ? "No client"
                : "pinned " + pinned.client() + " at " + Humanize.localTime(pinned.since(), context.zone());
    }

    private String formatPosition(SequenceInfo sequence, String activityLabel) {
        String text = "Consumer sequence: " + Humanize.commas(sequence.consumerSeq()) + " Stream sequence: "
                + Humanize.commas(sequence.streamSeq());
        long age = Humanize.nanosBetween(sequence.lastActive(), info.ts());
        return age == Humanize.NEVER ? text : text + " " + activityLabel + ": " + duration(age) + " ago";
    }

    private String interest() {
        if (!info.pushBound()) {
            return "No interest";
        }
        return config.deliverGroup().isEmpty() ? "Active" : "Active using Queue Group " + config.deliverGroup();
    }

    private String duration(long nanos) {
        return Humanize.duration(style, nanos);
    }
}
