package wavetank.core.api.consumer;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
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

    /** Returns the filter subjects from whichever field is set. An empty list matches all subjects. */
    public List<String> filters() {
        if (!filterSubjects.isEmpty()) {
            return filterSubjects;
        }
        return filterSubject.isEmpty() ? List.of() : List.of(filterSubject);
    }

    /** Returns the pause deadline, or {@link ApiTime#ZERO} if the consumer has never been paused. */
    public Instant pauseEnd() {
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

    public static Builder builder() {
        return new Builder();
    }

    public Builder toBuilder() {
        return new Builder(this);
    }

    /** A mutable builder for {@link ConsumerConfig}, initialized with Go's zero values. */
    public static final class Builder {
        public String durableName = "";
        public String name = "";
        public String description = "";
        public DeliverPolicy deliverPolicy = DeliverPolicy.ALL;
        public long optStartSeq;
        public @Nullable Instant optStartTime;
        public AckPolicy ackPolicy = AckPolicy.NONE;
        public long ackWaitNanos;
        public int maxDeliver;
        public List<Long> backoffNanos = List.of();
        public String filterSubject = "";
        public List<String> filterSubjects = List.of();
        public ReplayPolicy replayPolicy = ReplayPolicy.INSTANT;
        public long rateLimitBps;
        public String sampleFrequency = "";
        public int maxWaiting;
        public int maxAckPending;
        public boolean flowControl;
        public boolean headersOnly;
        public int maxRequestBatch;
        public long maxRequestExpiresNanos;
        public int maxRequestMaxBytes;
        public String deliverSubject = "";
        public String deliverGroup = "";
        public long idleHeartbeatNanos;
        public long inactiveThresholdNanos;
        public int numReplicas;
        public boolean memStorage;
        public boolean direct;

        /** Whether the consumer delivers to a mirror or source. */
        public boolean sourcing;

        public SortedMap<String, String> metadata = Collections.emptySortedMap();
        public @Nullable Instant pauseUntil;
        public List<String> priorityGroups = List.of();
        public String priorityPolicy = "";
        public long priorityTimeoutNanos;

        private Builder() {}

        private Builder(ConsumerConfig c) {
            durableName = c.durableName;
            name = c.name;
            description = c.description;
            deliverPolicy = c.deliverPolicy;
            optStartSeq = c.optStartSeq;
            optStartTime = c.optStartTime;
            ackPolicy = c.ackPolicy;
            ackWaitNanos = c.ackWaitNanos;
            maxDeliver = c.maxDeliver;
            backoffNanos = c.backoffNanos;
            filterSubject = c.filterSubject;
            filterSubjects = c.filterSubjects;
            replayPolicy = c.replayPolicy;
            rateLimitBps = c.rateLimitBps;
            sampleFrequency = c.sampleFrequency;
            maxWaiting = c.maxWaiting;
            maxAckPending = c.maxAckPending;
            flowControl = c.flowControl;
            headersOnly = c.headersOnly;
            maxRequestBatch = c.maxRequestBatch;
            maxRequestExpiresNanos = c.maxRequestExpiresNanos;
            maxRequestMaxBytes = c.maxRequestMaxBytes;
            deliverSubject = c.deliverSubject;
            deliverGroup = c.deliverGroup;
            idleHeartbeatNanos = c.idleHeartbeatNanos;
            inactiveThresholdNanos = c.inactiveThresholdNanos;
            numReplicas = c.numReplicas;
            memStorage = c.memStorage;
            direct = c.direct;
            sourcing = c.sourcing;
            metadata = c.metadata;
            pauseUntil = c.pauseUntil;
            priorityGroups = c.priorityGroups;
            priorityPolicy = c.priorityPolicy;
            priorityTimeoutNanos = c.priorityTimeoutNanos;
        }

        public ConsumerConfig build() {
            return new ConsumerConfig(
                    durableName,
                    name,
                    description,
                    deliverPolicy,
                    optStartSeq,
                    optStartTime,
                    ackPolicy,
                    ackWaitNanos,
                    maxDeliver,
                    backoffNanos,
                    filterSubject,
                    filterSubjects,
                    replayPolicy,
                    rateLimitBps,
                    sampleFrequency,
                    maxWaiting,
                    maxAckPending,
                    flowControl,
                    headersOnly,
                    maxRequestBatch,
                    maxRequestExpiresNanos,
                    maxRequestMaxBytes,
                    deliverSubject,
                    deliverGroup,
                    idleHeartbeatNanos,
                    inactiveThresholdNanos,
                    numReplicas,
                    memStorage,
                    direct,
                    sourcing,
                    metadata,
                    pauseUntil,
                    priorityGroups,
                    priorityPolicy,
                    priorityTimeoutNanos);
        }
    }
}
