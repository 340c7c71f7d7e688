package wavetank.core.server.handler;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.meta.ApiResult;

/**
 * The parsed subject of a consumer create request (NATS {@code jsConsumerCreateRequest}).
 *
 * @param isDurable whether the subject is the legacy {@code DURABLE.CREATE} form
 * @param stream name of the stream
 * @param consumer name of the consumer, or empty if the server should generate one
 * @param filter filter subject, or empty
 */
record ConsumerCreateSubject(boolean isDurable, String stream, String consumer, String filter) {
    /** Parses {@code <stream>[.<consumer>[.<filter>]]}. */
    static ConsumerCreateSubject parse(String suffix) {
        String[] tokens = suffix.split("\\.", 3);
        return new ConsumerCreateSubject(
                false, tokens[0], tokens.length > 1 ? tokens[1] : "", tokens.length > 2 ? tokens[2] : "");
    }

    /**
     * Checks that the request body agrees with the subject. Returns the request with the consumer name filled in, or
     * the first mismatch.
     */
    ApiResult<ApiRequest.ConsumerCreate> validate(ApiRequest.ConsumerCreate request) {
        ConsumerConfig config = request.config();
        if (!stream.equals(request.stream())) {
            return ApiResult.failed(ApiErrors.STREAM_MISMATCH);
        }
        String name = consumer.isEmpty() ? config.name() : consumer;
        if (name.contains("/") || name.contains("\\")) {
            return ApiResult.failed(ApiErrors.CONSUMER_NAME_CONTAINS_PATH_SEPARATORS);
        }
        ApiError error = validateDurableName(config);
        if (error != null) {
            return ApiResult.failed(error);
        }
        if (!filter.isEmpty() && !config.filterSubjects().isEmpty()) {
            return ApiResult.failed(ApiErrors.CONSUMER_MULTIPLE_FILTERS_NOT_ALLOWED);
        }
        if (!filter.isEmpty() && !filter.equals(config.filterSubject())) {
            return ApiResult.failed(ApiErrors.CONSUMER_CREATE_FILTER_SUBJECT_MISMATCH);
        }
        ConsumerConfigBuilder named = config.toBuilder().name(name);
        return new ApiResult.Ok<>(
                new ApiRequest.ConsumerCreate(stream, named.build(), request.action(), request.pedantic()));
    }

    private @Nullable ApiError validateDurableName(ConsumerConfig config) {
        if (isDurable && !config.isDurable()) {
            return ApiErrors.CONSUMER_DURABLE_NAME_NOT_SET;
        }
        if (consumer.isEmpty()) {
            return config.isDurable() ? ApiErrors.CONSUMER_EPHEMERAL_WITH_DURABLE_NAME : null;
        }
        boolean nameDiffers = config.isDurable() && !consumer.equals(config.durableName());
        return nameDiffers ? ApiErrors.CONSUMER_DURABLE_NAME_NOT_MATCH_SUBJECT : null;
    }
}
