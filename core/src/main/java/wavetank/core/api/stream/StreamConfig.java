package wavetank.core.api.stream;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.subject.SubjectTransform;

/**
 * The configuration of a stream. Durations are in nanoseconds, as on the wire; a limit of −1 means unlimited.
 *
 * @param subjects the subjects that the stream captures; empty for a mirror
 * @param numReplicas replication factor, 1 to 5
 * @param duplicateWindowNanos how long message ids are tracked for deduplication
 * @param compression {@code none}, {@code s2}, or empty if the request did not set it
 * @param persistMode {@code async} or empty
 * @param metadata sorted by key
 */
@RecordBuilder
public record StreamConfig(
        String name,
        String description,
        List<String> subjects,
        Retention retention,
        int maxConsumers,
        long maxMsgs,
        long maxBytes,
        long maxAgeNanos,
        long maxMsgsPerSubject,
        int maxMsgSize,
        Discard discard,
        Storage storage,
        int numReplicas,
        boolean noAck,
        long duplicateWindowNanos,
        @Nullable Placement placement,
        @Nullable StreamSource mirror,
        List<StreamSource> sources,
        String compression,
        long firstSeq,
        @Nullable SubjectTransform subjectTransform,
        @Nullable Republish republish,
        boolean allowDirect,
        boolean mirrorDirect,
        boolean discardNewPerSubject,
        boolean sealed,
        boolean denyDelete,
        boolean denyPurge,
        boolean allowRollup,
        ConsumerLimits consumerLimits,
        boolean allowMsgTtl,
        long subjectDeleteMarkerTtlNanos,
        boolean allowMsgCounter,
        boolean allowAtomic,
        boolean allowMsgSchedules,
        String persistMode,
        boolean allowBatched,
        SortedMap<String, String> metadata) {

    public StreamConfig {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(description, "description");
        Objects.requireNonNull(subjects, "subjects");
        Objects.requireNonNull(retention, "retention");
        Objects.requireNonNull(discard, "discard");
        Objects.requireNonNull(storage, "storage");
        Objects.requireNonNull(sources, "sources");
        Objects.requireNonNull(compression, "compression");
        Objects.requireNonNull(consumerLimits, "consumerLimits");
        Objects.requireNonNull(persistMode, "persistMode");
        Objects.requireNonNull(metadata, "metadata");
        subjects = List.copyOf(subjects);
        sources = List.copyOf(sources);
        metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
    }

    /** Returns a builder with the values that an empty JSON object decodes to. */
    public static StreamConfigBuilder builder() {
        return StreamConfigBuilder.builder()
                .name("")
                .description("")
                .subjects(List.of())
                .retention(Retention.LIMITS)
                .discard(Discard.OLD)
                .storage(Storage.FILE)
                .sources(List.of())
                .compression("")
                .persistMode("")
                .consumerLimits(ConsumerLimits.NONE)
                .metadata(Collections.emptySortedMap());
    }

    /**
     * Returns a builder for a stream with one replica, file storage and no limits.
     *
     * @param subjects the subjects that the stream captures; if there are none, it captures its name
     */
    public static StreamConfigBuilder builder(String name, String... subjects) {
        return builder().name(name).subjects(List.of(subjects)).numReplicas(1);
    }

    /** Returns a builder initialized from this configuration. */
    public StreamConfigBuilder toBuilder() {
        return StreamConfigBuilder.builder(this);
    }

    /** Returns whether both configurations have the same subjects and mirror, the keys by which streams are indexed. */
    public boolean hasSameSubjectsAndMirror(StreamConfig other) {
        return subjects.equals(other.subjects) && Objects.equals(mirror, other.mirror);
    }
}
