package wavetank.core.server.handler;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.meta.ApiResult;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamPlanner;
import wavetank.core.server.env.ApiCall;

/**
 * Handler for stream restore requests on the meta leader (NATS {@code jsStreamRestoreRequest}). It assigns the stream;
 * the stream's preferred leader then responds and receives the backup.
 */
final class RestoreApi {
    private static final String TYPE = "stream_restore_response";

    private final ApiContext api;
    private final StreamPlanner planner;

    RestoreApi(ApiContext api, StreamPlanner planner) {
        this.api = api;
        this.planner = planner;
    }

    void restore(ApiCall call, String name) {
        if (!api.meta.isLeader()) {
            return;
        }
        ApiError error = validate(call, name);
        if (error != null) {
            api.fail(call, TYPE, error);
        } else if (call.request() instanceof ApiRequest.StreamRestore request) {
            StreamConfig named = request.config().toBuilder().name(name).build();
            ApiResult<List<MetaEntry>> decision = planner.restore(
                    call.client(),
                    named,
                    api.server.limits(call.client().account()),
                    call.reply().withoutAuditBody());
            if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
                api.meta.propose(ok.value());
            } else {
                api.fail(call, TYPE, ((ApiResult.Failed<List<MetaEntry>>) decision).error());
            }
        }
    }

    private @Nullable ApiError validate(ApiCall call, String name) {
        return ApiResult.firstError(
                () -> api.apiLevelError(call),
                () -> api.isJetStreamEnabled(call.client().account()) ? null : ApiErrors.NOT_ENABLED_FOR_ACCOUNT,
                () -> call.request() instanceof ApiRequest.Empty ? ApiErrors.BAD_REQUEST : null,
                () -> api.malformedError(call),
                () -> hasNameMismatch(call, name) ? ApiErrors.STREAM_MISMATCH : null,
                () -> name.contains("\\") || name.contains("/")
                        ? ApiErrors.STREAM_NAME_CONTAINS_PATH_SEPARATORS
                        : null);
    }

    private static boolean hasNameMismatch(ApiCall call, String name) {
        return call.request() instanceof ApiRequest.StreamRestore request
                && !request.config().name().isEmpty()
                && !request.config().name().equals(name);
    }
}
