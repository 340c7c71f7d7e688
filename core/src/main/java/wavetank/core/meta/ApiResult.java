package wavetank.core.meta;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;

/** The result of validating or planning a request: a value, or an API error. */
public sealed interface ApiResult<T> {
    record Ok<T>(T value) implements ApiResult<T> {}

    record Failed<T>(ApiError error) implements ApiResult<T> {}

    static <T> ApiResult<T> failed(ApiError error) {
        return new Failed<>(error);
    }

    /** Runs the checks in order and returns the first error, or null if all pass. */
    @SafeVarargs
    static @Nullable ApiError firstError(Supplier<@Nullable ApiError>... checks) {
        for (Supplier<@Nullable ApiError> check : checks) {
            ApiError error = check.get();
            if (error != null) {
                return error;
            }
        }
        return null;
    }
}
