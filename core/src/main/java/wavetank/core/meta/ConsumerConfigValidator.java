package wavetank.core.meta;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.DurationStrings;
import wavetank.core.kernel.Micros;

/** Validates consumer configurations and updates (NATS {@code checkConsumerCfg}, {@code checkNewConsumerConfig}). */
final class ConsumerConfigValidator {
    private static final long MILLISECOND_NANOS = Micros.MILLISECOND * Micros.NANOS_PER_MICRO;
    private static final int MAX_DESCRIPTION_LENGTH = 4_096;
    private static final int MAX_METADATA_SIZE = 131_072;
    private static final String GROUP_NAME_PATTERN = "[a-zA-Z0-9/_=-]{1,16}";
    private static final String INVALID_CHARACTERS_SUFFIX = " can not contain '.', '*', '>', '\\', '/'";

    private ConsumerConfigValidator() {}

    /**
     * Returns the first error in a configuration with defaults applied, checking in the same order as nats-server, or
     * null if it is valid.
     */
    static @Nullable ApiError validate(ConsumerConfig config, StreamConfig stream, AccountLimits limits) {
        return ApiResult.firstError(
                () -> nameError(config),
                () -> replicasError(config, stream),
                () -> ackError(config),
                () -> config.isPull() ? pullError(config, stream) : pushError(config, stream),
                () -> limitError(config, stream, limits),
                () -> filterError(config),
                () -> startError(config),
                () -> otherError(config),
                () -> priorityError(config));
    }

    private static @Nullable ApiError nameError(ConsumerConfig config) {
        for (String name : List.of(config.durableName(), config.name())) {
            if (name.contains("/") || name.contains("\\")) {
                return ApiErrors.CONSUMER_NAME_CONTAINS_PATH_SEPARATORS;
            }
            if (!StreamConfigValidator.isValidName(name)) {
                return ApiErrors.streamInvalidConfig("consumer name" + INVALID_CHARACTERS_SUFFIX);
            }
        }
        return null;
    }

    private static @Nullable ApiError replicasError(ConsumerConfig config, StreamConfig stream) {
        if (config.numReplicas() > stream.numReplicas()) {
            return ApiErrors.CONSUMER_REPLICAS_EXCEED_STREAM;
        }
        if (config.numReplicas() < 0) {
            return ApiErrors.REPLICAS_COUNT_NEGATIVE;
        }
        boolean mustMatch = stream.retention() != Retention.LIMITS && config.numReplicas() != 0;
        return mustMatch && config.numReplicas() != stream.numReplicas()
                ? ApiErrors.CONSUMER_REPLICAS_SHOULD_MATCH_STREAM
                : null;
    }

    private static @Nullable ApiError ackError(ConsumerConfig config) {
        for (long step : config.backoffNanos()) {
            if (step < 0) {
                return ApiErrors.CONSUMER_BACKOFF_NEGATIVE;
            }
        }
        if (config.ackWaitNanos() < 0) {
            return ApiErrors.CONSUMER_ACK_WAIT_NEGATIVE;
        }
        if (config.ackPolicy() == AckPolicy.FLOW_CONTROL) {
            return flowControlPolicyError(config);
        }
        boolean hasTooManyBackoffSteps =
                config.maxDeliver() != -1 && config.backoffNanos().size() > config.maxDeliver();
        if (hasTooManyBackoffSteps && !config.backoffNanos().isEmpty()) {
            return ApiErrors.CONSUMER_MAX_DELIVER_BACKOFF;
        }
        return config.description().length() > MAX_DESCRIPTION_LENGTH
                ? ApiErrors.consumerDescriptionTooLong(MAX_DESCRIPTION_LENGTH)
                : null;
    }

