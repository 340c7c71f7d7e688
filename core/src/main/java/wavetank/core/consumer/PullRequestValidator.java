package wavetank.core.consumer;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.kernel.DurationStrings;

/** The checks that a pull request must pass before it is queued (NATS {@code processNextMsgRequest}). */
final class PullRequestValidator {
    private static final int BAD_REQUEST = 400;
    private static final int CONFLICT = 409;
    private static final int WRONG_PIN = 423;
    private static final int LOWEST_PRIORITY = 9;

    /** The status sent to the client, such as {@code 409 Exceeded MaxRequestBatch of 10}. */
    record Rejection(int code, String text) {}

    private PullRequestValidator() {}

    /** Returns the rejection, or null if the request is valid. {@code pin} is the current pin id, or empty. */
    static @Nullable Rejection validate(ConsumerConfig config, ApiRequest.Next request, String pin) {
        if (!config.isPull()) {
            return new Rejection(CONFLICT, "Consumer is push based");
        }
        if (request.idleHeartbeatNanos() > 0 && 2 * request.idleHeartbeatNanos() > request.expiresNanos()) {
            return badRequest("heartbeat value too large");
        }
        Rejection limitError = checkLimits(config, request);
        return limitError == null ? checkPriority(config, request.priority(), pin) : limitError;
    }

    private static Rejection badRequest(String reason) {
        return new Rejection(BAD_REQUEST, "Bad Request - " + reason);
    }

    private static @Nullable Rejection checkLimits(ConsumerConfig config, ApiRequest.Next request) {
        if (config.maxRequestBatch() > 0 && request.batch() > config.maxRequestBatch()) {
            return new Rejection(CONFLICT, "Exceeded MaxRequestBatch of " + config.maxRequestBatch());
        }
        if (config.maxRequestExpiresNanos() > 0 && request.expiresNanos() > config.maxRequestExpiresNanos()) {
            return new Rejection(
                    CONFLICT,
                    "Exceeded MaxRequestExpires of " + DurationStrings.format(config.maxRequestExpiresNanos()));
        }
        if (config.maxRequestMaxBytes() > 0 && request.maxBytes() > config.maxRequestMaxBytes()) {
            return new Rejection(CONFLICT, "Exceeded MaxRequestMaxBytes of " + config.maxRequestMaxBytes());
        }
        return null;
    }

    private static @Nullable Rejection checkPriority(ConsumerConfig config, ApiRequest.Priority request, String pin) {
        boolean hasThreshold = request.minPending() != 0 || request.minAckPending() != 0;
        if (hasThreshold && !config.priorityPolicy().equals(PullQueue.OVERFLOW)) {
            return badRequest("Not a Overflow Priority consumer");
        }
        if (!request.id().isEmpty() && !config.priorityPolicy().equals(PullQueue.PINNED)) {
            return badRequest("Not a Pinned Client Priority consumer");
        }
        if (request.priority() < 0 || request.priority() > LOWEST_PRIORITY) {
            return badRequest("Priority must be between 0 and 9");
        }
        if (!PullQueue.usesPriorityGroups(config) || !request.isSpecified()) {
            return null;
        }
        if (request.group().isEmpty()) {
            return badRequest("Priority Group missing");
        }
        if (!config.priorityGroups().contains(request.group())) {
            return badRequest("Invalid Priority Group");
        }
        boolean isPinMismatch =
                !pin.isEmpty() && !request.id().isEmpty() && !request.id().equals(pin);
        return isPinMismatch ? new Rejection(WRONG_PIN, "Nats-Pin-Id mismatch") : null;
    }
}
