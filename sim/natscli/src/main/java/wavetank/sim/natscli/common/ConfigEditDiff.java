package wavetank.sim.natscli.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.format.Humanize;

/**
 * The changes of an edit, as {@code - Field: old} and {@code + Field: new} lines that use the field names of the NATS
 * Go structs.
 *
 * <p>The real CLI prints a struct diff with context lines and always reports a metadata change. This class prints only
 * the fields that differ.
 */
public final class ConfigEditDiff {
    /** A configuration field and the function that extracts its display value. */
    public record Field<C>(String name, Function<C, Object> value) {}

    private static final List<Field<StreamConfig>> FIELDS = List.of(
            new Field<>("Name", c -> GoText.quote(c.name())),
            new Field<>("Description", c -> GoText.quote(c.description())),
            new Field<>("Subjects", c -> formatList(c.subjects())),
            new Field<>("Retention", c -> goEnumName(c.retention())),
            new Field<>("MaxConsumers", StreamConfig::maxConsumers),
            new Field<>("MaxMsgsPer", StreamConfig::maxMsgsPerSubject),
            new Field<>("MaxMsgs", StreamConfig::maxMsgs),
            new Field<>("MaxBytes", StreamConfig::maxBytes),
            new Field<>("MaxAge", c -> formatDuration(c.maxAgeNanos())),
            new Field<>("MaxMsgSize", StreamConfig::maxMsgSize),
            new Field<>("Storage", c -> goEnumName(c.storage())),
            new Field<>("Discard", c -> goEnumName(c.discard())),
            new Field<>("Replicas", StreamConfig::numReplicas),
            new Field<>("NoAck", StreamConfig::noAck),
            new Field<>("Duplicates", c -> formatDuration(c.duplicateWindowNanos())),
            new Field<>("Placement", c -> formatPlacement(c.placement())),
            new Field<>("Mirror", c -> c.mirror() == null ? "nil" : formatSource(c.mirror())),
            new Field<>(
                    "Sources",
                    c -> formatList(c.sources().stream().map(StreamSource::name).toList())),
            new Field<>("Compression", c -> c.compression().isEmpty() ? "none" : c.compression()),
            new Field<>("SubjectTransform", c -> Objects.requireNonNullElse(c.subjectTransform(), "nil")),
            new Field<>("RePublish", c -> Objects.requireNonNullElse(c.republish(), "nil")),
            new Field<>("Sealed", StreamConfig::sealed),
            new Field<>("DenyDelete", StreamConfig::denyDelete),
            new Field<>("DenyPurge", StreamConfig::denyPurge),
            new Field<>("RollupAllowed", StreamConfig::allowRollup),
            new Field<>("AllowDirect", StreamConfig::allowDirect),
            new Field<>("MirrorDirect", StreamConfig::mirrorDirect),
            new Field<>("DiscardNewPer", StreamConfig::discardNewPerSubject),
            new Field<>("FirstSeq", StreamConfig::firstSeq),
            new Field<>("Metadata", StreamConfig::metadata),
            new Field<>("AllowMsgTTL", StreamConfig::allowMsgTtl),
            new Field<>("SubjectDeleteMarkerTTL", c -> formatDuration(c.subjectDeleteMarkerTtlNanos())),
            new Field<>("AllowAtomicPublish", StreamConfig::allowAtomic),
            new Field<>("AllowMsgCounter", StreamConfig::allowMsgCounter),
            new Field<>("AllowMsgSchedules", StreamConfig::allowMsgSchedules),
            new Field<>("AllowBatchPublish", StreamConfig::allowBatched));

    private ConfigEditDiff() {}

    /** Returns two lines for each field that differs. The order of subjects is ignored. */
    public static List<String> between(StreamConfig old, StreamConfig changed) {
        return between(FIELDS, old, changed);
    }

    public static <C> List<String> between(List<Field<C>> fields, C old, C changed) {
        List<String> lines = new ArrayList<>();
        for (Field<C> field : fields) {
            Object before = field.value().apply(old);
            Object after = field.value().apply(changed);
            if (!before.equals(after)) {
                lines.add("- " + field.name() + ": " + before);
                lines.add("+ " + field.name() + ": " + after);
            }
        }
        return lines;
    }

    private static String formatList(List<String> items) {
        return items.stream().sorted().map(GoText::quote).toList().toString();
    }

    private static String formatDuration(long nanos) {
        return Humanize.goDuration(nanos);
    }

    /** Formats an enum constant as Go does, for example {@code WorkQueue}. */
    private static String goEnumName(Enum<?> value) {
        StringBuilder out = new StringBuilder();
        for (String part : value.name().split("_", -1)) {
            out.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return out.toString();
    }

    private static String formatPlacement(@Nullable Placement placement) {
        if (placement == null) {
            return "nil";
        }
        return "cluster " + GoText.quote(placement.cluster()) + ", tags " + formatList(placement.tags());
    }

    private static String formatSource(StreamSource source) {
        return GoText.quote(source.name());
    }
}