    private static @Nullable ApiError flowControlPolicyError(ConsumerConfig config) {
        if (config.isPull()) {
            return ApiErrors.CONSUMER_ACK_FC_REQUIRES_PUSH;
        }
        if (!config.flowControl()) {
            return ApiErrors.CONSUMER_ACK_FC_REQUIRES_FC;
        }
        if (config.idleHeartbeatNanos() != Micros.SECOND * Micros.NANOS_PER_MICRO) {
            return ApiErrors.streamInvalidConfig("flow control ack policy heartbeat needs to be 1s");
        }
        if (config.maxAckPending() <= 0) {
            return ApiErrors.CONSUMER_ACK_FC_REQUIRES_MAX_ACK_PENDING;
        }
        if (config.ackWaitNanos() != 0 || !config.backoffNanos().isEmpty()) {
            return ApiErrors.CONSUMER_ACK_FC_REQUIRES_NO_ACK_WAIT;
        }
        return config.maxDeliver() > 0 ? ApiErrors.CONSUMER_ACK_FC_REQUIRES_NO_MAX_DELIVER : null;
    }

    private static @Nullable ApiError pushError(ConsumerConfig config, StreamConfig stream) {
        String subject = config.deliverSubject();
        if (Subjects.hasWildcards(subject)) {
            return ApiErrors.CONSUMER_DELIVER_TO_WILDCARDS;
        }
        if (!Subjects.isValid(subject)) {
            return ApiErrors.CONSUMER_INVALID_DELIVER_SUBJECT;
        }
        if (!stream.subjects().isEmpty() && Subjects.matchesAny(stream.subjects(), subject)) {
            return ApiErrors.CONSUMER_DELIVER_CYCLE;
        }
        if (config.maxWaiting() != 0) {
            return ApiErrors.CONSUMER_PUSH_MAX_WAITING;
        }
        if (config.maxAckPending() > 0 && config.ackPolicy() == AckPolicy.NONE) {
            return ApiErrors.CONSUMER_MAX_PENDING_ACK_POLICY_REQUIRED;
        }
        long heartbeat = config.idleHeartbeatNanos();
        if (heartbeat > 0 && heartbeat < 100 * MILLISECOND_NANOS) {
            return ApiErrors.CONSUMER_SMALL_HEARTBEAT;
        }
        return config.direct() && config.isDurable() ? ApiErrors.CONSUMER_DIRECT_REQUIRES_EPHEMERAL : null;
    }

    private static @Nullable ApiError pullError(ConsumerConfig config, StreamConfig stream) {
        if (config.ackPolicy() == AckPolicy.NONE && stream.retention() == Retention.WORK_QUEUE) {
            return ApiErrors.CONSUMER_PULL_REQUIRES_ACK;
        }
        if (config.rateLimitBps() > 0) {
            return ApiErrors.CONSUMER_PULL_WITH_RATE_LIMIT;
        }
        if (config.idleHeartbeatNanos() > 0) {
            return ApiErrors.CONSUMER_HEARTBEAT_REQUIRES_PUSH;
        }
        if (config.flowControl()) {
            return ApiErrors.CONSUMER_FLOW_CONTROL_REQUIRES_PUSH;
        }
        long expires = config.maxRequestExpiresNanos();
        if (expires != 0 && expires < MILLISECOND_NANOS) {
            return ApiErrors.CONSUMER_MAX_REQUEST_EXPIRES_TOO_SMALL;
        }
        return config.direct() ? ApiErrors.CONSUMER_DIRECT_REQUIRES_PUSH : null;
    }

    static @Nullable ApiError limitError(ConsumerConfig config, StreamConfig stream, AccountLimits limits) {
        for (int limit :
                new int[] {limits.maxAckPending(), stream.consumerLimits().maxAckPending()}) {
            if (limit > 0 && config.maxAckPending() > limit) {
                return ApiErrors.consumerMaxPendingAckExcess(limit);
            }
        }
        long threshold = stream.consumerLimits().inactiveThresholdNanos();
        return threshold > 0 && config.inactiveThresholdNanos() > threshold
                ? ApiErrors.consumerInactiveThresholdExcess(DurationStrings.format(threshold))
                : null;
    }

    private static @Nullable ApiError filterError(ConsumerConfig config) {
        if (!config.filterSubject().isEmpty() && !config.filterSubjects().isEmpty()) {
            return ApiErrors.CONSUMER_DUPLICATE_FILTER_SUBJECTS;
        }
        if (config.filterSubjects().contains("")) {
            return ApiErrors.CONSUMER_EMPTY_FILTER;
        }
        List<String> filters = config.filters();
        for (String filter : filters) {
            if (!Subjects.isValid(filter)) {
                return ApiErrors.streamInvalidConfig("invalid subject");
            }
        }
        for (int i = 0; i < filters.size(); i++) {
            for (int j = 0; j < filters.size(); j++) {
                if (i != j && Subjects.matches(filters.get(j), filters.get(i))) {
                    return ApiErrors.CONSUMER_OVERLAPPING_SUBJECT_FILTERS;
                }
            }
        }
        return null;
    }

