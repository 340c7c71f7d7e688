package wavetank.sim.natscli.format;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;

/** Display strings for JetStream API values, as in the real CLI. */
public final class ApiValueFormatter {
    private ApiValueFormatter() {}

    public static String format(Storage storage) {
        return storage == Storage.FILE ? "File" : "Memory";
    }

    public static String format(Retention retention) {
        return switch (retention) {
            case LIMITS -> "Limits";
            case INTEREST -> "Interest";
            case WORK_QUEUE -> "WorkQueue";
        };
    }

    public static String formatDiscard(StreamConfig config) {
        if (config.discard() == Discard.OLD) {
            return "Old";
        }
        return config.discardNewPerSubject() ? "New Per Subject" : "New";
    }

    public static String format(AckPolicy policy) {
        return switch (policy) {
            case NONE -> "None";
            case ALL -> "All";
            case EXPLICIT -> "Explicit";
            case FLOW_CONTROL -> "Flow Control";
        };
    }

    public static String format(ReplayPolicy policy) {
        return policy == ReplayPolicy.INSTANT ? "Instant" : "Original";
    }

    /** Formats a transform as {@code a to b}, or as {@code a untransformed} if it only filters. */
    public static String format(SubjectTransform transform) {
        return transform.dest().isEmpty()
                ? transform.src() + " untransformed"
                : transform.src() + " to " + transform.dest();
    }

    /** Formats the origin and start position of a mirror or source. */
    public static String format(StreamSource source) {
        List<String> parts = new ArrayList<>();
        parts.add(source.name());
        if (source.startSeq() > 0) {
            parts.add("Start Seq: " + Humanize.commas(source.startSeq()));
        }
        if (!ApiTime.isZero(source.startTime())) {
            parts.add("Start Time: " + Humanize.goTime(source.startTime()));
        }
        if (source.external() != null) {
            parts.add("API Prefix: " + source.external().api());
            if (!source.external().deliver().isEmpty()) {
                parts.add("Delivery Prefix: " + source.external().deliver());
            }
        }
        return String.join(", ", parts);
    }

    /**
     * Formats the placement as {@code cluster: c1 tags: a, b}. The trailing space after the cluster matches the real
     * CLI.
     */
    public static String formatPlacement(StreamConfig config) {
        Placement placement = config.placement();
        if (placement == null) {
            return "";
        }
        String cluster = placement.cluster().isEmpty() ? "" : "cluster: " + placement.cluster() + " ";
        return placement.tags().isEmpty() ? cluster : cluster + "tags: " + String.join(", ", placement.tags());
    }

    public static String yesOrEmpty(boolean value) {
        return value ? "yes" : "";
    }

    /** Formats a limit; a negative one is {@code unlimited}. */
    public static String formatLimit(long limit) {
        return limit < 0 ? "unlimited" : Humanize.commas(limit);
    }

    public static String formatByteLimit(long limit) {
        return limit < 0 ? "unlimited" : Humanize.bytes(limit);
    }

    /** Returns whether a message time is set, that is, neither Go's zero time nor the Unix epoch. */
    public static boolean isKnownTime(Instant time) {
        return time.getEpochSecond() > 0;
    }
}
