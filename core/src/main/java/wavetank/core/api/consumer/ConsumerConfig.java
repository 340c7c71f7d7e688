package wavetank.core.api.consumer;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.DigitParser;

/**
 * The configuration of a consumer. Durations are in nanoseconds; a limit of −1 means unlimited.
 *
 * @param durableName empty for an ephemeral consumer
 * @param deliverSubject empty for a pull consumer
 * @param optStartTime null unless {@code deliverPolicy} is {@link DeliverPolicy#BY_START_TIME}
 * @param numReplicas 0 inherits the stream's replica count
 * @param sourcing whether the consumer delivers to a mirror or source
 * @param pauseUntil {@link ApiTime#ZERO} if not paused; null if the JSON field is absent
 */
@RecordBuilder
public record ConsumerConfig(
        String durableName,
        String name,
        String description,
        DeliverPolicy deliverPolicy,
        long optStartSeq,
        @Nullable Instant optStartTime,
        AckPolicy ackPolicy,
        long ackWaitNanos,
        int maxDeliver,
        List<Long> backoffNanos,
        String filterSubject,
        List<String> filterSubjects,
        ReplayPolicy replayPolicy,
        long rateLimitBps,
        String sampleFrequency,
        int maxWaiting,
        int maxAckPending,
        boolean flowControl,
        boolean headersOnly,
        int maxRequestBatch,
        long maxRequestExpiresNanos,
        int maxRequestMaxBytes,
        String deliverSubject,
        String deliverGroup,
        long idleHeartbeatNanos,
        long inactiveThresholdNanos,
        int numReplicas,
        boolean memStorage,
        boolean direct,
        boolean sourcing,
        SortedMap<String, String> metadata,
        @Nullable Instant pauseUntil,
        List<String> priorityGroups,
        String priorityPolicy,
        long priorityTimeoutNanos) {

    /** Placeholder for an omitted configuration, as in a JSZ response without the {@code config} option. */
    public static final ConsumerConfig NONE = builder().build();

    public ConsumerConfig {
        Objects.requireNonNull(durableName, "durableName");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(description, "description");
        Objects.requireNonNull(deliverPolicy, "deliverPolicy");
        Objects.requireNonNull(ackPolicy, "ackPolicy");
        Objects.requireNonNull(backoffNanos, "backoffNanos");
        Objects.requireNonNull(filterSubject, "filterSubject");
        Objects.requireNonNull(filterSubjects, "filterSubjects");
        Objects.requireNonNull(replayPolicy, "replayPolicy");
        Objects.requireNonNull(sampleFrequency, "sampleFrequency");
        Objects.requireNonNull(deliverSubject, "deliverSubject");
        Objects.requireNonNull(deliverGroup, "deliverGroup");
        Objects.requireNonNull(metadata, "metadata");
        Objects.requireNonNull(priorityGroups, "priorityGroups");
        Objects.requireNonNull(priorityPolicy, "priorityPolicy");
        backoffNanos = List.copyOf(backoffNanos);
        filterSubjects = List.copyOf(filterSubjects);
        priorityGroups = List.copyOf(priorityGroups);
        metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
    }

    /** Returns {@code name}, or {@code durableName} if {@code name} is empty. */
    public String effectiveName() {
        return name.isEmpty() ? durableName : name;
    }

    public boolean isDurable() {
        return !durableName.isEmpty();
    }

    public boolean isPull() {
        return deliverSubject.isEmpty();
    }

    /**
     * Returns the filter subjects from {@code filterSubjects} or {@code filterSubject}, whichever is set. An empty list
     * matches all subjects.
     */
    public List<String> filters() {
        if (!filterSubjects.isEmpty()) {
            return filterSubjects;
        }
        return filterSubject.isEmpty() ? List.of() : List.of(filterSubject);
    }

    /** Returns the pause deadline, or {@link ApiTime#ZERO} if none is set. */
    public Instant pauseDeadline() {
        Instant until = pauseUntil;
        return until == null ? ApiTime.ZERO : until;
    }

    /** Returns the percentage of acknowledgments to sample, or 0 if the sample frequency cannot be parsed. */
    public int samplePercent() {
        String digits = sampleFrequency.endsWith("%")
                ? sampleFrequency.substring(0, sampleFrequency.length() - 1)
                : sampleFrequency;
        return (int) DigitParser.parse(digits, DigitParser.MAX_INT_DIGITS, 0);
    }

    /** Returns a builder with the values that an empty JSON object decodes to. */
    public static ConsumerConfigBuilder builder() {
        return ConsumerConfigBuilder.builder()
                .durableName("")
                .name("")
                .description("")
                .deliverPolicy(DeliverPolicy.ALL)
                .ackPolicy(AckPolicy.NONE)
                .backoffNanos(List.of())
                .filterSubject("")
                .filterSubjects(List.of())
                .replayPolicy(ReplayPolicy.INSTANT)
                .sampleFrequency("")
                .deliverSubject("")
                .deliverGroup("")
                .metadata(Collections.emptySortedMap())
                .priorityGroups(List.of())
                .priorityPolicy("");
    }

    /**
     * Returns a builder for a durable pull consumer that delivers all messages and needs an acknowledgment for each. In
     * contrast, the ack policy of {@link #builder()} is {@link AckPolicy#NONE}.
     */
    public static ConsumerConfigBuilder builder(String durableName) {
        return builder().durableName(durableName).ackPolicy(AckPolicy.EXPLICIT);
    }

    /** Returns a builder initialized from this configuration. */
    public ConsumerConfigBuilder toBuilder() {
        return ConsumerConfigBuilder.builder(this);
    }
}