    private static @Nullable ApiError startError(ConsumerConfig config) {
        boolean hasSeq = config.optStartSeq() > 0;
        boolean hasTime = config.optStartTime() != null;
        return switch (config.deliverPolicy()) {
            case ALL -> unexpectedStartOptionError("all", hasSeq, hasTime);
            case LAST -> unexpectedStartOptionError("last", hasSeq, hasTime);
            case NEW -> unexpectedStartOptionError("new", hasSeq, hasTime);
            case LAST_PER_SUBJECT -> {
                ApiError error = unexpectedStartOptionError("last per subject", hasSeq, hasTime);
                yield error == null && config.filters().isEmpty()
                        ? missingOptionError("last per subject", "filter subject")
                        : error;
            }
            case BY_START_SEQUENCE ->
                hasSeq
                        ? unexpectedStartOptionError("by start sequence", false, hasTime)
                        : missingOptionError("by start sequence", "start sequence");
            case BY_START_TIME ->
                hasTime
                        ? unexpectedStartOptionError("by start time", hasSeq, false, "start sequence")
                        : missingOptionError("by start time", "start time");
        };
    }

    private static @Nullable ApiError unexpectedStartOptionError(String policy, boolean hasSeq, boolean hasTime) {
        return unexpectedStartOptionError(policy, hasSeq, hasTime, "sequence");
    }

    private static @Nullable ApiError unexpectedStartOptionError(
            String policy, boolean hasSeq, boolean hasTime, String sequenceLabel) {
        if (!hasSeq && !hasTime) {
            return null;
        }
        return ApiErrors.consumerInvalidPolicy("consumer delivery policy is deliver " + policy + ", but optional start "
                + (hasSeq ? sequenceLabel : "time") + " is also set");
    }

    private static ApiError missingOptionError(String policy, String option) {
        return ApiErrors.consumerInvalidPolicy(
                "consumer delivery policy is deliver " + policy + ", but optional " + option + " is not set");
    }

    private static @Nullable ApiError otherError(ConsumerConfig config) {
        String percent = config.sampleFrequency().replaceAll("%$", "");
        if (!config.sampleFrequency().isEmpty() && !percent.matches("\\+?[0-9]{1,18}")) {
            return ApiErrors.consumerInvalidSampling("strconv.Atoi: parsing \"" + percent + "\": invalid syntax");
        }
        if (config.flowControl() && config.idleHeartbeatNanos() == 0) {
            return ApiErrors.CONSUMER_FLOW_CONTROL_NEEDS_HEARTBEATS;
        }
        if (config.isDurable() && !config.name().equals(config.durableName())) {
            return ApiErrors.CONSUMER_DURABLE_AND_NAME_MISMATCH;
        }
        int metadataSize = 0;
        for (Map.Entry<String, String> entry : config.metadata().entrySet()) {
            metadataSize += entry.getKey().length() + entry.getValue().length();
        }
        return metadataSize > MAX_METADATA_SIZE
                ? ApiErrors.consumerMetadataTooLong(MAX_METADATA_SIZE / 1_024 + "KB")
                : null;
    }

    private static @Nullable ApiError priorityError(ConsumerConfig config) {
        if (config.priorityPolicy().isEmpty()) {
            if (!config.priorityGroups().isEmpty()) {
                return ApiErrors.CONSUMER_PRIORITY_GROUP_WITH_POLICY_NONE;
            }
            return config.priorityTimeoutNanos() > 0 ? ApiErrors.CONSUMER_PINNED_TTL_WITH_POLICY_NONE : null;
        }
        if (!config.isPull()) {
            return ApiErrors.CONSUMER_PUSH_WITH_PRIORITY_GROUP;
        }
        if (config.priorityGroups().isEmpty()) {
            return ApiErrors.CONSUMER_PRIORITY_POLICY_WITHOUT_GROUP;
        }
        for (String group : config.priorityGroups()) {
            if (!group.matches(GROUP_NAME_PATTERN)) {
                return group.isEmpty() ? ApiErrors.CONSUMER_EMPTY_GROUP_NAME : ApiErrors.CONSUMER_INVALID_GROUP_NAME;
            }
        }
        return null;
    }

