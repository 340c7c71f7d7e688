package wavetank.core.server.handler;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ApiTime;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.MetaEntry;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.replica.HostedConsumer;

/**
 * Handler for consumer pause, reset and unpin requests (NATS {@code jsConsumerPauseRequest}, {@code processResetReq},
 * {@code jsConsumerUnpinRequest}).
 */
final class ConsumerControlApi {
    private static final String GROUP_NAME_PATTERN = "[a-zA-Z0-9/_=-]{1,16}";

    private final ApiContext api;

    ConsumerControlApi(ApiContext api) {
        this.api = api;
    }

    /**
     * Handles a pause request. The meta leader proposes the updated consumer assignment and responds immediately. When
     * the assignment is committed, the consumer leader pauses delivery and sends another response to the client that
     * originally created the consumer.
     */
    void pause(ApiCall call, String stream, String consumer) {
        String type = "consumer_pause_response";
        ApiError malformed = api.malformedError(call);
        if (malformed != null || api.meta.isLeaderless()) {
            api.fail(call, type, malformed == null ? ApiErrors.NOT_AVAILABLE : malformed);
            return;
        }
        if (!api.meta.isLeader()) {
            return;
        }
        ApiError error = validatePauseRequest(call, stream, consumer);
        ConsumerAssignment assignment = api.meta.state().consumer(call.client().account(), stream, consumer);
        if (error != null || assignment == null) {
            api.fail(call, type, error == null ? ApiErrors.CONSUMER_NOT_FOUND : error);
            return;
        }
        Instant until = call.request() instanceof ApiRequest.Pause pause ? pause.until() : ApiTime.ZERO;
        api.meta.propose(List.of(new MetaEntry.AssignConsumer(
                assignment.withConfig(ConsumerPlanner.withPauseUntil(assignment.config(), until)))));
        Instant now = api.env.clock().at(api.env.now());
        api.respond(
                call, new ApiResponse.ConsumerPause(until, now.isBefore(until) ? ApiTime.nanosBetween(now, until) : 0));
    }

    private @Nullable ApiError validatePauseRequest(ApiCall call, String stream, String consumer) {
        String account = call.client().account();
        ApiError levelError = api.apiLevelError(call);
        if (levelError != null) {
            return levelError;
        }
        if (!api.isJetStreamEnabled(account)) {
            return ApiErrors.NOT_ENABLED_FOR_ACCOUNT;
        }
        if (api.meta.state().stream(account, stream) == null) {
            return ApiErrors.STREAM_NOT_FOUND;
        }
        return api.meta.state().consumer(account, stream, consumer) == null ? ApiErrors.CONSUMER_NOT_FOUND : null;
    }

    /** Handles a reset request on the consumer leader. A request without a reply subject is ignored. */
    void reset(ApiCall call, String stream, String consumer) {
        String type = "consumer_reset_response";
        HostedConsumer hosted = api.replicas.consumer(call.client().account(), stream, consumer);
        if (hosted == null || !hosted.node().isLeader() || call.reply().isNone()) {
            return;
        }
        ApiError error = api.requestError(call);
        if (error != null) {
            api.fail(call, type, error);
            return;
        }
        long seq = call.request() instanceof ApiRequest.Reset reset ? reset.seq() : 0;
        String rejection = hosted.node().reset(seq, call.reply());
        if (!rejection.isEmpty()) {
            api.fail(call, type, ApiErrors.consumerInvalidReset(rejection));
        }
    }

    void unpin(ApiCall call, String stream, String consumer) {
        String type = "consumer_unpin_response";
        String account = call.client().account();
        ApiError error = validateUnpinRequest(call);
        if (error != null && !api.spec.isClustered()) {
            api.fail(call, type, error); // a standalone server validates the request before it looks up the consumer
            return;
        }
        if (api.meta.state().consumer(account, stream, consumer) == null) {
            boolean streamExists = api.meta.state().stream(account, stream) != null;
            api.fail(call, type, streamExists ? ApiErrors.CONSUMER_NOT_FOUND : ApiErrors.STREAM_NOT_FOUND);
            return;
        }
        HostedConsumer hosted = api.replicas.consumer(account, stream, consumer);
        if (hosted == null || !hosted.node().isLeader()) {
            return;
        }
        boolean hasGroup = hosted.assignment().config().priorityGroups().contains(requestedPriorityGroup(call));
        if (error != null || !hasGroup) {
            api.fail(call, type, error == null ? ApiErrors.CONSUMER_INVALID_PRIORITY_GROUP : error);
        } else {
            hosted.node().unpin(requestedPriorityGroup(call));
            api.respond(call, new ApiResponse.Unpinned());
        }
    }

    private static String requestedPriorityGroup(ApiCall call) {
        return call.request() instanceof ApiRequest.Unpin unpin ? unpin.group() : "";
    }

    private @Nullable ApiError validateUnpinRequest(ApiCall call) {
        ApiError error = api.requestError(call);
        if (error != null) {
            return error;
        }
        String group = requestedPriorityGroup(call);
        if (group.isEmpty()) {
            return ApiErrors.invalidJson("consumer group not specified");
        }
        return group.matches(GROUP_NAME_PATTERN) ? null : ApiErrors.CONSUMER_INVALID_GROUP_NAME;
    }
}