    /**
     * Returns an error if a new work-queue consumer is invalid or conflicts with the stream's other consumers,
     * otherwise null (NATS {@code jsClusteredConsumerRequest}).
     */
    static @Nullable ApiError workQueueError(ConsumerConfig config, Iterable<ConsumerAssignment> others) {
        if (config.ackPolicy() != AckPolicy.EXPLICIT && config.ackPolicy() != AckPolicy.FLOW_CONTROL) {
            return ApiErrors.CONSUMER_WQ_REQUIRES_EXPLICIT_ACK;
        }
        if (config.deliverPolicy() != DeliverPolicy.ALL) {
            return ApiErrors.CONSUMER_WQ_NOT_DELIVER_ALL;
        }
        List<String> filters = config.filters();
        for (ConsumerAssignment other : others) {
            if (other.config().direct() || other.config().sourcing()) {
                continue;
            }
            if (filters.isEmpty()) {
                return ApiErrors.CONSUMER_WQ_MULTIPLE_UNFILTERED;
            }
            if (Subjects.overlap(filters, other.config().filters())) {
                return ApiErrors.CONSUMER_WQ_NOT_UNIQUE;
            }
        }
        return null;
    }

    /**
     * Returns whether the assigned servers would find that a work-queue consumer's filters overlap those of another
     * consumer. An existing consumer without filters overlaps every filter, but a {@code config} without filters is
     * never reported as overlapping (NATS {@code partitionUnique}).
     */
    static boolean overlapsOtherConsumer(ConsumerConfig config, String name, Iterable<ConsumerAssignment> others) {
        List<String> filters = config.filters();
        for (ConsumerAssignment other : others) {
            boolean canConflict =
                    !other.name().equals(name) && !other.config().direct() && other.creationError() == null;
            List<String> otherFilters = other.config().filters();
            if (canConflict
                    && !filters.isEmpty()
                    && (otherFilters.isEmpty() || Subjects.overlap(filters, otherFilters))) {
                return true;
            }
        }
        return false;
    }

    // ---- updates

    /**
     * Returns an error if the update changes an immutable setting, otherwise null.
     *
     * @param isBound whether the current deliver subject has a subscriber
     */
    static @Nullable ApiError updateError(ConsumerConfig old, ConsumerConfig next, boolean isBound) {
        String message = "";
        if (old.deliverPolicy() != next.deliverPolicy()) {
            message = "deliver policy can not be updated";
        } else if (old.memStorage() != next.memStorage()) {
            message = "storage type can not be updated";
        } else if (old.optStartSeq() != next.optStartSeq()) {
            message = "start sequence can not be updated";
        } else if (!Objects.equals(old.optStartTime(), next.optStartTime())) {
            message = "start time can not be updated";
        } else if (old.ackPolicy() != next.ackPolicy()) {
            message = "ack policy can not be updated";
        } else if (old.replayPolicy() != next.replayPolicy()) {
            message = "replay policy can not be updated";
        } else if (old.idleHeartbeatNanos() != next.idleHeartbeatNanos()) {
            message = "heart beats can not be updated";
        } else if (old.flowControl() != next.flowControl()) {
            message = "flow control can not be updated";
        } else if (old.isPull() && !next.isPull()) {
            message = "can not update pull consumer to push based";
        } else if (!old.isPull() && next.isPull()) {
            message = "can not update push consumer to pull based";
        } else if (isBound && !old.deliverSubject().equals(next.deliverSubject())) {
            return ApiErrors.CONSUMER_NAME_EXISTS;
        } else if (old.maxWaiting() != next.maxWaiting()) {
            message = "max waiting can not be updated";
        }
        return message.isEmpty() ? null : ApiErrors.consumerCreate(message);
    }
}
